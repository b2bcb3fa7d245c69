"""A program for the package of d8e96002. Never change it to make a check pass."""

import asyncio
from datetime import timedelta

import hearsay


async def main():
    async with hearsay.start_async() as server:
        group = await server.managed(down_after=60)
        await group.call("SET", "orders", 1, "EX", 3000)
        async with group.lose_writes() as lost:
            await group.call("INCR", "orders")
        assert (lost.count, await group.call("GET", "orders")) == (1, "1")
        await group.inject("clock-jump", by=timedelta(hours=1))
        assert await group.call("GET", "orders") is None
        await group.remove()


asyncio.run(main())
