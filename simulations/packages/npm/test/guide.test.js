// Runs every example and every table row of test-in-node.md, from the guide's own text. An example, table or row that
// this file does not know fails.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { compileFunction } from "node:vm";
import { withHearsay } from "hearsay/node-test";
import { Cluster, Redis } from "ioredis";
import { runTests } from "./runners.js";

const guide = readFileSync("test-in-node.md", "utf8");

const RUNNER_OF_HELPER = { "node-test": "node:test", "jest": "Jest", "vitest": "Vitest" };

for (const [, language, source, fix] of guide.matchAll(/^ *```(.*)\n([^]*?)^ *```(?:\s+It passes with `(.*?)`)?/gm)) {
  test(`example: ${/test\("(.*?)"/.exec(source)?.[1] ?? source}`, async () => {
    const runner = RUNNER_OF_HELPER[/"hearsay\/(.*?)"/.exec(source)?.[1]];
    assert.ok(language === "js" && runner, "No test runs this example.");
    if (fix) {
      const unsafe = await runTests(runner, source);
      assert.ok(unsafe.code !== 0 && unsafe.output.includes("the payment was lost"), unsafe.output);
    }
    const { code, output, passed } = await runTests(runner, fix ? source.replace("return true;", fix) : source);
    assert.ok(code === 0 && passed.length > 0, output);
  });
}

/** The checks of the methods' rows. `run` evaluates a row for a group, with further variables. */
const METHODS = {
  'inject("pause", { target: "master", for: "1m" })': async (run, hearsay) => {
    const group = await hearsay.single();
    const fault = await run(group);
    await fault.waitUntilApplied();
    assert.equal((await group.nodes())[0].state, "paused");
    await fault.end();
    assert.equal((await fault.status()).active, false);
  },
  'inject("failover", { target: "master" })': async (run, hearsay) => {
    const group = await hearsay.cluster({ masters: 1 });
    const [replica] = await group.nodes("all replicas");
    await run(group);
    assert.equal((await group.nodes("master"))[0].port, replica.port);
  },
  'inject("clock-jump", { by: "1h" })': async (run, hearsay) => {
    const group = await hearsay.managed();
    await group.call(["SET", "lock", "alice", "EX", 3000]);
    assert.equal((await run(group)).nodes.length, 2);
    assert.equal(await group.call(["GET", "lock"]), null);
  },
  "loseWrites(write)": async (run, hearsay) => {
    const group = await hearsay.managed();
    await group.call(["INCR", "n"]);
    const write = () => Promise.all([group.call(["INCR", "n"]), group.call(["INCR", "n"])]);
    assert.equal(await run(group, { write }), 2);
    assert.equal(await group.call(["GET", "n"]), "1");
  },
  "heal()": async (run, hearsay) => {
    const group = await hearsay.single();
    await group.inject("crash");
    await run(group);
    assert.equal(await group.call(["PING"]), "PONG");
  },
  'waitFor("failover")': async (run, hearsay) => {
    const group = await hearsay.managed();
    const [replica] = await group.nodes("all replicas");
    await group.inject("crash", { target: "master" });
    await run(group);
    assert.equal((await group.nodes("master"))[0].port, replica.port);
  },
  'executions({ command: "SET", key: "order-*" })': async (run, hearsay) => {
    assert.equal(await run(await withTwoWrites(hearsay.single())), 1);
  },
  'commands({ command: "SET" })': async (run, hearsay) => {
    const commands = await run(await withTwoWrites(hearsay.single()));
    assert.deepEqual(commands.map((command) => command.keys), [["order-1"], ["basket"]]);
  },
  "clearCommands()": async (run, hearsay) => {
    const group = await withTwoWrites(hearsay.single());
    await run(group);
    assert.deepEqual(await group.commands(), []);
  },
  'nodes("all replicas")': async (run, hearsay) => {
    assert.deepEqual((await run(await hearsay.managed())).map((node) => node.role), ["replica"]);
  },
  'call(["GET", "order-1"])': async (run, hearsay) => {
    const group = await hearsay.cluster({ replicas: 0 });
    assert.notDeepEqual(await group.nodes("master of key order-1"), await group.nodes("master of slot 0"));
    await group.call(["SET", "order-1", "paid"], "master of key order-1");
    assert.equal(await run(group), "paid");
  },
  "events()": async (run, hearsay) => {
    const group = await hearsay.single();
    await group.inject("pause");
    for await (const event of run(group)) if (event.text.includes("pause")) return;
    assert.fail("The stream has ended without the fault.");
  },
  "log()": async (run, hearsay) => {
    assert.match(await run(await withTwoWrites(hearsay.single())), /set order-1 paid/i);
  },
};

/** The checks of a row, by the first heading of its table. */
const TABLES = {
  // recipes.test.js runs the recipes.
  "recipe": ([title, fault]) => {
    const recipe = readFileSync("recipes.test.js", "utf8").split(/^recipe\("/m).find((text) => text.startsWith(`${title}:`));
    for (const code of codeIn(fault)) assert.ok(recipe?.includes(code), `The recipe '${title}' does not run ${code}.`);
  },
  "create": async ([create, clients], hearsay) => {
    const group = await evaluate(codeIn(create)[0], { hearsay });
    await group.call(["SET", "order-1", "paid"]);
    if ((await group.nodes()).length > 1) await group.waitFor("replicated");
    for (const code of codeIn(clients)) {
      const redis = evaluate(code, { group, Redis, Cluster });
      assert.equal(await redis.get("order-1").finally(() => redis.disconnect()), "paid", code);
    }
  },
  "method of a group": ([method], hearsay) => {
    const [code] = codeIn(method);
    assert.ok(METHODS[code], "No test runs this row.");
    return METHODS[code]((group, variables) => {
      group.acceptDoubt("no-application"); // The rows are about the group's own methods.
      return evaluate(`group.${code}`, { group, ...variables });
    }, hearsay);
  },
};

for (const [table] of guide.matchAll(/(^\|.*\n?)+/gm)) {
  const [[heading], , ...rows] = table.trim().split("\n").map((row) => row.slice(1, -1).split("|").map((cell) => cell.trim()));
  for (const row of rows) {
    test(`${heading}: ${row[0]}`, withHearsay((hearsay) => {
      assert.ok(TABLES[heading], "No test runs this table.");
      return TABLES[heading](row, hearsay);
    }));
  }
}

function codeIn(cell) {
  const spans = [...cell.matchAll(/`(.*?)`/g)].map((match) => match[1]);
  assert.notEqual(spans.length, 0, `There is no code to run in: ${cell}`);
  return spans;
}

function evaluate(expression, variables) {
  return compileFunction(`return ${expression}`, Object.keys(variables))(...Object.values(variables));
}

async function withTwoWrites(creation) {
  const group = await creation;
  const redis = new Redis(group.url);
  await redis.set("order-1", "paid");
  await redis.set("basket", "apples");
  await redis.quit();
  return group;
}
