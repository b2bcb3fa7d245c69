// Runs a test file with node:test, Jest or Vitest, each in its default configuration.
import { execFile } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";

const RUNNERS = {
  "node:test": { file: "example.test.mjs", args: ["--test", "--test-reporter=tap"] },
  "Jest": { file: "example.test.js", args: [resolve("node_modules/jest/bin/jest.js"), "--json", "--outputFile=report.json"] },
  "Vitest": {
    file: "example.test.mjs",
    args: [resolve("node_modules/vitest/vitest.mjs"), "run", "--reporter=default", "--reporter=json", "--outputFile=report.json"],
  },
};

// Each defines `connect`, `beforeAll`, `afterAll`, `test`, and `helped`, which is a test with the runner's helper.
export const PRELUDES = {
  "node:test": `
    import { after as afterAll, before as beforeAll, test } from "node:test";
    import { connect } from "hearsay";
    import { withHearsay } from "hearsay/node-test";
    const helped = (title, body) => test(title, withHearsay(body));`,
  "Jest": `
    const { connect } = require("hearsay");
    const { withHearsay } = require("hearsay/jest");
    jest.setTimeout(60000);
    const helped = (title, body) => test(title, withHearsay(body));`,
  "Vitest": `
    import { afterAll, beforeAll, test, vi } from "vitest";
    import { connect } from "hearsay";
    import { fixtures } from "hearsay/vitest";
    vi.setConfig({ testTimeout: 60000, hookTimeout: 60000 });
    const helped = (title, body) => test.extend(fixtures)(title, ({ hearsay }) => body(hearsay));`,
};

/** Returns the exit code, the output, and the titles of the tests that passed and failed. */
export async function runTests(runner, source, server, variables = {}) {
  const directory = mkdtempSync("project-");
  try {
    writeFileSync(join(directory, "package.json"), "{}");
    writeFileSync(join(directory, RUNNERS[runner].file), source);
    const env = { ...process.env, ...variables, NODE_TEST_CONTEXT: undefined, HEARSAY_URL: server?.url, HEARSAY_TOKEN: server?.token };
    const { code, output } = await new Promise((done) => {
      execFile(process.execPath, RUNNERS[runner].args, { cwd: directory, env }, (error, stdout, stderr) =>
        done({ code: error ? error.code : 0, output: stdout + stderr }));
    });
    const results = runner === "node:test" ? readTap(output) : readJson(join(directory, "report.json"));
    const titles = (status) => results.filter((result) => result.status === status).map((result) => result.title);
    return { code, output, passed: titles("passed"), failed: titles("failed") };
  } finally {
    rmSync(directory, { recursive: true });
  }
}

function readTap(output) {
  return [...output.matchAll(/^(not )?ok \d+ - (.*)$/gm)].map(([, not, title]) => ({ title, status: not ? "failed" : "passed" }));
}

function readJson(file) {
  return JSON.parse(readFileSync(file, "utf8")).testResults.flatMap((result) => result.assertionResults);
}
