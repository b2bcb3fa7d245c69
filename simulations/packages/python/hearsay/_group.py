import base64
import json
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from datetime import timedelta
from typing import Any, Literal, Self

from . import _attempts, _tracker
from ._durations import Duration, with_units
from ._errors import ReplyError
from ._http import Http
from ._records import Address, Doubt, Event, FaultStatus, LoggedCommand, Node, Tls, from_json

Target = str | int
"""Nodes, as in a scenario: "master", "master of key user:1", "any replica", "all", or a port."""


@dataclass
class LostWrites:
    """The result of `Group.lose_writes`."""

    count: int = 0
    """The number of writes that were lost, once the block has ended. A transaction or script counts once."""


class Group:
    """A running group of nodes. As a context manager, it removes itself.

    Its `host`, `port` and `url` are those of the first seed, except that `url` of a Sentinel group is
    its first master's. A duration is a number of seconds, a timedelta, or text such as "500ms".
    """

    def __init__(self, http: Http, description: dict[str, Any]) -> None:
        self._http = http
        self.id: str = description["id"]
        self.master_name: str | None = description.get("masterName")
        self.tls = from_json(Tls, description["tls"]) if "tls" in description else None
        self._description = description
        self._is_address_given = False
        self._ledger = _tracker.open_ledger(
            self, from_json(Address, description), http.url, has_tls=self.tls is not None
        )

    @property
    def host(self) -> str:
        return str(self._give_address("host"))

    @property
    def port(self) -> int:
        return int(self._give_address("port"))

    @property
    def url(self) -> str:
        return str(self._give_address("url"))

    @property
    def seeds(self) -> list[tuple[str, int]]:
        """The addresses to configure a client with: a cluster's nodes, the Sentinels, or the only one."""
        return [(seed["host"], seed["port"]) for seed in self._give_address("seeds")]

    @property
    def reader(self) -> Address | None:
        """The reader address of a managed primary."""
        reader = self._give_address("reader")
        return from_json(Address, reader) if reader else None

    def inject(
        self,
        /,
        fault: str,
        target: Target | None = None,
        *,
        duration: Duration | None = None,
        optional: bool = False,
        **options: str | float | timedelta,
    ) -> "Fault":
        """Injects a fault, which is in force when this returns.

        The keyword and its options are those of a scenario, with `_` for `-` in option names, and
        `duration` for `for`. An optional fault may go unmatched.
        """
        fields: dict[str, object] = {name.replace("_", "-"): value for name, value in options.items()}
        fields.update(fault=fault, target=target, optional=optional)
        fields.setdefault("for", duration)
        attempts = self._ledger.attempts
        before = attempts.snapshot()
        if fault in _attempts.RESTARTS:
            attempts.on_restarting()
        status = from_json(FaultStatus, self._send("POST", "/faults", with_units(fields)))
        self._ledger.add(status.id)
        # Only the server knows when a fault with a duration ends.
        if fault in _attempts.OUTAGES and fields["for"] is None:
            attempts.on_down(status.id, status.nodes, before)
        return Fault(self, status)

    @contextmanager
    def lose_writes(self, target: Target | None = None, *, optional: bool = False) -> Iterator[LostWrites]:
        """When the block ends, fails over to a replica that has none of the writes made in it.

        The fault is unmatched if no write was lost. A cluster with several masters needs a target.
        """
        fault = self.inject("lose-writes", target, optional=optional)
        lost = LostWrites()
        yield lost
        fault.end()
        lost.count = fault.status().applied or 0

    def heal(self) -> None:
        """Ends all faults, and starts the nodes that are down."""
        self.inject("heal")
        self._ledger.attempts.on_up()

    def faults(self) -> list[FaultStatus]:
        return [from_json(FaultStatus, fault) for fault in self._send("GET", "/faults")["faults"]]

    def doubts(self) -> list[Doubt]:
        """Returns why a test has not tested its application. The pytest plugin fails it for them."""
        return self._ask_doubts()[0]

    def warnings(self) -> list[Doubt]:
        """Returns the doubts that a correct test may have too. They fail it only in strict mode."""
        return self._ask_doubts()[1]

    def accept_doubt(self, name: str) -> None:
        """States that the current test intends this group's doubts or warnings of one name, such as "other-shard"."""
        self._ledger.accept_doubt(name)

    def wait_for(
        self,
        condition: Literal["healthy", "replicated", "failover", "down", "blocked"],
        target: Target | None = None,
        *,
        key: str | None = None,
        slot: int | None = None,
        clients: int | None = None,
        timeout: Duration | None = None,
    ) -> None:
        """Waits for a condition, by default up to 20s and at most 30s.

        healthy:    all running nodes agree, and every replica is in sync
        replicated: the running replicas have all writes that were made before this call
        failover:   `key` or `slot`, by default 0, has another master than after the last wait
        down:       the cluster nodes in `target` report cluster_state:fail
        blocked:    so many `clients` are blocked at `target`, for example in BLPOP
        """
        fields = {"target": target, "key": key, "slot": slot, "clients": clients, "timeout": timeout}
        self._send("POST", "/wait", with_units({"until": condition, **fields}))

    def nodes(self, target: Target | None = None) -> list[Node]:
        """Returns the nodes that a target selects now; by default all."""
        return [from_json(Node, node) for node in self._send("GET", "/nodes", {"target": target})["nodes"]]

    def call(self, *command: str | float, target: Target | None = None, database: int | None = None) -> Any:
        """Sends a command past all client faults, by default to the master of its key. Raises ReplyError.

        A value that is not UTF-8 is returned as bytes.
        """
        result = self._send("POST", "/call", {"command": command, "target": target, "database": database})
        reply = _decode(result["reply"])
        if isinstance(reply, dict):
            raise ReplyError(f"{result['node']} answers {command[0]} with: {reply['error']}")
        return reply

    def commands(self, /, target: Target | None = None, **filters: str) -> list[LoggedCommand]:
        """Returns what clients have sent, oldest first. The filters are those of `executions`."""
        commands: list[LoggedCommand] = []
        while True:
            after = commands[-1].sequence if commands else None
            page = self._send("GET", "/commands", {**filters, "target": target, "after": after})
            commands += [from_json(LoggedCommand, command) for command in page["commands"]]
            if not page["more"]:
                return commands

    def executions(self, /, **filters: str) -> int:
        """Counts the commands that were executed, whether or not their replies arrived.

        The filters are `command` ("INCRBY", "SET,DEL", "@write") and the glob patterns `key`,
        `client`, `library`, `user` and `address`.
        """
        return int(self._send("GET", "/executions", filters)["executions"])

    def clear_commands(self) -> None:
        self._send("DELETE", "/commands")

    def events(self, after: int | None = None) -> Iterator[Event]:
        """Yields the entries of the event log, from its start or after an ID, until the group is removed."""
        with self._http.open("GET", f"/groups/{self.id}/events", {"after": after}) as response:
            for line in response:
                if line.startswith(b"data: "):
                    yield from_json(Event, json.loads(line.removeprefix(b"data: ")))

    def log(self) -> str:
        """Returns the event log with the most recent commands, for people to read."""
        with self._http.open("GET", f"/groups/{self.id}/log") as response:
            return response.read().decode()

    def remove(self) -> None:
        """Stops the nodes. Raises UnmatchedFaultError if a fault never matched, and DoubtfulPassError if
        the faults of a test without pytest have missed its application.

        Outside a test, a fault that is not `required` only gives a warning, unless HEARSAY_STRICT is true.
        """
        self._remove()
        _tracker.report([self._ledger], is_removal=True)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, error_type: type[BaseException] | None, *_: object) -> None:
        self._remove()
        # Another error must not be hidden. If the test expects that error, the pytest plugin reports the faults.
        if error_type is None:
            _tracker.report([self._ledger], is_removal=True)

    def __repr__(self) -> str:
        return f"<Group {self._ledger.url}>"

    def _remove(self) -> None:
        result = self._send("DELETE", "", self._address_query())
        self._ledger.doubts_at_close, self._ledger.warnings_at_close = _read_doubts(result)
        self._ledger.close([from_json(FaultStatus, fault) for fault in result["unmatchedFaults"]])

    def _give_address(self, name: str) -> Any:
        """A test that has asked for the address needs an application, also if it asserts through the group."""
        self._is_address_given = True
        return self._description.get(name)

    def _address_query(self) -> dict[str, object]:
        return {"addressGiven": json.dumps(self._is_address_given)}

    def _ask_doubts(self) -> tuple[list[Doubt], list[Doubt]]:
        return _read_doubts(self._send("GET", "/doubts", self._address_query()))

    def _send(self, method: str, path: str, fields: Mapping[str, object] | None = None) -> Any:
        return self._http.json(method, f"/groups/{self.id}{path}", fields)


def _read_doubts(result: dict[str, Any]) -> tuple[list[Doubt], list[Doubt]]:
    doubts = [from_json(Doubt, doubt) for doubt in result["doubts"]]
    return doubts, [from_json(Doubt, warning) for warning in result["warnings"]]


def _decode(reply: Any) -> Any:
    if isinstance(reply, list):
        return [_decode(item) for item in reply]
    return base64.b64decode(reply["base64"]) if isinstance(reply, dict) and "base64" in reply else reply


class Fault:
    """A fault that has been injected into the nodes with the ports `nodes`."""

    def __init__(self, group: Group, status: FaultStatus) -> None:
        self._group = group
        self.id = status.id
        self.nodes = status.nodes

    def status(self) -> FaultStatus:
        return from_json(FaultStatus, self._group._send("GET", f"/faults/{self.id}"))

    def wait_until_applied(self, times: int = 1, *, timeout: Duration | None = None) -> None:
        """Waits until the fault has taken effect that many times."""
        fields = {"until": "applied", "fault": self.id, "times": times, "timeout": timeout}
        self._group._send("POST", "/wait", with_units(fields))

    def end(self) -> None:
        """Ends the fault: a crashed node starts, a partition heals, and so on."""
        self._group._ledger.attempts.on_restarting(self.id)
        self._group._send("DELETE", f"/faults/{self.id}")
        self._group._ledger.attempts.on_up(self.id)
