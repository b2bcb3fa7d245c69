// Two histories of one seed, side by side: as it was, and with another fault from a moment on. Both show the same
// time, so that one can be read against the other.

import { FIRST, amount, details } from "hearsay/answer";
import { clock, toX, widthOf } from "hearsay/axis";
import { Charts, chartsOfClients } from "hearsay/charts";
import { make } from "hearsay/dom";
import { Lanes } from "hearsay/lanes";
import { Shards } from "hearsay/shards";

const MOST_FIGURES = 5;

// Returns what is to be drawn.
export function showPair(run, before, moment) {
  document.body.classList.add("pair");
  before.branch = { at: run.branch.at, rules: run.branch.rules };
  const names = differing(run, before);
  tellParting(run, sameness(run, before, names), document.getElementById("comparison"));
  const place = document.getElementById("pair");
  place.hidden = false;
  const both = [
    new History(before, run, names, moment, make("h2", {}, ...nameOf(before, run)), place),
    new History(run, before, names, moment, make("h2", {}, ...nameOf(run, run)), place),
  ];
  document.querySelector("main").append(allThatDiffers(run, before, names));
  for (const id of ["cluster", "events"]) document.getElementById(id).append(make("p", { className: "hint" }, ...nameOf(run, run), ":"));
  if (!location.hash) showParting(run, moment);
  return both;
}

// What tells one of both from the other: a fault that came, or the rule that all nodes follow.
function nameOf(one, { branch, branch: { rules } }) {
  const isOther = one.branch === branch;
  if (rules) return [`${rules[isOther ? 0 : 1].version}: ${isOther ? "has the bug" : "fixed"}`];
  return isOther ? ["With ", make("code", {}, branch.faults.join("; "))] : ["Original run"];
}

// From before the moment at which they part until clients are served again.
function showParting({ branch: { at }, shards, events, end }, moment) {
  const over = (shards ?? []).flatMap((shard) => shard.outages).filter(([from]) => from >= at && from < at + 30000);
  const elected = events.filter((event) => event.word === "elected" && event.time > at && event.time < at + 30000);
  const last = Math.max(at + 5000, ...over.map(([, to]) => to), ...elected.map((event) => event.time));
  const length = last - at;
  moment.show(at - length * 0.3, Math.min(end, last + length * 0.25));
  moment.goTo(at);
}

// A reader who sees two pictures looks for the difference: there may be none.
function sameness(run, before, names) {
  if (run.hash === before.hash) return "Both runs are the same: the fault changed nothing.";
  return names.length === 0 ? "Clients noticed no difference: all metrics are the same." : "";
}

function tellParting(run, same, box) {
  const { at, faults, hash, scenario, rules, bug } = run.branch;
  if (rules) {
    box.append(
      make("p", { className: "sentences" }, make("strong", {}, bug.says), " ", make("a", { href: bug.address }, "Bug report")),
      make("p", {}, "Both versions run with the same seed and faults, and behave the same until ", make("b", {}, clock(at)), "."),
    );
    return;
  }
  if (same) box.append(make("p", { className: "sentences" }, make("strong", {}, same)));
  const file = make("a", { href: `data:text/plain;charset=utf-8,${encodeURIComponent(scenario)}`, download: "what-if.conf" }, "Save it as a scenario");
  box.append(
    make("p", {}, "The same seed, and until ", make("b", {}, clock(at)), ` the same history${hash ? ` (hash ${hash})` : ""}. From then on also `, make("code", {}, faults.join("; ")), "."),
    make("p", {}, ...(run.token ? [make("a", { href: `/${location.hash}` }, "Back to the original run"), " · "] : []), file, ", and run it again: ", make("code", {}, "./hearsay replay what-if.conf")),
  );
}

const amountIn = (figures, name) => (figures.has(name) ? amount(figures.get(name)) : "–");
const numbersOf = (run) => new Map((run.figures ?? []).map((figure) => [figure.name, figure]));

// The figures that are not the same in both, those first that people ask for first.
function differing(run, before) {
  const [here, there] = [numbersOf(run), numbersOf(before)];
  const names = [...new Set([...here.keys(), ...there.keys()])].filter((name) => here.get(name)?.number !== there.get(name)?.number);
  const rank = (name) => (FIRST.includes(name) ? FIRST.indexOf(name) : FIRST.length);
  return names.sort((a, b) => rank(a) - rank(b));
}

function allThatDiffers(run, before, names) {
  const all = [before, run].map(numbersOf);
  const rows = names.map((name) => make("tr", {}, make("td", {}, name), ...all.map((figures) => make("td", { className: "number" }, amountIn(figures, name)))));
  return make(
    "section",
    { id: "differences" },
    make("h2", {}, "All differences"),
    names.length === 0
      ? make("p", { className: "hint" }, "Nothing: no metric has changed.")
      : make("table", { className: "comparison" }, make("tr", {}, make("th", {}, ""), make("th", {}, ...nameOf(before, run)), make("th", {}, ...nameOf(run, run))), ...rows),
  );
}

// What users suffered, in the words of the museum; otherwise what came of the run.
function toldOf({ branch: { rules }, original, answer, overall }) {
  return rules ? rules[original ? 0 : 1].told : (answer ?? []).filter((sentence) => !overall?.details.includes(sentence)).join(" ");
}

// Heights can be compared: the scales of both reach equally far.
function chartsBeside(run, { clients }) {
  const all = chartsOfClients(run);
  const most = (counts, { min, max }) => {
    const at = (time) => Math.max(0, Math.floor((time - clients.from) / clients.every));
    return counts.slice(at(min), at(max) + 1).reduce((a, b) => Math.max(a, b ?? 0), 0);
  };
  const [operations, latency] = all.charts;
  if (operations) operations.atLeast = (shown) => (most(clients.done, shown) * 1000) / clients.every;
  if (latency) latency.atLeast = (shown) => most(clients.longest, shown);
  return all;
}

// One of the two, with its own pictures over time.
class History {
  #run;
  #moment;
  #parts;
  #pictures;
  #cursor = make("div", { className: "cursor", "aria-hidden": "true" });

  constructor(run, other, names, moment, heading, place) {
    this.#run = run;
    this.#moment = moment;
    const [mine, others] = [numbersOf(run), numbersOf(other)];
    const chips = names
      .filter((name) => FIRST.includes(name) && amountIn(mine, name) !== amountIn(others, name))
      .slice(0, MOST_FIGURES)
      .map((name) => make("span", { className: "chip" }, make("b", {}, amountIn(mine, name)), ` ${name}`));
    const [lanes, shards, charts] = [make("canvas", { "aria-label": "Each node over time" }), make("canvas", { "aria-label": "Each shard over time" }), make("div")];
    this.#pictures = make("div", { className: "lanes-box" }, lanes);
    const article = make(
      "article",
      {},
      heading,
      make("p", { className: "says" }, toldOf(run)),
      make("div", { className: "figures" }, ...chips),
      this.#pictures,
      make("div", {}, shards),
      charts,
      make("div", { className: "figures" }, details(run, moment)),
      this.#cursor,
    );
    place.append(article);
    this.#parts = [new Lanes(run, moment, lanes), new Shards(run, moment, shards), new Charts(run, moment, charts, () => chartsBeside(run, other))];
    moment.whenChanged(() => this.#drawCursor());
  }

  draw() {
    for (const part of this.#parts) part.draw();
    this.#drawCursor();
  }

  #drawCursor() {
    const { time, from, to } = this.#moment;
    this.#cursor.hidden = time < from || time > to;
    this.#cursor.style.transform = `translateX(${toX(time, from, to, widthOf(this.#pictures))}px)`;
  }
}
