"""Prints the addresses of a domain's controllers, from its SRV records: one controller a line."""
import ctypes
import socket
import struct
import sys

CLASS_IN, TYPE_SRV, HEADER = 1, 33, 12


def controllers(domain: str) -> list[str]:
    resolver = ctypes.CDLL("libresolv.so.2")
    answer = ctypes.create_string_buffer(65536)
    query = "_ldap._tcp.dc._msdcs." + domain
    size = resolver.res_query(query.encode(), CLASS_IN, TYPE_SRV, answer, len(answer))
    if size < HEADER:
        return []

    def name_at(offset: int) -> tuple[str, int]:
        name = ctypes.create_string_buffer(1025)
        used = resolver.dn_expand(answer, ctypes.byref(answer, size), ctypes.byref(answer, offset), name, len(name))
        if used < 0:
            raise ValueError("malformed DNS answer")
        return name.value.decode("ascii", "replace"), offset + used

    names = []
    at = name_at(HEADER)[1] + 4
    for _ in range(struct.unpack_from("!H", answer, 6)[0]):
        at = name_at(at)[1]
        kind, length = struct.unpack_from("!H6xH", answer, at)
        if kind == TYPE_SRV:
            names.append(name_at(at + 16)[0])
        at += 10 + length
    return names


for controller in controllers(sys.argv[1]):
    try:
        print(*sorted({found[4][0] for found in socket.getaddrinfo(controller, None)}))
    except OSError:
        pass
