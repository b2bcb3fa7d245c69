"""Run these tests with the package installed."""

import asyncio
import socket
from datetime import timedelta

import pytest

from hearsay import AsyncFault, AsyncGroup, AsyncHearsay, HearsayError, ReplyError, UnmatchedFaultError


def test_a_group_reports_its_commands_nodes_events_and_unmatched_faults(hearsay):
    group = hearsay.single(config=["maxmemory 10mb"], command_log=2000)
    fault = group.inject("error-reply", command="GET", error="LOADING later", duration="1h")
    with socket.create_connection(group.seeds[0]) as client:
        client.sendall(b"PING\r\n" * 1500 + b"GET a\r\n")
        fault.wait_until_applied()
    fault.end()

    assert not fault.status().active
    assert len(group.commands(command="PING")) == 1500
    assert group.executions(command="GET") == 0
    assert group.call("CONFIG", "GET", "maxmemory") == ["maxmemory", "10485760"]
    with pytest.raises(ReplyError, match="wrong number of arguments"):
        group.call("INCR")
    assert group.nodes("master of slot 0")[0].port == group.port

    events = group.events()
    assert "error-reply" in next(events).text
    with pytest.raises(UnmatchedFaultError), group:
        group.inject("silence")
    assert any("silence" in event.text for event in events)


def test_call_takes_a_database_and_returns_bytes_that_are_not_text(hearsay):
    group = hearsay.single()
    group.call("SETBIT", "bits", 0, 1, database=1)
    assert (group.call("GET", "bits", database=1), group.call("GET", "bits")) == (b"\x80", None)


def test_a_fault_lists_the_connections_and_commands_that_it_affected(hearsay):
    group = hearsay.single()
    fault = group.inject("drop-reply", command="INCR", times=1)
    with socket.create_connection(group.seeds[0]) as client:
        client.sendall(b"INCR orders\r\n")
        assert client.recv(10) == b""
    status = fault.status()
    assert (status.required, len(status.connections), len(status.commands)) == (True, 1, 1)


def test_a_group_lists_its_doubts_and_warnings(hearsay):
    group = hearsay.single()
    assert [(doubt.name, doubt.about) for doubt in group.doubts()] == [("no-application", "group")]

    with socket.create_connection(group.seeds[0]) as client:
        client.sendall(b"INCR orders\r\n")
        assert client.recv(10) == b":1\r\n"
    group.inject("crash")
    assert [(each.name, each.follows_last_command) for each in group.warnings()] == [("unseen-attempt", True)]
    group.accept_doubt("missed-fault")


def test_lose_writes_is_an_async_context_manager(async_hearsay):
    async def main():
        group = await async_hearsay.managed(down_after=60)
        await group.call("SET", "orders", 1)
        async with group.lose_writes() as lost:
            await group.call("INCR", "orders")
        assert (lost.count, await group.call("GET", "orders")) == (1, "1")

    asyncio.run(main())


def test_options_are_translated(hearsay):
    group = hearsay.managed(down_after="5s")
    group.inject("failover", old_connections="readonly")
    assert group.reader.port != group.port
    sentinels = hearsay.sentinel(master_name="m")
    assert sentinels.master_name == "m"
    for each in group, sentinels:
        each.accept_doubt("no-application")


def test_bad_input_names_the_field(hearsay):
    with pytest.raises(HearsayError) as error:
        hearsay.cluster(masters=0)
    assert (error.value.status, error.value.field) == (400, "masters")


@pytest.mark.parametrize(
    ("by", "text"), [(2, "2s"), (0.1, "100ms"), (timedelta(microseconds=1500), "1500us"), ("3ms", "3ms")]
)
def test_a_duration_is_seconds_a_timedelta_or_text_and_other_numbers_stay(hearsay, by, text):
    group = hearsay.single()
    group.accept_doubt("no-application")
    fault = group.inject("delay-reply", by=by, times=2, duration=timedelta(minutes=1), optional=True)
    assert set(fault.status().text.split(", ")) >= {f"by = {text}", "times = 2", "for = 60s"}


def test_groups_and_waits_take_seconds(hearsay):
    group = hearsay.managed(down_after=2.5)
    with pytest.raises(HearsayError, match="timed out after 50ms"):
        group.wait_for("failover", timeout=0.05)
    with pytest.raises(ValueError, match="timeout must be a finite number"):
        group.wait_for("failover", timeout=float("inf"))


def test_lose_writes_is_unmatched_if_nothing_was_written(hearsay):
    group = hearsay.managed()
    group.accept_doubt("no-application")
    with group.lose_writes() as lost:
        pass
    assert lost.count == 0
    with pytest.raises(UnmatchedFaultError) as error:
        group.remove()
    assert error.value.faults[0].reason in str(error.value)


def test_the_async_api_has_every_method_and_attribute(hearsay):
    group = hearsay.single()
    group.accept_doubt("no-application")
    fault = group.inject("heal")
    for blocking, wrapper in (hearsay, AsyncHearsay), (group, AsyncGroup), (fault, AsyncFault):
        public = {name for name in dir(blocking) if not name.startswith("_")} - {"close"}
        assert public <= set(dir(wrapper(blocking)))


def test_async_waits_block_neither_the_loop_nor_each_other_and_can_be_cancelled(async_hearsay):
    async def main():
        group = await async_hearsay.single()
        fault = await group.inject("error-reply", command="GET", error="LOADING later")
        # More than the threads of asyncio's default executor.
        waits = asyncio.gather(*(fault.wait_until_applied(timeout=30) for _ in range(40)))
        events = group.events()
        assert "error-reply" in (await anext(events)).text
        assert await group.call("PING") == "PONG"

        _, writer = await asyncio.open_connection(group.host, group.port)
        writer.write(b"GET a\r\n")
        await waits
        writer.close()
        assert (await fault.status()).applied == 1
        with pytest.raises(TimeoutError):
            async with asyncio.timeout(0.1):
                async for _ in events:
                    pass

    asyncio.run(main())
