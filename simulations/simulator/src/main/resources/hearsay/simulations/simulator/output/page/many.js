// Many runs, in one world or several: how their figures are spread, and the way to each of them.

import { amount } from "hearsay/answer";
import { make } from "hearsay/dom";
import { Server } from "hearsay/server";
import { Spread, swatch, titleOf } from "hearsay/spread";

// What people ask first. The rest is behind a click.
const ASKED = ["failover", "time to first write", "outage", "lost acknowledged writes", "lost of what was acknowledged"];

// The run that the page's address names, null if it names none that is in this file.
export function opened(data) {
  const words = new URLSearchParams(location.hash.slice(1));
  const address = `seed=${words.get("seed")}&on=${words.get("on") ?? data.worlds[0].name}`;
  const run = words.has("seed") && data.runs[`${words.get("on") ?? data.worlds[0].name} ${words.get("seed")}`];
  const where = data.worlds.find((world) => world.name === words.get("on"))?.words;
  return run ? { ...run, which: `seed ${run.seed}${data.worlds.length > 1 && where ? `, ${where}` : ""}`, among: { address, says: `all ${data.worlds.reduce((sum, world) => sum + world.seeds.length, 0)} runs` } } : null;
}

// What stands above them all.
export function headline(data) {
  const [first] = data.worlds;
  if (data.worlds.length > 1) return { ...data, answer: data.verdict ? [data.verdict] : [], which: data.worlds.map((world) => `${world.seeds.length} × ${world.words}`).join(", ") };
  return { ...data, answer: first.answer, which: `${first.each}s ${first.seeds[0]} to ${first.seeds.at(-1)}${first.name === "virtual" ? "" : `, ${first.words}`}` };
}

export class Many {
  #data;
  #server;
  #spreads = [];
  #later = [];
  #chosen = make("div", { className: "chosen", role: "status", hidden: true });

  constructor(data, box) {
    this.#data = data;
    this.#server = data.token ? new Server(data) : null;
    const varied = data.figures.filter((figure) => !isSame(figure));
    const named = (names, figures) => names.flatMap((name) => figures.filter((figure) => figure.name === name));
    const first = [...new Set([...named(data.asked ?? [], data.figures), ...named(ASKED, varied)])];
    const rest = varied.filter((figure) => !first.includes(figure));
    box.replaceChildren(
      ...this.#answers(),
      make("p", { className: "hint" }, `A curve shows the percentage of runs below each value. ${this.#howToLook()}`),
      this.#group(first.length ? first : rest, this.#spreads),
      ...(first.length && rest.length ? [this.#more(rest)] : []),
      this.#same(),
      this.#chosen,
    );
    document.addEventListener("keydown", (event) => event.key === "Escape" && this.#leave());
  }

  draw() {
    for (const spread of this.#spreads) spread.draw();
  }

  #howToLook() {
    if (this.#server) return "Click it to see what happened in a run.";
    if (Object.keys(this.#data.runs).length === 0) return "Click it for the metrics of a run.";
    return "Click a ring to see what happened in that run; any other point on a curve shows the run's metrics.";
  }

  // Of several worlds, what each says.
  #answers() {
    if (this.#data.worlds.length < 2) return [];
    const rows = this.#data.worlds.map((world, i) => make("tr", {}, make("th", { scope: "row" }, swatch(i), world.words), make("td", {}, ...world.answer.map((sentence) => make("div", {}, sentence)))));
    return [make("table", { className: "answers" }, ...rows)];
  }

  #group(figures, into) {
    const spreads = figures.map((figure) => new Spread(figure, this.#data.worlds, this));
    into.push(...spreads);
    return make("div", { className: "plots" }, ...spreads.map((spread) => spread.box));
  }

  // Drawn when somebody looks.
  #more(figures) {
    const details = make("details", {}, make("summary", {}, `${figures.length} more metrics`), this.#group(figures, this.#later));
    details.addEventListener("toggle", () => {
      if (!details.open || this.#later.length === 0) return;
      for (const spread of this.#later) spread.draw();
      this.#spreads.push(...this.#later.splice(0));
    });
    return details;
  }

  #same() {
    const same = this.#data.figures.filter((figure) => isSame(figure) && numberOf(figure) !== 0);
    const text = same.map((figure) => `${figure.name} ${amount({ number: numberOf(figure), unit: figure.unit })}`).join(", ");
    return make("p", { className: "hint" }, text ? `The same in every run: ${text}.` : "");
  }

  canOpen(world, at) {
    const { name, seeds } = this.#data.worlds[world];
    return this.#server !== null || Object.hasOwn(this.#data.runs, `${name} ${seeds[at]}`);
  }

  pointAt(world, at) {
    for (const spread of this.#spreads) spread.mark(world, at);
  }

  async choose(world, at) {
    const { name, seeds } = this.#data.worlds[world];
    if (Object.hasOwn(this.#data.runs, `${name} ${seeds[at]}`)) location.hash = `seed=${seeds[at]}&on=${name}`;
    else if (this.#server) await this.#ask(seeds[at]);
    else this.#tell(world, at);
  }

  async #ask(seed) {
    this.#say("Rerunning that seed …");
    try {
      location.assign((await this.#server.post("/open", [["seed", seed]])).see);
    } catch (refused) {
      this.#say(refused.message);
    }
  }

  // This file has no room for the whole run: its figures, and the command that shows it.
  #tell(world, at) {
    const { seeds, again, each } = this.#data.worlds[world];
    const figures = this.#data.figures.filter((figure) => figure.numbers[world][at] !== null && !isSame(figure)).slice(0, 6);
    const command = `${again}${seeds[at]}`;
    const copy = make("button", { type: "button", onclick: () => navigator.clipboard?.writeText(command).then(() => (copy.textContent = "Copied")) }, "Copy");
    this.#say(
      make("b", {}, titleOf(this.#data.worlds[world], at)),
      `: ${figures.map((figure) => `${figure.name} ${amount({ number: figure.numbers[world][at], unit: figure.unit })}`).join(", ")}. `,
      ...(again ? ["See what happened: ", make("code", {}, command), " ", copy] : [each === "seed" ? "This report does not include the events of that run." : ""]),
    );
  }

  #say(...content) {
    this.#chosen.replaceChildren(make("span", {}, ...content), make("button", { type: "button", title: "Close (Esc)", onclick: () => this.#leave() }, "✕"));
    this.#chosen.hidden = false;
  }

  #leave() {
    this.#chosen.hidden = true;
    this.pointAt(-1, -1);
  }
}

const all = (figure) => figure.numbers.flat().filter((number) => number !== null);
const numberOf = (figure) => all(figure)[0];
const isSame = (figure) => !figure.never.some(Boolean) && all(figure).every((number) => number === numberOf(figure));
