// A test that has tested nothing fails, and a warning fails it only in strict mode.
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
  });
  async function failOver(group) {
    await group.inject("failover");
    await group.waitFor("failover");
  }
  helped("only the kit", async (hearsay) => failOver(await hearsay.managed()));
  helped("unused address", async (hearsay) => {
    const group = await hearsay.managed();
    if ({ ...group }.port) await failOver(group);
  });`;

const DOUBTED = ["idle connection", "other shards", "restart before first use", "unused address"];

for (const [runner, prelude] of Object.entries(PRELUDES)) {
  test(`${runner}: a doubt fails its test, and a warning does not`, async () => {
    const source = prelude + (runner === "Jest" ? `const net = require("node:net");` : `import net from "node:net";`) + TESTS;

    const { failed, passed, output } = await runTests(runner, source, server);

    assert.deepEqual([failed, passed], [DOUBTED, ["count beside script", "accepted", "only the kit"]], output);
    for (const name of ["missed-fault", "other-shard", "no-application", "script-count"]) assert.ok(output.includes(name), name);
  });
}

test("an unknown value of strict mode is not silent", async () => {
  const source = `${PRELUDES["node:test"]} helped("unused", (hearsay) => hearsay.single());`;

  const { output } = await runTests("node:test", source, server, { HEARSAY_STRICT: "all" });

  assert.match(output, /must be true or false, but was 'all'/);
});
