"""Observes this process's attempts to connect, which the server cannot see while a node is down."""

import socket
import sys
import weakref
from collections import Counter
from dataclasses import dataclass
from functools import cache
from typing import Any

OUTAGES = frozenset({"crash", "kill", "stop", "power-cut"})
RESTARTS = frozenset({"heal", "restart", "rolling-restart"})
_SPAWNS = frozenset({"subprocess.Popen", "os.fork", "os.posix_spawn", "os.spawn", "os.system"})


@dataclass(frozen=True)
class Snapshot:
    """The number of attempts so far for each port, and the open sockets with their ports."""

    attempts: Counter[int]
    sockets: dict[weakref.ref[socket.socket], int]


@dataclass
class _Outage:
    """Nodes were certainly down from `down` to `restarting`, and at most from `before` to `up`."""

    ports: list[int]
    before: Snapshot
    down: Snapshot
    restarting: Snapshot | None = None
    up: Snapshot | None = None


class AttemptWatch:
    """The attempts to connect to one group's host, and the outages of that group by their fault's ID."""

    def __init__(self, host: str) -> None:
        self._host = host
        self._attempts: Counter[int] = Counter()
        self._sockets: dict[weakref.ref[socket.socket], int] = {}
        self._outages: dict[int, _Outage] = {}
        self._is_complete = False

    def start(self, *, has_tls: bool) -> None:
        _install_hook()
        # TLS replaces the socket that has connected, so its fate is unknown.
        self._is_complete = not has_tls
        _watches.add(self)

    def stop(self) -> None:
        _watches.discard(self)

    def snapshot(self) -> Snapshot:
        sockets = {ref: port for ref, port in self._sockets.copy().items() if _is_open(ref)}
        return Snapshot(self._attempts.copy(), sockets)

    def on_down(self, fault_id: int, ports: list[int], before: Snapshot) -> None:
        self._outages[fault_id] = _Outage(ports, before, self.snapshot())

    def on_restarting(self, fault_id: int | None = None) -> None:
        """Records that the nodes of one outage, or of any, may be back from now on."""
        for outage in self._select(fault_id):
            outage.restarting = outage.restarting or self.snapshot()

    def on_up(self, fault_id: int | None = None) -> None:
        for outage in self._select(fault_id):
            outage.up = outage.up or self.snapshot()

    def has_met(self, fault_id: int | None) -> bool:
        """Returns whether this process tried to connect during one outage, or during any."""
        return any(self._has_attempt(each.ports, each.down, each.restarting) for each in self._select(fault_id))

    def has_missed(self, fault_id: int, connections: Counter[int]) -> bool:
        """Returns whether this process is the only client, and neither tried to connect nor gave up a connection.

        `connections` has the number of connections that each node has logged.
        """
        outage = self._outages.get(fault_id)
        if outage is None or not self._is_complete or not connections or connections - self._attempts.copy():
            return False
        has_closed = any(port in outage.ports and not _is_open(ref) for ref, port in outage.before.sockets.items())
        return not has_closed and not self._has_attempt(outage.ports, outage.before, outage.up)

    def on_event(self, event: str, args: tuple[Any, ...]) -> None:
        if event in _SPAWNS or not isinstance(args[0], socket.socket):
            self._is_complete = False
            return
        match args[1]:
            case (str(host), int(port)) if host in (self._host, "localhost"):
                self._attempts[port] += 1
                self._sockets[weakref.ref(args[0], lambda ref: self._sockets.pop(ref, None))] = port

    def _select(self, fault_id: int | None) -> list[_Outage]:
        return [outage for each, outage in self._outages.copy().items() if fault_id in (None, each)]

    def _has_attempt(self, ports: list[int], start: Snapshot, end: Snapshot | None) -> bool:
        attempts = end.attempts if end else self._attempts
        return any(attempts[port] > start.attempts[port] for port in ports)


# Any thread may connect, so the shared collections are copied before they are iterated.
_watches: set[AttemptWatch] = set()


@cache
def _install_hook() -> None:
    sys.addaudithook(_on_audit_event)


def _on_audit_event(event: str, args: tuple[Any, ...]) -> None:
    if _watches and (event == "socket.connect" or event in _SPAWNS):
        for watch in _watches.copy():
            watch.on_event(event, args)


def _is_open(ref: weakref.ref[socket.socket]) -> bool:
    connection = ref()
    return connection is not None and connection.fileno() >= 0
