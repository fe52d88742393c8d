"""A disk with a volatile write cache, served to QEMU over NBD. Only a flush brings its writes into the file."""
import contextlib
import os
import socket
import struct
import threading

SECTOR = 512
READ, WRITE, FLUSH = 0, 1, 3
GREETING = struct.Struct('>8sQQI124x')
REQUEST = struct.Struct('>6xH8sQI')
HAS_FLUSH = 5


class VolatileDisk(threading.Thread):
    """It ends with QEMU's connection, and its cache is then lost."""

    def __init__(self, path):
        super().__init__(daemon=True)
        self.path, self.cache = path, {}
        address = path.with_suffix('.socket')
        address.unlink(missing_ok=True)
        self.listener = socket.create_server(str(address), family=socket.AF_UNIX)
        self.option = f'file=nbd:unix:{address},format=raw,if=virtio'
        self.start()

    def run(self):
        with self.listener, self.listener.accept()[0] as peer, self.path.open('r+b') as file:
            peer.sendall(GREETING.pack(b'NBDMAGIC', 0x420281861253, self.path.stat().st_size, HAS_FLUSH))
            with contextlib.suppress(ConnectionError), peer.makefile('rb') as stream:
                while len(header := stream.read(REQUEST.size)) == REQUEST.size:
                    command, handle, offset, length = REQUEST.unpack(header)
                    data = self.answer(file.fileno(), stream, command, range(offset, offset + length, SECTOR))
                    peer.sendall(struct.pack('>II8s', 0x67446698, 0, handle) + data)

    def answer(self, file, stream, command, offsets):
        if command == READ:
            return b''.join(self.cache.get(offset) or os.pread(file, SECTOR, offset) for offset in offsets)
        if command == WRITE:
            self.cache.update((offset, stream.read(SECTOR)) for offset in offsets)
        elif command == FLUSH:
            for offset, data in self.cache.items():
                os.pwrite(file, data, offset)
            self.cache.clear()
        return b''
