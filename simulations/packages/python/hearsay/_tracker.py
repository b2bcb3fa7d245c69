"""Follows the faults of every group, so that an unmatched one is reported once, however its group was obtained."""

import logging
import warnings
from collections import Counter
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from dataclasses import replace
from typing import Protocol

from ._attempts import AttemptWatch
from ._errors import HearsayError, UnmatchedFaultError, list_faults
from ._records import Doubt, FaultStatus, LoggedCommand
from ._strictness import is_strict


class TrackedGroup(Protocol):
    url: str
    host: str

    def faults(self) -> list[FaultStatus]: ...

    def doubts(self) -> list[Doubt]: ...

    def caveats(self) -> list[Doubt]: ...

    def commands(self) -> list[LoggedCommand]: ...

    def log(self) -> str: ...


class Ledger:
    """The faults of one group that have been injected, and those that need no report any more."""

    def __init__(self, group: TrackedGroup, server_url: str) -> None:
        self.group = group
        self.server_url = server_url
        self.injected: set[int] = set()
        self.settled: set[int] = set()
        self.doubts_at_close: list[Doubt] = []
        self.caveats_at_close: list[Doubt] = []
        self.attempts = AttemptWatch(group.host)
        self.reported_doubts: set[Doubt] = set()
        self._unmatched_at_close: list[FaultStatus] | None = None

    @property
    def is_open(self) -> bool:
        return self._unmatched_at_close is None

    def add(self, fault_id: int) -> None:
        self.injected.add(fault_id)
        if _periods:
            _periods[-1].faults.setdefault(self, set()).add(fault_id)

    def accept_doubt(self, name: str) -> None:
        if _periods:
            _periods[-1].accepted_doubts.add((self, name))

    def close(self, unmatched: list[FaultStatus]) -> None:
        """Keeps the unmatched faults of a group that can no longer be asked."""
        self._unmatched_at_close = unmatched
        self.attempts.stop()
        if not self.unreported():
            _ledgers.pop(self, None)

    def unreported(self) -> list[FaultStatus]:
        faults = self._ask_group() if self._unmatched_at_close is None else self._unmatched_at_close
        return [fault for fault in faults if fault.unmatched and fault.id not in self.settled]

    def doubts_and_caveats(self) -> tuple[list[Doubt], list[Doubt]]:
        """Returns those that have not been reported, and that no attempt of this process refutes."""
        try:
            doubts = self.group.doubts() if self.is_open else self.doubts_at_close
            caveats = self.group.caveats() if self.is_open else self.caveats_at_close
        except (ConnectionError, HearsayError):
            return [], []  # The check of its faults warns about a group that is gone.
        return list(filter(self._needs_report, doubts)), list(filter(self._needs_report, caveats))

    def is_confirmed(self, caveat: Doubt) -> bool:
        """Returns whether this process shows that the application has missed an outage after its last command."""
        is_late_outage = caveat.name == "unseen-attempt" and caveat.follows_last_command
        if not is_late_outage or caveat.fault is None or not self.is_open:
            return False
        try:
            connections = {(command.node, command.address) for command in self.group.commands()}
        except (ConnectionError, HearsayError):
            return False  # Without the command log, there may have been other clients.
        return self.attempts.has_missed(caveat.fault, Counter(node for node, _ in connections))

    def _needs_report(self, doubt: Doubt) -> bool:
        is_refuted = doubt.name == "unseen-attempt" and self.attempts.has_met(doubt.fault)
        return not is_refuted and doubt not in self.reported_doubts

    def _ask_group(self) -> list[FaultStatus]:
        try:
            return self.group.faults()
        except (ConnectionError, HearsayError) as error:
            if isinstance(error, HearsayError) and error.status != 404:
                raise
            # The group was removed over HTTP, or its owner has stopped the server.
            if self.injected - self.settled:
                text = f"Cannot tell whether the faults of {self.group.url} matched: {error}"
                warnings.warn(text, stacklevel=1)
                self.caveats_at_close = [Doubt("group", None, text, "lost-group")]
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

    def take_doubts(self) -> tuple[list[str], list[str]]:
        """Returns the doubts and the caveats about its groups, faults and commands to shared groups, each once."""
        all_doubts, all_caveats = [], []
        for ledger in dict.fromkeys([*self.ledgers(), *all_ledgers()]):
            doubts, caveats = ledger.doubts_and_caveats()
            all_doubts += self._take_own(ledger, doubts)
            for caveat in self._take_own(ledger, caveats):
                if ledger.is_confirmed(caveat):
                    text = f"{caveat.text} The test's process is the only known client, and made no attempt."
                    all_doubts.append(replace(caveat, text=text))
                else:
                    all_caveats.append(caveat)
        return list(map(_describe, all_doubts)), list(map(_describe, all_caveats))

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


def _describe(doubt: Doubt) -> str:
    return doubt.text + (f' If that is intended, call accept_doubt("{doubt.name}").' if doubt.name else "")


# An ordered set of the ledgers that are open or have something to report.
_ledgers: dict[Ledger, None] = {}

# Periods nest, because a test sets up the shared fixtures that it is the first to use. All threads share them.
_periods: list[Period] = []


def open_ledger(group: TrackedGroup, server_url: str, *, has_tls: bool) -> Ledger:
    ledger = Ledger(group, server_url)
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
        ledger.doubts_at_close, ledger.caveats_at_close = ledger.doubts_and_caveats()
        ledger.close(ledger.unreported())
    return ledgers


def report(ledgers: Iterable[Ledger], *, is_removal: bool = False) -> None:
    """Raises UnmatchedFaultError for the unmatched faults that have not been reported.

    A program that is not strict gets a warning instead, unless it removes a group with a required fault.
    """
    unmatched = []
    for ledger in ledgers:
        faults = ledger.unreported()
        ledger.settled |= {fault.id for fault in faults}
        unmatched += faults
    if not unmatched:
        return
    if _periods or is_strict() or (is_removal and any(fault.required for fault in unmatched)):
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
