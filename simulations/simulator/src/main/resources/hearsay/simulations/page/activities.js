// The periods in which a node syncs or loads, or its pod is not ready, and how they are drawn on its lane.

/** @typedef {{ time: number, word: string }} NodeEvent */
/** @typedef {{ kind: string, from: number, until: number }} Period */
/** @typedef {{ x: (time: number) => number, left: number, right: number, top: number, height: number }} Lane */

const ENDS_ACTIVITY = new Set(["syncing", "loading", "serving", "crash", "power-cut", "gave-up", "ended"]);

// The events until which a run's first view extends.
export const PLATFORM_EVENTS = new Set(["syncing", "loading", "serving", "probe-kill", "pod-ready", "pod-deleted", "rollout"]);

/**
 * @param {NodeEvent[]} events the events of one node, in order
 * @param {number} end the end of the run
 * @returns {Period[]} periods of the kinds "syncing", "loading" and "unready"
 */
export function periodsOf(events, end) {
  /** @type {Period[]} */
  const periods = [];
  /** @type {Period | undefined} */
  let activity;
  /** @type {Period | undefined} */
  let unready;
  for (const { time, word } of events) {
    if (activity && ENDS_ACTIVITY.has(word)) {
      activity.until = time;
      activity = undefined;
    }
    if (unready && word === "pod-ready") unready.until = time;
    if (word === "syncing" || word === "loading") {
      activity = { kind: word, from: time, until: end };
      periods.push(activity);
    } else if (word === "pod-unready") {
      unready = { kind: "unready", from: time, until: end };
      periods.push(unready);
    }
  }
  return periods;
}

/**
 * Draws syncing and loading as labelled boxes over the lane, and an unready pod as a line below it.
 *
 * @param {CanvasRenderingContext2D} draw
 * @param {Period[]} periods
 * @param {Lane} lane
 * @param {Record<string, string>} colours
 */
export function drawPeriods(draw, periods, lane, colours) {
  draw.save();
  draw.font = "11px system-ui, sans-serif";
  draw.textAlign = "left";
  draw.textBaseline = "middle";
  draw.lineWidth = 1.5;
  for (const { kind, from, until } of periods) {
    const left = Math.max(lane.x(from), lane.left);
    const width = Math.min(lane.x(until), lane.right) - left;
    if (width <= 0) continue;
    const colour = (kind === "syncing" ? colours["accent"] : colours["doubt"]) ?? "";
    draw.fillStyle = draw.strokeStyle = colour;
    if (kind === "unready") {
      draw.fillRect(left, lane.top + lane.height + 1, width, 3);
      continue;
    }
    draw.fillStyle = colours["panel"] ?? "";
    draw.fillRect(left, lane.top, width, lane.height);
    draw.fillStyle = colour;
    draw.globalAlpha = kind === "syncing" ? 0.12 : 0.45;
    draw.fillRect(left, lane.top, width, lane.height);
    draw.globalAlpha = 1;
    draw.strokeRect(left, lane.top + 1, width, lane.height - 2);
    const labels = [`${kind} for ${((until - from) / 1000).toFixed(1)} s`, kind];
    const label = labels.find((text) => draw.measureText(text).width < width - 14);
    draw.fillStyle = colours["ink"] ?? "";
    if (label && lane.height >= 16) draw.fillText(label, left + 10, lane.top + lane.height / 2);
  }
  draw.restore();
}
