// A sweep: the decision, and then every run of each metric against the last setting.

import { make } from "hearsay/dom";
import { colourOf, plot } from "hearsay/sweepplot";
import { rowOf } from "hearsay/verdict";

/** @typedef {import("hearsay/sweepplot").Axis} Axis */
/** @typedef {import("hearsay/sweepplot").Plot} Plot */
/** @typedef {{ value: number | null, cells: string[], worstRun: string }} Estimate */
/** @typedef {{ command: string }} Run */
/** @typedef {{ name: string, heading: string, estimates: Estimate[] }} Metric */
/** @typedef {{ rows: { worst: string, worstRun: string }[] }} Decision */
/** @typedef {import("hearsay/verdict").Answer} Answer */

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
   * @param {{ overall: Answer, decision: Decision, axis: Axis, plots: Plot[], metrics: Metric[], runs: Run[] }} data
   * @param {HTMLElement} box
   */
  constructor(data, box) {
    this.data = data;
    this.box = box;
    this.hint = make("p", { className: "hint" }, "Each dot is one run. Lines join the medians of times, and the means of other metrics. Click a dot or a seed to see the worst run.");
  }

  draw() {
    const { axis, plots } = this.data;
    this.box.replaceChildren(legend(axis), make("div", { className: "sweep-plots" }, ...plots.map((each) => this.section(each))), this.hint);
  }

  /** Returns the answer's table, in which each setting leads to its worst run. */
  table() {
    const [headings = [], ...settings] = this.data.overall.table;
    const rows = settings.map(rowOf);
    this.data.decision.rows.forEach(({ worst, worstRun }, i) => rows[i]?.append(make("td", {}, this.button(worst, worstRun))));
    const titles = [...headings.map(({ text }) => text), "worst run"];
    for (const { cells } of rows) for (const cell of cells) cell.dataset["heading"] = titles[cell.cellIndex];
    return make("table", { className: "decision settings" }, headingRow(titles), ...rows);
  }

  /** @param {Plot} data */
  section(data) {
    const { heading, estimates } = this.data.metrics.find(({ name }) => name === data.name) ?? { heading: "", estimates: [] };
    const rows = estimates.map(({ cells: [label, value, interval, seed = "", change], worstRun }) =>
      make("tr", {}, make("th", { scope: "row" }, label), ...[value, interval, this.button(seed, worstRun), change].map((cell) => make("td", {}, cell))),
    );
    const picture = plot(data, this.data.axis, estimates, (i) => this.open(estimates[i]?.worstRun ?? ""));
    const table = make("details", {}, make("summary", {}, `Table of the ${heading}`), make("table", {}, headingRow(HEADINGS), ...rows));
    return make("section", { className: "spread sweep" }, make("h2", {}, data.name), picture, table);
  }

  /**
   * @param {string} text
   * @param {string} command
   */
  button(text, command) {
    return make("button", { type: "button", onclick: () => this.open(command) }, text);
  }

  /** @param {string} command */
  open(command) {
    const number = this.data.runs.findIndex((run) => run.command === command);
    if (number >= 0) {
      location.hash = `run=${number}`;
      return;
    }
    this.hint.replaceChildren("This file does not contain that run. To see it: ", make("code", {}, command));
    this.hint.scrollIntoView();
  }
}

/** @param {string[]} headings */
function headingRow(headings) {
  return make("tr", {}, ...headings.map((text) => make("th", { scope: "col" }, text)));
}

/** @param {Axis} axis */
function legend(axis) {
  const entries = [...new Set(axis.series)].filter(Boolean).map((name) => {
    const entry = make("span", {}, `● ${name}`);
    entry.style.color = colourOf(axis, name);
    return entry;
  });
  return make("div", { className: "sweep-legend" }, ...entries);
}
