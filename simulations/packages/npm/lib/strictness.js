// Decides whether every fault without effect is an error. It is one in a test, which would pass falsely. Any other
// program must ask for that.

/** Matches the main script of a test runner or of its worker process. */
const RUNNER_SCRIPT = /\/node_modules\/(\.bin\/)?(ava|_?mocha|jasmine|tape|uvu|@?playwright|@cucumber|cucumber-js)(\/|$)/;

let hasReportedTypo = false;

function isStrict() {
  return requestedLevel() !== "off" || isTestProcess();
}

/**
 * Returns which warnings fail a test: none, its doubts, or also its caveats. An unknown value means strict, so that a
 * typo cannot switch the checks off.
 *
 * @returns {"off" | "strict" | "all"}
 */
function requestedLevel() {
  const word = (process.env.HEARSAY_STRICT ?? "").trim().toLowerCase();
  if (/^(|0|false|no|off)$/.test(word)) return "off";
  if (word === "all") return "all";
  if (!/^(1|true|yes|on)$/.test(word) && !hasReportedTypo) {
    hasReportedTypo = true;
    console.warn(`Hearsay: the strict level '${word}' is unknown, and counts as true. Use false, true or all.`);
  }
  return "strict";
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

module.exports = { isStrict, requestedLevel };
