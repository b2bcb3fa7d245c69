"""A program for the package of 8fc7ff73a. Never change it to make a check pass."""

import socket
import sys

import pytest


def use(group):
    with socket.create_connection(group.seeds[0]) as client:
        client.sendall(b"INCR orders\r\n")
        assert client.recv(10) == b":1\r\n"


def test_doubt_is_accepted_by_its_name(hearsay):
    group = hearsay.single()
    assert [doubt.name for doubt in group.doubts()] == ["no-application"]
    group.accept_doubt("no-application")


def test_attempt_during_an_outage_is_seen(hearsay):
    group = hearsay.single()
    use(group)
    group.inject("crash")
    pytest.raises(ConnectionError, use, group)
    assert [caveat.name for caveat in group.caveats()] == ["unseen-attempt"]


if __name__ == "__main__":
    sys.dont_write_bytecode = True
    sys.exit(pytest.main(["-p", "no:cacheprovider", "--import-mode=importlib", "--hearsay-strict", __file__]))
