"""bootguard.py DEFINITION: exits with 1, and tells Pacemaker why, if that VM would boot from an outdated disk.

A disk is outdated by a foreign overlay, until a guest has run on the disk itself again. Only the record of boots
shows that: a disk's own time also changes during a merge, which may not have ended.
"""
import os
import sys
from contextlib import suppress
from pathlib import Path
from xml.etree import ElementTree

import outdated


def drives(definition: Path) -> dict[str, bool]:
    """The file of each drive, and whether the guest can write to it."""
    return {source.attrib['file']: drive.get('device', 'disk') == 'disk' and drive.find('readonly') is None
            for drive in ElementTree.parse(definition).findall('devices/disk')
            for source in drive.findall('source[@file]')}


def refusal(definition: Path) -> str:
    own = drives(definition)
    disks = {path: outdated.file_used(path) for path, writable in own.items() if writable}
    known = set(own)
    # Another guest can write any header to its raw disk.
    for other in definition.parent.glob('*.xml'):
        with suppress(OSError, ElementTree.ParseError):
            known.update(drives(other))
    folders = {os.path.dirname(file) for pair in disks.items() for file in pair}
    others = {outdated.real_path(path) for path in known if os.path.dirname(path) in folders}
    files: dict[str, set[str]] = {'disk': set(disks.values()), 'other': others, 'snapshot': set()}
    for disk in sorted(files['disk']):
        for _, _, overlay, *_ in outdated.overlays_on(disk, folders, files):
            if not outdated.booted_since(disk, os.path.getmtime(str(overlay))):
                return f'{overlay} has newer data than {disk}: bascule status says how to merge it'
    return ''


def main(definition: str) -> int:
    try:
        reason = refusal(Path(definition))
    except (OSError, ElementTree.ParseError) as error:
        reason = f'cannot check the disks for overlays: {error}'
    if reason:
        print(f'ocf-exit-reason:{reason}', file=sys.stderr)
    return 1 if reason else 0


if __name__ == '__main__':
    sys.exit(main(*sys.argv[1:]))
