"""DEVICE WATCHDOG MSGWAIT: changes two time-outs in an SBD header. `sbd create` would also replace its pinned UUID."""
import mmap
import os
import struct
import sys

WATCHDOG_AT = 16
MSGWAIT_AT = 28

device = os.open(sys.argv[1], os.O_RDWR | os.O_DIRECT | os.O_DSYNC)
block = mmap.mmap(-1, 4096)
if os.preadv(device, [block], 0) != len(block) or block[:9] != b"SBD_SBD_\2":
    sys.exit(f"{sys.argv[1]} has no SBD header of version 2")
struct.pack_into(">I", block, WATCHDOG_AT, int(sys.argv[2]))
struct.pack_into(">I", block, MSGWAIT_AT, int(sys.argv[3]))
os.pwritev(device, [block], 0)
