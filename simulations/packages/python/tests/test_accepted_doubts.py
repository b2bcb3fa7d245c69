"""A test can accept a doubt by its name."""

pytest_plugins = ["pytester"]

SUITE = """
import pytest, socket

@pytest.fixture(scope="module")
def group(hearsay_server):
    with hearsay_server.single() as group, socket.create_connection((group.host, group.port)) as client:
        client.sendall(b"PING\\r\\n")
        client.recv(7)
        yield group

@pytest.mark.parametrize("name", ["missed-fault", "zero-count"])
def test_idle(group, name):
    group.accept_doubt(name)
    group.inject("pause").end()
"""


def test_acceptance_covers_one_name_in_one_test(pytester, hearsay_server, monkeypatch):
    monkeypatch.setenv("HEARSAY_URL", hearsay_server.url)
    monkeypatch.setenv("HEARSAY_TOKEN", hearsay_server.token)
    pytester.makepyfile(SUITE)

    result = pytester.runpytest_subprocess()

    result.assert_outcomes(passed=1, failed=1)
    result.stdout.fnmatch_lines(['*accept_doubt("missed-fault")*', "FAILED*zero-count*"])
