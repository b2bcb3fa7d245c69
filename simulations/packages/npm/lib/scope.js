const { excuseDoubts, reportDoubts } = require("./doubts.js");
const { HearsayError, UnmatchedFaultError } = require("./errors.js");
const { Group, groupFactory } = require("./group.js");
const { Http } = require("./http.js");
const { connect, start } = require("./server.js");
const tracker = require("./tracker.js");

/** @import * as api from "../index.js" */

const LOG_LINES = 40;

/** @type {Promise<api.Server> | undefined} */
let server;

/** Returns the server of this test file: the one in HEARSAY_URL and HEARSAY_TOKEN, or else a new one. */
function sharedServer() {
  const { HEARSAY_URL: url, HEARSAY_TOKEN: token = "" } = process.env;
  server ??= url ? Promise.resolve(connect(url, token)) : start();
  return server;
}

/** Stops the server of this test file, if there is one. The next test starts another. */
async function stopSharedServer() {
  const stopping = server;
  server = undefined;
  // The tests have reported a failure to start.
  await (await stopping?.catch(() => undefined))?.stop();
}

/** The groups of one test, which runs from the construction until `pass` or `fail`. */
class Scope {
  /** @type {Promise<InstanceType<typeof Group>>[]} */
  #creations = [];

  /** @type {api.Group[]} */
  #faultedGroups = [];

  hearsay = groupFactory((fields) => {
    const creation = sharedServer().then(async ({ url, token }) => {
      const http = new Http(url, token);
      return new Group(http, await http.json("POST", "/groups", fields));
    });
    this.#creations.push(creation);
    return creation;
  });

  constructor() {
    tracker.beginTest(this);
  }

  /**
   * Ends a test whose body has returned. Throws an UnmatchedFaultError if a fault never matched.
   *
   * @param {(text: string) => void} [warn] the test runner's way to show a warning
   */
  async pass(warn) {
    this.#faultedGroups.push(...tracker.faultedGroups());
    const groups = await this.#groups();
    const faults = await forEachLiveGroup(groups, (group) => group.faults());
    const unmatched = faults.flat().filter((fault) => fault.unmatched);
    if (unmatched.length > 0) throw new UnmatchedFaultError(unmatched);
    await forEachLiveGroup(groups, async (group) => reportDoubts(group, await group.doubts(), await group.warnings(), warn));
    await tracker.endTest(this, true);
  }

  /** Ends a test that has failed or was skipped, and returns the end of the event logs of its groups. */
  async fail() {
    this.#faultedGroups.push(...tracker.faultedGroups());
    await tracker.endTest(this, false);
    const groups = await this.#groups();
    tracker.excuse(groups);
    groups.forEach(excuseDoubts);
    const logs = forEachLiveGroup(new Set([...groups, ...this.#faultedGroups]), async (group) => {
      const lines = (await group.log()).trimEnd().split("\n");
      return [`Event log of ${group.url}:`, ...lines.slice(-LOG_LINES)].join("\n");
    });
    return logs.then((texts) => texts.join("\n\n"), String);
  }

  /** Removes the groups. Reporting their unmatched faults is up to `pass`. */
  async close() {
    (await this.#groups()).forEach(excuseDoubts);
    await forEachLiveGroup(await this.#groups(), (group) => group.remove().catch((error) => {
      if (!(error instanceof UnmatchedFaultError)) throw error;
    }));
  }

  async #groups() {
    const creations = await Promise.allSettled(this.#creations);
    return creations.flatMap((creation) => creation.status === "fulfilled" ? [creation.value] : []);
  }
}

/**
 * Runs an action on each group that the test has not removed.
 *
 * @template T
 * @param {Iterable<api.Group>} groups
 * @param {(group: api.Group) => Promise<T>} action
 */
async function forEachLiveGroup(groups, action) {
  const results = [];
  for (const group of groups) {
    try {
      results.push(await action(group));
    } catch (error) {
      if (!(error instanceof HearsayError && error.status === 404)) throw error;
    }
  }
  return results;
}

module.exports = { Scope, sharedServer, stopSharedServer };
