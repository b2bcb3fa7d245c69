// The chart of the redirects that clients have got.

import { colours } from "hearsay/theme";

/** @type {Record<string, string>} */
const COLOURS = { MOVED: "accent", ASK: "good", TRYAGAIN: "bad" };

/**
 * @param {Record<string, number[]> | undefined} counts for each code, its count in each bucket
 * @param {number[]} times the start of each bucket
 * @param {number} every the length of a bucket in milliseconds
 */
export function chartsOfRedirects(counts, times, every) {
  if (!counts || Object.keys(counts).length === 0) return [];
  const perSecond = (/** @type {string} */ code) => times.map((_, i) => ((counts[code]?.[i] ?? 0) * 1000) / every);
  return [{ title: "redirects per second", lines: Object.entries(COLOURS).map(([code, colour]) => [code, colours[colour], perSecond(code), true]) }];
}
