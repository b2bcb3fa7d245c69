// What each node believes of each other, and about what they do not agree.

import { explained, make, put } from "hearsay/dom";
import { whenStill } from "hearsay/moment";
import { UNSEEN, WORLD } from "hearsay/run";

// With more nodes than these a table of all pairs helps no reader.
const MOST_IN_TABLE = 16;
const MOST_DISPUTES = 14;

const IN_CLUSTER = { ok: ["·", "answers"], pfail: ["?", "is suspected (PFAIL)"], fail: ["✕", "has failed (FAIL)"] };
const UNDER_SENTINELS = { ok: ["·", "answers"], pfail: ["?", "is down for it (SDOWN)"], fail: ["✕", "is down for a quorum (ODOWN)"] };

export class Beliefs {
  #run;
  #moment;
  #table = make("table", { className: "views" });
  #disputes = make("ul");
  #shown = "";
  #said = null;
  #health;

  // For whom the table was made, and its parts.
  #built = "";
  #rows = [];

  constructor(run, moment, box) {
    this.#run = run;
    this.#moment = moment;
    this.#health = run.nodes.some(({ kind }) => kind === "sentinel") ? UNDER_SENTINELS : IN_CLUSTER;
    box.append(
      make("h2", {}, "Each node's view"),
      make("p", { className: "hint" }, ...explained(`Each row is one node's own view: ? the other node ${this.#health.pfail[1]}, ✕ it ${this.#health.fail[1]}. A view changes only when a message arrives or a timeout expires.`)),
      this.#table,
      make("h3", {}, "They disagree about"),
      this.#disputes,
    );
    const draw = whenStill(run, () => this.draw());
    moment.whenChanged((changed) => {
      if (changed.has("time") || changed.has("eyes")) draw();
    });
  }

  draw() {
    const { time, eyes } = this.#moment;
    const key = `${eyes} ${this.#run.changesUpTo(time)}`;
    if (key === this.#shown) return;
    this.#shown = key;
    const believers = this.#run.nodes.filter(({ number }) => this.#run.believes(number));
    const conditions = believers.map(({ number }) => this.#run.selfAt(number, time)?.condition);
    this.#table.hidden = believers.length > MOST_IN_TABLE;
    if (!this.#table.hidden) this.#drawTable(believers, conditions, time, eyes);
    this.#drawDisputes(believers.filter((_, i) => conditions[i] === "up").map(({ number }) => number), time);
  }

  #drawTable(believers, conditions, time, eyes) {
    const views = believers.map(({ number }) => this.#run.nodes.map((about) => this.#run.beliefAt(number, about.number, time)));
    const subjects = this.#run.nodes.filter(({ number }) => views.some((row) => row[number]));
    const key = [believers, subjects].map((nodes) => nodes.map(({ name }) => name).join()).join(" ");
    if (key !== this.#built) this.#build(believers, subjects);
    this.#built = key;
    believers.forEach(({ name, number }, i) => {
      const { row, label, cells } = this.#rows[i];
      const isOff = conditions[i] !== "up";
      put(row, "className", `${number === eyes ? "eyes" : ""} ${isOff ? "off" : ""}`);
      put(label, "textContent", isOff ? `${name} (${UNSEEN[conditions[i]] ?? conditions[i]})` : name);
      subjects.forEach((about, at) => this.#drawCell(cells[at], number, about, views[i][about.number]));
    });
  }

  #build(believers, subjects) {
    const head = make("tr", {}, make("th", {}, ""), ...subjects.map(({ name }) => make("th", { scope: "col" }, name)));
    this.#rows = believers.map(({ name, number }) => {
      const label = make("button", { type: "button", title: `Show the view of ${name}`, onclick: () => this.#moment.see(number) });
      const cells = subjects.map(() => ({ box: make("td") }));
      return { row: make("tr", {}, make("th", { scope: "row" }, label), ...cells.map(({ box }) => box)), label, cells };
    });
    this.#table.replaceChildren(make("thead", {}, head), make("tbody", {}, ...this.#rows.map(({ row }) => row)));
  }

  // Most of them are as they were in the frame before.
  #drawCell(cell, who, about, belief) {
    if (cell.belief === belief) return;
    cell.belief = belief;
    const name = this.#run.nameOf(who);
    const [sign, words] = belief ? this.#health[belief.health] : ["", ""];
    if (who === about.number) Object.assign(cell.box, { className: "self", title: `${about.name} itself` });
    else if (!belief) Object.assign(cell.box, { className: "", textContent: "", title: `${name} does not know ${about.name}` });
    else Object.assign(cell.box, { className: belief.health, textContent: sign, title: `${name}: ${about.name} ${words}; ${this.#place(belief)}` });
  }

  #place(belief) {
    if (belief.role === "replica") return `is a replica of ${belief.master === WORLD ? "a node that it does not know" : this.#run.nameOf(belief.master)}`;
    return belief.slots ? `is the master of slots ${shortened(belief.slots)}` : "is a master without slots";
  }

  #drawDisputes(believers, time) {
    const lines = [];
    const disputed = this.#run.disputed();
    for (const about of this.#run.nodes) {
      if (!disputed.has(about.number)) continue;
      const parties = new Map();
      for (const who of believers) {
        const belief = this.#run.beliefAt(who, about.number, time);
        if (belief && !parties.has(belief)) parties.set(belief, []);
        parties.get(belief)?.push(who);
      }
      if (parties.size < 2) continue;
      this.#dispute(about, parties, (belief) => this.#health[belief.health][1], (who) => who !== about.number, lines);
      this.#dispute(about, parties, (belief) => this.#place(belief), () => true, lines);
    }
    const nothing = believers.length ? "Nothing: all nodes that answer have the same view." : "No node with a view answers.";
    const text = lines.map((line) => line.flat().join("")).join("\n") || nothing;
    if (text === this.#said) return;
    this.#said = text;
    const shown = lines.slice(0, MOST_DISPUTES).map(([name, claims]) => make("li", {}, make("b", {}, name), ...claims.flatMap(([claim, who], i) => [i ? "; " : " ", ...explained(claim), make("i", {}, ` (${who})`)])));
    if (lines.length > shown.length) shown.push(make("li", {}, `… and ${lines.length - shown.length} more`));
    if (shown.length === 0) shown.push(make("li", { className: "hint" }, nothing));
    this.#disputes.replaceChildren(...shown);
  }

  // One line for each thing that some hold for true and others do not. Those who believe the same are together.
  #dispute(about, parties, says, counts, lines) {
    const claimed = new Map();
    for (const [belief, who] of parties) {
      const counted = who.filter(counts);
      if (counted.length === 0) continue;
      const claim = says(belief);
      claimed.set(claim, [...(claimed.get(claim) ?? []), ...counted]);
    }
    if (claimed.size < 2) return;
    const claims = [...claimed].sort((a, b) => b[1].length - a[1].length);
    lines.push([about.name, claims.map(([claim, who]) => [claim, this.#named(who)])]);
  }

  #named(who) {
    const names = who.slice(0, 4).map((number) => this.#run.nameOf(number));
    return who.length > 4 ? `${names.join(", ")} and ${who.length - 4} more` : names.join(", ");
  }
}

function shortened(slots) {
  const ranges = slots.split(" ");
  return ranges.length > 3 ? `${ranges.slice(0, 3).join(", ")} …` : ranges.join(", ");
}
