// The charts of the nodes' memory: one band for each cause, below a line for the limit.

import { colours, lineOf } from "hearsay/theme";

/** @typedef {{label: string, values: number[]}} Cause */
/** @typedef {{node: string, peak: number, limit?: number, causes: Cause[]}} NodeMemory */

const KB_PER_MB = 1024;
const KB_PER_GB = 1024 * 1024;

/**
 * Returns the chart of one node. Its lines are running totals, and its legend shows each cause.
 * @param {NodeMemory} memory in kilobytes
 * @param {number[]} times
 */
export function chartOfMemory({ node, peak, limit, causes }, times) {
  const unit = Math.max(peak, limit ?? 0) >= KB_PER_GB ? KB_PER_GB : KB_PER_MB;
  const lines = [];
  let totals = times.map(() => 0);
  for (const [index, { label, values }] of causes.entries()) {
    if (values.length === 0) continue;
    const own = values.map((value) => value / unit);
    totals = totals.map((total, i) => total + own[i]);
    // The highest total is painted first, and each lower one covers part of it.
    lines.unshift([label, lineOf(index).colour, totals, true, own.map((value) => +value.toFixed(2))]);
  }
  if (limit) lines.push(["limit", colours.bad, times.map(() => limit / unit)]);
  const title = `memory of ${node} in ${unit === KB_PER_GB ? "GB" : "MB"}`;
  return { title, lines, isStacked: true };
}
