"""A second portal for the machine of late.py. While the file /run/sick exists, it answers each
write with ABORTED COMMAND, as a sick controller does, and adds a byte to that file."""
import os
import socket
import threading

COMMAND, RESPONSE, WRITES, CHECK_CONDITION = 0x01, 0x21, 0x20, 2
SENSE = bytes([0, 18, 0x70, 0, 0x0b, 0, 0, 0, 0, 10]) + bytes(10)


def count_if_sick():
    """Never creates the file, which the test may remove at any moment."""
    try:
        count = os.open('/run/sick', os.O_WRONLY | os.O_APPEND)
    except FileNotFoundError:
        return False
    os.write(count, b'.')
    os.close(count)
    return True


def relay(source, sink, writes):
    with source.makefile('rb') as stream:
        while len(header := bytearray(stream.read(48))) == 48:
            length = int.from_bytes(header[5:8], 'big')
            data = stream.read(header[4] * 4 + length + -length % 4)
            kind, tag = header[0] & 0x3f, bytes(header[16:20])
            if kind == COMMAND:
                writes[tag] = header[1] & WRITES
            elif kind == RESPONSE and writes[tag] and count_if_sick():
                header[3], header[5:8], data = CHECK_CONDITION, len(SENSE).to_bytes(3, 'big'), SENSE
            sink.sendall(header + data)


with socket.create_server(('127.0.0.5', 3260)) as listener:
    while True:
        node, target, tags = listener.accept()[0], socket.create_connection(('127.0.0.4', 3260)), {}
        for ends in (node, target), (target, node):
            threading.Thread(target=relay, args=(*ends, tags)).start()
