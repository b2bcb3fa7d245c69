"""Driver for the synchronous API of redis-py."""

import threading
import time
from concurrent.futures import Future
from typing import Any

import redis
from protocol import Order, Unsupported, describe, emit, serve
from redis.backoff import NoBackoff
from redis.cluster import ClusterNode, RedisCluster
from redis.retry import Retry
from redis.sentinel import Sentinel

POLL_SECONDS = 0.02


def open_client(target: Order, blocking: bool = False) -> Any:
    """Creates a client. The three kinds have the same command methods, but no common type."""
    nodes = [(node["host"], node["port"]) for node in target["nodes"]]
    options = {"username": target["username"], "password": target["password"], "decode_responses": True}
    tuned: dict[str, Any] = {}
    if target["tuned"]:
        tuned = {"socket_timeout": 2}
        if target["topology"] != "cluster":
            tuned["retry"] = Retry(NoBackoff(), 0)
        if target["topology"] == "managed":
            tuned["retry_on_error"] = [redis.ReadOnlyError]
    options |= tuned
    if blocking:
        options["socket_timeout"] = None
    if target["topology"] == "cluster":
        return RedisCluster(startup_nodes=[ClusterNode(*node) for node in nodes], **options)
    options["db"] = target["database"]
    if target["topology"] == "sentinel":
        return Sentinel(nodes, sentinel_kwargs=tuned).master_for(target["master"], **options)
    return redis.Redis(*nodes[0], **options)


class Driver:
    def __init__(self, target: Order) -> None:
        self._target = target
        self._client = open_client(target)
        self._is_cluster = target["topology"] == "cluster"
        self._lock = threading.Lock()
        self._blocking_client: Any = None
        self._subscribers: dict[bool, Subscriber] = {}

    def incr(self, order: Order) -> object:
        return self._client.incrby(order["key"], order["amount"])

    def pipeline(self, order: Order) -> object:
        with self._client.pipeline(transaction=False) as pipeline:
            for key, amount in zip(order["keys"], order["amounts"]):
                if order.get("source"):
                    self._client.register_script(order["source"])([key], [amount], client=pipeline)
                else:
                    pipeline.incrby(key, amount)
            replies = pipeline.execute(raise_on_error=False)
        return [describe(reply) if isinstance(reply, Exception) else reply for reply in replies]

    def transaction(self, order: Order) -> object:
        with self._client.pipeline(transaction=True) as pipeline:
            if order.get("watch"):
                pipeline.watch(order["watch"])
                pipeline.get(order["watch"])
                time.sleep(order.get("pause", 0) / 1000)
                pipeline.multi()
            for key, amount in zip(order["keys"], order["amounts"]):
                pipeline.incrby(key, amount)
            return pipeline.execute()

    def script(self, order: Order) -> object:
        # A Script only holds the source and its digest, so registering it again changes nothing.
        return self._client.register_script(order["source"])([order["key"]], [order["amount"]])

    def script_pipeline(self, order: Order) -> object:
        if self._is_cluster:
            raise Unsupported("A cluster pipeline cannot run scripts")
        return self.pipeline(order)

    def pop(self, order: Order) -> object:
        with self._lock:
            self._blocking_client = self._blocking_client or open_client(self._target, blocking=True)
        return self._blocking_client.blpop([order["key"]], 0)[1]

    def subscribe(self, order: Order) -> object:
        sharded = order["sharded"]
        with self._lock:
            if sharded not in self._subscribers or self._subscribers[sharded].has_ended:
                self._subscribers[sharded] = Subscriber(self._client.pubsub(), sharded and self._is_cluster)
            ended = self._subscribers[sharded].subscribe(order)
        return ended.result()

    def close(self, _order: Order) -> None:
        for subscriber in list(self._subscribers.values()):
            subscriber.has_ended = True
        for client in (self._client, self._blocking_client):
            if client:
                client.close()


class Subscriber:
    """Polls one PubSub object for all subscriptions. PubSub is not thread-safe, hence the lock."""

    def __init__(self, pubsub: Any, sharded_cluster: bool) -> None:
        self.has_ended = False
        self._pubsub = pubsub
        self._get_message = pubsub.get_sharded_message if sharded_cluster else pubsub.get_message
        self._lock = threading.Lock()
        self._subscriptions: dict[str, tuple[Order, Future[None]]] = {}
        threading.Thread(target=self._poll, daemon=True).start()

    def subscribe(self, order: Order) -> Future[None]:
        """Returns a future that fails when the library reports the end of the subscription."""
        ended: Future[None] = Future()
        with self._lock:
            (self._pubsub.ssubscribe if order["sharded"] else self._pubsub.subscribe)(order["channel"])
            self._subscriptions[order["channel"]] = (order, ended)
        return ended

    def _poll(self) -> None:
        try:
            while not self.has_ended:
                with self._lock:
                    while self._subscriptions and (message := self._next_message()):
                        self._dispatch(message)
                time.sleep(POLL_SECONDS)
        except Exception as error:  # noqa: BLE001 - whatever the application would have to catch ends the subscriptions
            self.has_ended = True
            for _, ended in list(self._subscriptions.values()):
                ended.set_exception(error)

    def _next_message(self) -> Any:
        try:
            return self._get_message()
        except redis.ConnectionError:
            # The next call reconnects and subscribes again. Only if that fails too are the subscriptions over.
            return self._get_message()

    def _dispatch(self, message: dict[str, Any]) -> None:
        if message["channel"] not in self._subscriptions:
            return
        if message["type"] in ("message", "smessage"):
            emit(self._subscriptions[message["channel"]][0], message["data"])
        elif message["type"] in ("unsubscribe", "sunsubscribe"):
            _, ended = self._subscriptions.pop(message["channel"])
            ended.set_exception(EOFError(f"received a message of type {message['type']}"))


serve(redis.__version__, Driver)
