// The result of `check protocol`: a table of rules by server, in which each cell opens its run.

import { make } from "hearsay/dom";
import { showSteps } from "hearsay/steps";

/** @typedef {{ status: string, detail: string, command: string, steps?: object }} Cell */
/** @typedef {{ name: string, section: string, rule: string, results: Cell[] }} Rule */

export class Rules {
  /**
   * @param {{ servers: string[], rules: Rule[] }} data
   * @param {HTMLElement} box
   */
  constructor(data, box) {
    this.data = data;
    this.box = box;
  }

  draw() {
    if (this.box.hasChildNodes()) return;
    const { servers, rules } = this.data;
    const rows = rules.flatMap((rule, i) => {
      const heading = make("tr", {}, ...[rule.section, ...servers].map((text) => make("th", {}, text)));
      return [...(rule.section === rules[i - 1]?.section ? [] : [heading]), ...ruleRows(rule)];
    });
    this.box.append(make("section", {}, make("table", { className: "rules" }, ...rows)));
  }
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
    const diagram = make("div");
    content.replaceChildren(make("pre", {}, cell.detail), make("code", {}, cell.command), diagram);
    if (cell.steps) showSteps(cell.steps, diagram);
  };
  const cells = results.map((cell) => make("td", {}, make("button", { type: "button", className: cell.status, title: cell.detail, onclick: () => toggle(cell) }, cell.status.replaceAll("-", " "))));
  return [make("tr", {}, make("td", {}, rule, make("div", { className: "hint" }, name)), ...cells), opened];
}
