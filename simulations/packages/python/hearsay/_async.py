"""The API for asyncio. Each method runs its blocking counterpart in a thread, and takes the same arguments."""

import asyncio
import threading
from collections.abc import AsyncIterator, Callable, Coroutine
from concurrent.futures import Future
from contextlib import AbstractContextManager, asynccontextmanager
from functools import partial, wraps
from typing import Any, Concatenate, Generic, ParamSpec, Self, TypeVar

from ._group import Fault, Group, LostWrites, Target
from ._records import Address, Event
from ._server import Hearsay, start

_P = ParamSpec("_P")
_Blocking = TypeVar("_Blocking")
_Result = TypeVar("_Result")
_Wrapped = TypeVar("_Wrapped")


async def _in_thread(function: Callable[[], _Result]) -> _Result:
    """Runs a function in a daemon thread of its own.

    With `asyncio.to_thread`, a few waits would fill the default executor, and a cancelled one would keep the event
    loop from closing.
    """
    future: Future[_Result] = Future()
    future.set_running_or_notify_cancel()

    def run() -> None:
        try:
            future.set_result(function())
        except Exception as error:  # noqa: BLE001 - the awaiting task raises it
            future.set_exception(error)

    threading.Thread(target=run, name="hearsay", daemon=True).start()
    return await asyncio.wrap_future(future)


@asynccontextmanager
async def _entered(manager: AbstractContextManager[_Result]) -> AsyncIterator[_Result]:
    """Enters and exits a blocking context manager that suppresses no errors."""
    value = await _in_thread(manager.__enter__)
    try:
        yield value
    except BaseException as error:
        await _in_thread(partial(manager.__exit__, type(error), error, error.__traceback__))
        raise
    await _in_thread(partial(manager.__exit__, None, None, None))


class _Wrapper(Generic[_Blocking]):
    def __init__(self, blocking: _Blocking) -> None:
        self._blocking = blocking


def _awaitable_as(
    wrap: Callable[[_Result], _Wrapped], method: Callable[Concatenate[_Blocking, _P], _Result]
) -> Callable[Concatenate[_Wrapper[_Blocking], _P], Coroutine[Any, Any, _Wrapped]]:
    """Returns the async counterpart of a method, which passes the result through `wrap`."""

    @wraps(method)
    async def call(self: _Wrapper[_Blocking], /, *args: _P.args, **kwargs: _P.kwargs) -> _Wrapped:
        return wrap(await _in_thread(lambda: method(self._blocking, *args, **kwargs)))

    return call


def _awaitable(
    method: Callable[Concatenate[_Blocking, _P], _Result],
) -> Callable[Concatenate[_Wrapper[_Blocking], _P], Coroutine[Any, Any, _Result]]:
    return _awaitable_as(lambda result: result, method)


class AsyncFault(_Wrapper[Fault]):
    """A `Fault` whose methods are awaited."""

    def __init__(self, fault: Fault) -> None:
        super().__init__(fault)
        self.id = fault.id
        self.nodes = fault.nodes

    status = _awaitable(Fault.status)
    wait_until_applied = _awaitable(Fault.wait_until_applied)
    end = _awaitable(Fault.end)


class AsyncGroup(_Wrapper[Group]):
    """A `Group` whose methods are awaited. As an async context manager, it removes itself."""

    def __init__(self, group: Group) -> None:
        super().__init__(group)
        self.id = group.id
        self.master_name = group.master_name
        self.tls = group.tls

    @property
    def host(self) -> str:
        return self._blocking.host

    @property
    def port(self) -> int:
        return self._blocking.port

    @property
    def url(self) -> str:
        return self._blocking.url

    @property
    def seeds(self) -> list[tuple[str, int]]:
        return self._blocking.seeds

    @property
    def reader(self) -> Address | None:
        return self._blocking.reader

    inject = _awaitable_as(AsyncFault, Group.inject)
    heal = _awaitable(Group.heal)
    faults = _awaitable(Group.faults)
    wait_for = _awaitable(Group.wait_for)
    nodes = _awaitable(Group.nodes)
    doubts = _awaitable(Group.doubts)
    warnings = _awaitable(Group.warnings)
    accept_doubt = _awaitable(Group.accept_doubt)
    call = _awaitable(Group.call)
    commands = _awaitable(Group.commands)
    executions = _awaitable(Group.executions)
    clear_commands = _awaitable(Group.clear_commands)
    log = _awaitable(Group.log)
    remove = _awaitable(Group.remove)

    @asynccontextmanager
    async def lose_writes(self, target: Target | None = None, *, optional: bool = False) -> AsyncIterator[LostWrites]:
        """`Group.lose_writes`, for `async with`."""
        async with _entered(self._blocking.lose_writes(target, optional=optional)) as lost:
            yield lost

    async def events(self, after: int | None = None) -> AsyncIterator[Event]:
        """`Group.events`, for `async for`."""
        events = self._blocking.events(after)
        while event := await _in_thread(lambda: next(events, None)):
            yield event

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, error_type: type[BaseException] | None, *_: object) -> None:
        await _in_thread(partial(self._blocking.__exit__, error_type))

    def __repr__(self) -> str:
        return f"<AsyncGroup {self.id}>"


class AsyncHearsay(_Wrapper[Hearsay]):
    """A `Hearsay` whose methods are awaited. `AsyncHearsay(hearsay_server)` creates groups that outlive a test."""

    def __init__(self, server: Hearsay) -> None:
        super().__init__(server)
        self.url = server.url
        self.token = server.token

    single = _awaitable_as(AsyncGroup, Hearsay.single)
    cluster = _awaitable_as(AsyncGroup, Hearsay.cluster)
    sentinel = _awaitable_as(AsyncGroup, Hearsay.sentinel)
    managed = _awaitable_as(AsyncGroup, Hearsay.managed)


@asynccontextmanager
async def start_async() -> AsyncIterator[AsyncHearsay]:
    """Runs `hearsay serve` for the duration of an `async with` block."""
    async with _entered(await _in_thread(start)) as server:
        yield AsyncHearsay(server)
