"""RetryingApplication.java with redis-py."""

import os
import random
import sys
import threading
import time

import redis

topology, command = sys.argv[1:3]
clients, rate, timeout_millis, attempts, backoff_millis = map(int, sys.argv[3:8])


def connect():
    timeout = {"socket_timeout": timeout_millis / 1000}
    if topology == "STANDALONE" and redis.VERSION[0] >= 8:
        return redis.Redis("127.0.0.2", 7000, **timeout)
    if topology == "STANDALONE":
        return redis.Redis.from_url("redis://127.0.0.2:7000", **timeout)
    if topology == "CLUSTER":
        return redis.RedisCluster("127.0.0.1", 7002, **timeout)
    sentinels = [("127.0.0.1", port) for port in (7002, 7003, 7004)]
    return redis.Sentinel(sentinels, **timeout).master_for("group", **timeout)


def request(client, due, key):
    os.write(1, f"due {due} {key}\n".encode())
    for _ in range(attempts):
        try:
            client.execute_command(command, key)
        except (redis.RedisError, redis.exceptions.RedisClusterException):
            time.sleep(backoff_millis / 1000)
        else:
            os.write(1, f"ok {due} {key} {int((time.monotonic() - start) * 1000)}\n".encode())
            return


def offer_load(client):
    due = random.random() * clients / rate
    while True:
        time.sleep(max(0, start + due - time.monotonic()))
        key = f"counter:{random.randrange(100)}"
        threading.Thread(target=request, args=(client, int(due * 1000), key)).start()
        due += (0.5 + random.random()) * clients / rate


connected = [connect() for _ in range(clients)]
for each in connected:
    for number in range(5):
        each.execute_command(command, f"counter:{number}")
start = time.monotonic()
for each in connected:
    threading.Thread(target=offer_load, args=(each,), daemon=True).start()
sys.stdin.read()
os._exit(0)
