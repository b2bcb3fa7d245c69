// A run, as the page's data has it, with what is asked of it again and again found fast.
// Times are milliseconds since the scenario's start, so those of the boot are negative.
// A node is its place in `nodes`; WORLD is no node.

import { PLATFORM_EVENTS } from "hearsay/activities";
import { CLIENT, Messages } from "hearsay/messages";

export const WORLD = -1;

// Whether a node's process was ended, or the node has left the cluster.
export const isOff = ({ condition }) => condition === "down" || condition === "removed";

// Why nothing is known of a node that runs. Its last role, slots and keys may no longer be true.
export const UNSEEN = { starting: "starting", silent: "no answer", locked: "login refused" };
export const isUnseen = ({ condition }) => Object.hasOwn(UNSEEN, condition);

// The last row whose time is not after `time`, -1 if all are later. Rows begin with their time, or have it at `place`.
export function lastUpTo(rows, time, place = 0) {
  let low = 0;
  let high = rows.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (rows[middle][place] <= time) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}

// What somebody did to the world, rather than a node itself.
const FAULT_EVENTS = new Set(["crash", "power-cut", "pause", "worker-pauses", "partition", "fault", "gave-up", "manual-failover", "pod-deleted"]);

const APART = { partition: 1, heal: -1 };

export class Run {
  // All rows of their kind, whichever node they are about.
  #selves = [];
  #beliefs = [];
  #disputed = new Set();
  #disputedUpTo = 0;
  #believedOf = new Map();
  #cuts = [];

  // The shard that each node belongs to by now.
  #shardOf = [];
  #holdingsOf = [];

  constructor(data) {
    Object.assign(this, data);
    this.nodes = [];
    this.states = [];
    this.events = [];
    this.selvesOf = [];
    this.lagsOf = [];
    this.cutOf = [];
    this.beliefsOf = new Map();
    this.messages = new Messages();
    this.periods = [];
    this.shardCount = 0;
    this.boot ??= 0;
    this.begin ??= 0;
    this.end ??= 0;
    this.add(data);
  }

  // Takes in what has happened since, in the same shape.
  add(more) {
    for (const node of more.nodes ?? []) {
      this.nodes.push({ ...node, name: node.pod ?? node.name, port: node.name, number: this.nodes.length });
      this.selvesOf.push([]);
      this.lagsOf.push([]);
      this.cutOf.push([]);
      this.#holdingsOf.push([]);
    }
    for (const state of more.states ?? []) this.states.push(state);
    for (const row of more.selves ?? []) this.#addSelf(row);
    for (const row of more.beliefs ?? []) {
      const [time, who, about, state] = row;
      this.#beliefs.push(row);
      const key = who * 65536 + about;
      if (!this.beliefsOf.has(key)) this.beliefsOf.set(key, []);
      this.beliefsOf.get(key).push([time, state]);
    }
    for (const [time, node, bytes] of more.behind ?? []) {
      this.#cuts.push([time]);
      this.lagsOf[node].push([time, bytes]);
    }
    for (const row of more.events ?? []) this.#addEvent(row);
    this.#cuts.sort((a, b) => a[0] - b[0]);
    for (const [time, node, keyCount, open, since] of more.holdings ?? [])
      this.#holdingsOf[node].push([time, { keyCount, since, openSlots: open.map(([slots, peer, imports]) => ({ slots, peer, isImport: imports === 1 })) }]);
    if (more.periods) this.periods = more.periods.map(([from, until, node, state, text]) => ({ from, until: until ?? Infinity, node, state, text }));
    this.messages.add(more);
    this.recording = more.recording ?? this.recording;
    this.jvms = more.jvms ?? this.jvms;
    if (more.end !== undefined) this.end = more.end;
  }

  #addSelf(row) {
    const [time, node, condition, role, master, epoch, currentEpoch, serves] = row;
    this.#selves.push(row);
    const shard = this.#shardNow(node, role === "replica" ? master : node);
    this.selvesOf[node].push([time, { condition, role, master, epoch, currentEpoch, shard, serves: serves === 1 }]);
  }

  // A replica belongs to the shard of its master, and keeps that shard when it is promoted.
  #shardNow(node, master) {
    if (master !== WORLD) this.#shardOf[node] = this.#shardOf[master] ??= this.shardCount++;
    return this.#shardOf[node];
  }

  #addEvent([time, node, word, text, more]) {
    const event = { time, node, word, text, details: more?.details ?? {}, number: this.events.length };
    this.events.push(event);
    const change = APART[word];
    if (!change) return;
    this.#cuts.push([time]);
    for (const name of String(event.details.nodes ?? "").split(" ")) {
      const cut = this.cutOf[this.numberOf(name)];
      if (cut) cut.push([time, Math.max(0, (cut.at(-1)?.[1] ?? 0) + change)]);
    }
  }

  // The messages with news that went from node to node between two moments, in the order in which they were sent.
  messagesWithin(from, to) {
    return this.messages.notableWithin(from, to).filter((message) => message.from >= 0 && message.to >= 0 && !message.isLost);
  }

  // The keys and the open slots of a node at that time, undefined if they are unknown. Between two samples that differ,
  // the count is rough.
  holdingsAt(node, time) {
    const rows = this.#holdingsOf[node];
    const at = lastUpTo(rows, time);
    return at < 0 ? undefined : { ...rows[at][1], isRough: time > rows[at + 1]?.[1].since };
  }

  // The states of the timeline that hold at that time.
  periodsAt(time) {
    return this.periods.filter(({ from, until }) => from <= time && time < until);
  }

  // The nodes that joined later than the first ones, each with whom it follows now.
  newcomers() {
    const seen = this.selvesOf.map((rows) => rows[0]?.[0] ?? Infinity);
    const first = Math.min(...seen);
    return new Map(this.nodes.filter(({ number }) => seen[number] > first).map(({ number }) => [number, this.selfAt(number, this.end)?.master]));
  }

  // A number that differs between two moments if any node was another, or believed something else: then pictures of
  // the cluster differ too.
  changesUpTo(time) {
    return lastUpTo(this.#selves, time) + lastUpTo(this.#beliefs, time) + lastUpTo(this.#cuts, time);
  }

  numberOf(name) {
    return this.nodes.findIndex((node) => node.name === name || node.port === name);
  }

  nameOf(node) {
    return this.nodes[node]?.name ?? (node === CLIENT ? "a client" : "the world");
  }

  // What a node is at that time, null before it was first seen.
  selfAt(node, time) {
    const rows = this.selvesOf[node];
    return rows[lastUpTo(rows, time)]?.[1] ?? rows[0]?.[1] ?? null;
  }

  // Through whose eyes the cluster can be seen at that time: a process that has ended sees nothing, and a server
  // without cluster mode keeps no view of others.
  viewerAt(eyes, time) {
    const self = eyes === WORLD ? null : this.selfAt(eyes, time);
    return self && (isOff(self) || !this.believes(eyes)) ? WORLD : eyes;
  }

  // How many bytes of what its master has written a replica does not have at that time, roughly.
  lagAt(node, time) {
    const rows = this.lagsOf[node];
    return rows[lastUpTo(rows, time)]?.[1] ?? 0;
  }

  unseenAt(time) {
    return this.nodes.filter(({ number }) => isUnseen(this.selfAt(number, time) ?? {}));
  }

  isCutAt(node, time) {
    const rows = this.cutOf[node];
    return (rows[lastUpTo(rows, time)]?.[1] ?? 0) > 0;
  }

  // Whether anything is known of what this node believes.
  believes(who) {
    return this.nodes.some((about) => this.beliefsOf.has(who * 65536 + about.number));
  }

  // The nodes of which not all have always believed the same.
  disputed() {
    if (this.#disputedUpTo === this.#beliefs.length) return this.#disputed;
    for (; this.#disputedUpTo < this.#beliefs.length; this.#disputedUpTo++) {
      const [, , about, state] = this.#beliefs[this.#disputedUpTo];
      const first = this.#believedOf.get(about);
      if (first === undefined) this.#believedOf.set(about, state);
      else if (first !== state) this.#disputed.add(about);
    }
    return this.#disputed;
  }

  // What one node holds for true of another, null if it does not know it.
  beliefAt(who, about, time) {
    const rows = this.beliefsOf.get(who * 65536 + about);
    if (!rows) return null;
    // Views are recorded from the end of the boot on, and the first one stands for the boot too.
    const row = rows[lastUpTo(rows, Math.max(time, this.selvesOf[who][0]?.[0] ?? time))];
    return !row || row[1] < 0 ? null : this.states[row[1]];
  }

  // Since when it has held a node for as ill as it does now.
  illSince(who, about, time) {
    const rows = this.beliefsOf.get(who * 65536 + about) ?? [];
    let at = lastUpTo(rows, time);
    const health = this.states[rows[at]?.[1]]?.health;
    while (at > 0 && this.states[rows[at - 1][1]]?.health === health) at--;
    return rows[at]?.[0] ?? this.boot;
  }

  // Who serves which slots at that time: of all masters that run, by their own account, the one with the greatest
  // epoch. Through the eyes of a node: as that node believes.
  ownersAt(time, eyes = WORLD, includesStopped = false) {
    const owners = [];
    for (const { number } of this.nodes) {
      const belief = this.beliefAt(eyes === WORLD ? number : eyes, number, time);
      if (!belief || !belief.slots) continue;
      const self = this.selfAt(number, time);
      if (eyes === WORLD && self && isOff(self) && !includesStopped) continue;
      owners.push({ node: number, epoch: belief.epoch, ranges: rangesOf(belief) });
    }
    return owners.sort((a, b) => a.epoch - b.epoch);
  }

  // The number of the last event up to that time, -1 if there is none.
  eventAt(time) {
    let low = 0;
    let high = this.events.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (this.events[middle].time <= time) low = middle + 1;
      else high = middle;
    }
    return low - 1;
  }

  // Of the last events up to that time, which may be several at one time, the one that matters most.
  mattersAt(time, weightOf) {
    let at = this.eventAt(time);
    let found = this.events[at];
    while (at > 0 && this.events[at - 1].time === found.time) {
      at--;
      if (weightOf(this.events[at].word) > weightOf(found.word)) found = this.events[at];
    }
    return found;
  }

  // What somebody did to the nodes, from the begin on.
  faultEvents() {
    return this.events.filter((event) => FAULT_EVENTS.has(event.word) && event.time >= this.begin);
  }

  // The part of the run that a reader wants to see first: from before the first fault until clients are served
  // again; all of it if there was no fault, or many.
  telling() {
    if (this.focus) {
      const [from, to] = this.focus;
      const margin = (to - from) * 0.2 + 1000;
      return [Math.max(this.begin, from - margin), Math.min(this.end, to + margin)];
    }
    const faults = this.faultEvents();
    if (faults.length === 0) return [this.begin, this.end];
    const first = faults[0].time;
    const outages = (this.shards ?? []).flatMap((shard) => shard.outages);
    outages.push(...(this.breaches ?? []));
    const over = outages.filter(([from]) => from < first + 30000).map(([, to]) => to);
    const elected = this.events.find((event) => event.word === "elected" && event.time > first)?.time ?? first;
    const settled = this.events.findLast((event) => PLATFORM_EVENTS.has(event.word))?.time ?? first;
    const last = Math.max(first + 2000, elected, settled, ...over);
    const length = last - first;
    return [Math.max(this.begin, first - length * 0.15 - 300), Math.min(this.end, last + length * 0.25 + 300)];
  }
}

function rangesOf(belief) {
  belief.ranges ??= belief.slots.split(" ").map((range) => {
    const [first, last] = range.split("-").map(Number);
    return [first, last ?? first];
  });
  return belief.ranges;
}
