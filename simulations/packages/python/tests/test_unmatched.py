"""An unmatched fault fails its test, however the group was obtained."""

import subprocess
import sys

import pytest

pytest_plugins = ["pytester"]

PRELUDE = """
import asyncio, unittest
import pytest
import hearsay as package

def miss(group, **options):
    group.inject("drop-reply", command="DECR", **options)
"""

TESTS = """
@pytest.fixture
def faulty(hearsay):
    miss(hearsay.single())

@pytest.fixture(scope="module")
def shared(hearsay_server):
    with hearsay_server.single() as group:
        yield group

def test_fails_argument(hearsay):
    miss(hearsay.single())

def test_fails_getfixturevalue(request):
    miss(request.getfixturevalue("hearsay").single())

def test_fails_other_fixture(faulty):
    pass

def test_fails_server(hearsay_server):
    miss(hearsay_server.single())

def test_fails_shared_group(shared):
    miss(shared)

def test_passes_after_another_test_missed(shared):
    shared.accept_doubt("no-application")
    shared.inject("clock-jump", by=1)

def test_passes_optional(shared):
    shared.accept_doubt("no-application")
    miss(shared, optional=True)

def test_fails_context_manager(hearsay):
    with hearsay.single() as group:
        miss(group)

def test_fails_context_manager_left_by_an_expected_error(hearsay):
    with pytest.raises(KeyError), hearsay.single() as group:
        miss(group)
        raise KeyError

def test_fails_own_server_left_by_an_expected_error():
    with pytest.raises(KeyError), package.start() as server:
        miss(server.single())
        raise KeyError

def test_fails_async(async_hearsay):
    async def main():
        await (await async_hearsay.single()).inject("drop-reply", command="DECR")
    asyncio.run(main())

def test_passes_when_it_expects_the_report(hearsay):
    with pytest.raises(package.UnmatchedFaultError), hearsay.single() as group:
        group.accept_doubt("no-application")
        miss(group)

def test_skips(hearsay):
    miss(hearsay.single())
    pytest.skip()

class TestOverriddenFixture:
    @pytest.fixture
    def hearsay(self, hearsay):
        return hearsay.single()

    def test_fails_overridden(self, hearsay):
        miss(hearsay)

class TestUnittest(unittest.TestCase):
    @pytest.fixture(autouse=True)
    def keep_server(self, hearsay_server):
        self.server = hearsay_server

    def setUp(self):
        self.group = self.server.single()

    def test_fails_unittest(self):
        miss(self.group)

    def test_skips_unittest(self):
        miss(self.group)
        self.skipTest("")
"""


@pytest.fixture
def run(pytester, hearsay_server, monkeypatch):
    monkeypatch.setenv("HEARSAY_URL", hearsay_server.url)
    monkeypatch.setenv("HEARSAY_TOKEN", hearsay_server.token)
    return lambda tests: pytester.runpytest_subprocess("-v", pytester.makepyfile(PRELUDE + tests))


def test_exactly_the_tests_whose_faults_never_matched_fail(run):
    result = run(TESTS)

    result.assert_outcomes(
        failed=TESTS.count("def test_fails"),
        passed=TESTS.count("def test_passes"),
        skipped=TESTS.count("def test_skips"),
    )
    result.stdout.no_fnmatch_line("*test_fails* PASSED*")
    result.stdout.fnmatch_lines(["*never matched*", "*drop-reply, command = DECR", "Event log of redis:*"])


def test_a_shared_fixture_has_until_its_teardown_for_its_fault_to_match(run):
    result = run("""
import socket

@pytest.fixture(scope="class")
def faulty(hearsay_server):
    group = hearsay_server.single()
    miss(group)
    return group

class TestMatchedLate:
    def test_idle(self, faulty):
        pass

    def test_match(self, faulty):
        with socket.create_connection(faulty.seeds[0]) as client:
            client.sendall(b"DECR n\\r\\n")
            assert client.recv(10) == b""

class TestNeverMatched:
    def test_idle(self, faulty):
        pass
""")

    result.assert_outcomes(passed=3, errors=1)
    result.stdout.fnmatch_lines(["*ERROR at teardown of TestNeverMatched.test_idle*", "*never matched*"])


def test_faults_from_a_teardown_and_from_an_import_are_reported(run):
    result = run("""
import os
miss(package.Hearsay(os.environ["HEARSAY_URL"], os.environ["HEARSAY_TOKEN"]).single())

def test_teardown(hearsay, request):
    group = hearsay.single()
    group.accept_doubt("no-application")
    request.addfinalizer(lambda: miss(group))

def test_last():
    pass
""")

    result.assert_outcomes(passed=2, errors=2)


IDLE_DISK = """
def use_idle_disk():
    with server.single() as group:
        group.inject("full-disk")
"""

UNITTEST_ON_ANOTHER_THREAD = """
class Test(unittest.IsolatedAsyncioTestCase):
    async def test(self):
        await asyncio.to_thread(use_idle_disk)

unittest.main()
"""


@pytest.mark.parametrize(
    ("program", "strict", "is_error"),
    [
        ("use_idle_disk()", "", False),
        ("use_idle_disk()", "false", False),
        ("use_idle_disk()", "true", True),
        ("with server.single() as group: miss(group)", "", True),
        ("with package.start() as own: miss(own.single())", "", False),
        ("with server.cluster() as group: group.inject('drop', 'all', type='publish')", "", True),
        (UNITTEST_ON_ANOTHER_THREAD, "", True),
    ],
)
def test_a_program_without_pytest_gets_a_warning_or_an_error(hearsay_server, monkeypatch, program, strict, is_error):
    monkeypatch.setenv("HEARSAY_STRICT", strict)
    source = f"{PRELUDE}server = package.Hearsay({hearsay_server.url!r}, {hearsay_server.token!r}){IDLE_DISK}{program}"

    result = subprocess.run([sys.executable, "-W", "error", "-c", source], capture_output=True, text=True, check=False)

    assert result.returncode == is_error, result.stderr
    assert ("never matched" if is_error else "Hearsay warning: these faults had no effect") in result.stderr
