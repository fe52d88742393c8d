#!/usr/bin/env python3
"""Answers NTP requests on the given address with this host's time, and never sets a clock."""
import socket
import sys
import time

SECONDS_1900_TO_1970 = 2208988800
SERVER_MODE, STRATUM, POLL, PRECISION = 4, 2, 6, 256 - 18

with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as server:
    server.bind((sys.argv[1], 123))
    while True:
        request, client = server.recvfrom(1024)
        if len(request) < 48:
            continue
        now = int((time.time() + SECONDS_1900_TO_1970) * 2**32).to_bytes(8, 'big')
        version, sent = request[0] & 0b111000, request[40:48]
        head = bytes([version | SERVER_MODE, STRATUM, POLL, PRECISION]) + bytes(8) + b'LOCL'
        server.sendto(head + now + sent + now + now, client)
