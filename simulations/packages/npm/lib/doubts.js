// Fails a test that has not tested its application, and warns if that cannot be known. Each doubt is reported once.
const { DoubtfulPassError, listDoubts } = require("./errors.js");
const { isJudgedAsTest, isStrict } = require("./strictness.js");

/** @import { Doubt, Group } from "../index.js" */

/** @type {WeakMap<Group, Set<string>>} */
const reported = new WeakMap();

/** @type {WeakSet<Group>} */
const excused = new WeakSet();

/** @type {Map<Group, Set<string>>} */
const accepted = new Map();

/**
 * Throws a DoubtfulPassError for the doubts, and in strict mode for the warnings too. A program that is not a test has
 * neither.
 *
 * @param {Group} group
 * @param {Doubt[]} doubts
 * @param {Doubt[]} warnings
 * @param {(text: string) => void} [warn]
 */
function reportDoubts(group, doubts, warnings, warn = console.warn) {
  const failures = takeUnaccepted(group, doubts);
  const unsettled = takeUnaccepted(group, warnings);
  if (isStrict()) {
    failures.push(...unsettled);
  } else if (unsettled.length > 0) {
    warn(`Hearsay cannot tell whether a fault reached the application, or a check is complete:${listDoubts(unsettled)}\n`
      + "To make this warning an error, set HEARSAY_STRICT=true.");
  }
  if (failures.length > 0) throw new DoubtfulPassError(failures);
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
  if (fresh.length === 0 || excused.has(group) || !isJudgedAsTest()) return [];
  reported.set(group, new Set([...known, ...fresh.map(keyOf)]));
  return fresh.filter((doubt) => !isAccepted(group, doubt));
}

/** @param {Doubt} doubt */
function keyOf({ fault, name, text }) {
  return JSON.stringify([fault, name, text]);
}

/**
 * Makes each test of a shared group that injects a fault need an application of its own.
 *
 * @param {Group} group
 */
function expectApplication(group) {
  const known = reported.get(group) ?? new Set();
  for (const key of known) if (JSON.parse(key)[1] === "no-application") known.delete(key);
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
  return accepted.get(group)?.has(doubt.name) ?? false;
}

/** Settles the doubts that a test has accepted, so that the next test of a shared group must accept its own. */
async function endAcceptances() {
  for (const group of [...accepted.keys()]) {
    // A group that is gone has no doubts left.
    const doubts = [...await group.doubts().catch(() => []), ...await group.warnings().catch(() => [])];
    takeUnaccepted(group, doubts.filter((doubt) => isAccepted(group, doubt)));
    accepted.delete(group);
  }
}

module.exports = { acceptDoubt, endAcceptances, excuseDoubts, expectApplication, reportDoubts };
