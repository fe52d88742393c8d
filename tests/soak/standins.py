"""A copy of steps/ without what needs a kernel of its own. Only whole functions are replaced, by name."""
import re
import shutil

WWID = 'value lun.wwid "600140500000000$lun_number"'
FORMATTED = 'value lun.fsuuid bed; value lun.nonce bed'

FUNCTIONS = {
    'lun_find': 'paths=1 dev=/dev/disk/by-id/wwn-0x$1; '
                'case $1 in *1) disk=sdb ;; *2) disk=sdc ;; *) disk=sda ;; esac; [ -e "$dev" ]',
    'lun_user': 'user=/vm; [ "$disk" != sdc ] || user=/vm-second; [ "$disk" != sdb ] && mountpoint -q $user || user=',
    'lun_content': 'content=gfs2 content_uuid=bed',
    'install_plugin_is_current': ':',
    'packages_missing': 'missing=',
}
LINK_SPEED = '{0}=10000; [ "$node_name" != hv-3 ] || {0}=1000'

# These steps are always OK, and have nothing to undo. The text gives the values that later steps need.
STEPS = {
    'machines/ntp': ':',
    'domain/clock': ':',
    'target/checklist': WWID,
    'target/probe': WWID,
    'initiator/service': ':',
    'initiator/connect': WWID,
    'initiator/reboot': ':',
    'luns/identity': FORMATTED,
    'luns/reservation': FORMATTED,
    'luns/format': FORMATTED,
    'luns/journals': FORMATTED,
    'luns/quorum': FORMATTED,
    'luns/write': FORMATTED,
    'luns/readback': FORMATTED,
    'service/watchdog': ':',
    'service/watchdog-test': ':',
    'service/lock-fencing': ':',
    'cluster/reservation-test': 'value node.barred no',
    'cluster/quorum-join': ':',
    'cluster/quorum': ':',
}


def append_function(script, name, body):
    with script.open('a') as file:
        file.write(f'\n{name}() {{ {body}; }}\n')


def replace_function(scripts, name, body):
    definition = re.compile(rf'^{name}\(\)(?: {{ [^\n]*|\n{{\n.*?^}})', re.M | re.S)
    found = [script for script in scripts if definition.search(script.read_text())]
    if not found:
        raise LookupError(f'no step defines {name}(): update tests/soak/standins.py')
    for script in found:
        script.write_text(definition.sub(f'{name}() {{ {body}; }}', script.read_text()))


def replace_step(folder, values):
    settings = (folder / 'step.ini').read_text()
    if '\nuses = ' not in settings.partition('\n\n[')[0]:
        settings = settings.replace('[step]\n', '[step]\nuses = task.undo\n')
    settings = re.sub(r'\nuses = (?!.*task.undo)', '\nuses = task.undo ', settings)
    if '\non = console' in settings:
        settings = re.sub(r'\nrun = .*', '', settings).replace('\non = console', '\non = first')
        (folder / 'hyperv.ps1').write_text('function check { }\n')
    (folder / 'step.ini').write_text(settings)
    append_function(folder / 'linux.sh', 'check', values + '; [ "$task_undo" != yes ] || return 7')


def copy_steps(source, steps):
    shutil.copytree(source, steps)
    scripts = list(steps.rglob('*.sh'))
    for name, body in FUNCTIONS.items():
        replace_function(scripts, name, body)
    replace_function(scripts, 'mbit_lower', LINK_SPEED.format('mbit'))
    folders = {re.sub(r'\d+-', '', str(folder.relative_to(steps))): folder for folder in steps.glob('**')}
    for step, values in STEPS.items():
        replace_step(folders[step], values)
    replace_function(scripts, 'speed_measure', 'echo 1.00 1000 100 1.00 1000 100')
    # A drill's audit asks for the type of the shared file system.
    append_function(folders['drill'] / 'linux.sh', 'timeout',
                    'case $* in *stat*%T*) echo gfs2 ;; *) command timeout "$@" ;; esac')
