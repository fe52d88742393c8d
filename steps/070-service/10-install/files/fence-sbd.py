#!/usr/bin/python3 -IBS
"""Written by bascule (service/install). Fences a node through its SBD devices, for the plugin external/sbd.

usage: bascule-fence-sbd reset|off|crashdump NODE 'DEVICE;...'

It succeeds only when msgwait has passed since a majority of the devices have returned the message. `sbd message`
cannot be used for that: it ignores a failed write, and counts from a write that is still waiting.
"""
import signal
import sys
import syslog
import time

sys.path.insert(0, "/usr/local/lib/bascule-cluster")
from sbddisk import Round, paths_of  # noqa: E402


def tell(level: int, text: str) -> None:
    print(text, flush=True)
    syslog.syslog(level, text)


def is_stored(attempt: Round, command: str, node: str) -> bool:
    """A device that does not answer is waited for only if it is needed. Pacemaker limits that wait."""
    stored = attempt.wait()
    for path, why in attempt.failures.items():
        tell(syslog.LOG_WARNING, f"{command} for {node} was not written to {path}: {why}")
    if not stored:
        tell(syslog.LOG_ERR, f"{node} is not fenced: {attempt.needed} of {len(attempt.paths)} SBD devices must store "
                             "the message")
    return stored


def fence(command: str, node: str, paths: list[str]) -> bool:
    # One message resets a node that reads it. If that did not count, no node would be left.
    with Round(paths, lambda disk: disk.admit(node)) as attempt:
        if not is_stored(attempt, command, node):
            return False
    with Round(paths, lambda disk: disk.deliver(node, command)) as attempt:
        if not is_stored(attempt, command, node):
            return False
        msgwait = max(map(int, attempt.answers.values()))
        tell(syslog.LOG_NOTICE, f"{command} for {node} is on {len(attempt.answers)} of {len(paths)} devices: "
                                f"waiting {msgwait} s")
        time.sleep(msgwait)
    return True


def main() -> int:
    if len(sys.argv) != 4 or sys.argv[1] not in ("reset", "off", "crashdump") or not sys.argv[2]:
        print("usage: bascule-fence-sbd reset|off|crashdump NODE 'DEVICE;...'", file=sys.stderr)
        return 2
    signal.signal(signal.SIGCHLD, signal.SIG_DFL)  # an ended child keeps its process id
    syslog.openlog("bascule-fence-sbd", facility=syslog.LOG_DAEMON)
    return 0 if fence(sys.argv[1], sys.argv[2], paths_of(sys.argv[3])) else 1


if __name__ == "__main__":
    sys.exit(main())
