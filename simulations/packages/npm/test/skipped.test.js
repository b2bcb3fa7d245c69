// With HEARSAY_SERVER, a test whose fault needs Hearsay's nodes is skipped. Every other refusal still fails its test.
import assert from "node:assert/strict";
import { test } from "node:test";
import { start } from "hearsay";
import { runTests } from "./runners.js";

const PREAMBLES = {
  "node:test": `
    import { test } from "node:test";
    import { withHearsay } from "hearsay/node-test";
    const check = (title, body) => test(title, withHearsay(body));`,
  "Jest": `
    const { withHearsay } = require("hearsay/jest");
    const check = (title, body) => test(title, withHearsay(body), 60_000);`,
  "Vitest": `
    import { test } from "vitest";
    import { fixtures } from "hearsay/vitest";
    const check = (title, body) => test.extend(fixtures)(title, ({ hearsay }) => body(hearsay), 60_000);`,
};

const TESTS = `
  check("switched", async (hearsay) => {
    const group = await hearsay.single();
    await group.inject("drop-reply");
    await group.inject("clock-jump", { by: "1s" });
  });
  check("named", async (hearsay) => (await hearsay.single({ server: "redis-server" })).inject("full-disk"));
  check("impossible", async (hearsay) => (await hearsay.single()).inject("busy", { target: "all" }));`;

test("a fault that the suite's server cannot have skips its test", async (t) => {
  const server = await start();
  t.after(() => server.stop());
  for (const [runner, preamble] of Object.entries(PREAMBLES)) {
    const { output, passed, failed } = await runTests(runner, preamble + TESTS, server, { HEARSAY_SERVER: "redis-server" });

    assert.deepEqual(failed, ["named", "impossible"], output);
    assert.ok(!passed.includes("switched"), output);
    assert.match(output, /clock-jump needs control of the clocks/);
  }
});
