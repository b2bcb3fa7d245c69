// The rows of the lanes. Of many nodes those stand together to which the same happened, in one row, until a reader opens
// it.

import { isOff, lastUpTo } from "hearsay/run";

// So many lanes can be told apart.
const MOST_LANES = 60;

// What became of nodes, what matters most first: how the group is called, and the line below that.
const FATES = [
  ["masters", "that went down"],
  ["replicas", "that took over"],
  ["replicas", "that went down"],
  ["masters", "that became replicas"],
  ["masters", ""],
  ["replicas", ""],
  ["Sentinels", ""],
];

function fateOf(run, node) {
  if (run.nodes[node].kind === "sentinel") return 6;
  const states = run.selvesOf[node].map(([, state]) => state);
  const wasMaster = states[0]?.role === "master";
  if (!wasMaster && states.at(-1)?.role === "master") return 1;
  if (states.some(isOff)) return wasMaster ? 0 : 2;
  if (wasMaster) return states.at(-1).role === "master" ? 4 : 3;
  return 5;
}

export class Groups {
  #run;
  #opened = new Set();

  // Each row is of one node, `{ node }`, or of a group, with its place `at`.
  rows = [];

  // The row in which a node is seen.
  rowOf = [];

  constructor(run) {
    this.#run = run;
  }

  // The messages between rows that were sent within a millisecond count as one; null while each node has its row.
  #messages = null;

  // What was on its way between two moments, for lines from row to row.
  messagesWithin(from, to) {
    if (this.rows.length === this.#run.nodes.length) return this.#run.messagesWithin(from, to);
    this.#messages ??= this.#together(this.#run.messagesWithin(this.#run.boot, this.#run.end));
    const first = lastUpTo(this.#messages, from - 1, "sent") + 1;
    return this.#messages.slice(first, lastUpTo(this.#messages, to, "sent") + 1);
  }

  #together(messages) {
    const seen = new Set();
    return messages.filter(({ from: source, sent, to: target, content }) => {
      const [from, to] = [this.rowOf[source], this.rowOf[target]];
      if (from === to) return false;
      return seen.size < seen.add(`${Math.floor(sent)} ${from} ${to} ${content.kind}`).size;
    });
  }

  // To be called when the run has more events.
  sort() {
    this.#messages = null;
    const { nodes } = this.#run;
    if (nodes.length <= MOST_LANES) {
      this.rows = nodes.map(({ number }) => ({ node: number }));
    } else {
      const groups = FATES.map(([name, fate], key) => ({ key, name, fate, members: [] }));
      for (const { number } of nodes) groups[fateOf(this.#run, number)].members.push(number);
      this.rows = groups.filter(({ members }) => members.length > 0).flatMap((group) => this.#rowsOf(group));
    }
    this.rows.forEach((row, at) => {
      row.at = at;
      for (const node of row.members ?? [row.node]) this.rowOf[node] = at;
    });
  }

  #rowsOf(group) {
    group.isOpen = this.#opened.has(group.key);
    group.steps = stepsOf(this.#run, group.members);
    return group.isOpen ? [group, ...group.members.map((node) => ({ node }))] : [group];
  }

  // Shows the nodes of a group, or hides them again.
  toggle({ key }) {
    if (!this.#opened.delete(key)) this.#opened.add(key);
    this.sort();
  }
}

// How many of the nodes were masters, were down, and served no client, from each time on at which that changed.
function stepsOf(run, members) {
  const changes = members.flatMap((node) => {
    return run.selvesOf[node].map(([time, state], at, rows) => [time, state, rows[at - 1]?.[1]]);
  });
  changes.sort((a, b) => a[0] - b[0]);
  const count = { masters: 0, down: 0, refusing: 0 };
  const add = (state, one) => {
    if (isOff(state)) count.down += one;
    else if (state.role === "master") count.masters += one;
    if (!isOff(state) && !state.serves) count.refusing += one;
  };
  const steps = [];
  for (const [time, state, before] of changes) {
    if (before) add(before, -1);
    add(state, 1);
    if (steps.at(-1)?.[0] === time) steps.pop();
    steps.push([time, { ...count }]);
  }
  return steps;
}
