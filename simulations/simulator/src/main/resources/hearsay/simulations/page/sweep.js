// A sweep: each metric against the last setting, with one line for each combination of the others.

import { make, svg } from "hearsay/dom";
import { lineOf } from "hearsay/theme";

/** @typedef {{ value: number | null, low: number | null, high: number | null, cells: string[], worstRun: string }} Estimate */
/** @typedef {{ command: string }} Run */
/** @typedef {{ heading: string, estimates: Estimate[] }} Metric */

const [WIDTH, HEIGHT, LEFT, TOP, BOTTOM] = [520, 220, 56, 14, 196];
const HEADINGS = ["", "value", "95 % interval", "worst seed", "paired difference"];

/**
 * Returns the run that the page's address names, or null.
 * @param {{ runs: Run[] }} data
 */
export function openedRun({ runs }) {
  const number = new URLSearchParams(location.hash.slice(1)).get("run");
  const run = number === null ? undefined : runs[Number(number)];
  return run ? { ...run, among: { address: `run=${number}`, says: "all settings" } } : null;
}

export class Sweep {
  /**
   * @param {{ points: { settings: Record<string, string> }[], metrics: Metric[], runs: Run[] }} data
   * @param {HTMLElement} box
   */
  constructor({ points, metrics, runs }, box) {
    this.labels = [...new Set(points.map(({ settings }) => Object.entries(settings).at(-1)?.join("=") ?? ""))];
    this.metrics = metrics;
    this.runs = runs;
    this.box = box;
  }

  draw() {
    this.box.replaceChildren(make("div", { className: "plots" }, ...this.metrics.map((metric) => section(metric, this.labels, this.runs))));
  }
}

/**
 * @param {Metric} metric
 * @param {string[]} labels
 * @param {Run[]} runs
 */
function section({ heading, estimates }, labels, runs) {
  const command = make("p", { className: "hint" }, "Click a point or a seed to see its worst run.");
  const choose = (/** @type {Estimate} */ { worstRun }) => {
    const number = runs.findIndex((run) => run.command === worstRun);
    if (number >= 0) location.hash = `run=${number}`;
    else command.replaceChildren("This file does not contain that run. To see it: ", make("code", {}, worstRun));
  };
  const rows = estimates.map((estimate, i) => {
    const [label, value, interval, seed, change] = estimate.cells;
    const dot = make("span", {}, "● ");
    dot.style.color = lineOf(Math.floor(i / labels.length)).colour;
    const button = make("button", { type: "button", onclick: () => choose(estimate) }, seed);
    return make("tr", {}, make("th", { scope: "row" }, dot, label), ...[value, interval, button, change].map((cell) => make("td", {}, cell)));
  });
  const table = make("table", {}, make("tr", {}, ...HEADINGS.map((text) => make("th", { scope: "col" }, text))), ...rows);
  return make("section", { className: "spread sweep" }, make("h2", {}, heading), plot(estimates, labels, choose), table, command);
}

/**
 * @param {Estimate[]} estimates
 * @param {string[]} labels
 * @param {(estimate: Estimate) => void} choose
 */
function plot(estimates, labels, choose) {
  const top = Math.max(...estimates.map(({ value, high }) => high ?? value ?? 0)) || 1;
  const toX = (/** @type {number} */ i) => LEFT + (((i % labels.length) + 0.5) * (WIDTH - LEFT)) / labels.length;
  const toY = (/** @type {number} */ value) => BOTTOM - (Math.max(0, value) / top) * (BOTTOM - TOP);
  const picture = svg("svg", { viewBox: `0 0 ${WIDTH} ${HEIGHT}` });
  const power = 10 ** Math.floor(Math.log10(top));
  const step = top / power > 3 ? power : power / 2;
  for (let tick = 0; tick <= top; tick += step) {
    const y = toY(tick);
    picture.append(svg("line", { class: "grid", x1: LEFT, x2: WIDTH, y1: y, y2: y }), svg("text", { x: LEFT - 6, y: y + 4, "text-anchor": "end" }, tick.toLocaleString("en")));
  }
  picture.append(...labels.map((label, i) => svg("text", { x: toX(i), y: HEIGHT - 6, "text-anchor": "middle" }, label)));
  estimates.forEach((estimate, i) => {
    const { value, low, high, cells } = estimate;
    const x = toX(i);
    const stroke = lineOf(Math.floor(i / labels.length)).colour;
    if (value === null) {
      picture.append(svg("text", { x, y: TOP - 3, "text-anchor": "middle", fill: stroke }, cells[1]));
      return;
    }
    const previous = i % labels.length ? estimates[i - 1]?.value : null;
    if (typeof previous === "number") picture.append(svg("line", { x1: toX(i - 1), y1: toY(previous), x2: x, y2: toY(value), stroke }));
    const point = svg("circle", { cx: x, cy: toY(value), r: 5, fill: stroke }, svg("title", {}, `${cells[0]}: ${cells[1]}`));
    point.addEventListener("click", () => choose(estimate));
    picture.append(svg("line", { x1: x, x2: x, y1: toY(low ?? 0), y2: toY(high ?? top), stroke, "stroke-width": 2 }), point);
  });
  return picture;
}
