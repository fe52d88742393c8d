"""iothreads.py DEFINITION COPY: writes a copy in which no disk uses an I/O thread (see qemu.py).

The guest sees no difference. It is a program of its own, so that a failover waits for few imports.
"""
import os
import sys
from xml.dom import minidom


def allocates(drive: minidom.Element, driver: minidom.Element) -> bool:
    """On GFS2, a native write that needs new blocks holds its caller up, which must not be QEMU's main loop."""
    files = (source.getAttribute('file') for source in drive.getElementsByTagName('source'))
    return driver.getAttribute('type') == 'qcow2' or any(os.path.exists(f'{file}.sparse') for file in files)


def drop(domain: minidom.Element) -> None:
    for driver in domain.getElementsByTagName('driver'):
        if driver.hasAttribute('iothread'):
            driver.removeAttribute('iothread')
    for drive in domain.getElementsByTagName('disk'):
        for driver in drive.getElementsByTagName('driver'):
            if driver.getAttribute('io') == 'native' and allocates(drive, driver):
                driver.setAttribute('io', 'threads')


def main(stored: str, copy: str) -> None:
    document = minidom.parse(stored)
    drop(document.documentElement)
    os.umask(0o077)  # it may hold the password of a screen
    os.makedirs(os.path.dirname(copy), exist_ok=True)
    with open(copy, 'w', encoding='utf-8') as file:
        file.write(document.toxml())


if __name__ == '__main__':
    main(*sys.argv[1:])
