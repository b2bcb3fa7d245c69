"""The values that the server returns."""

import re
from collections.abc import Sequence
from dataclasses import MISSING, dataclass, field, fields
from typing import Any, Literal, TypeVar


@dataclass(frozen=True)
class Address:
    host: str
    port: int
    url: str
    """`redis://127.0.0.1:PORT`, or `rediss://` with TLS."""


@dataclass(frozen=True)
class Node(Address):
    id: str
    role: Literal["master", "replica", "sentinel"]
    state: Literal["up", "paused", "down"]
    master: int | None
    """The port of its master."""
    slots: list[list[int]]
    """Ranges, each with its first and last slot."""


@dataclass(frozen=True)
class Tls:
    """PEM text: the authority to trust, and a client certificate with its key."""

    ca: str
    cert: str
    key: str


@dataclass(frozen=True)
class LoggedCommand:
    sequence: int
    time_millis: int
    node: int
    """The port of the node that received it."""
    connection: int
    address: str
    client: str
    library: str
    user: str
    command: str
    args: list[str]
    keys: list[str]
    outcome: Literal["pending", "executed", "rejected", "not-executed", "unknown"]
    reply: str
    delivery: Literal["pending", "delivered", "cut", "lost", "none"]


@dataclass(frozen=True)
class FaultStatus:
    id: int
    text: str
    nodes: list[int]
    """The ports of the nodes that it hit."""
    active: bool
    applied: int | None
    """How often it has taken effect, such as the commands that it hit or the writes that it lost; None for `heal`."""
    unmatched: bool
    reason: str | None = None
    """Why it had no effect, if it is unmatched."""
    required: bool = True
    """Whether removing its group raises an error if it is unmatched, also in a program that is not a test."""
    connections: Sequence[str] = ()
    """The ip:port of the application's connections that it has affected."""
    commands: Sequence[LoggedCommand] = ()
    """The first 100 of the application's commands that it has affected."""


@dataclass(frozen=True)
class Doubt:
    """A reason why a test may pass without having tested its application."""

    about: Literal["group", "command", "fault"]
    fault: int | None
    text: str
    name: str
    """The name that `Group.accept_doubt` takes."""
    follows_last_command: bool = field(default=False, compare=False)
    """If it is about a fault: whether no node has received a command since the fault began."""


@dataclass(frozen=True)
class Event:
    id: int
    seconds: float
    """The time since the group was ready."""
    source: str
    """A node's port, or a word such as `fault`."""
    text: str


_Record = TypeVar("_Record", Address, Node, Tls, FaultStatus, LoggedCommand, Event, Doubt)


def from_json(record: type[_Record], json: dict[str, Any]) -> _Record:
    """Builds a record from a JSON object, ignoring members that a newer server has added."""
    if "commands" in json:
        json = {**json, "commands": [from_json(LoggedCommand, command) for command in json["commands"]]}
    names = [each.name for each in fields(record) if each.default is MISSING or camel_case(each.name) in json]
    return record(**{name: json[camel_case(name)] for name in names})


def camel_case(name: str) -> str:
    return re.sub("_(.)", lambda match: match[1].upper(), name)
