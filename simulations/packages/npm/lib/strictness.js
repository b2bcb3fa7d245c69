// Decides whether every fault without effect is an error. It is one in a test, which would pass falsely. Any other
// program must ask for that.

/** Matches the main script of a test runner or of its worker process. */
const RUNNER_SCRIPT = /\/node_modules\/(\.bin\/)?(ava|_?mocha|jasmine|tape|uvu|@?playwright|@cucumber|cucumber-js)(\/|$)/;

function isStrict() {
  return isStrictRequested() || isTestProcess();
}

function isStrictRequested() {
  // An unknown value enables the option, so that a typo cannot switch a check off.
  return !/^(|0|false|no|off)$/i.test((process.env.HEARSAY_STRICT ?? "").trim());
}

function isTestProcess() {
  // A file that uses node:test also runs without --test. Only this list shows that.
  /** @type {string[]} */
  const builtIns = Reflect.get(process, "moduleLoadList") ?? [];
  return process.env.NODE_TEST_CONTEXT !== undefined
    || builtIns.includes("NativeModule test")
    || "__vitest_worker__" in globalThis
    || Object.getOwnPropertySymbols(globalThis).some((symbol) => symbol.description === "JEST_STATE_SYMBOL")
    || RUNNER_SCRIPT.test(process.argv[1] ?? "");
}

module.exports = { isStrict, isStrictRequested };
