"""A fixed case for the comparison of ash's section, definition, guest, snapshot and backup."""
import clusterfile
from admin import FILE
from backups import command, use_on_demand
from cases import case
from machines import LIVE, on
from runner import say

ASH = LIVE / 'share/ash'
APPLY = 'apply --only=cluster/backup,vm,ha'


def edit(settings, *deleted):
    with clusterfile.edit(FILE) as sections:
        sections['vm ash'].update(settings)
        for key in deleted:
            del sections['vm ash'][key]


def pending(run, not_applied='', restart_needed=''):
    ash = next(vm for vm in run.status()['vms'] if vm['name'] == 'ash')
    found = [' '.join(sorted(ash.get(member, []))) for member in ('not_applied', 'restart_needed')]
    say(f'  not applied, restart needed: {found}')
    run.expect(found == [not_applied, restart_needed], f'status has {found}')


def previews(run, text, *sentences):
    said = ' '.join(command(run, f'{text} --dry-run').text.split())
    run.expect(all(sentence in said for sentence in sentences), f'"{text}" says: {said}')


def two_states(run):
    pending(run)
    edit({'memory': '80 MiB', 'priority': '3', 'disk.late': '8 MiB'})
    pending(run, not_applied='disk.late memory priority')
    command(run, APPLY)
    command(run, 'move ash')
    pending(run, restart_needed='disk.late.raw memory')
    previews(run, 'remove ash --disks', 'will NOT bring back these disks: disk.late.')
    command(run, 'restore ash', 7, 'the backup lacks disk.late,')
    edit({'backup_exclude': 'late'})
    previews(run, 'restore ash', 'disk.late is not in the backup', 'memory: 64 MiB in the backup, 80 MiB now')
    edit({}, 'backup_exclude')


def revert(run):
    edit({}, 'disk.late')
    command(run, APPLY)
    command(run, 'snapshot ash')
    previews(run, 'snapshot ash --revert', 'memory: 64 MiB in the snapshot, 80 MiB now')
    edit({'disk.late': '8 MiB'})
    command(run, APPLY, 1, 'has a snapshot')
    edit({}, 'disk.late')
    (ASH / 'snapshot/definition.xml').unlink()  # as earlier releases took it
    command(run, 'snapshot ash --revert')
    pending(run)
    command(run, 'snapshot ash --delete')


def section_delete():
    with clusterfile.edit(FILE) as sections:
        del sections['vm ash']


def deleted_section(run):
    def is_scheduled():
        return {'ash' in on(node, 'ls /etc/bascule/backup/vms').split() for node in run.state.nodes}

    section_delete()
    command(run, APPLY + ',machines/identity')
    run.expect(is_scheduled() == {True}, 'ash has lost its backup settings')
    command(run, 'add ash --existing')
    run.expect(clusterfile.load(FILE)['vm ash']['priority'] == '3', 'the section is not the applied one')
    pending(run)
    section_delete()
    command(run, 'remove ash --disks')
    run.expect(is_scheduled() == {False} and not ASH.exists(), 'ash has left files')


@case
def differences(run):
    """It removes ash, so it comes last in its run."""
    use_on_demand(run)
    command(run, 'backup --vm=ash')
    for part in two_states, revert, deleted_section:
        say(part.__name__.replace('_', ' '))
        part(run)
    run.state = run.look()
