// The plot of one metric in a sweep: every run, the limits, and one line for each combination of the other settings.

import { svg } from "hearsay/dom";
import { lineOf } from "hearsay/theme";

/** @typedef {{ name: string, ticks: string[], positions: number[], series: string[] }} Axis */
/** @typedef {{ name: string, unit: string, points: { values: number[], limits: { text: string, bound: number }[], remarks: string[] }[] }} Plot */

const [WIDTH, HEIGHT, LEFT, BOTTOM, MARGIN, LINE_HEIGHT] = [400, 210, 52, 176, 56, 12];

/** @type {Record<string, { symbol: string, size: number } | undefined>} */
const LARGER_UNITS = { ms: { symbol: "s", size: 1000 }, MB: { symbol: "GB", size: 1024 } };

/**
 * @param {Axis} axis
 * @param {string} series
 */
export function colourOf(axis, series) {
  return lineOf([...new Set(axis.series)].indexOf(series)).colour;
}

/**
 * @param {Plot} data
 * @param {Axis} axis
 * @param {{ value: number | null }[]} estimates
 * @param {(point: number) => void} choose
 */
export function plot(data, axis, estimates, choose) {
  const picture = svg("svg", { viewBox: `0 0 ${WIDTH} ${HEIGHT}` });
  const toX = drawSettings(picture, axis);
  const toY = drawScale(picture, data, drawRemarks(picture, data, axis, toX));
  const names = [...new Set(axis.series)];
  const spacing = Math.min(14, MARGIN / names.length);
  names.forEach((name, rank) => {
    const colour = colourOf(axis, name);
    const own = data.points.map(({ values }, i) => ({ values, i, x: toX(i) + (rank - (names.length - 1) / 2) * spacing })).filter(({ i }) => axis.series[i] === name);
    let [path, pen] = ["", "M"];
    for (const { values, i, x } of own.sort((a, b) => a.x - b.x)) {
      const dots = svg("g", { fill: colour, "fill-opacity": 0.55 });
      // Runs with equal values stand side by side.
      values.forEach((value, run) => dots.append(svg("circle", { cx: x + (((run * 0.618) % 1) - 0.5) * spacing, cy: toY(value), r: 3 })));
      dots.addEventListener("click", () => choose(i));
      picture.append(dots);
      const middle = estimates[i]?.value ?? null;
      if (middle !== null) path += `${pen}${x},${toY(middle)}`;
      pen = middle === null ? "M" : "L";
    }
    picture.append(svg("path", { d: path, stroke: colour, fill: "none" }));
  });
  drawLimits(picture, data, toX, toY);
  return picture;
}

/**
 * Draws a limit across the plot if all points have it, and otherwise only at its own points.
 * @param {Element} picture
 * @param {Plot} data
 * @param {(point: number) => number} toX
 * @param {(value: number) => number} toY
 */
function drawLimits(picture, { points }, toX, toY) {
  const bounds = new Map(points.flatMap(({ limits }) => limits.map(({ text, bound }) => [text, bound])));
  for (const [text, bound] of bounds) {
    const xs = points.flatMap(({ limits }, i) => (limits.some((limit) => limit.text === text) ? [toX(i)] : []));
    const [x1, x2] = xs.length === points.length ? [LEFT, WIDTH] : [Math.min(...xs) - MARGIN / 2, Math.max(...xs) + MARGIN / 2];
    const y = toY(bound);
    picture.append(svg("line", { class: "limit", x1, x2, y1: y, y2: y }), svg("text", { class: "limit", x: (x1 + x2) / 2, y: y - 6, "text-anchor": "middle" }, `limit: ${text}`));
  }
}

/**
 * Draws the horizontal axis, and returns the position of each point.
 * @param {Element} picture
 * @param {Axis} axis
 */
function drawSettings(picture, { name, ticks, positions }) {
  const [low, high] = [Math.min(...positions), Math.max(...positions)];
  const toX = (/** @type {number} */ i) => LEFT + MARGIN + (high > low ? ((positions[i] ?? 0) - low) / (high - low) : 0.5) * (WIDTH - LEFT - 2 * MARGIN);
  let free = 0;
  for (const { tick, x: position } of ticks.map((tick, i) => ({ tick, x: toX(i) })).sort((a, b) => a.x - b.x)) {
    const halfWidth = 3.5 * tick.length;
    const x = Math.max(halfWidth, Math.min(position, WIDTH - halfWidth));
    if (x - halfWidth < free) continue;
    picture.append(svg("text", { x, y: BOTTOM + 17, "text-anchor": "middle" }, tick));
    free = x + halfWidth;
  }
  picture.append(svg("text", { x: (LEFT + WIDTH) / 2, y: HEIGHT - 3, "text-anchor": "middle" }, name));
  return toX;
}

/**
 * Counts the runs that have no value above the plot, and returns where the plot can begin.
 * @param {Element} picture
 * @param {Plot} data
 * @param {Axis} axis
 * @param {(point: number) => number} toX
 */
function drawRemarks(picture, { points }, axis, toX) {
  /** @type {{ x: number, y: number }[]} */
  const taken = [];
  points.forEach(({ remarks }, i) => {
    for (const remark of remarks) {
      const x = toX(i);
      const y = LINE_HEIGHT + Math.max(0, ...taken.filter((other) => Math.abs(other.x - x) < 110).map((other) => other.y));
      taken.push({ x, y });
      picture.append(svg("text", { x, y, "text-anchor": "middle", "font-weight": "bold", fill: colourOf(axis, axis.series[i] ?? "") }, remark));
    }
  });
  return Math.min(BOTTOM / 2, 18 + Math.max(0, ...taken.map(({ y }) => y)));
}

/**
 * Draws the vertical axis, and returns the position of a value.
 * @param {Element} picture
 * @param {Plot} data
 * @param {number} top
 */
function drawScale(picture, { name, unit, points }, top) {
  const raw = points.flatMap((point) => [...point.values, ...point.limits.map(({ bound }) => bound)]);
  const larger = LARGER_UNITS[unit];
  const { symbol, size } = larger && raw.some((value) => value >= larger.size) ? larger : { symbol: unit, size: 1 };
  const values = raw.map((value) => value / size);
  const isAvailability = name === "availability";
  const low = isAvailability ? values.reduce((a, b) => Math.min(a, b), 99.99) : 0;
  const high = isAvailability ? 100 : values.reduce((a, b) => Math.max(a, b), 0) || 1;
  const power = 10 ** Math.floor(Math.log10((high - low) / 5));
  const step = Math.max(unit ? 0 : 1, power * ([1, 2, 5].find((factor) => factor * power * 5 >= high - low) ?? 10));
  const [first, last] = [Math.floor(low / step), Math.ceil(high / step - 1e-9)];
  const toY = (/** @type {number} */ value) => BOTTOM - ((value / size / step - first) / (last - first)) * (BOTTOM - top);
  for (let tick = first; tick <= last; tick++) {
    const y = toY(tick * step * size);
    const label = `${(tick * step).toLocaleString("en")} ${symbol}`;
    picture.append(svg("line", { class: "grid", x1: LEFT, x2: WIDTH, y1: y, y2: y }), svg("text", { x: LEFT - 6, y: y + 4, "text-anchor": "end" }, label));
  }
  return toY;
}
