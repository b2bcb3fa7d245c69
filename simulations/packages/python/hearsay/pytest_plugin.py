"""The fixtures, and the hooks that fail a test that has tested nothing. pytest loads them through an entry point.

A fault belongs to the test during which it was injected, whatever its group. The exception is a fault from a fixture
that several tests share, which has until that fixture's teardown to match.
"""

import os
import warnings
from collections.abc import Generator, Iterator
from contextlib import suppress
from typing import Any

import pytest

from . import _tracker
from ._async import AsyncHearsay
from ._errors import DoubtfulPassError, DoubtfulPassWarning, HearsayError, UnmatchedFaultError, describe_warnings
from ._group import Group
from ._server import Hearsay, start
from ._strictness import describe_unknown_value, is_strict

_LOG_LINES = 40
_PERIOD = pytest.StashKey[_tracker.Period]()


class _Scope(Hearsay):
    """Creates the groups of one test, and removes them."""

    def __init__(self, server: Hearsay) -> None:
        super().__init__(server.url, server.token)
        self._groups: list[Group] = []

    def _create(self, **options: object) -> Group:
        group = super()._create(**options)
        self._groups.append(group)
        return group

    def close(self) -> None:
        """Removes the groups that the test has not removed. The hooks report their unmatched faults."""
        for group in self._groups:
            try:
                group._remove()
            except HearsayError as error:
                if error.status != 404:
                    raise


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption(
        "--hearsay-strict", action="store_true", help="Fails a test for every warning that it does not accept by name."
    )


def pytest_terminal_summary(terminalreporter: "pytest.TerminalReporter") -> None:
    if text := describe_unknown_value():
        terminalreporter.write_line(text, yellow=True)


@pytest.fixture(scope="session")
def hearsay_server() -> Iterator[Hearsay]:
    """The server of the test run: the one in HEARSAY_URL and HEARSAY_TOKEN, or else a new one."""
    if url := os.environ.get("HEARSAY_URL"):
        yield Hearsay(url, os.environ.get("HEARSAY_TOKEN", ""))
    else:
        with start() as server:
            yield server


@pytest.fixture
def hearsay(hearsay_server: Hearsay) -> Iterator[Hearsay]:
    """Creates groups that are removed when the test ends. The test fails if one of its faults never matched."""
    scope = _Scope(hearsay_server)
    yield scope
    scope.close()


@pytest.fixture
def async_hearsay(hearsay_server: Hearsay) -> Iterator[AsyncHearsay]:
    """The fixture `hearsay` for asyncio. It belongs to no event loop, so it works with any plugin for async tests."""
    scope = _Scope(hearsay_server)
    yield AsyncHearsay(scope)
    scope.close()


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_protocol(item: pytest.Item) -> Iterator[None]:
    with _tracker.period() as item.stash[_PERIOD]:
        yield


@pytest.hookimpl(hookwrapper=True)
def pytest_fixture_setup(request: pytest.FixtureRequest) -> Iterator[None]:
    if request.scope == "function":
        yield
        return
    with _tracker.period() as period:
        yield
    # Finalizers run in reverse order, so this one runs while the fixture's groups still exist.
    if period.ledgers():
        request.addfinalizer(lambda: _check(period, request.config))


@pytest.hookimpl(trylast=True)
def pytest_runtest_call(item: pytest.Item) -> None:
    """Runs after a test that has passed so far."""
    if period := item.stash.get(_PERIOD, None):
        _check(period, item.config)


@pytest.hookimpl(trylast=True)
def pytest_runtest_teardown(item: pytest.Item, nextitem: pytest.Item | None) -> None:
    """Checks the faults from the teardown and, after the last test, those from outside any test, as from an import."""
    if period := item.stash.get(_PERIOD, None):
        _fail_if_unmatched(period)
    if nextitem is None:
        _tracker.report(_tracker.all_ledgers())


@pytest.hookimpl(trylast=True, hookwrapper=True)
def pytest_runtest_makereport(item: pytest.Item, call: "pytest.CallInfo[None]") -> Generator[None, Any, None]:
    """Adds the end of each group's event log to the report of a test that did not pass, and excuses its faults.

    A test whose fault cannot work with HEARSAY_SERVER is reported as skipped.
    """
    period = item.stash.get(_PERIOD, None)
    # The failures of unittest's tests are not in `call` yet.
    if period and (call.excinfo is not None or getattr(item, "_excinfo", None)):
        # An exception in this hook would abort the whole run.
        with suppress(OSError, HearsayError):
            period.settle()
            period.take_doubts()
            logs = [_describe(ledger) for ledger in period.ledgers() if ledger.is_open]
            item.add_report_section(call.when, "hearsay", "\n\n".join(logs))
    outcome = yield
    error = call.excinfo.value if call.excinfo else None
    if isinstance(error, HearsayError) and error.skip_reason and call.when != "teardown":
        report = outcome.get_result()
        report.outcome = "skipped"
        report.longrepr = (str(item.path), (item.location[1] or 0) + 1, error.skip_reason)


def _check(period: _tracker.Period, config: pytest.Config) -> None:
    _fail_if_unmatched(period)
    doubts, unsettled = period.take_doubts()
    if is_strict() or config.getoption("hearsay_strict"):
        doubts += unsettled
    elif unsettled:
        _warn(describe_warnings(unsettled))
    if doubts:
        pytest.fail(str(DoubtfulPassError(doubts)), pytrace=False)


def _warn(text: str) -> None:
    warning = DoubtfulPassWarning(text)
    try:
        warnings.warn(warning, stacklevel=1)
    except DoubtfulPassWarning:
        # Only strict mode fails a test for a warning, also in a suite that runs with -W error.
        warnings.showwarning(warning, DoubtfulPassWarning, __file__, 0)


def _fail_if_unmatched(period: _tracker.Period) -> None:
    if unmatched := period.settle():
        pytest.fail(str(UnmatchedFaultError(unmatched)), pytrace=False)


def _describe(ledger: _tracker.Ledger) -> str:
    return "\n".join([f"Event log of {ledger.url}:", *ledger.group.log().splitlines()[-_LOG_LINES:]])
