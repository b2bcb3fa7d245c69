"""A program for the package of f9cae336. Never change it to make a check pass."""

import socket

import hearsay

with hearsay.start() as server:
    with server.single() as group:
        fault = group.inject("drop-reply", command="INCR", times=1)
        with socket.create_connection(group.seeds[0]) as client:
            client.sendall(b"INCR orders\r\n")
            assert client.recv(10) == b""
        assert (fault.status().applied, group.executions(command="INCR")) == (1, 1)
        assert group.call("GET", "orders") == "1"
        # These faults need no effect.
        group.inject("full-disk").end()
        group.inject("crash")
        group.inject("crash")

    try:
        with server.single() as group:
            group.inject("drop-reply")
    except hearsay.UnmatchedFaultError as error:
        assert len(error.faults) == 1
    else:
        raise AssertionError("An unmatched client fault must be an error.")

    # Stopping the server checks no fault.
    server.single().inject("drop-reply")
