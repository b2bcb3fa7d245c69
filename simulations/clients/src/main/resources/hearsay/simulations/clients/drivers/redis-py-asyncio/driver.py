"""Driver for redis.asyncio, the API of redis-py in which a call can be cancelled."""

import asyncio
import threading
from collections.abc import Coroutine
from typing import Any

import redis.asyncio
from protocol import Order, serve


class Driver:
    def __init__(self, target: Order) -> None:
        self._loop = asyncio.new_event_loop()
        threading.Thread(target=self._loop.run_forever, daemon=True).start()
        self._client: Any = redis.asyncio.Redis(
            **target["nodes"][0], username=target["username"], password=target["password"], db=target["database"]
        )

    def incr(self, order: Order) -> object:
        return self._run(self._client.incrby(order["key"], order["amount"]))

    def cancel(self, order: Order) -> object:
        return self._run(asyncio.wait_for(self._client.incrby(order["key"], order["amount"]), order["after"] / 1000))

    def _run(self, call: Coroutine[Any, Any, object]) -> object:
        return asyncio.run_coroutine_threadsafe(call, self._loop).result()


serve(redis.__version__, Driver)
