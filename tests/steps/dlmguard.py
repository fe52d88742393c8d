"""dlmguard.py ROOT SCENARIO: runs the guard that is installed below ROOT against a stand-in for libcmap, and a process
with the name of dlm_controld. Prints the state of that process after each step, and the suspended lockspaces."""
import ctypes
import os
import re
import shutil
import signal
import subprocess
import sys
import time
import types
from pathlib import Path

ROOT = Path(sys.argv[1])
guard = types.ModuleType("guard")
sys.modules["guard"] = guard
exec((ROOT / "usr/local/sbin/bascule-dlm-guard").read_text().replace(f"{ROOT}/proc/", "/proc/"), vars(guard))
guard.tell = lambda _: None
seen = []


class Library:
    counters = {"operational_entered": 2, "gather_entered": 3, "orf_token_rx": 100}
    states = {"1": b"joined", "2": b"joined", "3": b"joined"}
    answers = True

    def cmap_initialize_map(self, handle, which):
        handle._obj.value = 2 ** 40 + which
        return 1

    def cmap_get(self, handle, key, value, size, kind):
        first, _, name, *_ = key.decode().split(".")
        assert handle.value == 2 ** 40 + (first == "stats") and size._obj.value == ctypes.sizeof(value._obj)
        value._obj.value = self.counters[name] if first == "stats" else self.states[name]
        return 1 if self.answers else 2


def state():
    """A signal takes effect only when its process runs."""
    while True:
        status = Path(f"/proc/{daemon.pid}/status").read_text()
        letter = re.search(r"State:\s*(.)", status)[1]
        if letter in "ST" and not re.search(r"(Shd|Sig)Pnd:\s*0*[1-9a-f]", status):
            return "paused" if letter == "T" else "running"
        pause(0.01)


def step(*changes, left=""):
    for name in changes:
        library.counters[name] += 1
    library.states.update(dict.fromkeys(left, b"left"))
    watcher.step()
    seen.append(state())


def lockspace(name, nodes):
    for node in nodes:
        Path(guard.SPACES, name, "nodes", node).mkdir(parents=True)
    Path(guard.CONTROLS, name).mkdir(parents=True)
    Path(guard.CONTROLS, name, "control").write_text("1")
    Path(guard.CONTROLS, name, "control").chmod(0o200)  # as in sysfs


BEGIN, FORM, TOKEN = "gather_entered", "operational_entered", "orf_token_rx"


def lost():
    step(TOKEN)
    step(BEGIN)
    step(TOKEN)  # a late copy of the old one
    step(BEGIN, FORM, left="2")


def returns():
    step(BEGIN)
    step(FORM)
    step(TOKEN)


def twice():
    step(BEGIN, FORM, TOKEN)
    step()
    step(FORM, left="2")


def unfenced():
    step(BEGIN, left="2")
    step()


def unmounted():
    shutil.rmtree(Path(guard.SPACES, "other/nodes/3"))
    step(BEGIN)
    step(FORM, TOKEN, left="3")


def vanished():
    shutil.rmtree(Path(guard.CONTROLS, "second"))
    step(BEGIN)
    step(FORM, left="2")


def no_lockspace():
    shutil.rmtree(guard.SPACES)
    step(BEGIN)


def stranger():
    step(BEGIN)


def resumed():
    step(BEGIN)
    daemon.send_signal(signal.SIGCONT)
    step()
    step(FORM, left="2")


def endless():
    step(BEGIN)
    watcher.deadline -= 61
    step()
    step(BEGIN)
    step(FORM, TOKEN)
    step(BEGIN)


def corosync_dies():
    def sleep(_):
        if state() == "paused":
            seen.append("paused")
            library.answers = False
        library.counters[BEGIN] += 1

    time.sleep = sleep
    try:
        guard.watch(guard.Corosync(), guard.Watchdog())
    except ConnectionError:
        seen.extend([state(), "watching:", "yes" if os.path.exists(guard.WATCHING) else "no"])


def killed():
    step(BEGIN)
    unit = (ROOT / "etc/systemd/system/bascule-dlm-guard.service").read_text()
    subprocess.run(re.search(r"ExecStopPost=-(.*)", unit)[1].replace("$$", "$"), shell=True, check=True)
    seen.append(state())


library, pause = Library(), time.sleep
ctypes.CDLL = lambda _: library
os.environ.pop("NOTIFY_SOCKET", None)
guard.CONTROLS = str(ROOT / "sys/kernel/dlm")
for folder in guard.SPACES, guard.CONTROLS, os.path.dirname(guard.PID_FILE):
    assert folder.startswith(str(ROOT))
    shutil.rmtree(folder, ignore_errors=True)
    os.makedirs(folder)
lockspace("vm", "12")
lockspace("second", "12")
lockspace("other", "13")
program = Path(guard.PID_FILE).with_name("other" if sys.argv[2] == "stranger" else "dlm_controld")
program.symlink_to("/bin/sh")
daemon = subprocess.Popen([program, "-c", "echo; read -r line"], stdin=subprocess.PIPE, stdout=subprocess.PIPE)
try:
    daemon.stdout.readline()
    Path(guard.PID_FILE).write_text(f"{daemon.pid}\n")
    watcher = guard.Guard(guard.Corosync())
    globals()[sys.argv[2]]()
finally:
    daemon.kill()
    daemon.wait()
controls = sorted(Path(guard.CONTROLS).glob("*/control"))
for path in controls:
    path.chmod(0o600)
print(" ".join(seen) + "; suspended:", *(path.parent.name for path in controls if path.read_text() == "0"))
