// Reports that a test has passed, but may not have tested its application. Each doubt is reported once.
const { DoubtfulPassError, listDoubts } = require("./errors.js");
const { isStrict, requestedLevel } = require("./strictness.js");

/** @import { Doubt, Group } from "../index.js" */

/** @type {WeakMap<Group, Set<string>>} */
const reported = new WeakMap();

/** @type {WeakSet<Group>} */
const excused = new WeakSet();

/** @type {Map<Group, Set<string>>} */
const accepted = new Map();

/**
 * Throws a DoubtfulPassError for what the strict level rejects, and warns about the rest. A program that is not a test
 * has no doubts.
 *
 * @param {Group} group
 * @param {Doubt[]} doubts
 * @param {Doubt[]} caveats
 * @param {(text: string) => void} [warn]
 */
function reportDoubts(group, doubts, caveats, warn = console.warn) {
  const level = requestedLevel();
  const reasons = takeUnaccepted(group, doubts);
  const warnings = takeUnaccepted(group, caveats);
  if (level === "all") {
    reasons.push(...warnings);
  } else if (warnings.length > 0) {
    warn(`Hearsay cannot tell whether a fault reached the application, or a check is complete:${listDoubts(warnings)}\n`
      + "To make this warning an error, set HEARSAY_STRICT=all.");
  }
  if (reasons.length === 0) return;
  const error = new DoubtfulPassError(reasons);
  if (level !== "off") throw error;
  warn(`Hearsay warning: ${error.message}\nTo make this an error, set HEARSAY_STRICT=true.`);
}

/**
 * Marks the doubts as reported, and returns those that need a report.
 *
 * @param {Group} group
 * @param {Doubt[]} doubts
 */
function takeUnaccepted(group, doubts) {
  const known = reported.get(group) ?? new Set();
  const fresh = doubts.filter((doubt) => !known.has(keyOf(doubt)));
  if (fresh.length === 0 || excused.has(group) || !isStrict()) return [];
  reported.set(group, new Set([...known, ...fresh.map(keyOf)]));
  return fresh.filter((doubt) => !isAccepted(group, doubt));
}

/** @param {Doubt} doubt */
function keyOf({ fault, name, text }) {
  return JSON.stringify([fault, name, text]);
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
    takeUnaccepted(group, doubts.filter((doubt) => isAccepted(group, doubt)));
    accepted.delete(group);
  }
}

module.exports = { acceptDoubt, endAcceptances, excuseDoubts, reportDoubts };
