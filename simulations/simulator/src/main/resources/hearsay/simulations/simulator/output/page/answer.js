// The answer first: what came of the run in some sentences, then the figures that say something.

import { clock } from "hearsay/axis";
import { make } from "hearsay/dom";
import { detailsOf, findingsOf, verdictOf } from "hearsay/verdict";

// The figures that a reader asks for first, if they are not zero.
export const FIRST = ["failover", "outage", "lost acknowledged writes", "refused operations", "operations without answer", "latency median", "latency p99", "MOVED replies", "ASK replies", "TRYAGAIN replies"];

const VERDICTS = { held: "held", violated: "VIOLATED", unknown: "unknown", "not exercised": "not exercised", "not observable": "not observable" };

// Logs and live clusters have no verdict, only sentences. All else comes after the picture.
export function showAnswer(run, box, toggleTheme, table) {
  const which = run.which ?? [run.group?.setting, run.seed && `seed ${run.seed}`].filter(Boolean).join(", ");
  box.replaceChildren(
    make("div", { className: "title" }, make("h1", {}, run.title), !run.overall && run.result && run.result.outcome !== "passed" ? make("span", { className: "chip bad outcome" }, make("b", {}, run.result.outcome)) : "", make("span", { className: "hint" }, which), run.among ? make("a", { href: "#" }, run.among.says) : "", make("button", { type: "button", className: "theme", title: "Dark or light theme", onclick: toggleTheme }, "◐")),
    make("p", { className: "about" }, run.about ?? ""),
    run.overall ? verdictOf(run, table) : make("p", { className: "sentences" }, ...sentencesOf(run).slice(0, run.logStart ? 1 : undefined)),
  );
}

const sentencesOf = (run) => (run.answer ?? []).map((sentence, i) => make(i ? "span" : "strong", {}, `${sentence} `));

export function showFindings(run, moment, box) {
  if (run.original) return;
  const cited = run.logStart ? sentencesOf(run).slice(1) : [];
  const parts = [run.overall && findingsOf(run, Boolean(moment)), cited.length > 0 && make("p", { className: "cited" }, ...cited), figures(run, moment)].filter(Boolean);
  box.replaceChildren(...parts);
  box.hidden = parts.length === 0;
}

function figures(run, moment) {
  const all = run.figures ?? [];
  const failed = (run.invariants ?? []).filter((invariant) => ["violated", "unknown"].includes(invariant.verdict));
  const chips = failed.length
    ? failed.map((invariant) => make("button", { type: "button", className: "chip bad", title: invariant.text ?? "", onclick: () => invariant.t !== undefined && moment.goTo(invariant.t) }, make("b", {}, VERDICTS[invariant.verdict]), ` ${invariant.name}`))
    : run.result
      ? [make("span", { className: "chip" }, run.result.counts)]
      : [];
  if (all.length === 0) return "";
  return make("div", { className: "figures" }, ...chips, details(run, moment));
}

// The same format as Unit.format in Java. A figure that is a range brings its own text.
export function amount({ number, unit, text }) {
  if (text) return text;
  if (number === Infinity) return "never";
  if (unit === "ms") return number >= 999.5 ? `${(Math.round(number / 100) / 10).toFixed(1)} s` : `${number.toFixed(number >= 9.95 || Number.isInteger(number) ? 0 : 1)} ms`;
  if (unit === "MB") return size(number * 1024 * 1024, ["B", "KB", "MB", "GB", "TB"]);
  if (unit === "%" && number > 90 && number <= 100) return `${+(100 - (100 - number).toPrecision(2)).toFixed(10)} %`;
  const rounded = number >= 100 ? Math.round(number).toLocaleString("en") : String(+number.toPrecision(number < 10 ? 2 : 3));
  return unit ? `${rounded} ${unit}` : rounded;
}

function size(value, [unit, ...larger]) {
  if (value >= 1023.5 && larger.length) return size(value / 1024, larger);
  return `${value.toFixed(unit !== "B" && value < 9.95 ? 1 : 0)} ${unit}`;
}

export function details(run, moment) {
  const figureRows = (run.figures ?? []).map((figure) => make("tr", {}, make("td", {}, figure.name), make("td", { className: "number" }, amount(figure)), make("td", { className: "hint" }, figure.remark ?? "")));
  const invariantRows = (run.invariants ?? []).map((invariant) => {
    const when = invariant.t === undefined ? "" : make("button", { type: "button", onclick: () => moment.goTo(invariant.t) }, `at ${clock(invariant.t)}, ${invariant.subject}`);
    const text = invariant.text ? make("pre", {}, invariant.text) : "";
    return make("tr", { className: invariant.verdict }, make("td", {}, VERDICTS[invariant.verdict]), make("td", {}, make("b", {}, invariant.name), make("div", {}, invariant.says), text, when));
  });
  const faultRows = (run.result?.faults ?? []).map((fault) => make("tr", {}, make("td", {}, fault.fault), make("td", { className: "number" }, `hits: ${fault.hits}`), make("td", { className: "hint" }, fault.whyNoEffect)));
  return make(
    "details",
    {},
    make("summary", {}, "All metrics and invariants"),
    make("div", { className: "tables" }, make("table", {}, ...figureRows, ...faultRows), make("table", {}, ...invariantRows)),
  );
}

export function showFoot(run, box) {
  const command = make("code", {}, run.command ?? "");
  const copy = make("button", { type: "button", onclick: () => navigator.clipboard?.writeText(run.command).then(() => (copy.textContent = "Copied")) }, "Copy");
  const keys = ["many", "curves", "rules", "sweep"].includes(run.kind) ? "" : "Keys: space plays, ← → go from event to event, + − zoom, 0 shows all, Esc leaves a node's view.";
  box.replaceChildren(
    run.overall ? detailsOf(run.overall) : "",
    make("p", {}, "To reproduce: ", command, " ", copy, run.hash ? ` (hash ${run.hash})` : ""),
    make("p", { className: "hint" }, `${run.made ?? ""}. ${keys}`),
  );
}
