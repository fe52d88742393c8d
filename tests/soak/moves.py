"""Cases in which the VM ash grows, or moves to the other of two LUNs. Its guest confirms writes between all steps."""
import re
import shlex
from pathlib import Path

import clusterfile
from admin import FILE, Command
from cases import case, other_node
from machines import LIVE, await_boot, fencings, init_of, on, read, set_power, until
from observe import qemus, stored_cib
from runner import LONG_COMMAND_LIMIT_S, say

MOUNTS = {'vm': '/vm', 'second': '/vm-second'}
SHARES = {'vm': LIVE / 'share', 'second': LIVE / 'share/.second'}
RENAME = r'^os.rename .*disk.img.link'
# The calls before which tests/support/holdmove.py holds the job. The guest writes to the first of its two disks.
POINTS = {
    'while it mirrors': 'Popen .*blockcopy\nPopen',
    'before the pivot': 'Popen .*--pivot',
    'after the pivot': r'^os.link ',
    'before the rename': RENAME,
    'after the rename': RENAME + '\n^open ',
    'between the disks': 'Popen .*blockcopy.*disk.data.raw',
    'before the exchange': 'dlsym .*renameat2',
    'after the exchange': 'dlsym .*renameat2\n^open ',
}


def hold(run, patterns, start_until):
    """Returns the command that start_until(reached) gives, and the node on which its job for ash waits."""
    def file(node, name):
        return Path(f'/proc/{init_of(node)}/root/run/{name}')

    def held():
        return [node for node in nodes if file(node, 'move-held').exists()]

    nodes, program = run.state.nodes, shlex.quote(read(Path(__file__).parent / '../support/holdmove.py'))
    for node in nodes:
        on(node, f'''cd /usr/lib/python3/dist-packages
            printf %s {program} >holdmove.py && echo import holdmove >holdmove.pth''', check=True)
        file(node, 'move-held').unlink(missing_ok=True)
        file(node, 'hold-move').write_text(patterns)
    command = start_until(held)
    for node in nodes:
        file(node, 'hold-move').unlink(missing_ok=True)
    for _ in range(20):  # far more writes than the judge's next questions make up for
        if not run.guests.ask('ash'):
            break
    return command, held()[0]


class Move:
    def __init__(self, run, data_disk=True):
        self.run = run
        if data_disk and 'disk.data' not in clusterfile.load(FILE)['vm ash']:
            with clusterfile.edit(FILE) as sections:
                sections['lun second'] = {'target': 'nas', 'number': 2, 'size': '4 GiB'}
            run.take('apply disk.data:ash:8MiB')
            run.take('restart ash')
        self.old = clusterfile.load(FILE)['vm ash']['lun']
        self.new, = MOUNTS.keys() - {self.old}
        self.edit = f'apply lun:ash:{self.new}'
        self.identity = self.identity_on(self.old)
        on(run.state.nodes[0], 'rm -rf /vm*/ash.moved', check=True)

    def identity_on(self, lun):
        return re.findall(r'<uuid>.*</uuid>|<mac [^>]*>', read(SHARES[lun] / 'ash/ash.xml'))

    def hold(self, point):
        """Starts the apply. Returns it and the node of its job, which waits at that point."""
        say(f'{self.edit}, held {point}')
        return hold(self.run, POINTS[point], self.apply_until)

    def apply_until(self, reached):
        def over():
            self.run.guests.ask('ash', 0.2)
            return reached() or not command.running()

        command = Command(self.edit.split())
        until(over, LONG_COMMAND_LIMIT_S, 0.3)
        if not command.running():
            self.run.expect(False, f'apply has ended too early: {command.finish(1).errors()}')
        return command

    def goes_on(self, boots):
        """The guest answers, has booted this many more times, and has lost no write."""
        run, before = self.run, self.run.state.boots['ash']
        run.state = run.look()
        run.expect(run.state.boots.get('ash') == before + boots, f'ash has not {boots} more boots: {run.state.boots}')
        run.expect(not run.violations, 'the move is not safe')
        say(f'  ash runs on {run.state.hosts("ash")}, and has confirmed write {run.guests.confirmed["ash"]}')

    def cut_power(self, command, node):
        earlier = len(fencings())
        set_power(node, False)
        command.finish(0)
        self.run.expect(until(lambda: node in fencings()[earlier:], 300), f'{node} is not fenced')
        set_power(node, True)
        await_boot(node)
        self.goes_on(1)

    def finish(self):
        run = self.run
        command = run.take(self.edit).commands[0]
        run.expect(command.code == 0, f'the move does not finish: {command.errors()}')
        run.expect(self.identity_on(self.new) == self.identity, 'ash has another UUID or MAC address')
        needs = [order.get('first') for order in stored_cib().iterfind(".//rsc_order[@then='vm-ash']")]
        run.expect(needs == [f'fs-{self.new}-clone'], f'ash starts after {needs}')
        for node in run.state.nodes:
            used = on(node, '''pid=$(cat /run/libvirt/qemu/ash.pid); ls -l /proc/$pid/fd; ls -d /vm*/ash
                cat /proc/$pid/maps /run/libvirt/qemu/ash.xml /etc/bascule/vm/ash.xml; cibadmin -Q -o resources''')
            run.expect(not re.search(rf'(?<!\w){MOUNTS[self.old]}/ash', used), f'{node} still uses the old folder')
        on(node, f'rm -r {MOUNTS[self.old]}/ash.moved', check=True)


@case
def move_and_grow(run):
    move = Move(run)
    size = (SHARES[move.old] / 'ash/disk.img').stat().st_size + (40 << 20)
    move.edit += f' disk:ash:{size >> 20}MiB'
    move.finish()
    log = on(run.state.vms['ash'], 'virsh dump --memory-only ash /run/dump; grep -ao "new size: [0-9]*" /run/dump')
    run.expect(f'new size: {size // 512}' in log, "the guest's kernel has not logged the new size")


@case
def move_power_cuts(run):
    """The node dies at each step of a disk's switch."""
    move = Move(run)
    for point in list(POINTS)[:5]:
        move.cut_power(*move.hold(point))
    move.finish()


@case
def move_late_power_cuts(run):
    """The guest has written to the new LUN, while every node's definition names the old one."""
    move = Move(run)
    for point in list(POINTS)[5:]:
        move.cut_power(*move.hold(point))
    node = run.state.vms['ash']
    on(node, 'virsh migrate-setspeed ash 1', check=True)
    move.cut_power(move.apply_until(lambda: len(qemus().get('ash', [])) == 2), node)
    move.finish()


@case
def move_killed(run):
    """The clean-up aborts the mirror or completes the switch, and resumes the guest."""
    move = Move(run)
    for point in 'before the pivot', 'after the pivot':
        command, node = move.hold(point)
        on(node, 'systemctl kill --kill-whom=main --signal=KILL bascule-job-ash', check=True)
        run.expect('cancelled' in command.finish(300).errors(), f'apply says: {command.errors()}')
        move.goes_on(0)
    run.take('fail qemu ash')
    move.finish()


@case
def move_drained(run):
    """The apply gives way to a drain from either admin host. Afterwards the user takes the edit back."""
    move = Move(run)
    for host in '', 'second ':
        command, node = move.hold('while it mirrors')
        moving = [vm['name'] for vm in run.status()['vms'] if vm.get('job') == 'move']
        run.expect(moving == ['ash'], 'status has no job')
        run.take(f'{host}drain {node}')
        run.expect('cancelled' in command.finish(300).errors(), f'apply says: {command.errors()}')
        run.take(f'resume {node}')
    run.take(f'apply lun:ash:{move.old}')
    run.expect(not (SHARES[move.new] / 'ash').exists(), 'the incomplete copy is left')


@case
def move_ups(run):
    """A shutdown goes ahead of the apply, and saves a VM that has a disk on each LUN."""
    move, boots = Move(run), run.state.boots['ash']
    command, _ = move.hold('between the disks')
    run.take('shutdown --deadline=280')
    command.finish(300)
    run.take('startup')
    run.expect(run.state.boots['ash'] == boots, 'ash has lost its memory')
    move.finish()


@case
def move_saved(run):
    """A start on another node cancels the move of a stopped VM. Saved memory survives the next one."""
    move = Move(run)
    state = run.state
    run.take('stop ash')
    command, node = move.hold('before the exchange')
    on(node, f'''crm_resource -r vm-ash --move -N {other_node(run, node)}
        crm_resource -r vm-ash --meta -p target-role -v Started
        crm_resource --wait && crm_resource -r vm-ash --clear && rm /run/move-held''', check=True)
    run.expect('cancelled' in command.finish(300).errors(), f'apply says: {command.errors()}')
    run.state = state
    move.goes_on(0)
    run.take('stop ash')
    move.finish()
    run.take('start ash')
    run.expect(run.state.boots['ash'] == state.boots['ash'], 'ash has lost its memory')
