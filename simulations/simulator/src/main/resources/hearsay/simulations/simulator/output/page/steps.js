// The steps of a run as a sequence diagram: one row for each step, message and event.

import { clock } from "hearsay/axis";
import { make } from "hearsay/dom";

/** @typedef {{ line: number, text: string, status: string, isAction: boolean, t: number, detail: string }} StepResult */
/** @typedef {{ t: number, name: string, isFault: boolean, from: number, to: number, fields: Record<string, string> }} Occurrence */
/** @typedef {{ nodes: number[], results: StepResult[], trace: Occurrence[] }} Steps */

/** @type {Record<string, string>} */
const MARKS = { passed: "✓", failed: "✗", undecided: "?", "not-reached": "·" };

/**
 * @param {Steps} steps
 * @param {HTMLElement} box
 */
export function showSteps({ nodes, results, trace }, box) {
  const rows = [];
  const remaining = [...trace];
  const reached = results.filter((result) => result.status !== "not-reached").sort((a, b) => a.t - b.t);
  for (const result of reached) {
    // An action comes before what it causes, and an expectation after what meets it.
    const isLater = (/** @type {Occurrence} */ each) => (result.isAction || each.isFault ? each.t >= result.t : each.t > result.t);
    const count = remaining.some(isLater) ? remaining.findIndex(isLater) : remaining.length;
    rows.push(...remaining.splice(0, count).map((each) => occurrenceRow(each, nodes)), stepRow(result));
  }
  rows.push(...remaining.map((each) => occurrenceRow(each, nodes)));
  rows.push(...results.filter((result) => result.status === "not-reached").map(stepRow));
  const heads = make("div", { className: "lifelines heads" }, ...nodes.map((node) => make("b", {}, String(node))));
  const diagram = make("div", { className: "sequence" }, heads, ...rows);
  diagram.style.setProperty("--nodes", String(Math.max(1, nodes.length)));
  const hint = "Click a message or an event to see its fields. Dashed messages were held. Heartbeats without news are left out.";
  box.hidden = false;
  const failed = results.find(({ status }) => status === "failed" || status === "undecided");
  const jump = () => diagram.querySelector(".failed, .undecided")?.scrollIntoView({ block: "end" });
  const link = failed ? make("button", { type: "button", onclick: jump }, `Go to line ${failed.line}, which did not pass`) : "";
  box.replaceChildren(make("h2", {}, "Steps"), make("p", { className: "hint" }, link, " ", hint), diagram);
}

/**
 * Names an occurrence with the node that it is about, because "failed" alone would seem to be about the node of its lane.
 * @param {string} name
 * @param {Record<string, string>} fields
 * @param {boolean} isMessage
 */
function labelOf(name, fields, isMessage) {
  // In a message or a view, "master" is only one of many fields.
  const subjects = isMessage || name === "view" ? ["about"] : ["about", "candidate", "leader", "master"];
  const subject = subjects.map((field) => fields[field]).find(Boolean);
  return subject || fields["news"] ? `${name}: ${subject ?? fields["news"]}` : name;
}

/** @param {StepResult} result */
function stepRow({ line, text, status, detail }) {
  const row = make("div", { className: `step ${status}`, title: detail }, `${MARKS[status]} line ${line}: `, make("code", {}, text));
  if (status !== "passed" && detail) row.append(make("pre", {}, detail));
  return row;
}

/**
 * @param {Occurrence} occurrence
 * @param {number[]} nodes
 */
function occurrenceRow({ t, name, from, to, fields }, nodes) {
  const start = nodes.indexOf(from);
  const end = to ? nodes.indexOf(to) : start;
  const direction = end > start ? "rightward" : "leftward";
  const shape = to ? `message ${direction} ${fields["held"] === "yes" ? "held" : ""}` : "happening";
  const label = make("span", { className: shape }, labelOf(name, fields, to !== 0));
  // Each node has two columns, with its lifeline between them.
  label.style.gridColumn = to ? `${2 * Math.min(start, end) + 2} / ${2 * Math.max(start, end) + 2}` : `${2 * start + 1} / span 2`;
  const heading = to ? `${name} from ${from} to ${to}` : `${name} on ${from}`;
  const lines = Object.entries(fields).map(([field, value]) => `${field} = ${value}`);
  const summary = make("summary", { className: "lifelines", title: heading }, make("time", {}, clock(t)), label);
  return make("details", {}, summary, make("pre", {}, [heading, ...lines].join("\n")));
}
