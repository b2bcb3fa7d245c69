// The states of the timeline that are drawn over a node's role in its lane, and the periods in which its pod is not ready.

/** @typedef {{ time: number, word: string }} NodeEvent */
/** @typedef {{ state: string, from: number, until: number }} Period */
/** @typedef {{ x: (time: number) => number, left: number, right: number, top: number, height: number }} Lane */

// The events until which a run's first view extends.
export const PLATFORM_EVENTS = new Set(["syncing", "loading", "serving", "probe-kill", "pod-ready", "pod-deleted", "rollout"]);

/** @type {Record<string, {label: string, colour: string, alpha: number, means: string}>} */
export const STATES = {
  "link-down": { label: "link down", colour: "bad", alpha: 0.1, means: "The replica has no link to its master." },
  waiting: { label: "awaits a snapshot", colour: "muted", alpha: 0.12, means: "The master delays the replica's full sync, or is still saving." },
  syncing: { label: "syncing", colour: "accent", alpha: 0.12, means: "The replica receives a full copy of its master's data." },
  loading: { label: "loading", colour: "doubt", alpha: 0.45, means: "The node loads its data, and answers -LOADING." },
  stalled: { label: "stalled", colour: "bad", alpha: 0.3, means: "Its own work, such as a fork, keeps the process from answering." },
  tilt: { label: "TILT", colour: "doubt", alpha: 0.45, means: "The Sentinel distrusts its clock, and does not act." },
  "save-failing": { label: "cannot save", colour: "bad", alpha: 0.1, means: "The last snapshot or write to the AOF has failed." },
};

/**
 * @param {NodeEvent[]} events the events of one node, in order
 * @returns {Period[]}
 */
export function unreadyPeriodsOf(events) {
  /** @type {Period[]} */
  const periods = [];
  for (const { time, word } of events) {
    const open = periods.at(-1)?.until === Infinity ? periods.at(-1) : undefined;
    if (open && word === "pod-ready") open.until = time;
    if (!open && word === "pod-unready") periods.push({ state: "unready", from: time, until: Infinity });
  }
  return periods;
}

/**
 * Draws the states as labelled boxes over the lane, and an unready pod as a line below it.
 *
 * @param {CanvasRenderingContext2D} draw
 * @param {Period[]} periods
 * @param {number} end the end of the run
 * @param {Lane} lane
 * @param {Record<string, string>} colours
 */
export function drawPeriods(draw, periods, end, lane, colours) {
  draw.save();
  draw.font = "11px system-ui, sans-serif";
  draw.textAlign = "left";
  draw.textBaseline = "middle";
  draw.lineWidth = 1.5;
  for (const { state, from, until } of periods) {
    const left = Math.max(lane.x(from), lane.left);
    const width = Math.min(lane.x(Math.min(until, end)), lane.right) - left;
    if (width < 1) continue;
    if (state === "unready") {
      draw.fillStyle = colours["doubt"];
      draw.fillRect(left, lane.top + lane.height + 1, width, 3);
      continue;
    }
    if (!STATES[state]) continue;
    const { label, colour, alpha } = STATES[state];
    draw.fillStyle = colours["panel"];
    draw.fillRect(left, lane.top, width, lane.height);
    draw.fillStyle = draw.strokeStyle = colours[colour];
    draw.globalAlpha = alpha;
    draw.fillRect(left, lane.top, width, lane.height);
    draw.globalAlpha = 1;
    draw.strokeRect(left, lane.top + 1, width, lane.height - 2);
    const labels = [`${label} for ${((Math.min(until, end) - from) / 1000).toFixed(1)} s`, label];
    const fitting = labels.find((text) => draw.measureText(text).width < width - 14);
    draw.fillStyle = colours["ink"];
    if (fitting && lane.height >= 16) draw.fillText(fitting, left + 10, lane.top + lane.height / 2);
  }
  draw.restore();
}
