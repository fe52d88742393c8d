"""dlmwindow.py FOLDER guarded|bare: on the surviving lab node, holds dlm_controld between its deletion of the lost node
and its suspension of locking, and makes the three kinds of request meanwhile. The other node has made the files of
FOLDER, and so manages their locks."""
import fcntl
import glob
import os
import re
import signal
import subprocess
import sys
import time
from pathlib import Path

COMMS = Path("/sys/kernel/config/dlm/cluster/comms")
folder, mode = sys.argv[1:]


def output(command):
    return subprocess.run(command, shell=True, text=True, stdout=subprocess.PIPE).stdout


def say(text):
    print(text, flush=True)


def wait(what, is_done):
    end = time.monotonic() + 180
    while not is_done():
        if time.monotonic() > end:
            sys.exit(f"end: timed out before {what}")
        time.sleep(0.3)


daemon = int(Path("/run/dlm_controld/dlm_controld.pid").read_text())
peer, = [node for node in COMMS.iterdir() if (node / "local").read_text().strip() == "0"]
output(f"ls {folder}; cat {folder}/cached-*")
requests = {"statfs": "; ".join(f"echo 1 >{name}" for name in glob.glob("/sys/fs/gfs2/*/statfs_sync")),
            "io": f"cat {folder}/fresh-* >/dev/null",
            "reclaim": "sleep 2; echo 2 >/proc/sys/vm/drop_caches"}
running = {}

# The kernel stops the daemon as it returns from its rmdir of the lost node.
watch = os.open(COMMS, os.O_RDONLY)
fcntl.fcntl(watch, fcntl.F_SETSIG, signal.SIGSTOP)
fcntl.fcntl(watch, fcntl.F_SETOWN, daemon)
fcntl.fcntl(watch, fcntl.F_NOTIFY, fcntl.DN_DELETE)
try:
    # With both of Corosync's notices waiting, the daemon reads the wrong one first. The guard's pause has that effect.
    if mode == "bare":
        os.kill(daemon, signal.SIGSTOP)
    say("ready")
    if mode == "bare":
        wait("the loss", lambda: re.search(r"^Nodes: +1$", output("corosync-quorumtool -s"), re.M))
        time.sleep(1)
        os.kill(daemon, signal.SIGCONT)
    wait("the deletion", lambda: not peer.exists())
    running = {kind: subprocess.Popen(command, shell=True) for kind, command in requests.items()}
    time.sleep(10)
    say("daemon: " + Path(f"/proc/{daemon}/stat").read_text().split()[2])
    say("waiting: " + " ".join(kind for kind, process in running.items() if process.poll() is None))
finally:
    os.close(watch)
    os.kill(daemon, signal.SIGCONT)
# A request that DLM has refused may also wait for ever.
end = time.monotonic() + 180
while time.monotonic() < end and any(process.poll() is None for process in running.values()):
    time.sleep(1)
say("failed: [" + " ".join(kind for kind, process in running.items() if process.poll() != 0) + "]")
say(f"end: {output('dmesg').count('lm_lock ret')} lock errors")
