// Strict mode passes what it passed in 6e5424234, and the level `all` fails on every warning.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { start } from "hearsay";
import { PRELUDES, runTests } from "./runners.js";

let server;
before(async () => {
  server = await start();
});
after(() => server.stop());

const TESTS = String.raw`
  function open(group) {
    const socket = net.connect(group.port, group.host).on("error", () => {});
    return (command) => new Promise((resolve) => socket.once("data", resolve).write(command + "\r\n"));
  }
  async function idle(group) {
    const send = open(group);
    await send("INCR a");
    await (await group.inject("pause")).end();
    await send("INCR a");
  }
  helped("idle connection", async (hearsay) => idle(await hearsay.single()));
  helped("other shards", async (hearsay) => {
    const group = await hearsay.cluster({ replicas: 0, nodeTimeout: "1m" });
    await group.inject("pause", { target: "master of key a" });
    await open(group)("INCR b");
  });
  helped("restart before first use", async (hearsay) => {
    const group = await hearsay.single();
    await group.inject("restart");
    await open(group)("INCR a");
  });
  helped("count beside script", async (hearsay) => {
    const group = await hearsay.single();
    const send = open(group);
    await send("INCR a");
    await send("EVAL \"if ARGV[1] then redis.call('INCR', KEYS[1]) end\" 1 a");
    await group.executions({ command: "INCR", key: "a" });
  });
  helped("accepted", async (hearsay) => {
    const group = await hearsay.single();
    group.acceptDoubt("missed-fault");
    await idle(group);
  });`;

const WARNED = ["idle connection", "other shards", "restart before first use", "count beside script"];

for (const [runner, prelude] of Object.entries(PRELUDES)) {
  test(`${runner}: later warnings fail only the level all`, async () => {
    const source = prelude + (runner === "Jest" ? `const net = require("node:net");` : `import net from "node:net";`) + TESTS;

    const strict = await runTests(runner, source, server, { HEARSAY_STRICT: "true" });
    const all = await runTests(runner, source, server, { HEARSAY_STRICT: "all" });

    assert.deepEqual(strict.passed, [...WARNED, "accepted"], strict.output);
    assert.deepEqual([all.failed, all.passed], [WARNED, ["accepted"]], all.output);
    for (const { output } of [strict, all]) assert.match(output, /missed-fault.*other-shard.*missed-fault.*script-count/s);
  });
}

test("a misspelt level is strict, and says so", async () => {
  const source = `${PRELUDES["node:test"]} helped("unused", (hearsay) => hearsay.single());`;

  const { failed, output } = await runTests("node:test", source, server, { HEARSAY_STRICT: "al" });

  assert.deepEqual(failed, ["unused"]);
  assert.match(output, /'al' is unknown/);
});
