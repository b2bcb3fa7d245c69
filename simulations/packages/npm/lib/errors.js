/** @import { Doubt, FaultStatus } from "../index.js" */

class HearsayError extends Error {
  name = "HearsayError";

  /**
   * @param {string} message
   * @param {number} status
   * @param {string} [field]
   * @param {string} [skipReason]
   */
  constructor(message, status, field, skipReason) {
    super(message);
    this.status = status;
    this.field = field;
    this.skipReason = skipReason;
  }
}

class UnmatchedFaultError extends Error {
  name = "UnmatchedFaultError";

  /** @param {FaultStatus[]} faults */
  constructor(faults) {
    super(`These faults never matched, so the test did not exercise them:${listFaults(faults)}\n`
      + "Correct them, or inject them with optional: true.");
    this.faults = faults;
  }
}

class DoubtfulPassError extends Error {
  name = "DoubtfulPassError";

  /** @param {Doubt[]} doubts */
  constructor(doubts) {
    super(`The test has not shown that it tested the application:${listDoubts(doubts)}`);
    this.doubts = doubts;
  }
}

/** @param {Doubt[]} doubts */
function listDoubts(doubts) {
  const lines = doubts.map(({ name, text }) => `${text} If that is intended, call acceptDoubt("${name}").`);
  return ["", ...lines].join("\n  ");
}

/** @param {FaultStatus[]} faults */
function listFaults(faults) {
  return faults.map((fault) => `\n  ${fault.text}${fault.reason ? `\n    ${fault.reason}` : ""}`).join("");
}

/**
 * Returns why a test that threw this error is skipped, if it is. `assert.rejects` puts an unexpected error in `actual`.
 *
 * @param {any} error
 * @returns {string | undefined}
 */
function skipReasonOf(error) {
  return [error, error?.actual].find((each) => each?.name === "HearsayError")?.skipReason;
}

module.exports = { DoubtfulPassError, HearsayError, UnmatchedFaultError, listDoubts, listFaults, skipReasonOf };
