// Tells the tracker where the tests of Jest and Vitest begin and end, so that loading any part of the package is enough
// for an unmatched fault to fail its test.
const tracker = require("./tracker.js");

const HOOK_TIMEOUT_MILLIS = 60_000;

/**
 * @template Callback
 * @typedef {(callback: Callback, timeoutMillis?: number) => void} Hook
 */

/** @typedef {Record<"beforeAll" | "beforeEach" | "afterEach" | "afterAll", Hook<() => unknown>>} JestHooks */
/** @typedef {{ result?: { state: string } }} Task */
/** @typedef {Record<"beforeEach" | "afterEach" | "afterAll", Hook<(context: { task: Task }) => unknown>>} VitestHooks */

/** @type {Record<string | symbol, any>} */
const globals = globalThis;

/**
 * Returns Jest's hooks if the test file is still being loaded. A hook that is added later fails the run, and Jest has no
 * public way to ask whether it is too late.
 *
 * @returns {JestHooks | undefined}
 */
function findJestHooks() {
  const state = jestState();
  if (!state || state.hasStarted || !globals.afterEach) return undefined;
  const { beforeAll, beforeEach, afterEach, afterAll } = globals;
  return { beforeAll, beforeEach, afterEach, afterAll };
}

function jestState() {
  const key = Object.getOwnPropertySymbols(globals).find((symbol) => symbol.description === "JEST_STATE_SYMBOL");
  return key && globals[key];
}

/** @param {JestHooks} jest */
function addJestHooks(jest) {
  // Jest does not run these hooks for concurrent tests, so there is one test at a time.
  const test = {};
  jest.beforeEach(() => tracker.beginTest(test));
  jest.afterEach(() => tracker.endTest(test, true), HOOK_TIMEOUT_MILLIS);
  jest.afterAll(() => tracker.check(() => true), HOOK_TIMEOUT_MILLIS);
}

/** @param {VitestHooks} vitest */
function addVitestHooks(vitest) {
  /** @type {Set<Task>} */
  const running = new Set();
  // A test that skips itself may end without its afterEach hooks.
  const endSkippedTests = async () => {
    for (const task of running) {
      if (task.result?.state === "skip" && running.delete(task)) await tracker.endTest(task, false);
    }
  };
  vitest.beforeEach(async ({ task }) => {
    await endSkippedTests();
    running.add(task);
    tracker.beginTest(task);
  });
  vitest.afterEach(({ task }) => {
    running.delete(task);
    return tracker.endTest(task, hasPassed(task));
  }, HOOK_TIMEOUT_MILLIS);
  vitest.afterAll(async () => {
    await endSkippedTests();
    await tracker.check(() => true);
  }, HOOK_TIMEOUT_MILLIS);
}

/** @param {Task} task a test of Vitest whose body has returned */
function hasPassed(task) {
  return task.result?.state !== "fail" && task.result?.state !== "skip";
}

const jestHooks = findJestHooks();
if (jestHooks) addJestHooks(jestHooks);
// This global is what `import.meta.vitest` returns. CommonJS cannot require Vitest.
if (globals.__vitest_index__) addVitestHooks(globals.__vitest_index__);

module.exports = { HOOK_TIMEOUT_MILLIS, hasPassed, jestHooks, jestState };
