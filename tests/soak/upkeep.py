"""Fixed cases for drills, docs/safety.md and docs/update.md. A node only claims to have the older release."""
import shutil
import subprocess
from pathlib import Path

import machines
from away import done
from backups import authorise, command, use_on_demand, use_sftp
from cases import case, place
from machines import LIVE, on

OLDER = 'sed -i s/^VERSION_ID=.*/VERSION_ID=\\"12\\"/ /etc/os-release'


def everywhere(run, script):
    return {on(node, script, check=True) for node in run.state.nodes}


@case
def keys(run):
    use_on_demand(run)
    use_sftp(run)
    show = 'cksum /root/.ssh/id_ed25519 /etc/corosync/authkey /etc/bascule/backup/id_ed25519; wg show all public-key'
    before, boots = on('hv-2', show), run.state.boots
    old = on('hv-2', 'cat /root/.ssh/id_ed25519.pub').split()[1]
    on('hv-2', 'rm /root/.ssh/id_ed25519 /root/.ssh/id_ed25519.pub', check=True)
    command(run, 'apply --only=hypervisors')
    run.expect(old not in on('hv-1', 'cat /root/.ssh/authorized_keys'), 'the old key is still accepted')
    on('hv-2', 'rm /etc/bascule/backup/id_ed25519 /etc/bascule/backup/id_ed25519.pub', check=True)
    authorise(command(run, 'apply', 1, 'refuses the key').text)
    command(run, 'apply')
    on('hv-1', 'corosync-keygen && scp /etc/corosync/authkey hv-2:/etc/corosync/ && '
       'scp /etc/corosync/authkey hv-3:/etc/corosync/ && corosync-cfgtool -R', check=True)
    everywhere(run, 'systemctl try-restart bascule-tunnel')
    run.expect(not set(before.splitlines()) & set(on('hv-2', show).splitlines()), 'a key is the same')
    command(run, 'reboot hv-2')
    on('hv-2', 'systemctl start bascule-backup.timer', check=True)  # the bed starts no timer at boot
    command(run, 'check')
    run.state = run.look()
    run.expect(run.state.boots == boots, 'a guest has booted')


def reinstall(run, node):
    command(run, f'drain {node}')
    on(node, 'systemctl stop pacemaker corosync', check=True)
    machines.set_power(node, False)
    shutil.rmtree(LIVE / node)
    subprocess.run(['ssh-keygen', '-f', LIVE / 'known_hosts', '-R', f'192.0.2.10{node[-1]}'], capture_output=True)
    subprocess.run([Path(__file__).with_name('node.sh'), node[-1]], check=True)
    machines.set_power(node, True)
    machines.await_boot(node)
    command(run, f'apply --replace={node} --confirm={node}')


@case
def mixed(run):
    place(run, 'elm', 'hv-1')
    done(run, 'apply')
    boots = run.state.boots
    everywhere(run, OLDER)
    reinstall(run, 'hv-1')
    command(run, 'status', 7, 'releases are mixed')
    command(run, 'drill live --vm=elm', 7)
    command(run, 'add pine --address=192.0.2.230', 7, 'different releases')
    for node in 'hv-2', 'hv-3':
        reinstall(run, node)
    command(run, 'status')
    run.state = run.look()
    run.expect(run.state.boots == boots, 'a guest has booted')


@case
def drills(run):
    before = run.state
    command(run, 'drill live --vm=elm')
    run.state = run.look()
    run.expect(run.state.boots == before.boots, 'a guest has booted')
    command(run, 'drill service:stopped --vm=elm')
    run.state = run.look()
