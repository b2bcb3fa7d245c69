"""A program for the package of 6e5424234. Never change it to make a check pass."""

import socket

import hearsay

with hearsay.start() as server, server.single(server="model") as group:
    assert [doubt.about for doubt in group.doubts()] == ["group"]
    group.call("SETBIT", "bits", 0, 1, database=1)
    assert (group.call("GET", "bits", database=1), group.call("GET", "bits")) == (b"\x80", None)
    fault = group.inject("drop-reply", command="INCR", times=1)
    with socket.create_connection(group.seeds[0]) as client:
        client.sendall(b"INCR orders\r\n")
        assert client.recv(10) == b""
    status = fault.status()
    assert (status.required, len(status.connections), len(status.commands)) == (True, 1, 1)
