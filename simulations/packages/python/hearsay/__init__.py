"""Redis for tests that inject faults. With pytest, use the fixture `hearsay` or `async_hearsay`.

Otherwise call `start` or `start_async`.
"""

from ._async import AsyncFault, AsyncGroup, AsyncHearsay, start_async
from ._errors import DoubtfulPassError, DoubtfulPassWarning, HearsayError, ReplyError, UnmatchedFaultError
from ._group import Fault, Group, LostWrites
from ._records import Address, Doubt, Event, FaultStatus, LoggedCommand, Node, Tls
from ._server import Hearsay, Server, start

__all__ = [
    "Address",
    "AsyncFault",
    "AsyncGroup",
    "AsyncHearsay",
    "Doubt",
    "DoubtfulPassError",
    "DoubtfulPassWarning",
    "Event",
    "Fault",
    "FaultStatus",
    "Group",
    "Hearsay",
    "HearsayError",
    "LoggedCommand",
    "LostWrites",
    "Node",
    "ReplyError",
    "Server",
    "Tls",
    "UnmatchedFaultError",
    "start",
    "start_async",
]
