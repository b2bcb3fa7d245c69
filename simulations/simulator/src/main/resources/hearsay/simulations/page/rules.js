// The result of `check protocol`: a table of rules by server, in which each cell opens its run.

import { make } from "hearsay/dom";
import { showSteps } from "hearsay/steps";

/** @typedef {{ status: string, label: string, outcome: string, detail: string, command: string, comparison?: { reason: string }, steps?: object }} Cell */
/** @typedef {{ name: string, section: string, rule: string, results: Cell[] }} Rule */
/** @typedef {{ source: string, harm: string, text: string, tests: string[], reason: string }} Entry */
/** @typedef {{ heading: string, entries: Entry[] }} Source */

const REASON_LINES = 3;

/** @param {Cell} cell */
const isAlarm = (cell) => cell.outcome !== "passed";

export class Rules {
  /**
   * @param {{ servers: string[], rules: Rule[], sources: Source[] }} data
   * @param {HTMLElement} box
   */
  constructor(data, box) {
    this.data = data;
    this.box = box;
  }

  /** Returns the answer's table: the tests that decide against the servers, with their reasons. */
  table() {
    const { servers, rules } = this.data;
    const rows = rules.filter(({ results }) => results.some(isAlarm)).map(({ name, rule, results }) => {
      const reasons = new Set(results.filter(isAlarm).map((cell) => (cell.comparison?.reason || cell.detail).split("\n").slice(0, REASON_LINES).join("\n")));
      return make("tr", {}, make("td", {}, rule, make("div", { className: "hint" }, name), make("pre", {}, [...reasons].join("\n"))), ...linkCells(name, rules, servers.length));
    });
    return rows.length ? make("table", { className: "decision failures" }, make("tr", {}, ...["test", ...servers].map((text) => make("th", { scope: "col" }, text))), ...rows) : "";
  }

  draw() {
    if (this.box.hasChildNodes()) return;
    const { servers, rules, sources } = this.data;
    const rows = rules.flatMap((rule, i) => {
      const heading = make("tr", {}, ...[rule.section, ...servers].map((text) => make("th", {}, text)));
      return [...(rule.section === rules[i - 1]?.section ? [] : [heading]), ...ruleRows(rule)];
    });
    if (sources.length) this.box.append(make("section", { className: "sources" }, make("h2", {}, "What the tests cover"), ...sources.map((source) => sourceTable(source, rules, servers))));
    this.box.append(make("section", {}, make("table", { className: "rules" }, ...rows)));
  }
}

/**
 * Returns the rules of a manual or the fixed bugs of a protocol, each with its tests or the reason why it has none.
 * @param {Source} source
 * @param {Rule[]} rules
 * @param {string[]} servers
 */
function sourceTable({ heading, entries }, rules, servers) {
  const rows = entries.flatMap(({ source, harm, text, tests, reason }) => {
    const hint = make("div", { className: "hint" }, harm ? `${source}, ${harm.replace("-", " ")}` : source);
    const subject = make("td", { rowSpan: Math.max(1, tests.length) }, text, hint);
    if (!tests.length) return [make("tr", {}, subject, make("td", { colSpan: servers.length + 1, className: "hint" }, reason))];
    return tests.map((name, i) => make("tr", {}, ...(i ? [] : [subject]), make("td", {}, name.replace("protocol/", "")), ...linkCells(name, rules, servers.length)));
  });
  const heads = make("tr", {}, ...["", "test, or why there is none", ...servers].map((text) => make("th", {}, text)));
  return make("details", {}, make("summary", {}, heading), make("table", { className: "source" }, heads, ...rows));
}

/**
 * Returns the results of a test, each of which leads to its run in the main table.
 * @param {string} name
 * @param {Rule[]} rules
 * @param {number} serverCount
 */
function linkCells(name, rules, serverCount) {
  const rule = rules.find((each) => each.name === name);
  if (!rule) return [make("td", { colSpan: serverCount, className: "hint" }, "not run")];
  const open = (/** @type {number} */ column) => {
    const row = document.getElementById(name);
    const button = row?.querySelectorAll("button")[column];
    if (button?.ariaExpanded !== "true") button?.click();
    row?.scrollIntoView();
  };
  return rule.results.map((cell, column) => make("td", {}, resultButton(cell, () => open(column))));
}

/**
 * @param {Cell} cell
 * @param {() => void} onclick
 */
function resultButton(cell, onclick) {
  return make("button", { type: "button", className: `${cell.status} ${isAlarm(cell) ? "alarm" : ""}`, title: cell.detail, onclick }, cell.label.toLowerCase());
}

/**
 * Returns the row of a rule, and the hidden row that shows one of its runs.
 * @param {Rule} rule
 */
function ruleRows({ name, rule, results }) {
  const content = make("td", { colSpan: results.length + 1 });
  const opened = make("tr", { hidden: true }, content);
  /** @type {Cell | undefined} */
  let shown;
  const toggle = (/** @type {Cell} */ cell) => {
    shown = shown === cell ? undefined : cell;
    opened.hidden = !shown;
    buttons.forEach((button, i) => button.setAttribute("aria-expanded", String(results[i] === shown)));
    const diagram = make("div");
    content.replaceChildren(make("pre", {}, [cell.comparison?.reason, cell.detail].filter(Boolean).join("\n")), make("code", {}, cell.command), diagram);
    if (cell.steps) showSteps(cell.steps, diagram);
  };
  const buttons = results.map((cell) => resultButton(cell, () => toggle(cell)));
  const cells = buttons.map((button) => make("td", {}, button));
  return [make("tr", { id: name }, make("td", {}, rule, make("div", { className: "hint" }, name)), ...cells), opened];
}
