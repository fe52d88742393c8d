"""Makes guests and their migrations slow for the time of one command."""
import contextlib
import os
import signal
import threading
import time

import observe
from failures import on_its_node
from machines import on, until

# The ACPI register that enables the power button, with and without that bit.
BUTTON = {True: 'o /h 0x602 0x120', False: 'o /h 0x602 0x20'}


def set_buttons(heard, *guests):
    for guest in guests or observe.qemus():
        on_its_node(guest, f"timeout 5 virsh qemu-monitor-command {guest} --hmp '{BUTTON[heard]}'")


@contextlib.contextmanager
def deaf_guests(seconds):
    """No guest hears its power button for so long."""
    set_buttons(False)
    timer = threading.Timer(seconds, set_buttons, [True])
    timer.start()
    yield
    timer.cancel()
    set_buttons(True)


def set_speed(mib_per_s=10000, endless=False):
    """An endless copy never meets its limit of downtime."""
    for guest, copies in observe.qemus().items():
        script = f'migrate-setspeed {guest} {mib_per_s}; migrate-setmaxdowntime {guest} {1 if endless else 300}'
        on(min(copies, key=lambda copy: copy[1])[0], f"timeout 10 virsh '{script}'")


def copying(before):
    """The (guest, pid at the destination) of a migration whose memory is on its way, or None."""
    for guest, copies in observe.qemus().items():
        arrivals = set(copies) - set(before.qemus.get(guest, []))
        if len(copies) == 2 and 'Data processed' in on(before.vms[guest], f'virsh domjobinfo {guest}'):
            return guest, arrivals.pop()[1]
    return None


def time_off_during_copy(guest: str, before: observe.Snapshot, limit_s: float) -> float:
    """Waits for the guest's shutdown, and measures for how long the current migration goes on."""
    def goes_on() -> bool:
        now = observe.qemus()
        return guest not in now and any(pid == migration[1] for _, pid in now.get(migration[0], []))

    migration = copying(before)
    if not migration or not until(lambda: observe.qemus().get(guest) != before.qemus[guest], 120):
        return 0
    began = time.monotonic()
    until(lambda: not goes_on(), limit_s)
    return time.monotonic() - began


def break_migration(before, how):
    if not (migration := copying(before)):
        return
    guest, pid = migration
    if how == 'crash':
        os.kill(pid, signal.SIGKILL)
    else:
        on(before.vms[guest], f'virsh domjobabort {guest}')


def still_at_home(before):
    """The guests that have not reached their switch-over."""
    now = observe.qemus()
    return {guest for guest, copies in before.qemus.items() if copies[0] in now.get(guest, [])
            and 'running' in on(copies[0][0], f'timeout 5 virsh domstate {guest}')}
