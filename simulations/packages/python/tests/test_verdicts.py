"""A test that has tested nothing fails, and a warning fails it only in strict mode."""

import subprocess
import sys

import pytest

pytest_plugins = ["pytester"]

SUITE = """
import pytest, socket

def send(client, command):
    client.sendall(command.encode() + b"\\r\\n")
    return client.recv(99).strip()

def test_fails_idle_connection(hearsay, accepted="zero-count"):
    group = hearsay.single()
    group.accept_doubt(accepted)
    with socket.create_connection(group.seeds[0]) as client:
        send(client, "INCR a")
        group.inject("pause").end()
        assert send(client, "INCR a") == b":2"

def test_fails_other_shards(hearsay):
    group = hearsay.cluster(replicas=0, node_timeout="1m")
    group.inject("pause", target="master of key a")
    with socket.create_connection(group.seeds[0]) as client:
        assert send(client, "INCR b") == b":1"

def test_fails_restart_before_first_use(hearsay):
    group = hearsay.single()
    group.inject("restart")
    with socket.create_connection(group.seeds[0]) as client:
        assert send(client, "INCR a") == b":1"

def test_warns_count_beside_script(hearsay):
    group = hearsay.single()
    with socket.create_connection(group.seeds[0]) as client:
        send(client, "INCR a")
        send(client, "EVAL \\"if ARGV[1] then redis.call('INCR', KEYS[1]) end\\" 1 a")
    assert group.executions(command="INCR", key="a") == 1

def test_accepted(hearsay):
    test_fails_idle_connection(hearsay, "missed-fault")

def test_only_the_kit(hearsay):
    group = hearsay.managed()
    group.inject("failover")
    group.wait_for("failover")

def test_fails_unused_address(hearsay):
    group = hearsay.managed()
    assert group.url
    group.inject("failover")
    group.wait_for("failover")

@pytest.fixture(scope="module")
def shared(hearsay_server):
    with hearsay_server.single() as group:
        yield group

def test_shared_and_accepted(shared):
    shared.accept_doubt("no-application")
    shared.inject("clock-jump", by=1)

def test_fails_shared(shared):
    shared.inject("clock-jump", by=1)
"""

NAMES = ["missed-fault", "other-shard", "missed-fault", "no-application", "no-application"]


@pytest.fixture
def suite(pytester, hearsay_server, monkeypatch):
    monkeypatch.setenv("HEARSAY_URL", hearsay_server.url)
    monkeypatch.setenv("HEARSAY_TOKEN", hearsay_server.token)
    return pytester.makepyfile(SUITE)


def test_doubts_fail_by_default(pytester, suite):
    result = pytester.runpytest_subprocess("-v", "-Werror", suite)

    result.assert_outcomes(passed=4, failed=5)
    result.stdout.no_fnmatch_line("*test_fails* PASSED*")
    result.stdout.fnmatch_lines([f'*call accept_doubt("{name}")*' for name in NAMES])
    result.stdout.fnmatch_lines(["*script-count*"])


@pytest.mark.parametrize(("options", "variable"), [(["--hearsay-strict"], ""), ([], "true")])
def test_strict_mode_fails_a_warning(pytester, suite, monkeypatch, options, variable):
    monkeypatch.setenv("HEARSAY_STRICT", variable)

    result = pytester.runpytest_subprocess(*options, "-k", "warns", suite)

    result.assert_outcomes(failed=1)
    result.stdout.fnmatch_lines(["*script-count*"])


def test_doubts_fail_under_unittest(hearsay_server):
    source = f"""
import hearsay, unittest
class Test(unittest.TestCase):
    def test_accepted(self, name="no-application"):
        with hearsay.Hearsay({hearsay_server.url!r}, {hearsay_server.token!r}).single() as group:
            group.accept_doubt(name)
            group.inject("crash")
    def test_other_name(self):
        self.test_accepted("zero-count")
unittest.main()
"""
    output = subprocess.run([sys.executable, "-c", source], capture_output=True, text=True, check=False).stderr

    assert "ERROR: test_other_name" in output
    assert "DoubtfulPassError" in output
    assert "FAILED (errors=1)" in output


def test_unknown_value_of_strict_mode_is_not_silent(pytester, monkeypatch):
    assert pytester.runpytest_subprocess("--hearsay-strict=all").ret == pytest.ExitCode.USAGE_ERROR
    monkeypatch.setenv("HEARSAY_STRICT", "all")
    pytester.runpytest_subprocess().stdout.fnmatch_lines(["*must be true or false, but was 'all'*"])
