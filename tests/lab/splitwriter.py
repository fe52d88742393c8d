"""splitwriter.py LUN OWN OTHER: on a lab node, writes a growing number to a block that GFS2 does not use, and reads the
other node's. Prints a line when a write fails, and what the other node has written since this one has fenced it."""
import mmap
import os
import sys
import time

WON = "/run/bascule/reserved/won"
own, other = (int(block) * 4096 for block in sys.argv[2:4])
assert {own, other} == {5 * 4096, 6 * 4096}
lun, page = os.open(sys.argv[1], os.O_RDWR | os.O_DIRECT), mmap.mmap(-1, 4096)
began, number, seen, watched = time.time(), 0, None, 0


def others():
    os.preadv(lun, [page], other)
    return page[:32]


print("writing", flush=True)
while watched < 30:
    number += 1
    page[:32] = f"{began:.0f} {number}".encode().ljust(32)
    try:
        os.pwrite(lun, page, own)
    except OSError as error:
        print("refused:", error.strerror, flush=True)
    if seen is None and os.path.exists(WON) and os.stat(WON).st_mtime > began:
        seen = others()
    watched += seen is not None
    time.sleep(0.2)
print("won: the other node has written", "nothing" if others() == seen else "AGAIN", flush=True)
