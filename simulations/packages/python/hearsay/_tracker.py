"""Follows the faults of every group, so that an unmatched one is reported once, however its group was obtained."""

import logging
import warnings
from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace
from typing import Protocol

from ._attempts import AttemptWatch
from ._errors import DoubtfulPassError, HearsayError, UnmatchedFaultError, describe_warnings, list_faults
from ._records import Address, Doubt, FaultStatus, LoggedCommand
from ._strictness import is_judged_as_test, is_strict

# The doubts that arise because the server cannot see an attempt to connect to a node that is down.
_REFUTED_BY_ATTEMPT = ("no-application", "missed-fault", "unseen-attempt")


class TrackedGroup(Protocol):
    def faults(self) -> list[FaultStatus]: ...

    def doubts(self) -> list[Doubt]: ...

    def warnings(self) -> list[Doubt]: ...

    def commands(self) -> list[LoggedCommand]: ...

    def log(self) -> str: ...


class Ledger:
    """The faults of one group that have been injected, and those that need no report any more."""

    def __init__(self, group: TrackedGroup, address: Address, server_url: str) -> None:
        self.group = group
        self.url = address.url
        self.server_url = server_url
        self.injected: set[int] = set()
        self.settled: set[int] = set()
        self.doubts_at_close: list[Doubt] = []
        self.warnings_at_close: list[Doubt] = []
        self.attempts = AttemptWatch(address.host)
        self.reported_doubts: set[Doubt] = set()
        self._accepted_outside_periods: set[str] = set()
        self._unmatched_at_close: list[FaultStatus] | None = None

    @property
    def is_open(self) -> bool:
        return self._unmatched_at_close is None

    def add(self, fault_id: int) -> None:
        self.injected.add(fault_id)
        # Each test of a shared group that injects a fault needs an application of its own.
        self.reported_doubts = {doubt for doubt in self.reported_doubts if doubt.name != "no-application"}
        if _periods:
            _periods[-1].faults.setdefault(self, set()).add(fault_id)

    def accept_doubt(self, name: str) -> None:
        if _periods:
            _periods[-1].accepted_doubts.add((self, name))
        else:
            self._accepted_outside_periods.add(name)

    def close(self, unmatched: list[FaultStatus]) -> None:
        """Keeps the unmatched faults of a group that can no longer be asked."""
        self._unmatched_at_close = unmatched
        self.attempts.stop()
        if not self.unreported():
            _ledgers.pop(self, None)

    def unreported(self) -> list[FaultStatus]:
        faults = self._ask_group() if self._unmatched_at_close is None else self._unmatched_at_close
        return [fault for fault in faults if fault.unmatched and fault.id not in self.settled]

    def doubts_and_warnings(self) -> tuple[list[Doubt], list[Doubt]]:
        """Returns those that have not been reported, as the attempts of this process refute or confirm them."""
        try:
            doubts = self.group.doubts() if self.is_open else self.doubts_at_close
            unsettled = self.group.warnings() if self.is_open else self.warnings_at_close
        except (ConnectionError, HearsayError):
            return [], []  # The check of its faults warns about a group that is gone.
        confirmed = list(filter(self._is_confirmed, unsettled))
        doubts = [*doubts, *map(_as_missed_fault, confirmed)]
        unsettled = [warning for warning in unsettled if warning not in confirmed]
        return list(filter(self._needs_report, doubts)), list(filter(self._needs_report, unsettled))

    def _is_confirmed(self, warning: Doubt) -> bool:
        """Returns whether this process shows that the application has missed an outage after its last command."""
        is_late_outage = warning.name == "unseen-attempt" and warning.follows_last_command
        if not is_late_outage or warning.fault is None or not self.is_open:
            return False
        try:
            connections = {(command.node, command.address) for command in self.group.commands()}
        except (ConnectionError, HearsayError):
            return False  # Without the command log, there may have been other clients.
        return self.attempts.has_missed(warning.fault, Counter(node for node, _ in connections))

    def _needs_report(self, doubt: Doubt) -> bool:
        is_refuted = doubt.name in _REFUTED_BY_ATTEMPT and self.attempts.has_met(doubt.fault)
        return not is_refuted and doubt.name not in self._accepted_outside_periods and doubt not in self.reported_doubts

    def _ask_group(self) -> list[FaultStatus]:
        try:
            return self.group.faults()
        except (ConnectionError, HearsayError) as error:
            if isinstance(error, HearsayError) and error.status != 404:
                raise
            # The group was removed over HTTP, or its owner has stopped the server.
            if self.injected - self.settled:
                text = f"Cannot tell whether the faults of {self.url} matched: {error}"
                warnings.warn(text, stacklevel=1)
                self.warnings_at_close = [Doubt("group", None, text, "lost-group")]
            self.close([])
            return []


class Period:
    """The groups that were created and the faults that were injected during a test, or by a shared fixture."""

    def __init__(self) -> None:
        self.created: list[Ledger] = []
        self.faults: dict[Ledger, set[int]] = {}
        self.accepted_doubts: set[tuple[Ledger, str]] = set()

    def ledgers(self) -> list[Ledger]:
        return list(dict.fromkeys([*self.created, *self.faults]))

    def settle(self) -> list[FaultStatus]:
        """Returns the unmatched faults that have not been reported. They will not be returned again."""
        unmatched = []
        for ledger in self.ledgers():
            own_ids = self.faults.get(ledger, set())
            # The faults of a group's creator include those that reached the server without this package.
            own = [fault for fault in ledger.unreported() if fault.id in own_ids or ledger in self.created]
            ledger.settled |= own_ids | {fault.id for fault in own}
            unmatched += own
        return unmatched

    def take_doubts(self) -> tuple[list[Doubt], list[Doubt]]:
        """Returns the doubts and the warnings about its groups, faults and commands to shared groups, each once."""
        all_doubts, all_warnings = [], []
        for ledger in dict.fromkeys([*self.ledgers(), *all_ledgers()]):
            doubts, unsettled = ledger.doubts_and_warnings()
            all_doubts += self._take_own(ledger, doubts)
            all_warnings += self._take_own(ledger, unsettled)
        return all_doubts, all_warnings

    def _take_own(self, ledger: Ledger, doubts: list[Doubt]) -> list[Doubt]:
        own_ids = self.faults.get(ledger, set())
        own = []
        for doubt in doubts:
            is_own = doubt.fault in own_ids or (doubt.about == "group" and bool(own_ids))
            if (ledger, doubt.name) in self.accepted_doubts:
                ledger.reported_doubts.add(doubt)
            elif is_own or ledger in self.created or doubt.about == "command":
                ledger.reported_doubts.add(doubt)
                own.append(doubt)
        return own


def _as_missed_fault(warning: Doubt) -> Doubt:
    text = f"{warning.text} The test's process is the only known client, and made no attempt."
    return replace(warning, name="missed-fault", text=text)


# An ordered set of the ledgers that are open or have something to report.
_ledgers: dict[Ledger, None] = {}

# Periods nest, because a test sets up the shared fixtures that it is the first to use. All threads share them.
_periods: list[Period] = []


def open_ledger(group: TrackedGroup, address: Address, server_url: str, *, has_tls: bool) -> Ledger:
    ledger = Ledger(group, address, server_url)
    _ledgers[ledger] = None
    if _periods:
        _periods[-1].created.append(ledger)
        ledger.attempts.start(has_tls=has_tls)
    return ledger


def all_ledgers() -> list[Ledger]:
    return list(_ledgers)


def close_ledgers(server_url: str) -> list[Ledger]:
    """Closes and returns the ledgers of a server that is about to stop."""
    ledgers = [ledger for ledger in all_ledgers() if ledger.server_url == server_url]
    for ledger in ledgers:
        ledger.doubts_at_close, ledger.warnings_at_close = ledger.doubts_and_warnings()
        ledger.close(ledger.unreported())
    return ledgers


def report(ledgers: list[Ledger], *, is_removal: bool = False) -> None:
    """Raises an error for the faults that have tested nothing, unless they have been reported."""
    _report_unmatched(ledgers, is_removal=is_removal)
    # Under pytest, the plugin does this when the test ends.
    if not _periods and is_judged_as_test():
        _report_doubts([ledger for ledger in ledgers if ledger.injected])


def _report_doubts(ledgers: list[Ledger]) -> None:
    failures = []
    for ledger in ledgers:
        doubts, unsettled = ledger.doubts_and_warnings()
        ledger.reported_doubts.update(doubts, unsettled)
        failures += doubts
        if is_strict():
            failures += unsettled
        elif unsettled:
            logging.getLogger("hearsay").warning(describe_warnings(unsettled))
    if failures:
        raise DoubtfulPassError(failures)


def _report_unmatched(ledgers: list[Ledger], *, is_removal: bool) -> None:
    """A program that is no test gets a warning instead of an error, unless it removes a group with a required fault."""
    unmatched = []
    for ledger in ledgers:
        faults = ledger.unreported()
        ledger.settled |= {fault.id for fault in faults}
        unmatched += faults
    if not unmatched:
        return
    if _periods or is_judged_as_test() or (is_removal and any(fault.required for fault in unmatched)):
        raise UnmatchedFaultError(unmatched)
    # The warnings module would stop a program that runs with -W error.
    logging.getLogger("hearsay").warning(
        "Hearsay warning: these faults had no effect:%s\nTo make this an error, set HEARSAY_STRICT=true.",
        list_faults(unmatched),
    )


@contextmanager
def period() -> Iterator[Period]:
    _periods.append(Period())
    try:
        yield _periods[-1]
    finally:
        _periods.pop()
