// An unmatched fault fails its test in every runner, however the group was obtained.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { after, before, test } from "node:test";
import { start } from "hearsay";
import { PRELUDES, runTests } from "./runners.js";

let server;
before(async () => {
  server = await start();
});
after(() => server.stop());

const COMMON = `
  const server = connect(process.env.HEARSAY_URL, process.env.HEARSAY_TOKEN);
  const miss = (group, options) => group.inject("drop-reply", { command: "DECR", ...options });`;

const TESTS = `
  let shared;
  beforeAll(async () => { shared = await server.single(); });
  afterAll(() => shared.remove());
  helped("own group", async (hearsay) => { await miss(await hearsay.single()); });
  helped("shared group", async () => { await miss(shared); });
  helped("removed group", async (hearsay) => { const group = await hearsay.single(); await miss(group); await group.remove(); });
  helped("optional", async () => { shared.acceptDoubt("no-application"); await miss(shared, { optional: true }); });
  helped("matched", async () => { shared.acceptDoubt("no-application"); await shared.inject("clock-jump", { by: "1s" }); });`;

for (const [runner, prelude] of Object.entries(PRELUDES)) {
  test(`${runner} fails exactly the tests whose faults never matched, and their groups are removed`, async () => {
    // Only a helper tells node:test's tests apart.
    const plain = runner === "node:test" ? [] : ["no helper"];
    const plainTests = plain.map((title) => `test("${title}", async () => { await miss(shared); });`).join("");
    const groupsBefore = await countGroups();

    const { code, output, passed, failed } = await runTests(runner, prelude + COMMON + TESTS + plainTests, server);

    assert.deepEqual(
      { code, passed, failed },
      { code: 1, passed: ["optional", "matched"], failed: ["own group", "shared group", "removed group", ...plain] },
      output);
    assert.match(output, /never matched[^]*drop-reply, command = DECR/);
    assert.match(output, /Event log of redis:/);
    assert.equal(await countGroups(), groupsBefore);
  });

  test(`${runner} fails a file that injects a fault outside its tests and never removes the group`, async () => {
    const withoutHelper = prelude.replace(/.*(withHearsay|fixtures).*/g, "");
    const tests = `beforeAll(async () => { await miss(await server.single()); }); test("idle", () => {});`;

    const { code, output, passed } = await runTests(runner, withoutHelper + COMMON + tests, server);

    assert.deepEqual({ code, passed }, { code: 1, passed: ["idle"] }, output);
    assert.match(output, /never matched/);
  });
}

test("Jest may load the package inside a test, and passes the rows of test.each", async () => {
  const { code, output } = await runTests("Jest", `
    test.each([[1, 2]])("late", (...row) => require("hearsay/jest").withHearsay(async (hearsay, a, b) => {
      expect(await (await hearsay.single()).call(["EXISTS", "n"]) + a + b).toBe(3);
    })(...row), 60000);`, server);
  assert.equal(code, 0, output);
});

const IDLE_DISK = `const group = await server.single(); await group.inject("full-disk");`;

for (const [title, body, env, isError] of [
  ["removes a group whose disk was not used", `${IDLE_DISK} await group.remove();`, {}, false],
  ["stops without removing its group", "await miss(await server.single()); await server.stop();", {}, false],
  ["removes a group whose client fault missed", "const group = await server.single(); await miss(group); await group.remove();", {}, true],
  ["is strict", `${IDLE_DISK} await group.remove();`, { HEARSAY_STRICT: "true" }, true],
  ["uses node:test without --test", `import { test } from "node:test"; ${IDLE_DISK} test("a", () => group.remove());`, {}, true],
]) {
  test(`a program that ${title} gets ${isError ? "an error" : "a warning"}`, () => {
    const { status, stdout, stderr } = spawnSync(
      process.execPath,
      ["--input-type=module", "--eval", `import { connect } from "hearsay"; ${COMMON} ${body}`],
      { encoding: "utf8", env: { HEARSAY_URL: server.url, HEARSAY_TOKEN: server.token, ...env } });

    assert.equal(status, isError ? 1 : 0, stderr);
    assert.match(stdout + stderr, isError ? /never matched/ : /Hearsay warning: these faults had no effect/);
  });
}

async function countGroups() {
  const response = await fetch(`${server.url}/groups`, { headers: { Authorization: `Bearer ${server.token}` } });
  return (await response.json()).groups.length;
}

test("a test of a shared group does not inherit an acceptance", async () => {
  const source = `${PRELUDES["node:test"]} ${COMMON}
    const shared = await server.single();
    afterAll(() => shared.remove());
    const jump = () => shared.inject("clock-jump", { by: "1s" });
    helped("accepted", () => { shared.acceptDoubt("no-application"); return jump(); });
    helped("next", jump);`;

  const { passed, failed, output } = await runTests("node:test", source, server);

  assert.deepEqual([passed, failed], [["accepted"], ["next"]], output);
});

test("a warning fails a test only in strict mode, unless it is accepted", async () => {
  const source = `${PRELUDES["node:test"]}
    import { once } from "node:events";
    import { createConnection } from "node:net";
    async function crashLate(group) {
      const socket = createConnection(group.port, group.host);
      socket.write("PING\\r\\n");
      await once(socket, "data");
      socket.destroy();
      await group.inject("crash");
    }
    helped("late", async (hearsay) => crashLate(await hearsay.single()));
    helped("accepted", async (hearsay) => {
      const group = await hearsay.single();
      group.acceptDoubt("unseen-attempt");
      await crashLate(group);
    });`;

  const { passed, output } = await runTests("node:test", source, server);
  const strict = await runTests("node:test", source, server, { HEARSAY_STRICT: "true" });

  assert.deepEqual(passed, ["late", "accepted"], output);
  assert.deepEqual([strict.failed, strict.passed], [["late"], ["accepted"]], strict.output);
  assert.match(output, /cannot tell whether a fault reached/);
});
