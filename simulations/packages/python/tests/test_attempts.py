"""The plugin judges an outage by the attempts of the test's process, and only warns where it cannot see them."""

pytest_plugins = ["pytester"]

SUITE = """
import pytest, socket, subprocess, sys

@pytest.fixture
def group(hearsay):
    return hearsay.single()

def connect(group):
    client = socket.create_connection((group.host, group.port))
    client.sendall(b"GET a\\r\\n")
    client.recv(5)
    return client

def test_starts_while_down(group):
    group.inject("crash")
    pytest.raises(ConnectionError, connect, group)

def test_connects_once_the_node_is_back(group):
    fault = group.inject("crash")
    pytest.raises(ConnectionError, connect, group)
    fault.end()
    connect(group).close()

def test_gives_up_its_connection(group):
    with connect(group):
        group.inject("crash")

def test_child_process_tries(group):
    fault = group.inject("crash")
    subprocess.run([sys.executable, "-c", f"import socket; socket.create_connection({(group.host, group.port)})"])
    fault.end()
    connect(group).close()

def test_never_tries(group):
    group.inject("crash")

def test_too_early(group):
    group.inject("crash")
    group.heal()
    connect(group).close()

def test_too_late(group):
    connect(group).close()
    group.inject("crash")
"""


def test_attempts_during_an_outage_decide_the_verdict(pytester, hearsay_server, monkeypatch):
    monkeypatch.setenv("HEARSAY_URL", hearsay_server.url)
    monkeypatch.setenv("HEARSAY_TOKEN", hearsay_server.token)
    pytester.makepyfile(SUITE)

    result = pytester.runpytest_subprocess()

    result.assert_outcomes(passed=5, failed=2, warnings=3)
    result.stdout.fnmatch_lines(["*warnings summary*", "*gives_up*", "*child_process_tries", "*too_early"])
    result.stdout.fnmatch_lines(["FAILED*never_tries*", "FAILED*too_late*"])
