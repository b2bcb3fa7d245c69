// An answer in the terminal's order: the verdict, the limits, what happened, what the clients saw, what helps, and the warnings.

import { make } from "hearsay/dom";

/** @typedef {{ text: string, tone: string }} Cell */
/** @typedef {{ tone: string, label: string, reason: string, table: Cell[][], timeline?: string[], happened: string[], clients: string[], advice: string[], warnings: string[], differences: string[], details: string[] }} Answer */
/** @typedef {{ name: string, verdict: string, says: string, text?: string }} Invariant */

/** @type {WeakMap<Answer, HTMLElement>} */
const WARNINGS = new WeakMap();

/** @typedef {{ count: number, setting: string, tone: string, label: string, reason: string }} Group */

/**
 * @param {{ overall: Answer, group?: Group }} data a group is the runs of which this is one
 * @param {Node | string} table replaces the table of limits on a page that has a richer one
 */
export function verdictOf({ overall, group }, table = limitsOf(overall)) {
  const ofGroup = group?.label && group.count > 1 ? make("p", { className: `group ${group.tone}` }, `All ${group.count} runs${group.setting && ` with ${group.setting}`}: `, make("strong", {}, `${group.label}: `), group.reason) : "";
  return make("div", { className: "overall" }, headline(overall), ofGroup, table);
}

/**
 * @param {{ overall: Answer, invariants?: Invariant[] }} data
 * @param {boolean} opensTimeline
 */
export function findingsOf({ overall, invariants = [] }, opensTimeline) {
  const warnings = make("div", { className: "warnings" }, ...paragraphs(overall.warnings));
  WARNINGS.set(overall, warnings);
  const violations = invariants.filter((invariant) => invariant.verdict === "violated" && invariant.name !== "steps").map((invariant) => `Violation of ${invariant.name}: ${(invariant.text ?? invariant.says).split("\n")[0]}`);
  const findings = make("div", { className: "findings" }, ...section("What happened", [...violations, ...overall.happened], timelineOf(overall, opensTimeline)), ...section("What the clients saw", overall.clients));
  const advice = make("div", { className: "advice" }, ...paragraphs(overall.advice));
  return make("div", { className: "overall" }, findings, advice, warnings);
}

/**
 * Returns the sentences that the terminal prints only with --all.
 * @param {Answer} answer
 */
export function detailsOf({ differences, details }) {
  return make("div", { className: "findings assumptions" }, ...section("Details and assumptions", [...differences, ...details]));
}

/** @param {Cell[]} cells */
export function rowOf(cells) {
  return make("tr", {}, ...cells.map(({ text, tone }, i) => (i ? make("td", { className: tone }, text) : make("th", { scope: "row" }, text))));
}

/**
 * The warnings are below the picture, so the headline counts them.
 * @param {Answer} answer
 */
function headline(answer) {
  const { tone, label, reason } = answer;
  const count = answer.warnings.length;
  const link = count ? make("button", { type: "button", onclick: () => WARNINGS.get(answer)?.scrollIntoView({ block: "nearest" }) }, count === 1 ? "1 warning" : `${count} warnings`) : "";
  return make("div", { className: `headline ${tone}` }, make("p", {}, make("strong", {}, label && `${label}: `), reason), link);
}

/**
 * @param {Answer} answer
 * @returns {Node | string}
 */
function limitsOf({ table }) {
  return table.length ? make("table", { className: "decision" }, ...table.map(rowOf)) : "";
}

/**
 * @param {Answer} answer
 * @param {boolean} open
 * @returns {Node[]}
 */
function timelineOf({ timeline = [] }, open) {
  return timeline.length ? [make("details", { className: "course", open }, make("summary", {}, "The timeline"), make("pre", {}, timeline.join("\n")))] : [];
}

/**
 * @param {string} heading
 * @param {string[]} sentences
 * @param {Node[]} extras
 */
function section(heading, sentences, extras = []) {
  return sentences.length || extras.length ? [make("section", {}, make("h3", {}, heading), ...paragraphs(sentences), ...extras)] : [];
}

/** @param {string[]} sentences */
function paragraphs(sentences) {
  return sentences.map((sentence) => make("p", {}, sentence));
}
