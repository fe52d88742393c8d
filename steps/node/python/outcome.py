"""How the last check, prune, restore or drill has ended. Every LUN has a copy, which all nodes and `status` read."""
import contextlib
import re
import time
from dataclasses import dataclass
from pathlib import Path

import access
import node

FOLDER = '.backup'


def folder_on(lun: Path) -> Path:
    """QEMU has to reach the copy of a drill in it."""
    (lun / FOLDER).mkdir(exist_ok=True)
    (lun / FOLDER).chmod(0o711)
    return lun / FOLDER


@dataclass
class Outcome:
    name: str  # check, prune or space; or restore, drill or thaw with a dot and the domain
    ended: int = 0
    state: str = 'ok'  # or failed, damaged, or files if a restore of single files has failed
    passed: int = 0  # when it was last ok
    part: int = 0  # how many parts of the data the checks have read
    text: str = ''

    @classmethod
    def load(cls, name: str) -> 'Outcome':
        """What was found in another repository does not count."""
        copies = [cls(name)]
        for lun in node.luns():
            found = re.match(r'(\S+) (\d+) (\w+) (\d+) (\d+) (.*)', node.read(lun / FOLDER / name))
            if found and found[1] in (access.pinned_id(), access.UNKNOWN_ID):
                copies.append(cls(name, int(found[2]), found[3], int(found[4]), int(found[5]), found[6]))
        return max(copies, key=lambda copy: copy.ended)

    def save(self, state: str, text: str = '') -> None:
        self.ended, self.state, self.text = int(time.time()), state, text
        if state == 'ok':
            self.passed = self.ended
        line = f'{access.pinned_id() or access.UNKNOWN_ID} {self.ended} {state} {self.passed} {self.part} {text}\n'
        for lun in node.luns():
            with contextlib.suppress(OSError):  # it may be full
                node.replace(folder_on(lun) / self.name, line)


def fail(name: str, text: str, state: str = 'failed') -> None:
    """A lesser failure does not hide known damage."""
    last = Outcome.load(name)
    if last.state != 'damaged' or state == 'damaged':
        last.save(state, text)


def clear(*patterns: str) -> None:
    for path in [path for lun in node.luns() for pattern in patterns for path in (lun / FOLDER).glob(pattern)]:
        path.unlink(missing_ok=True)


def is_damaged() -> bool:
    return Outcome.load('check').state == 'damaged'
