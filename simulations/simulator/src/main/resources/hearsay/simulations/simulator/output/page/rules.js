// The result of `check protocol`: a table of rules by server, in which each cell opens its run.

import { make } from "hearsay/dom";
import { showSteps } from "hearsay/steps";

/** @typedef {{ status: string, label: string, outcome: string, detail: string, command: string, comparison?: { reason: string }, evidence?: { text: string }, diagram?: string }} Cell */
/** @typedef {{ name: string, section: string, rule: string, results: Cell[] }} Rule */
/** @typedef {{ source: string, harm: string, text: string, tests: string[], reason: string }} Entry */
/** @typedef {{ heading: string, entries: Entry[] }} Source */

const REASON_LINES = 3;

/** @param {Cell} cell */
const isAlarm = (cell) => cell.outcome !== "passed";

/** @param {Cell} cell */
const isNotable = (cell) => !["passed", "not applicable"].includes(cell.label);

export class Rules {
  /**
   * @param {{ servers: string[], rules: Rule[], sources: Source[] }} data
   * @param {HTMLElement} box
   */
  constructor(data, box) {
    this.data = data;
    this.box = box;
    /** @type {{ heading: HTMLElement, tests: { body: HTMLElement, text: string }[] }[]} */
    this.groups = [];
  }

  /** Returns the answer's part: the filter, and the tests that decide against the servers. */
  table() {
    const { rules } = this.data;
    const alarms = rules.filter(({ results }) => results.some(isAlarm));
    const failed = alarms.filter(({ results }) => results.some((cell) => cell.outcome === "violated"));
    const rows = [...this.group("failed", failed), ...this.group("undecided", alarms.filter((rule) => !failed.includes(rule)))];
    const count = make("span", { className: "hint", role: "status" });
    const input = make("input", { type: "search", placeholder: "Filter by name, rule or result", ariaLabel: "Filter the tests" });
    input.oninput = () => (count.textContent = `${this.filter(input.value)} of ${rules.length} tests`);
    return make("div", {}, make("p", { className: "test-filter" }, input, count), rows.length ? make("table", { className: "rules" }, ...rows) : "");
  }

  draw() {
    if (this.box.hasChildNodes()) return;
    const { servers, rules, sources } = this.data;
    const others = rules.filter(({ results }) => !results.some(isAlarm));
    const notable = others.filter(({ results }) => results.some(isNotable));
    const plain = others.filter((rule) => !notable.includes(rule));
    const rows = this.group("known failures and changes", notable);
    for (const section of new Set(plain.map((rule) => rule.section))) rows.push(...this.group(section, plain.filter((rule) => rule.section === section)));
    if (sources.length) this.box.append(make("section", { className: "sources" }, make("h2", {}, "What the tests cover"), ...sources.map((source) => sourceTable(source, rules, servers))));
    this.box.append(make("section", { hidden: !rows.length }, make("table", { className: "rules" }, ...rows)));
  }

  /**
   * Returns a heading and its tests, and registers them with the filter.
   * @param {string} title
   * @param {Rule[]} rules
   */
  group(title, rules) {
    if (!rules.length) return [];
    const heading = make("tbody", {}, make("tr", {}, ...[title, ...this.data.servers].map((text) => make("th", { scope: "col" }, text))));
    const tests = rules.map((rule) => ({ body: ruleBody(rule), text: [rule.name, rule.rule, ...rule.results.map((cell) => cell.label)].join(" ").toLowerCase() }));
    this.groups.push({ heading, tests });
    return [heading, ...tests.map(({ body }) => body)];
  }

  /**
   * Shows only the tests that have all words of a query, and returns their number.
   * @param {string} query
   */
  filter(query) {
    const words = query.toLowerCase().split(/\s+/);
    for (const { heading, tests } of this.groups) {
      for (const { body, text } of tests) body.hidden = !words.every((word) => text.includes(word));
      heading.hidden = tests.every(({ body }) => body.hidden);
    }
    return this.groups.flatMap(({ tests }) => tests).filter(({ body }) => !body.hidden).length;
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
    if (row) row.hidden = false;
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
function ruleBody({ name, rule, results }) {
  const content = make("td", { colSpan: results.length + 1 });
  const opened = make("tr", { hidden: true }, content);
  /** @type {Cell | undefined} */
  let shown;
  const toggle = async (/** @type {Cell} */ cell) => {
    shown = shown === cell ? undefined : cell;
    opened.hidden = !shown;
    buttons.forEach((button, i) => button.setAttribute("aria-expanded", String(results[i] === shown)));
    const diagram = make("div");
    content.replaceChildren(make("pre", {}, [cell.comparison?.reason, cell.detail, cell.evidence?.text].filter(Boolean).join("\n")), make("code", {}, cell.command), diagram);
    if (cell.diagram) showSteps(/** @type {import("hearsay/steps").Steps} */ (await unpack(cell.diagram)), diagram);
  };
  const buttons = results.map((cell) => resultButton(cell, () => toggle(cell)));
  const cells = buttons.map((button) => make("td", {}, button));
  const reasons = new Set(results.filter(isAlarm).map((cell) => (cell.comparison?.reason || cell.detail).split("\n").slice(0, REASON_LINES).join("\n")));
  const subject = make("td", {}, rule, make("div", { className: "hint" }, name), reasons.size ? make("pre", {}, [...reasons].join("\n")) : "");
  return make("tbody", { id: name }, make("tr", {}, subject, ...cells), opened);
}

/**
 * Reads the result of StepsData.packed.
 * @param {string} base64
 * @returns {Promise<object>}
 */
function unpack(base64) {
  const bytes = Uint8Array.from(atob(base64), (character) => character.charCodeAt(0));
  return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip"))).json();
}
