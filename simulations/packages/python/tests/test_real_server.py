"""Tests on real servers."""

import socket
import subprocess
import sys
from contextlib import suppress

from redis import Redis

pytest_plugins = ["pytester"]

OWNER = """
import hearsay, sys
group = hearsay.start().single(server="redis-server")
print(group.call("CONFIG", "GET", "port")[1], flush=True)
sys.stdin.read()
"""


def test_no_server_outlives_a_killed_runner():
    with (
        subprocess.Popen([sys.executable, "-c", OWNER], stdin=subprocess.PIPE, stdout=subprocess.PIPE) as owner,
        socket.create_connection(("127.0.0.1", int(owner.stdout.readline())), timeout=60) as server,
    ):
        owner.kill()
        with suppress(ConnectionResetError):
            assert server.recv(1) == b""


def test_a_fault_lists_the_commands_that_it_hit(hearsay):
    group = hearsay.single(server="redis-server")
    fault = group.inject("delay-reply", by="1ms", times=1)

    Redis(group.host, group.port, db=1).set("photo", b"\xff")

    assert [command.command for command in fault.status().commands] == ["set"]
    assert group.call("GET", "photo", database=1) == b"\xff"


SWITCHED_SUITE = """
import pytest

@pytest.fixture
def full_disk(hearsay): hearsay.single().inject("full-disk")

def test_fixture(full_disk): pass

def test_switched(hearsay):
    group = hearsay.single()
    group.inject("drop-reply")
    group.inject("clock-jump", by=1)

def test_named(hearsay): hearsay.single(server="redis-server").inject("full-disk")

def test_impossible(hearsay): hearsay.single().inject("busy", "all")
"""


def test_a_fault_that_the_suites_server_cannot_have_skips_its_test(pytester, hearsay_server, monkeypatch):
    monkeypatch.setenv("HEARSAY_URL", hearsay_server.url)
    monkeypatch.setenv("HEARSAY_TOKEN", hearsay_server.token)
    monkeypatch.setenv("HEARSAY_SERVER", "redis-server")
    pytester.makepyfile(SWITCHED_SUITE)

    result = pytester.runpytest_subprocess("-rs")

    result.assert_outcomes(skipped=2, failed=2)
    result.stdout.fnmatch_lines(["SKIPPED*clock-jump needs control of the clocks*"])
