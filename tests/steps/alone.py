"""alone.py ROOT SCENARIO: runs bascule-alone, as installed below ROOT, on hv-1 of a cluster of stand-ins. Files are the
SBD devices, and time passes when the program sleeps. Prints its states and deeds, and the records of both nodes."""
import os
import signal
import struct
import sys
import time
import types
from pathlib import Path

ROOT = Path(sys.argv[1])
os.O_DIRECT = 0
alone = types.ModuleType("alone")
exec((ROOT / "usr/local/sbin/bascule-alone").read_text(), vars(alone))
alone.print = lambda *words, file=None, flush=False: file and print(*words, file=file)
OWNERS = {"hv-1": 512, "hv-2": 3 * 512}
WATCHER = 2 ** 22 + 1  # no process has this id
seen, disks = [], []
world = types.SimpleNamespace(now=0.0, two_node=1, peer="joined", joins=1, watchers=2, quorate=True, halted=False,
                              state='online="true" unclean="false"', answers_ping=False)


class Cmap:
    def number(self, key):
        return {"nodelist.local_node_pos": 1, "runtime.votequorum.two_node": world.two_node,
                "nodelist.node.0.nodeid": 22, "nodelist.node.1.nodeid": 11,
                "runtime.members.22.join_count": world.joins}[key]

    def text(self, key):
        return {"nodelist.node.0.name": "hv-2", "nodelist.node.1.name": "hv-1",
                "runtime.members.22.status": world.peer}[key]


def output(*command):
    if command[0] == "corosync-cpgtool":
        rows = ["GRP_NAME;PID;NODEID", "crmd\\x00;7;22", f"sbd:cluster\\x00;{WATCHER};11", "sbd:cluster\\x00;5;22"]
        return "\n".join(rows[:2 + world.watchers])
    if command[0] == "crm_mon":
        return f"""<r><summary><current_dc present="true" with_quorum="{str(world.quorate).lower()}"/>
            <cluster_options stop-all-resources="{str(world.halted).lower()}"/></summary>
            <nodes><node name="hv-2" pending="false" {world.state}/></nodes></r>"""
    if "quorum.cancel_wait_for_all" in command:
        seen.append(f"QUORUM({record('hv-1')})")
        world.quorate = True
    return ""


def kill(pid, number, real=os.kill):
    if pid == WATCHER:
        seen.append(f"KILL({record('hv-1')})")
    else:
        real(pid, number)


def put(offset, content, among=None):
    for disk in among or disks:
        with disk.open("r+b") as file:
            file.seek(offset)
            file.write(content)


def sleep(_):
    """Only a ping sleeps here."""
    if world.answers_ping:
        put(OWNERS["hv-2"] + 512, b"\0")


def record(node):
    texts = [disk.read_bytes()[OWNERS[node] + 128:][:64].rstrip(b"\0").decode() for disk in disks if disk.exists()]
    return "/".join(dict.fromkeys(text.removeprefix("bascule 1 ") or "none" for text in texts))


def devices(count, own="paired", peer="paired"):
    disks[:] = [ROOT / f"sbd-{number}" for number in range(count)]
    for disk in disks:
        disk.write_bytes((b"SBD_SBD_" + struct.pack(">BB2x5I", 2, 255, 512, 15, 2, 1, 30)).ljust(511 * 512, b"\0"))
    for node, text in ("hv-1", own), ("hv-2", peer):
        put(OWNERS[node], (b"\1" + node.encode()).ljust(128, b"\0") + (text and f"bascule 1 {text}").encode())
    Path(sys.modules["sbddisk"].SETTINGS).write_text('SBD_DEVICE="%s"\n' % ";".join(map(str, disks)))


def run(seconds=10, **changes):
    vars(world).update(changes)
    for _ in range(0, seconds, 5):
        node.step()
        world.now += 5
        state = Path(alone.STATE).read_text().split()[0]
        if state != "changing" and [state] != [one for one in seen if one.islower()][-1:]:
            seen.append(state)


LOST = {"peer": "left", "watchers": 1, "state": 'online="false" unclean="true"'}
DOWN = {**LOST, "state": 'online="false" unclean="false"'}
BOOTED = {**LOST, "peer": "", "quorate": False}
BACK = {"peer": "joined", "joins": 2, "state": 'online="true" unclean="false"'}


def first():
    devices(1, "", "")
    run()


def unfenced():
    run()
    run(900, **LOST)


def reserved():
    alone.last_win = lambda: 2.0
    unfenced()
    seen.append("WON")
    alone.last_win = lambda: 100.0
    run()


def fenced():
    unfenced()
    run(100, **DOWN)


def returns():
    fenced()
    run(100, **BACK)
    seen.append(record("hv-1").upper())
    run(watchers=2)


def flickers():
    fenced()
    run(joins=2)


def unwritten():
    devices(3)
    disks[0].unlink()
    disks[1].unlink()
    run(100, **DOWN)


def minority():
    devices(3)
    disks[0].rename(ROOT / "away")
    run(**DOWN)
    (ROOT / "away").rename(disks[0])
    run(40)


def shot():
    put(OWNERS["hv-1"] + 512, b"\2")
    run(100, **DOWN)


def moved():
    run()
    devices(2, "", "")
    run()


def third_vote():
    devices(1, "alone")
    run(900, **DOWN, two_node=0)


def early():
    run(295, **BOOTED)


def boots():
    run(400, **BOOTED)
    run(**DOWN)


def peer_ran():
    devices(3, peer="alone")
    put(OWNERS["hv-2"] + 128, b"bascule 1 paired", disks[:1])
    run(900, **BOOTED)


def peer_lives():
    run(900, **BOOTED, answers_ping=True)


def no_record():
    devices(1, peer="")
    run(900, **BOOTED)


def no_devices():
    devices(2)
    disks[0].unlink()
    run(900, **BOOTED)


def halted():
    run(900, **BOOTED, halted=True)


def race():
    def write(disk, *arguments, real=alone.Disk.record_write):
        put(OWNERS["hv-2"] + 128, b"bascule 1 alone\0")
        real(disk, *arguments)

    alone.Disk.record_write = write
    run(900, **BOOTED)


def claim():
    devices(1, peer="alone")
    vars(world).update(BOOTED)
    sys.argv[1:] = ["claim"]
    seen.append(str(alone.main()))


def claim_fails():
    disks[0].unlink()
    vars(world).update(BOOTED)
    sys.argv[1:] = ["claim"]
    seen.append(str(alone.main()))


alone.Cmap, alone.output, os.kill, time.sleep = Cmap, output, kill, sleep
sys.modules["pair"].output = output
alone.time = types.SimpleNamespace(monotonic=lambda: world.now, sleep=sleep)
signal.alarm(300)
for path in sys.modules["sbddisk"].SETTINGS, alone.STATE:
    assert path.startswith(str(ROOT))
    os.makedirs(os.path.dirname(path), exist_ok=True)
devices(1)
node = alone.Node(Cmap())
globals()[sys.argv[2]]()
print(*seen, "|", record("hv-1"), record("hv-2"))
