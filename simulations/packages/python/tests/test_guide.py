"""Runs every example and table row of test-in-python.md, from the guide's own text. One that is unknown here fails."""

import subprocess
import sys
from datetime import timedelta

import pytest
from guides import assert_recipe_runs, code_in, each_row, examples, tables
from redis import Redis, RedisCluster, Sentinel

GUIDE = "test-in-python.md"
TABLES = tables(GUIDE)


# The first example must fail, which test_payment_example.py checks.
@pytest.mark.parametrize(("language", "source"), examples(GUIDE)[1:])
def test_example(language, source, tmp_path):
    assert language == "python", "No test runs this example."
    (tmp_path / "test_example.py").write_text(source)
    runner = ["-m", "pytest", "--hearsay-strict"] if "def test_" in source else []
    subprocess.run([sys.executable, *runner, "test_example.py"], cwd=tmp_path, check=True)


def test_every_table_is_run():
    assert set(TABLES) == {"recipe", "create", "method of a group"}


@each_row(TABLES["recipe"])
def test_recipe(row):
    assert_recipe_runs(row, "test_recipes.py", r"def test_{}\(.*?(\n\n\n|$)")


@each_row(TABLES["create"])
def test_create_and_connect(hearsay, row):
    group = eval(code_in(row[0])[0], {"hearsay": hearsay})
    group.call("SET", "order-1", "paid")
    if len(group.nodes()) > 1:
        group.wait_for("replicated")
    for code in code_in(row[1]):
        with eval(code, {"group": group, "Redis": Redis, "RedisCluster": RedisCluster, "Sentinel": Sentinel}) as redis:
            assert redis.get("order-1") == b"paid"


@each_row(TABLES["method of a group"])
def test_method(hearsay, row):
    [code] = code_in(row[0])
    assert code in METHODS, "No test runs this row."

    def run(group):
        group.accept_doubt("no-application")  # The rows are about the group's own methods.
        return eval(f"group.{code}", {"group": group, "timedelta": timedelta})

    METHODS[code](run, hearsay)


METHODS = {}


def checks(code):
    """Registers the check of a row. Its argument `run` evaluates the row for a group."""
    return lambda check: METHODS.setdefault(code, check)


@checks('inject("pause", "master", duration=60)')
def _(run, hearsay):
    group = hearsay.single()
    fault = run(group)
    fault.wait_until_applied()
    assert group.nodes()[0].state == "paused"
    fault.end()
    assert not fault.status().active


@checks('inject("failover", "master")')
def _(run, hearsay):
    group = hearsay.managed()
    [replica] = group.nodes("all replicas")
    run(group)
    assert group.nodes("master")[0].port == replica.port


@checks('inject("clock-jump", by=timedelta(hours=1))')
def _(run, hearsay):
    group = hearsay.managed()
    group.call("SET", "lock", "alice", "EX", 3000)
    assert len(run(group).nodes) == 2
    assert group.call("GET", "lock") is None


@checks("lose_writes()")
def _(run, hearsay):
    group = hearsay.managed()
    group.call("INCR", "n")
    with run(group) as lost:
        group.call("INCR", "n")
        group.call("INCR", "n")
    assert (lost.count, group.call("GET", "n")) == (2, "1")


@checks("heal()")
def _(run, hearsay):
    group = hearsay.single()
    group.inject("crash")
    run(group)
    assert group.call("PING") == "PONG"


@checks('wait_for("failover", timeout=30)')
def _(run, hearsay):
    group = hearsay.managed()
    [replica] = group.nodes("all replicas")
    group.inject("crash", "master")
    run(group)
    assert group.nodes("master")[0].port == replica.port


@checks('executions(command="SET", key="order-*")')
def _(run, hearsay):
    assert run(with_two_writes(hearsay.single())) == 1


@checks('commands(command="SET")')
def _(run, hearsay):
    assert [command.keys for command in run(with_two_writes(hearsay.single()))] == [["order-1"], ["basket"]]


@checks("clear_commands()")
def _(run, hearsay):
    group = with_two_writes(hearsay.single())
    run(group)
    assert group.commands() == []


@checks('nodes("all replicas")')
def _(run, hearsay):
    assert [node.role for node in run(hearsay.managed())] == ["replica"]


@checks('call("GET", "order-1")')
def _(run, hearsay):
    group = hearsay.cluster(replicas=0)
    assert group.nodes("master of key order-1") != group.nodes("master of slot 0")
    group.call("SET", "order-1", "paid", target="master of key order-1")
    assert run(group) == "paid"


@checks("events()")
def _(run, hearsay):
    group = hearsay.single()
    group.inject("pause")
    assert any("pause" in event.text for event in run(group))


@checks("log()")
def _(run, hearsay):
    assert "set order-1 paid" in run(with_two_writes(hearsay.single())).lower()


def with_two_writes(group):
    with Redis(group.host, group.port) as redis:
        redis.set("order-1", "paid")
        redis.set("basket", "apples")
    return group
