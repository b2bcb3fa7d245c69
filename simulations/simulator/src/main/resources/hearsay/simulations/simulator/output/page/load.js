// The charts of the load on shards that have a capacity.

import { colours } from "hearsay/theme";

/** @typedef {{slot: number, offered: number[], served: number[], useful: number[], backlog: number[]}} ShardLoad */

/**
 * Returns a chart of rates and one of the backlog for each shard.
 * @param {ShardLoad[]} shards
 * @param {number} bucketMillis
 */
export function chartsOfLoad(shards, bucketMillis) {
  const perSecond = (/** @type {number[]} */ counts) => counts.map((count) => (count * 1000) / bucketMillis);
  return shards.flatMap(({ slot, offered, served, useful, backlog }) => {
    const place = shards.length > 1 ? `, shard of slot ${slot}` : "";
    const ofNodes = ["served", colours.bad, perSecond(served)];
    const lines = offered.some(Boolean) ? [["offered", colours.accent, perSecond(offered)], ofNodes, ["useful", colours.good, perSecond(useful), true]] : [ofNodes];
    return [
      { title: `load per second${place}`, lines },
      { title: `backlog${place}`, lines: [["waiting commands", colours.muted, backlog, true]] },
    ];
  });
}

/**
 * Returns the time at which the last operation was offered, if any was.
 * @param {ShardLoad[]} shards
 * @param {{from: number, every: number}} buckets
 */
export function endOfLoad(shards, { from, every }) {
  const last = Math.max(...shards.map(({ offered }) => offered.map(Boolean).lastIndexOf(true)));
  return last > 0 ? from + last * every : undefined;
}
