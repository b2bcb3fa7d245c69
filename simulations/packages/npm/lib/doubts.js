// Reports that a test has passed, but may not have tested its application. Each doubt is reported once.
const { DoubtfulPassError } = require("./errors.js");
const { isStrict, isStrictRequested } = require("./strictness.js");

/** @import { Doubt, Group } from "../index.js" */

/** @type {WeakMap<Group, Set<string>>} */
const reported = new WeakMap();

/** @type {WeakSet<Group>} */
const excused = new WeakSet();

/**
 * Warns, or throws a DoubtfulPassError if HEARSAY_STRICT is set. A program that is not a test has no doubts.
 *
 * @param {Group} group
 * @param {Doubt[]} doubts
 * @param {(text: string) => void} [warn]
 */
function reportDoubts(group, doubts, warn = console.warn) {
  const known = reported.get(group) ?? new Set();
  const fresh = doubts.filter((doubt) => !known.has(JSON.stringify(doubt)));
  if (fresh.length === 0 || excused.has(group) || !isStrict()) return;
  reported.set(group, new Set([...known, ...fresh.map((doubt) => JSON.stringify(doubt))]));
  const error = new DoubtfulPassError(fresh);
  if (isStrictRequested()) throw error;
  warn(`Hearsay warning: ${error.message}\nTo make this an error, set HEARSAY_STRICT=true.`);
}

/** @param {Group} group one whose test is over */
function excuseDoubts(group) {
  excused.add(group);
}

module.exports = { excuseDoubts, reportDoubts };
