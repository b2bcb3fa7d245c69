"""Each recipe runs twice: it must fail for the unsafe code, and pass for the safe code."""

from concurrent.futures import ThreadPoolExecutor, wait

import pytest
from redis import ConnectionError, Redis, RedisCluster
from redis.backoff import NoBackoff
from redis.retry import Retry


def recipe(*, unsafe, safe):
    must_fail = pytest.mark.xfail(strict=True, raises=AssertionError, reason="the code is unsafe")
    cases = [pytest.param(unsafe, marks=must_fail, id="unsafe"), pytest.param(safe, id="safe")]
    return pytest.mark.parametrize("code", cases)


def count_with_a_counter(redis, order_id):
    return redis.incr("orders")


def count_with_a_set(redis, order_id):
    redis.sadd("orders", order_id)
    return redis.scard("orders")


@recipe(unsafe=count_with_a_counter, safe=count_with_a_set)
def test_lose_a_reply(hearsay, code):
    """An order is counted once."""
    group = hearsay.single()
    redis = Redis(group.host, group.port, retry=Retry(NoBackoff(), 1), retry_on_error=[ConnectionError])

    group.inject("drop-reply", key="orders", times=1)

    assert code(redis, "order-1") == 1


def pop(redis):
    return redis.lpop("jobs")


def move(redis):
    return redis.lmove("jobs", "started")


@recipe(unsafe=pop, safe=move)
def test_lose_a_job(hearsay, code):
    """A job whose reply is lost can still be found."""
    group = hearsay.single()
    redis = Redis(group.host, group.port, retry=Retry(NoBackoff(), 1), retry_on_error=[ConnectionError])
    redis.rpush("jobs", "job-1")

    group.inject("drop-reply", key="jobs", times=1)

    assert b"job-1" in [code(redis), *redis.lrange("started", 0, -1)]


def save(redis, order_id):
    return redis.set(order_id, "paid")


def save_and_wait(redis, order_id):
    return redis.set(order_id, "paid") and redis.wait(1, 500) == 1


@recipe(unsafe=save, safe=save_and_wait)
def test_lose_the_last_write(hearsay, code):
    """A confirmed order survives a failover."""
    group = hearsay.managed()
    redis = Redis(group.host, group.port, single_connection_client=True)  # WAIT covers its own connection

    with group.lose_writes():
        is_confirmed = code(redis, "order-1")

    assert not is_confirmed or group.call("GET", "order-1") == "paid"


def connect_without_timeout(host, port):
    return RedisCluster(host, port, socket_timeout=None)


def connect_with_timeout(host, port):
    return RedisCluster(host, port, socket_timeout=1, socket_connect_timeout=1)


@recipe(unsafe=connect_without_timeout, safe=connect_with_timeout)
def test_freeze_the_master(hearsay, code):
    """The client moves on to the master's successor."""
    group = hearsay.cluster()
    redis = code(group.host, group.port)
    redis.set("basket", "apples")
    group.wait_for("replicated")

    pause = group.inject("pause", "master of key basket")
    group.wait_for("failover", key="basket")

    with ThreadPoolExecutor() as threads:
        answer = threads.submit(redis.get, "basket")
        has_answered = answer in wait([answer], timeout=5).done
        pause.end()  # lets a call that hangs return
    assert has_answered and answer.result() == b"apples"


def release(redis, owner):
    redis.delete("lock")


def release_if_owner(redis, owner):
    redis.eval("if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end", 1, "lock", owner)


@recipe(unsafe=release, safe=release_if_owner)
def test_expire_a_lock(hearsay, code):
    """A late release leaves the next owner's lock alone."""
    group = hearsay.single()
    redis = Redis(group.host, group.port)

    redis.set("lock", "alice", ex=30, nx=True)
    group.inject("clock-jump", by=31)
    redis.set("lock", "bob", ex=30, nx=True)
    code(redis, "alice")

    assert redis.get("lock") == b"bob"
