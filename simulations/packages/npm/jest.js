const { skipReasonOf } = require("./lib/errors.js");
const { HOOK_TIMEOUT_MILLIS, jestHooks, jestState } = require("./lib/hooks.js");
const { Scope, sharedServer, stopSharedServer } = require("./lib/scope.js");

/** @import { Hearsay } from "./index.js" */

/** @type {Set<InstanceType<typeof Scope>>} */
const running = new Set();

/**
 * The scopes of the tests that have ended. They stay open until the next test begins, because Jest runs the user's
 * afterEach hooks after ours, and those may close clients gracefully.
 *
 * @type {InstanceType<typeof Scope>[]}
 */
const ended = [];

/**
 * @template {unknown[]} Row
 * @param {(hearsay: Hearsay, ...row: Row) => unknown} body
 * @returns {(...row: Row) => Promise<void>} a function without declared parameters, to which Jest passes no `done`
 */
function withHearsay(body) {
  return async (...row) => {
    const scope = new Scope();
    const test = jestState()?.currentlyRunningTest;
    running.add(scope);
    try {
      await closeEnded();
      await body(scope.hearsay, ...row);
      await scope.pass();
    } catch (error) {
      const skipReason = skipReasonOf(error);
      // Jest does not tell which of several concurrent tests this is.
      if (skipReason && test && !test.concurrent && running.size === 1 && running.has(scope)) {
        await scope.fail();
        return markSkipped(test, skipReason);
      }
      await fail(scope);
      throw error;
    } finally {
      if (running.delete(scope)) ended.push(scope);
      if (!jestHooks) await closeEnded();
    }
  };
}

/**
 * Jest has no public way to skip a test that has begun, and overwrites its status when it returns.
 *
 * @param {{ name: string, errors: unknown[] }} test
 * @param {string} reason
 */
function markSkipped(test, reason) {
  Object.defineProperty(test, "status", { get: () => test.errors.length > 0 ? "done" : "skip", set: () => {} });
  console.warn(`Skipped "${test.name}": ${reason}`);
}

/** @param {InstanceType<typeof Scope>} scope */
async function fail(scope) {
  if (!running.delete(scope)) return;
  const logs = await scope.fail();
  if (logs) console.error(logs);
  ended.push(scope);
}

/** A test that times out never returns from its body. */
async function failTimedOut() {
  for (const scope of running) await fail(scope);
}

async function closeEnded() {
  for (const scope of ended.splice(0)) await scope.close();
}

if (jestHooks) {
  // Starting the server does not count against the first test's timeout.
  jestHooks.beforeAll(sharedServer, HOOK_TIMEOUT_MILLIS);
  jestHooks.afterEach(failTimedOut, HOOK_TIMEOUT_MILLIS);
  // A worker of Jest runs many files, and would keep the server of each.
  jestHooks.afterAll(() => failTimedOut().then(closeEnded).finally(stopSharedServer), HOOK_TIMEOUT_MILLIS);
}

module.exports = { withHearsay };
