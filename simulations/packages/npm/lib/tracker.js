// Remembers every injected fault until it has been checked, so that an unmatched one is reported once, however its
// group was obtained. A fault that a test injects is checked when the test ends. Any other is checked when its group is
// removed, its server stops, or the test file ends.
const { endAcceptances, reportDoubts } = require("./doubts.js");
const { HearsayError, UnmatchedFaultError, listFaults } = require("./errors.js");
const { isJudgedAsTest } = require("./strictness.js");

/** @import { Doubt, FaultStatus, Group } from "../index.js" */

/** @typedef {{ group: Group, serverUrl: string, id: number, isFromTest: boolean }} PendingFault */

/** @type {Set<PendingFault>} */
const pending = new Set();

/**
 * The IDs of the faults that have been checked, or excused because their test failed.
 *
 * @type {WeakMap<Group, Set<number>>}
 */
const settled = new WeakMap();

/** @type {Set<object>} */
const runningTests = new Set();

/** @type {Set<string>} */
const startedServers = new Set();

/**
 * @param {Group} group
 * @param {string} serverUrl
 * @param {number} id
 */
function add(group, serverUrl, id) {
  pending.add({ group, serverUrl, id, isFromTest: runningTests.size > 0 });
}

/** @param {object} test any object that identifies the test */
function beginTest(test) {
  runningTests.add(test);
}

/**
 * Checks the faults that tests have injected, or excuses them if the test has not passed. Concurrent tests cannot be
 * told apart, so the last of them to end does this for all.
 *
 * @param {object} test
 * @param {boolean} hasPassed
 */
async function endTest(test, hasPassed) {
  if (!runningTests.delete(test) || runningTests.size > 0) return;
  try {
    if (hasPassed) await check((fault) => fault.isFromTest);
    else take((fault) => fault.isFromTest);
  } finally {
    await endAcceptances();
  }
}

/** @param {Group[]} groups the groups of a test that has failed, whose faults need no report */
function excuse(groups) {
  take((fault) => groups.includes(fault.group));
}

/** Returns the groups into which the running tests have injected faults. */
function faultedGroups() {
  return [...pending].filter((fault) => fault.isFromTest).map((fault) => fault.group);
}

/**
 * Reports those of the selected faults that never matched.
 *
 * @param {(fault: PendingFault) => boolean} isSelected
 */
async function check(isSelected) {
  const faults = take(isSelected);
  const unmatched = [];
  for (const group of new Set(faults.map((fault) => fault.group))) {
    const ids = new Set(faults.filter((fault) => fault.group === group).map((fault) => fault.id));
    unmatched.push(...(await statusesOf(group)).filter((status) => status.unmatched && ids.has(status.id)));
  }
  report(unmatched, faults.some((fault) => fault.isFromTest));
  for (const group of new Set(faults.map((fault) => fault.group))) {
    // statusesOf has warned about a group that is gone.
    const doubts = await group.doubts().catch(() => []);
    const warnings = await group.warnings().catch(() => []);
    const isOwn = (/** @type {Doubt} */ doubt) =>
      doubt.fault === null || faults.some((fault) => fault.group === group && fault.id === doubt.fault);
    reportDoubts(group, doubts.filter(isOwn), warnings.filter(isOwn));
  }
}

/**
 * Settles all faults of a group that is being removed, and reports those of `unmatched` that were not reported yet.
 *
 * @param {Group} group
 * @param {FaultStatus[]} unmatched
 */
function settleRemoved(group, unmatched) {
  const unreported = unmatched.filter((status) => !settled.get(group)?.has(status.id));
  const isFromTest = take((fault) => fault.group === group).some((fault) => fault.isFromTest);
  // Earlier servers do not send `required`.
  report(unreported, isFromTest || unreported.some((status) => status.required !== false));
}

/**
 * Throws an UnmatchedFaultError for the faults, or prints a warning if the program is not a test.
 *
 * @param {FaultStatus[]} unmatched
 * @param {boolean} isError true to throw in any program
 */
function report(unmatched, isError) {
  if (unmatched.length === 0) return;
  if (isError || isJudgedAsTest()) throw new UnmatchedFaultError(unmatched);
  console.warn(`Hearsay warning: these faults had no effect:${listFaults(unmatched)}\n`
    + "To make this an error, set HEARSAY_STRICT=true.");
}

/**
 * Includes a server in the check at exit. Its faults cannot match later, because it exits with this process.
 *
 * @param {string} serverUrl
 */
function checkAtExit(serverUrl) {
  startedServers.add(serverUrl);
}

/** @param {(fault: PendingFault) => boolean} isSelected */
function take(isSelected) {
  const faults = [...pending].filter(isSelected);
  for (const fault of faults) {
    pending.delete(fault);
    settled.set(fault.group, (settled.get(fault.group) ?? new Set()).add(fault.id));
  }
  return faults;
}

/** @param {Group} group */
async function statusesOf(group) {
  try {
    return await group.faults();
  } catch (error) {
    if (error instanceof HearsayError && error.status !== 404) throw error;
    // The group was removed over HTTP, or its owner has stopped the server.
    const text = `Cannot tell whether the faults of ${group.url} matched: ${error}`;
    if (isJudgedAsTest()) reportDoubts(group, [], [{ name: "lost-group", about: "group", fault: null, text }]);
    else console.warn(text);
    return [];
  }
}

// This is the end of a test file for node:test, which runs each in a process of its own. A program that is not a test
// may leave faults in a shared server for others to meet.
process.on("beforeExit", () => {
  const isTestFile = process.env.NODE_TEST_CONTEXT !== undefined;
  if (pending.size === 0) return;
  check((fault) => isTestFile || startedServers.has(fault.serverUrl)).catch((error) => {
    console.error(String(error));
    process.exitCode ||= 1;
  });
});

module.exports = { add, beginTest, check, checkAtExit, endTest, excuse, faultedGroups, settleRemoved };
