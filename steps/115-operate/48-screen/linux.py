"""find|connect|picture|keys DOMAIN: reaches the display of a guest on this node.

Prints rows with tabs: "display PROTOCOL SOCKET-OR-HOST:PORT", "png HEX" several times, and last "done" or
"error TEXT". It prints nothing for a guest that is only arriving here.
"""
import contextlib
import os
import re
import signal
import socket
import struct
import subprocess
import sys
import tempfile
import threading
import zlib
from pathlib import Path

ACCEPT_S = 120
ROW_BYTES = 1500
mode, domain = sys.argv[1:]


def virsh(command: str, *words: str) -> str:
    return subprocess.run(["virsh", "-c", "qemu:///system", command, "--domain", domain, *words], capture_output=True,
                          text=True, check=True, timeout=30).stdout.strip()


def pump(source: socket.socket, sink: socket.socket) -> None:
    with contextlib.suppress(OSError):
        while data := source.recv(65536):
            sink.sendall(data)
    with contextlib.suppress(OSError):
        sink.shutdown(socket.SHUT_RDWR)


def is_from_login(connection: socket.socket) -> bool:
    """True if sshd has made this connection for our login, and not another account of this node."""
    ends = [f"0100007F:{port:04X}" for _, port in (connection.getpeername(), connection.getsockname())]
    rows = map(str.split, Path("/proc/net/tcp").read_text().splitlines())
    users = str(os.getuid()), os.environ.get("SUDO_UID")
    # A closed socket has no inode, and shows the user 0.
    return any(row[1:3] == ends and row[7] in users and row[9] != "0" for row in rows)


def relay(path: str) -> str:
    """Returns a port that leads one connection to QEMU's socket. sshd cannot open that for a login with sudo, and
    libssh 0.10 cannot ask OpenSSH 10 for any socket."""
    listener = socket.create_server(("127.0.0.1", 0))
    if os.fork():
        return f"127.0.0.1:{listener.getsockname()[1]}"
    os.setsid()
    os.closerange(0, listener.fileno())
    os.closerange(listener.fileno() + 1, 64)
    signal.signal(signal.SIGALRM, signal.SIG_DFL)
    signal.alarm(ACCEPT_S)
    with contextlib.suppress(OSError):
        while not is_from_login(viewer := listener.accept()[0]):
            viewer.close()
        signal.alarm(0)
        listener.close()
        viewer.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        qemu = socket.socket(socket.AF_UNIX)
        qemu.connect(path)
        threading.Thread(target=pump, args=(viewer, qemu), daemon=True).start()
        pump(qemu, viewer)
    os._exit(0)


def display() -> None:
    scheme, _, place = virsh("domdisplay").partition("://")
    if not scheme.endswith("+unix"):
        host, _, port = place.partition("?")[0].rpartition(":")
        place = f"{host.strip('[]')}:{int(port) + 5900 * (scheme == 'vnc')}"
    elif mode == "connect":
        place = relay(place)
    print("display", scheme.removesuffix("+unix"), place, sep="\t")


def as_png(image: bytes) -> bytes:
    """libvirt gives PPM if QEMU cannot write PNG."""
    if not (head := re.match(rb"P6\s(\d+) (\d+)\s255\s", image)):
        return image
    width, height = int(head[1]), int(head[2])
    lines = b"".join(b"\0" + image[at:at + 3 * width] for at in range(head.end(), len(image), 3 * width))
    chunks = b"IHDR" + struct.pack(">IIBBxxx", width, height, 8, 2), b"IDAT" + zlib.compress(lines), b"IEND"
    return b"\x89PNG\r\n\x1a\n" + b"".join(
        struct.pack(">I", len(chunk) - 4) + chunk + struct.pack(">I", zlib.crc32(chunk)) for chunk in chunks)


def picture() -> None:
    with tempfile.TemporaryDirectory() as folder:
        virsh("screenshot", "--file", folder + "/image")
        image = as_png(Path(folder, "image").read_bytes())
    for at in range(0, len(image), ROW_BYTES):
        print("png", image[at:at + ROW_BYTES].hex(), sep="\t")


def main() -> None:
    if virsh("domstate", "--reason").startswith("paused (migrating"):
        return
    if mode == "keys":
        virsh("send-key", "KEY_LEFTCTRL", "KEY_LEFTALT", "KEY_DELETE")
    else:
        (picture if mode == "picture" else display)()
    print("done")


try:
    main()
except (subprocess.SubprocessError, OSError, ValueError) as error:
    print("error", " ".join(str(getattr(error, "stderr", "") or error).split()), sep="\t")
