"""Prints the record `drive` for each argument "VM<tab>TARGET<tab>FORMAT<tab>PATH"."""
import os
import stat
import sys

DO_NOT_CACHE = 3


def sizes(path: str, kind: str) -> tuple[object, object]:
    """The size that the guest sees, and the bytes that the file takes."""
    info = os.stat(path)
    if stat.S_ISBLK(info.st_mode):
        with open(f"/sys/dev/block/{os.major(info.st_rdev)}:{os.minor(info.st_rdev)}/size") as sectors:
            return int(sectors.read()) * 512, "-"
    if kind != "qcow2":
        return info.st_size if kind in ("raw", "-") else "-", min(info.st_blocks * 512, info.st_size)
    with open(path, "rb", buffering=0) as image:
        return int.from_bytes(image.read(32)[24:], "big"), info.st_blocks * 512


code = 0
for vm, target, kind, path in (argument.split("\t") for argument in sys.argv[1:]):
    try:
        print("drive", vm, target, path, *sizes(path, kind), sep="\t")
    except OSError as error:
        print("drive", vm, target, path, sep="\t")
        code = code if isinstance(error, FileNotFoundError) else DO_NOT_CACHE
sys.exit(code)
