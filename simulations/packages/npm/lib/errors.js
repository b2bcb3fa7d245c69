/** @import { FaultStatus } from "../index.js" */

class HearsayError extends Error {
  name = "HearsayError";

  /**
   * @param {string} message
   * @param {number} status
   * @param {string} [field]
   */
  constructor(message, status, field) {
    super(message);
    this.status = status;
    this.field = field;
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

/** @param {FaultStatus[]} faults */
function listFaults(faults) {
  return faults.map((fault) => `\n  ${fault.text}${fault.reason ? `\n    ${fault.reason}` : ""}`).join("");
}

module.exports = { HearsayError, UnmatchedFaultError, listFaults };
