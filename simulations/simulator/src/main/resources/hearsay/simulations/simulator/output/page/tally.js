// The elections that are going on at a time, of replicas and of Sentinels, with the answer of each voter.

/** @typedef {import("hearsay/run").Run} Run */
/** @typedef {{candidate: number, epoch: string, from: number, until: number, won: number}} Election */
/** @typedef {{candidate: number, label: string, sentence: string}} Tally */

// A won election stays in view for this many milliseconds.
const AFTERMATH = 500;

// A replica waits for its votes for two node timeouts, but at least this long.
const SHORTEST_WAIT = 2000;

// The votes of an epoch of Sentinels are looked for this many milliseconds before an election.
const LONGEST_EPOCH = 60000;
const VOTED = ["votes", "sentinel-votes"];
const WON = ["elected", "sentinel-elected"];
const ENDED = ["crash", "power-cut", "ended", "follows", "sentinel-switches", "sentinel-gives-up", "is-overtaken"];
const MOST_NAMED = 5;

export class Elections {
  #run;
  #readCount = 0;
  /** @type {Election[]} */
  #all = [];

  /** @param {Run} run */
  constructor(run) {
    this.#run = run;
  }

  /**
   * @param {number} time
   * @returns {Tally[]}
   */
  at(time) {
    this.#read();
    return this.#all.filter(({ from, until }) => from <= time && time < until).slice(0, 4).map((election) => this.#count(election, time));
  }

  #read() {
    const { events, nodes, patience } = this.#run;
    if (events.length === this.#readCount) return;
    this.#readCount = events.length;
    this.#all = [];
    /** @type {Map<number, Election>} */
    const latest = new Map();
    for (const { node, time, word, details } of events) {
      const current = latest.get(node);
      const stands = word === "asks-for-votes" || (word === "sentinel-votes" && details["candidate"] === nodes[node].port);
      if (current && current.until > time && WON.includes(word)) Object.assign(current, { won: time, until: time + AFTERMATH });
      else if (current && current.won === Infinity && (stands || ENDED.includes(word))) current.until = Math.min(current.until, time);
      if (!stands) continue;
      const election = { candidate: node, epoch: String(details["epoch"]), from: time, until: time + Math.max(SHORTEST_WAIT, 2 * (patience ?? 5000)), won: Infinity };
      latest.set(node, election);
      this.#all.push(election);
    }
  }

  /**
   * @param {Election} election
   * @param {number} time
   * @returns {Tally}
   */
  #count({ candidate, epoch, from, won }, time) {
    const run = this.#run;
    const isSentinel = run.nodes[candidate].kind === "sentinel";
    const voters = isSentinel ? run.nodes.filter(({ kind }) => kind === "sentinel").map(({ number }) => number) : run.ownersAt(from, candidate).map(({ node }) => node);
    const answers = run.messages.notableWithin(from, time).filter((each) => each.content.kind === "vote" && each.to === candidate && !each.isLost && each.arrived <= time + 0.001);
    const granted = new Set(answers.filter(({ content }) => content.about.includes(candidate)).map((each) => each.from));
    if (isSentinel) granted.add(candidate);
    /** @type {Map<number, string>} */
    const refusals = new Map(answers.filter((each) => !granted.has(each.from)).map((each) => [each.from, `it votes for ${run.nameOf(each.content.about[0])}`]));
    const areMessagesSeen = Boolean(run.recording?.isSeen) && !run.recording?.unseenCount;
    /** @type {number[]} */
    const pending = [];
    // A Sentinel may have given its vote of this epoch away before the candidate stood.
    for (let at = run.eventAt(time); at >= 0 && run.events[at].time >= (isSentinel ? from - LONGEST_EPOCH : from); at--) {
      const { node, word, text, details } = run.events[at];
      const isForCandidate = details["candidate"] === run.nodes[candidate].port;
      if (word === "refuses-vote" && isForCandidate) refusals.set(node, text.slice(text.indexOf(":") + 2));
      if (!VOTED.includes(word) || String(details["epoch"]) !== epoch || granted.has(node) || refusals.has(node)) continue;
      if (!isForCandidate) refusals.set(node, `it votes for ${run.nameOf(run.numberOf(String(details["candidate"])))}`);
      else if (areMessagesSeen) pending.push(node);
      else granted.add(node);
    }
    const silent = voters.filter((node) => !granted.has(node) && !refusals.has(node) && !pending.includes(node));
    const score = isSentinel || voters.length === 0 ? `${granted.size} ${granted.size === 1 ? "vote" : "votes"}` : `${granted.size} of ${Math.floor(voters.length / 2) + 1} votes`;
    const marks = voters.length > 9 ? "" : `${"✓".repeat(granted.size)}${"✕".repeat(refusals.size)}${"·".repeat(silent.length + pending.length)} `;
    const parts = [
      isSentinel || voters.length === 0 || time >= won ? "" : `It needs ${Math.floor(voters.length / 2) + 1} of the ${voters.length} masters.`,
      granted.size ? `Votes from ${this.#list([...granted])}.` : "",
      ...[...refusals].slice(0, 3).map(([node, reason]) => `${run.nameOf(node)} refuses: ${reason}.`),
      pending.length ? `Granted, but not arrived: ${this.#list(pending)}.` : "",
      silent.length ? `${areMessagesSeen ? "No answer from" : "No vote is in the log of"} ${this.#list(silent)}.` : "",
    ];
    const state = time >= won ? "has won the election" : "stands for election";
    return { candidate, label: `${marks}${time >= won ? "elected" : score}`, sentence: `${run.nameOf(candidate)} ${state} in epoch ${epoch}. ${parts.filter(Boolean).join(" ")}` };
  }

  /** @param {number[]} nodes */
  #list(nodes) {
    return nodes.length > MOST_NAMED ? `${nodes.length} nodes` : nodes.map((node) => this.#run.nameOf(node)).join(", ");
  }
}
