"""Strict mode passes what it passed in 6e5424234, and the level `all` fails on every warning."""

import pytest

pytest_plugins = ["pytester"]

SUITE = """
import socket

def send(client, command):
    client.sendall(command.encode() + b"\\r\\n")
    return client.recv(99).strip()

def test_idle_connection(hearsay, accepted="zero-count"):
    group = hearsay.single()
    group.accept_doubt(accepted)
    with socket.create_connection(group.seeds[0]) as client:
        send(client, "INCR a")
        group.inject("pause").end()
        assert send(client, "INCR a") == b":2"

def test_other_shards(hearsay):
    group = hearsay.cluster(replicas=0, node_timeout="1m")
    group.inject("pause", target="master of key a")
    with socket.create_connection(group.seeds[0]) as client:
        assert send(client, "INCR b") == b":1"

def test_restart_before_first_use(hearsay):
    group = hearsay.single()
    group.inject("restart")
    with socket.create_connection(group.seeds[0]) as client:
        assert send(client, "INCR a") == b":1"

def test_count_beside_script(hearsay):
    group = hearsay.single()
    with socket.create_connection(group.seeds[0]) as client:
        send(client, "INCR a")
        send(client, "EVAL \\"if ARGV[1] then redis.call('INCR', KEYS[1]) end\\" 1 a")
    assert group.executions(command="INCR", key="a") == 1

def test_accepted(hearsay):
    test_idle_connection(hearsay, "missed-fault")
"""

WARNINGS = ["*missed-fault*", "*other-shard*", "*missed-fault*", "*script-count*"]


@pytest.fixture
def suite(pytester, hearsay_server, monkeypatch):
    monkeypatch.setenv("HEARSAY_URL", hearsay_server.url)
    monkeypatch.setenv("HEARSAY_TOKEN", hearsay_server.token)
    return pytester.makepyfile(SUITE)


@pytest.mark.parametrize(
    ("option", "variable", "failed"),
    [("--hearsay-strict", "", 0), ("--hearsay-strict=all", "", 4), ("--hearsay-strict", "all", 4)],
)
def test_later_warnings_fail_only_the_level_all(pytester, suite, monkeypatch, option, variable, failed):
    monkeypatch.setenv("HEARSAY_STRICT", variable)

    result = pytester.runpytest_subprocess(option, suite)

    result.assert_outcomes(passed=5 - failed, failed=failed)
    result.stdout.fnmatch_lines(WARNINGS)


def test_misspelt_level_is_not_silent(pytester, monkeypatch):
    assert pytester.runpytest_subprocess("--hearsay-strict=al").ret == pytest.ExitCode.USAGE_ERROR
    monkeypatch.setenv("HEARSAY_STRICT", "al")
    pytester.runpytest_subprocess().stdout.fnmatch_lines(["*'al' is unknown, and counts as true*"])
