import json
import os
import subprocess
from collections.abc import Sequence
from typing import Literal, Self, TypedDict, Unpack

from . import _tracker
from ._command import find_command
from ._durations import Duration, with_units
from ._group import Group
from ._http import Http
from ._records import camel_case


class GroupOptions(TypedDict, total=False):
    """The options of every type of group."""

    version: str
    """The server version to emulate, such as "valkey-9.0". Default: "redis-7.2"."""
    server: str
    """A redis-server or valkey-server to run in place of Hearsay's nodes, or "model". Default: HEARSAY_SERVER."""
    config: Sequence[str]
    """Lines of redis.conf, such as "maxmemory 10mb"."""
    users: Sequence[str]
    """ACL users, such as "app on >secret ~* +@all"."""
    tls: bool
    command_log: int
    """The number of commands that the log holds; 0 for no log. Default: 100000."""


class Hearsay:
    """Creates groups in a running server. Each is ready, with its replicas in sync, when it is returned."""

    def __init__(self, url: str, token: str) -> None:
        self.url = url
        self.token = token

    def single(self, **options: Unpack[GroupOptions]) -> Group:
        return self._create(type="single", **options)

    def cluster(
        self, *, masters: int = 3, replicas: int = 1, node_timeout: Duration = "1s", **options: Unpack[GroupOptions]
    ) -> Group:
        """Creates a Redis Cluster with so many replicas per master."""
        return self._create(type="cluster", masters=masters, replicas=replicas, node_timeout=node_timeout, **options)

    def sentinel(
        self,
        *,
        replicas: int = 2,
        sentinels: int = 3,
        master_name: str = "mymaster",
        down_after: Duration = "1s",
        **options: Unpack[GroupOptions],
    ) -> Group:
        return self._create(
            type="sentinel",
            replicas=replicas,
            sentinels=sentinels,
            master_name=master_name,
            down_after=down_after,
            **options,
        )

    def managed(
        self,
        *,
        replicas: int = 1,
        down_after: Duration = "1s",
        old_connections: Literal["close", "readonly", "silent", "dropped"] = "close",
        **options: Unpack[GroupOptions],
    ) -> Group:
        """Creates a master and replicas behind one fixed address, as managed services have it."""
        return self._create(
            type="managed", replicas=replicas, down_after=down_after, old_connections=old_connections, **options
        )

    def _create(self, **options: object) -> Group:
        http = Http(self.url, self.token, may_skip=options.get("server") is None)
        options.setdefault("server", os.environ.get("HEARSAY_SERVER"))
        fields = with_units({camel_case(name): value for name, value in options.items()})
        return Group(http, http.json("POST", "/groups", fields))


class Server(Hearsay):
    """A `hearsay serve` that this process has started. As a context manager, it stops itself."""

    def __init__(self, url: str, token: str, process: subprocess.Popen[bytes]) -> None:
        super().__init__(url, token)
        self._process = process

    def stop(self) -> None:
        """Stops the server with all its groups. Raises UnmatchedFaultError for faults that were not reported yet.

        Outside a test, they only give a warning, unless HEARSAY_STRICT is true.
        """
        _tracker.report(self._stop())

    def __enter__(self) -> Self:
        return self

    def __exit__(self, error_type: type[BaseException] | None, *_: object) -> None:
        ledgers = self._stop()
        if error_type is None:
            _tracker.report(ledgers)

    def _stop(self) -> list[_tracker.Ledger]:
        try:
            return _tracker.close_ledgers(self.url)
        finally:
            self._process.terminate()
            self._process.wait()


def start() -> Server:
    """Starts `hearsay serve`, which exits when this process does."""
    command = find_command()
    process = subprocess.Popen(
        [command, "serve", "--parent", str(os.getpid())], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE
    )
    assert process.stdout is not None
    output = ""
    with process.stdout:
        for line in process.stdout:
            if line.startswith(b"{"):
                ready = json.loads(line)
                return Server(ready["url"], ready["token"], process)
            output += line.decode(errors="replace")  # The JVM may print warnings first.
    raise RuntimeError(
        f"{command} serve exited with {process.wait()} before it was ready. See its error output.\n{output}"
    )
