"""unpack.py PATH FOLDER LIMIT [sample]: unpacks a compressed image into FOLDER, or only its beginning.

Prints rows with tabs: "progress DONE TOTAL", and last "file PATH" or "refuse KIND DETAIL".
"""
import bz2
import io
import lzma
import os
import re
import shutil
import subprocess
import sys
import time
import zipfile
import zlib
from collections.abc import Iterator
from typing import IO, NoReturn

PIECE = 1 << 20
DEFLATE64 = 9
IMAGE = re.compile(r"[^.].*\.(iso|img|raw|qcow2|vmdk|vdi|vhdx?|ovf|vmx)", re.IGNORECASE)


def refuse(kind: str, detail: object) -> NoReturn:
    print("refuse", kind, " ".join(str(detail).split())[:200] or "-", sep="\t")
    sys.exit(1)


def pieces(stream: IO[bytes] | io.BufferedIOBase) -> Iterator[bytes]:
    return iter(lambda: stream.read(PIECE), b"")


def piped(file: IO[bytes], *command: str, harmless: int = 0) -> Iterator[bytes]:
    if not shutil.which(command[0]):
        refuse("tool", command[0])
    with subprocess.Popen(command, stdin=file, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL) as tool:
        yield from pieces(tool.stdout) if tool.stdout else ()
    if tool.returncode not in (0, harmless):
        refuse("damaged", command[0])


def unzipped(file: IO[bytes], archive: zipfile.ZipFile, name: str) -> Iterator[bytes]:
    """Windows Explorer packs large files with Deflate64, which Python cannot read."""
    member = archive.getinfo(name)
    if member.compress_type != DEFLATE64 or member.flag_bits & 1:
        try:
            yield from pieces(archive.open(member))
        except RuntimeError:
            refuse("method", name)
        return
    # unzip takes a pattern, in an encoding of its own. The size shows whether it has matched only this member.
    size = 0
    for piece in piped(file, "unzip", "-p", os.path.abspath(file.name), re.sub(r"[^A-Za-z0-9.]+", "*", name)):
        size += len(piece)
        yield piece
    if size != member.file_size:
        refuse("several", ", ".join(archive.namelist()))


def content(file: IO[bytes], name: str) -> tuple[str, Iterator[bytes]]:
    magic, name = os.pread(file.fileno(), 2, 0), re.sub(r"\.(gz|xz|bz2|zstd?)$", "", name)
    if magic == b"PK":
        archive = zipfile.ZipFile(file)
        names = [member for member in archive.namelist() if IMAGE.fullmatch(os.path.basename(member))]
        if len(names) != 1:
            refuse("several", ", ".join(names or archive.namelist()))
        return os.path.basename(names[0]), unzipped(file, archive, names[0])
    if magic in (b"(\xb5", b"P*"):  # pzstd begins with a skippable frame
        return name, piped(file, "zstd", "-dcq", "--long=30")
    if magic == b"\x1f\x8b":  # OpenWrt appends a signature, which gzip ignores with a warning
        return name, piped(file, "gzip", "-dcq", harmless=2)
    return name, pieces(bz2.open(file) if magic == b"BZ" else lzma.open(file))


def main(path: str, folder: str, limit: str, sample: str = "") -> None:
    with open(path, "rb") as packed:
        name, data = content(packed, os.path.basename(path))
        target, reported = os.path.join(folder, re.sub(r"[^\w.-]", "_", name)[-100:] or "image"), time.monotonic()
        with open(target, "xb") as image:
            for piece in data:
                if image.tell() + len(piece) > int(limit):
                    refuse("large", int(limit) >> 20)
                if piece == bytes(len(piece)):
                    image.seek(len(piece), os.SEEK_CUR)
                else:
                    image.write(piece)
                if sample:
                    break
                if time.monotonic() > reported + 1:
                    reported, done = time.monotonic(), os.lseek(packed.fileno(), 0, os.SEEK_CUR)
                    print("progress", done, os.path.getsize(path), sep="\t", flush=True)
            image.truncate()
    print("file", target, sep="\t")


try:
    main(*sys.argv[1:])
except (OSError, EOFError, RuntimeError, ValueError, lzma.LZMAError, zlib.error, zipfile.BadZipFile) as error:
    refuse("damaged", error)
