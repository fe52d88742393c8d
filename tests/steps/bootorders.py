"""bootorders.py ROOT BIN FIRST LAST: boots the machine of boot.test once for each seed.

Each seed draws the order in which portals, LUNs, an array's paths and the watchdog come back. The
stand-ins pass their arguments to this program, which answers with the exit codes of open-iscsi 2.1
and SBD 1.5. Time passes in rounds: one ends when all programs sleep or hang.
"""
import fcntl
import os
import random
import re
import select
import shutil
import signal
import subprocess
import sys
from collections import namedtuple
from pathlib import Path

ROOT, BIN = map(Path, sys.argv[1:3])
CALLS = ROOT / 'calls'
Route = namedtuple('Route', 'target address port iface')
ROUTES = [Route('a', '10.0.0.1', 3260, 'default'), Route('a', '10.0.1.1', 3260, 'default'),
          Route('b', 'fd00::2', 3260, 'default'), Route('c', '10.0.0.3', 3261, 'bascule-eth1'),
          Route('c', '10.0.0.3', 3261, 'bascule-eth2')]
RETIRED = Route('c', '10.0.0.3', 3261, 'default')
LUNS = {'600a0': ('a', 0), '600a1': ('a', 1), '600b1': ('b', 1), '600c1': ('c', 1)}
SBD, ARRAY, PORTS = ['600a1', '600b1', '600c1'], '600fc', ['port1', 'port2']
MAPPED = ['600a0', '600a1', '600c1', ARRAY]
NO_CONNECTION, SESSION_EXISTS, NO_RECORD = 8, 15, 21
# The rounds that a node may need after the last event. A scan for a second path is the slowest.
PATIENCE = 9
FATES = 'all come', 'one stays off', 'the first hangs'


def put(path, text=''):
    (ROOT / path).parent.mkdir(parents=True, exist_ok=True)
    (ROOT / path).write_text(f'{text}\n')


def taken(path):
    """True if a program has written to this file of sysfs since the last call."""
    written = (ROOT / path).read_text().strip()
    put(path)
    return bool(written)


def link(path, target):
    (ROOT / path).parent.mkdir(parents=True, exist_ok=True)
    (ROOT / path).unlink(missing_ok=True)
    (ROOT / path).symlink_to(ROOT / target)


def is_locked(path):
    with path.open() as file:
        try:
            fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            return True
    return False


class Node:
    """Its methods with a program's name return that program's exit code, or None while it hangs."""

    def __init__(self, seed):
        self.seed, self.random = seed, random.Random(seed)
        self.up, self.hung, self.sessions, self.disks, self.usable = set(), set(), {}, {}, set()
        self.programs, self.pending, self.sbd_runs = {}, [], False
        self.meanwhile = {wwid: self.random.choice(['absent', 'empty', 'no disk']) for wwid in LUNS}
        for folder in 'sys dev/disk run/bascule calls etc/iscsi var/lib/iscsi'.split():
            shutil.rmtree(ROOT / folder, ignore_errors=True)
        records = self.random.choice(['etc', 'var/lib']) + '/iscsi/nodes'
        for route in (*ROUTES, RETIRED):
            put(f'{records}/iqn.x:{route.target}/{route.address},{route.port},1/{route.iface}',
                'node.startup = ' + ('manual' if route == RETIRED else 'automatic'))
        for wwid in MAPPED:
            put(f'etc/multipath/conf.d/bascule-{"attached-" * (wwid == ARRAY)}{wwid}.conf')
        put(f'var/lib/bascule/proof/paths-{ARRAY}', ' '.join(PORTS))
        put('sys/class/scsi_host/host0/proc_name', 'qla2xxx')
        put('sys/class/scsi_host/host0/scan')
        devices = ';'.join(f'{ROOT}/dev/disk/by-id/wwn-0x{wwid}' for wwid in SBD)
        put('etc/default/sbd', f'SBD_DEVICE="{devices}"\nSBD_OPTS=-I5')
        CALLS.mkdir()
        os.mkfifo(CALLS / 'requests')
        self.requests = os.open(CALLS / 'requests', os.O_RDWR)

    def disk_add(self, way, wwid):
        name = self.disks.setdefault((way, wwid), f'sd{chr(ord("a") + len(self.disks))}')
        put(f'dev/{name}')
        put(f'sys/block/{name}/device/wwid', f'naa.{wwid}')
        put(f'sys/block/{name}/size', 2048 if wwid in self.up else 0)
        return name

    def disk_event(self, way, wwid):
        """What udev and multipathd do. They ignore a disk without a size."""
        name = self.disks[way, wwid]
        if (ROOT / f'sys/block/{name}/size').read_text() == '0\n':
            return
        self.usable.add((way, wwid))
        if wwid in MAPPED:
            path, name = name, f'dm-{MAPPED.index(wwid)}'
            put(f'sys/block/{name}/dm/uuid', f'mpath-3{wwid}')
            put(f'sys/block/{name}/slaves/{path}')
            put(f'dev/{name}')
        link(f'dev/disk/by-id/wwn-0x{wwid}', f'dev/{name}')

    def session_scan(self, route):
        number = self.sessions[route]
        for wwid, (target, lun) in LUNS.items():
            device = f'sys/class/iscsi_session/session{number}/device/target1/{number}:0:0:{lun}'
            if (ROOT / device / 'delete').exists() and taken(f'{device}/delete'):
                assert (route, wwid) not in self.disks, 'a disk was deleted'
                shutil.rmtree(ROOT / device)
            if target != route.target or (ROOT / device).exists():
                continue
            if wwid in self.up or self.meanwhile[wwid] != 'absent':
                put(f'{device}/delete')
            if wwid in self.up or self.meanwhile[wwid] == 'empty':
                put(f'{device}/driver')
                put(f'{device}/block/{self.disk_add(route, wwid)}/dev')
                self.disk_event(route, wwid)

    def log_in(self, route):
        if route in self.sessions:
            return SESSION_EXISTS
        if route not in self.up:
            return NO_CONNECTION
        number = self.sessions[route] = len(self.sessions) + 1
        for file, text in dict(targetname=f'iqn.x:{route.target}', state='LOGGED_IN',
                               ifacename=route.iface).items():
            put(f'sys/class/iscsi_session/session{number}/{file}', text)
        put(f'sys/class/iscsi_connection/connection{number}:0/persistent_address', route.address)
        self.session_scan(route)
        return 0

    def iscsiadm(self, _, *words):
        if words[1] == 'session':
            self.session_scan(list(self.sessions)[int(words[3]) - 1])
            return 0
        for route in (*ROUTES, RETIRED):
            host = f'[{route.address}]' if ':' in route.address else route.address
            if words[2:] == ('-T', f'iqn.x:{route.target}', '-p', f'{host}:{route.port}',
                             '-I', route.iface, '-l'):
                assert route != RETIRED, 'a manual record was used'
                return self.log_in(route)
        return NO_RECORD

    def udevadm(self, _, *words):
        way, wwid = next(key for key, name in self.disks.items() if name == Path(words[-1]).name)
        if taken(f'sys/block/{self.disks[way, wwid]}/device/rescan'):
            self.disk_add(way, wwid)
        self.disk_event(way, wwid)
        return 0

    def systemctl(self, *_):
        return 0

    def readable(self):
        return {wwid for _, wwid in self.usable if wwid in SBD} - self.hung

    def dd(self, _, source, *options):
        wwid = source.rpartition('wwn-0x')[2]
        return None if wwid in self.hung else 0 if wwid in self.readable() else 1

    def sbd(self, devices, *words):
        """It reads the first device that it can open, and then needs a majority and a watchdog."""
        wwids = re.findall(r'wwn-0x(\w+)', devices)
        assert sorted(wwids) == SBD and {'-I5', 'watch'} <= set(words), 'SBD got other settings'
        if next((wwid for wwid in wwids if wwid in self.hung | self.readable()), '') in self.hung:
            return None
        self.sbd_runs = len(self.readable()) >= 2 and 'watchdog' in self.up
        return 0 if self.sbd_runs else 1

    def start(self, unit):
        text = (ROOT / 'etc/systemd/system' / unit).read_text()
        command = re.findall(r'^ExecStart=(.+)', text, re.M)
        self.programs[unit] = subprocess.Popen(command[0].split(), stdout=subprocess.DEVNULL,
                                               start_new_session=True)

    def answer(self, call, code):
        self.pending.remove(call)
        (CALLS / call[0]).write_text(f'{code}\n')

    def serve(self):
        """Answers until each program sleeps, hangs or has ended, as has all that it has started."""
        while True:
            while select.select([self.requests], [], [], 0.005)[0]:
                self.pending += map(str.split, os.read(self.requests, 65536).decode().splitlines())
            for call in [call for call in self.pending if call[1] != 'sleep']:
                if (code := getattr(self, call[1])(*call[2:])) is not None:
                    self.answer(call, code)
            running = sum(program.poll() is None for program in self.programs.values())
            if sum(call[1] in ('sleep', 'sbd') for call in self.pending) == running:
                locks = sum(map(is_locked, ROOT.glob('run/bascule/*/*')))
                if locks == sum(call[1] == 'dd' for call in self.pending):
                    return

    def is_complete(self):
        return len(self.usable) == len(PORTS) + sum(
            route.target == target for route in ROUTES for target, _ in LUNS.values())

    def round(self):
        if taken('sys/class/scsi_host/host0/scan') and ARRAY in self.up:
            for port in sorted(self.up & set(PORTS)):
                self.disk_add(port, ARRAY)
                self.disk_event(port, ARRAY)
        for call in [call for call in self.pending if call[1] == 'sleep']:
            self.answer(call, 0)
        self.serve()
        connect, sbd = (program.returncode for program in self.programs.values())
        assert connect is None or connect == 0 and self.is_complete(), 'the connecting has ended'
        assert sbd == (0 if self.sbd_runs else None), 'the start has ended without SBD'

    def boot(self):
        events = [*ROUTES, *LUNS, ARRAY, *PORTS, 'watchdog']
        self.random.shuffle(events)
        fate = FATES[self.seed % len(FATES)]
        if fate == 'one stays off':
            off = self.random.choice('abc')
            events = [event for event in events if getattr(event, 'target', '') != off]
        early = events[:self.random.randrange(len(events))]
        if fate == 'the first hangs':
            early = [ROUTES[0], SBD[0]]
            self.hung.add(SBD[0])
        # Debian's unit logs in to what is there, and takes SESSION_EXISTS for a success later.
        self.up.update(early)
        for route in ROUTES:
            self.log_in(route)
        self.start('bascule-connect.service')
        self.start('sbd.service.d/bascule.conf')
        self.serve()
        for event in [event for event in events if event not in early]:
            for _ in range(self.random.choice([0, 0, 1, 3])):
                self.round()
            self.up.add(event)
        for _ in range(PATIENCE):
            self.round()
        assert self.sbd_runs, f'{fate}: SBD has not started'
        assert len(self.sessions) == len(self.up & set(ROUTES)), f'{fate}: a path has no session'
        ended = self.programs['bascule-connect.service'].returncode == 0
        assert ended == (fate != 'one stays off'), f'{fate}: a LUN or a path is missing'

    def cut_power(self):
        for program in self.programs.values():
            try:
                os.killpg(program.pid, signal.SIGKILL)
            except ProcessLookupError:
                pass
            program.wait()
        os.close(self.requests)


def main():
    names = 'iscsiadm', 'udevadm', 'systemctl', 'dd', 'sleep'
    stand_ins = [ROOT / 'usr/sbin/sbd', *(BIN / name for name in names)]
    for file in stand_ins:
        file.write_text(f'''#!/bin/sh
            [ -p {CALLS}/$$ ] || mkfifo {CALLS}/$$
            echo "$$ {file.name} ${{SBD_DEVICE:--}} $*" >{CALLS}/requests
            read -r code <{CALLS}/$$
            [ {file.name},$code != dd,0 ] || echo SBD_SBD_
            exit $code\n''')
        file.chmod(0o755)
    passed = 0
    for seed in range(int(sys.argv[3]), int(sys.argv[4]) + 1):
        node = Node(seed)
        try:
            node.boot()
            passed += 1
        except AssertionError as error:
            print(f'seed {seed}: {error}')
        finally:
            node.cut_power()
    for file in stand_ins:
        file.unlink()
    print(passed, 'came back')


main()
