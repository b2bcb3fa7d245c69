// Decides whether warnings fail a test, and whether this program is a test.

/** Matches the main script of a test runner or of its worker process. */
const RUNNER_SCRIPT = /\/node_modules\/(\.bin\/)?(ava|_?mocha|jasmine|tape|uvu|@?playwright|@cucumber|cucumber-js)(\/|$)/;

let hasReportedTypo = false;

/** An unknown value means strict, so that a typo cannot switch the checks off. */
function isStrict() {
  const word = (process.env.HEARSAY_STRICT ?? "").trim().toLowerCase();
  if (/^(|0|false|no|off)$/.test(word)) return false;
  if (!/^(1|true|yes|on)$/.test(word) && !hasReportedTypo) {
    hasReportedTypo = true;
    console.warn(`Hearsay: strict mode must be true or false, but was '${word}'. It counts as true.`);
  }
  return true;
}

/** A fault that has tested nothing is an error in a test, which would pass falsely. Other programs must ask for that. */
function isJudgedAsTest() {
  return isStrict() || isTestProcess();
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

module.exports = { isJudgedAsTest, isStrict };
