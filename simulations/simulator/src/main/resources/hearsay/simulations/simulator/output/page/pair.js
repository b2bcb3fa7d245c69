// Two histories of one seed, one above the other: as it was, and with another fault from a moment on. Both show the same
// time, so that one can be read against the other.

import { FIRST, amount, details } from "hearsay/answer";
import { clock } from "hearsay/axis";
import { Charts, chartsOfClients } from "hearsay/charts";
import { make } from "hearsay/dom";
import { Lanes } from "hearsay/lanes";
import { Shards } from "hearsay/shards";
import { findingsOf, verdictOf } from "hearsay/verdict";

// A command is logged with its reply, which can take this many milliseconds.
const LONGEST_REPLY = 2000;

// Returns what is to be drawn.
export function showPair(run, before, moment) {
  document.body.classList.add("pair");
  before.branch = { at: run.branch.at, rules: run.branch.rules };
  const names = differing(run, before);
  tellParting(run, sameness(run, before, names), document.getElementById("comparison"));
  const place = document.getElementById("pair");
  place.hidden = false;
  const both = [before, run];
  const parts = [...both.flatMap((one) => showHistory(one, run, moment, place)), ...both.map((one) => showClients(one, both, moment, place))];
  const findings = document.getElementById("findings");
  findings.hidden = false;
  findings.append(allThatDiffers(run, before, names), ...both.map((one) => make("article", {}, headingOf(one, run), findingsOf(one, false), make("div", { className: "figures" }, details(one, moment)))));
  for (const id of ["cluster", "events"]) document.getElementById(id).append(make("p", { className: "hint" }, ...nameOf(run, run), ":"));
  if (!location.hash) showParting(run, moment);
  return parts;
}

const headingOf = (one, run) => make("h2", {}, ...nameOf(one, run));

// What tells one of both from the other: the faults that were added, or the rule that all nodes follow.
function nameOf(one, { branch, branch: { rules, earlier, faults } }) {
  const isOther = one.branch === branch;
  if (rules) return [`${rules[isOther ? 0 : 1].version}: ${isOther ? "has the bug" : "fixed"}`];
  if (isOther) return [earlier.length ? "Also with " : "With ", make("code", {}, faults.join("; "))];
  return earlier.length ? ["With ", make("code", {}, earlier.flatMap((point) => point.faults).join("; "))] : ["Original run"];
}

// From before the moment at which they part until clients are served again. The picture shows the added fault.
function showParting(run, moment) {
  const { branch: { at }, shards, events, end } = run;
  const over = (shards ?? []).flatMap((shard) => shard.outages).filter(([from, to]) => to >= at && from < at + 30000);
  const elected = events.filter((event) => event.word === "elected" && event.time > at && event.time < at + 30000);
  const last = Math.max(at + 5000, ...over.map(([, to]) => to), ...elected.map((event) => event.time));
  const length = last - at;
  moment.show(at - length * 0.3, Math.min(end, last + length * 0.25));
  const added = run.branch.rules ? undefined : run.faultEvents().find(({ time }) => time >= at && time <= at + LONGEST_REPLY);
  moment.goTo(added?.time ?? at);
}

// A reader who sees two pictures looks for the difference: there may be none.
function sameness(run, before, names) {
  if (run.hash === before.hash) return "Both runs are the same: the fault changed nothing.";
  return names.length === 0 ? "Clients noticed no difference in any metric." : "";
}

function tellParting(run, same, box) {
  const { at, earlier, hash, scenario, file, replay, rules, bug } = run.branch;
  if (rules) {
    box.append(
      make("p", { className: "sentences" }, make("strong", {}, bug.says), " ", make("a", { href: bug.address }, "Bug report")),
      make("p", {}, "Both versions run with the same seed and faults, and behave the same until ", make("b", {}, clock(at)), "."),
    );
    return;
  }
  const link = (keep, text) => [make("a", { href: `/?branch=${run.number}&keep=${keep}` }, text), " · "];
  const back = run.token ? [...(earlier.length ? link(earlier.length, "Undo the last fault") : []), ...link(0, "Back to the original run")] : [];
  const save = make("a", { href: `data:text/plain;charset=utf-8,${encodeURIComponent(scenario)}`, download: file }, "Save it as a scenario");
  box.append(make("p", {}, make("b", {}, same && `${same} `), "The same seed, and until ", make("b", {}, clock(at)), ` the same history (hash ${hash}). `, ...back, save));
  document.getElementById("foot").before(make("p", { id: "replay" }, "To run the saved scenario: ", make("code", {}, replay)));
}

const amountIn = (figures, name) => (figures.has(name) ? amount(figures.get(name)) : "–");
const wordsOf = (text) => text.replace(/[\d.]+/g, "");
const numbersOf = (run) => new Map((run.figures ?? []).map((figure) => [figure.name, figure]));

// The figures that are not the same in both, those first that people ask for first. Less than a millisecond is noise.
function differing(run, before) {
  const [here, there] = [numbersOf(run), numbersOf(before)];
  const isNoise = (name) => here.get(name)?.unit === "ms" && Math.abs(here.get(name).number - there.get(name)?.number) < 1 && wordsOf(amountIn(here, name)) === wordsOf(amountIn(there, name));
  const names = [...new Set([...here.keys(), ...there.keys()])].filter((name) => amountIn(here, name) !== amountIn(there, name) && !isNoise(name));
  const rank = (name) => (FIRST.includes(name) ? FIRST.indexOf(name) : FIRST.length);
  return names.sort((a, b) => rank(a) - rank(b));
}

function allThatDiffers(run, before, names) {
  const all = [before, run].map(numbersOf);
  const rows = names.map((name) => make("tr", {}, make("td", {}, name), ...all.map((figures) => make("td", { className: "number" }, amountIn(figures, name)))));
  const [first, second] = (run.branch.windows ?? []).map((millis) => clock(millis, 100));
  const measured = !first ? "" : first === second ? `Both runs are measured until ${first}. ` : `The steps end at ${first} and at ${second}, so the rates cover different times. `;
  return make(
    "div",
    { id: "differences" },
    make("h2", {}, "All differences"),
    names.length === 0
      ? make("p", { className: "hint" }, "Nothing: no metric has changed.")
      : make("table", { className: "comparison" }, make("tr", {}, make("th", {}, ""), make("th", {}, ...nameOf(before, run)), make("th", {}, ...nameOf(run, run))), ...rows),
    make("p", { className: "hint" }, `${measured}After they part, they draw different delays, so a small difference can be random.`),
  );
}

// The verdict, or what users suffered in the words of the museum, and the lanes.
function showHistory(one, run, moment, place) {
  const { rules } = run.branch;
  const verdict = rules ? make("p", { className: "says" }, rules[one === run ? 0 : 1].told) : verdictOf(one);
  const [lanes, shards] = [make("canvas", { "aria-label": "Each node over time" }), make("canvas", { "aria-label": "Each shard over time" })];
  place.append(make("article", {}, make("header", {}, headingOf(one, run), verdict), make("div", { className: "lanes-box" }, lanes), make("div", {}, shards)));
  return [new Lanes(one, moment, lanes), new Shards(one, moment, shards)];
}

// Heights can be compared: the charts of both have the same scales.
function showClients(one, both, moment, place) {
  const box = make("div");
  place.append(make("div", { className: "clients-of" }, make("header", {}, make("h3", {}, ...nameOf(one, both[1]))), box));
  const chartsOf = () => {
    const all = both.map(chartsOfClients);
    const own = all[both.indexOf(one)];
    const linesOf = (title) => all.flatMap(({ times, charts }) => (charts.find((chart) => chart.title === title)?.lines ?? []).map((line) => [times, line[2]]));
    return { times: own.times, charts: own.charts.map((chart) => ({ ...chart, scaledBy: linesOf(chart.title) })) };
  };
  return new Charts(one, moment, box, chartsOf);
}
