// What clients notice of a live cluster, which the server tells in parts of half a second. The last parts come
// again, since an answer may belong to one that was told.

import { chartsOfRedirects } from "hearsay/redirects";
import { colours, shardColour } from "hearsay/theme";

const MOST_LINES = 8;
const SAME_FAILURE_MS = 1000;
const MOST_NAMED = 6;
const UNCHECKED = "The writes of the console and of other clients are not checked.";

// Adds it to the run, in the shape in which a simulated run has it.
export function takeIn(run, { every, from, first, shards, nodes, lost }) {
  run.clients ??= { every, from, done: [] };
  run.shards ??= [];
  run.served ??= new Map();
  run.lost ??= [];
  const put = (counts, into) => counts.forEach((count, i) => (into[first + i] = count));
  shards.forEach((shard, i) => {
    const mine = (run.shards[i] ??= { name: shard.name, done: [], stuck: [] });
    put(shard.done, mine.done);
    put(shard.stuck, mine.stuck);
    mine.name = shard.name;
    mine.outages = shard.outages;
    mine.isOut = shard.isOut;
    mine.isUnknown = shard.isUnknown;
  });
  for (const [name, { done, longest }] of Object.entries(nodes)) {
    if (!run.served.has(name)) run.served.set(name, { done: [], longest: [] });
    put(done, run.served.get(name).done);
    put(longest, run.served.get(name).longest);
  }
  const count = shards[0]?.done.length ?? 0;
  for (let at = first; at < first + count; at++) {
    run.clients.done[at] = 0;
    for (const { done } of run.served.values()) run.clients.done[at] += done[at] ?? 0;
  }
  for (const [code, more] of Object.entries(run.recording?.newRedirects ?? {})) {
    const counts = ((run.redirects ??= {})[code] ??= []);
    counts[first + count] = (counts[first + count] ?? 0) + more;
  }
  for (const [time, node, text] of lost) run.lost.push([time, run.numberOf(node), text]);
}

// The charts of a live cluster: a line for each master, in the colour that it has in its lane.
export function chartsOfMasters(run) {
  const times = run.clients?.done.map((_, i) => run.clients.from + i * run.clients.every) ?? [];
  const perSecond = 1000 / (run.clients?.every ?? 1000);
  const served = [...(run.served ?? [])].sort(([a], [b]) => a - b).slice(0, MOST_LINES);
  if (served.length === 0) return { times, charts: [] };
  const even = (values) => times.map((_, i) => values[i] ?? null);
  const lines = (values) => served.map(([name, figures]) => [name, colourOf(run, name), values(figures)]);
  return {
    times,
    charts: [
      { title: "operations per second", lines: lines(({ done }) => even(done).map((count) => count && count * perSecond)) },
      { title: "maximum latency in ms", isLog: true, lines: lines(({ longest }) => even(longest)) },
      ...chartsOfRedirects(run.redirects, times, run.clients.every),
    ],
  };
}

function colourOf(run, name) {
  const rows = run.selvesOf[run.numberOf(name)] ?? [];
  const ruling = rows.findLast(([, self]) => self.role === "master");
  return ruling ? shardColour(ruling[1].shard) : colours.muted;
}

const named = (shard) => (shard.name === "0-16383" ? "Keys" : `Keys in slots ${shard.name}`);

// One failure stops several shards: while slots have no master, Redis refuses writes to all others too. The shard that
// waited longest tells of it, not the one that was served again a moment later than the rest.
function longestOfLastFailure(shards) {
  const over = shards.flatMap((shard) => shard.outages.slice(0, shard.isOut ? -1 : undefined).map(([from, to]) => ({ shard, from, to })));
  let longest;
  let since = Infinity;
  for (const outage of over.sort((a, b) => b.to - a.to)) {
    if (longest && outage.to + SAME_FAILURE_MS < since) break;
    since = Math.min(since, outage.from);
    if (!longest || outage.to - outage.from > longest.to - longest.from) longest = outage;
  }
  return longest;
}

const listed = (nodes) => (nodes.length > MOST_NAMED ? `${nodes.length} nodes` : nodes.map(({ name }) => name).join(", "));

function sayWhoIsUnseen(run) {
  const those = (condition) => run.unseenAt(run.end).filter(({ number }) => run.selfAt(number, run.end).condition === condition);
  const [locked, silent] = [those("locked"), those("silent")];
  const says = [];
  if (locked.length) says.push(`The page cannot log in to ${listed(locked)}.`, "Restore the password with which the nodes were launched.");
  if (silent.length) says.push(`The page gets no answer from ${listed(silent)}.`);
  return says;
}

function sayWhetherServed(shards, lasting) {
  const length = ({ outages }) => outages.at(-1)[1] - outages.at(-1)[0];
  const out = shards.filter((shard) => shard.isOut);
  if (out.length > 1 && out.length === shards.length) return [`No client can write anything, for ${lasting(Math.max(...out.map(length)))} now.`];
  const says = out.map((shard) => `${named(shard)} cannot be written for ${lasting(length(shard))} now.`);
  if (shards.some((shard) => shard.isUnknown)) says.push("It is unknown whether all clients are served.");
  return says.length ? says : ["Clients are served."];
}

// How it is now, in sentences for somebody who has just opened the page.
export function sayHowItIs(run, { clock, lasting }) {
  const says = sayWhoIsUnseen(run);
  const shards = (run.shards ?? []).filter(({ name }) => name);
  if (shards.length === 0) return says;
  says.push(...sayWhetherServed(shards, lasting));
  const last = longestOfLastFailure(shards);
  if (last) says.push(`${named(last.shard)} could not be written for ${lasting(last.to - last.from)}, until ${clock(last.to, 1000, run.wall)}.`);
  const count = run.lost.length;
  if (count > 0) says.push(`The page's own client has lost ${count} acknowledged ${count === 1 ? "write" : "writes"}.`, UNCHECKED);
  else if (last && !shards.some((shard) => shard.isOut || shard.isUnknown)) says.push("The page's own client has not missed a write so far.", UNCHECKED);
  return says;
}
