// Reports that a test has passed, but may not have tested its application. Each doubt is reported once.
const { DoubtfulPassError, listDoubts } = require("./errors.js");
const { isStrict, isStrictRequested } = require("./strictness.js");

/** @import { Doubt, Group } from "../index.js" */

/** @type {WeakMap<Group, Set<string>>} */
const reported = new WeakMap();

/** @type {WeakSet<Group>} */
const excused = new WeakSet();

/** @type {Map<Group, Set<string>>} */
const accepted = new Map();

/**
 * Warns, or throws a DoubtfulPassError if HEARSAY_STRICT is set. A program that is not a test has no doubts.
 *
 * @param {Group} group
 * @param {Doubt[]} doubts
 * @param {(text: string) => void} [warn]
 */
function reportDoubts(group, doubts, warn = console.warn) {
  const unaccepted = takeUnaccepted(group, doubts);
  if (unaccepted.length === 0) return;
  const error = new DoubtfulPassError(unaccepted);
  if (isStrictRequested()) throw error;
  warn(`Hearsay warning: ${error.message}\nTo make this an error, set HEARSAY_STRICT=true.`);
}

/**
 * Warns, even if HEARSAY_STRICT is set.
 *
 * @param {Group} group
 * @param {Doubt[]} caveats
 * @param {(text: string) => void} [warn]
 */
function reportCaveats(group, caveats, warn = console.warn) {
  const unaccepted = takeUnaccepted(group, caveats);
  if (unaccepted.length === 0) return;
  warn(`Hearsay cannot tell whether a fault reached the application:${listDoubts(unaccepted)}`);
}

/**
 * Marks the doubts as reported, and returns those that need a report.
 *
 * @param {Group} group
 * @param {Doubt[]} doubts
 */
function takeUnaccepted(group, doubts) {
  const known = reported.get(group) ?? new Set();
  const fresh = doubts.filter((doubt) => !known.has(JSON.stringify(doubt)));
  if (fresh.length === 0 || excused.has(group) || !isStrict()) return [];
  reported.set(group, new Set([...known, ...fresh.map((doubt) => JSON.stringify(doubt))]));
  return fresh.filter((doubt) => !isAccepted(group, doubt));
}

/** @param {Group} group one whose test is over */
function excuseDoubts(group) {
  excused.add(group);
}

/**
 * @param {Group} group
 * @param {string} name
 */
function acceptDoubt(group, name) {
  accepted.set(group, (accepted.get(group) ?? new Set()).add(name));
}

/**
 * @param {Group} group
 * @param {Doubt} doubt
 */
function isAccepted(group, doubt) {
  return accepted.get(group)?.has(doubt.name ?? "") ?? false;
}

/** Settles the doubts that a test has accepted, so that the next test of a shared group must accept its own. */
async function endAcceptances() {
  for (const group of [...accepted.keys()]) {
    // A group that is gone has no doubts left.
    const doubts = [...await group.doubts().catch(() => []), ...await group.caveats().catch(() => [])];
    reportDoubts(group, doubts.filter((doubt) => isAccepted(group, doubt)));
    accepted.delete(group);
  }
}

module.exports = { acceptDoubt, endAcceptances, excuseDoubts, reportCaveats, reportDoubts };
