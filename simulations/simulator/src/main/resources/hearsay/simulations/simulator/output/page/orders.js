// What the reader can do to a live cluster: aim by a click, read what will come of it, and give the order.

import { clock } from "hearsay/axis";
import { make, put } from "hearsay/dom";
import { UNSEEN, WORLD, isOff, isUnseen } from "hearsay/run";

const MOST_SHOWN = 6;
const USUAL_SLOTS = 1000;

const isUp = ({ self }) => self.condition === "up";
const runs = (it) => isUp(it) || isUnseen(it.self);
const isNode = ({ node }) => node.kind === "node";

// Command, what its button says, and when it makes sense.
const TO_ONE = [
  ["kill", () => "Kill", ({ self }) => !isOff(self)],
  ["pause", () => "Pause", runs],
  ["resume", () => "Resume", ({ self }) => self.condition === "paused"],
  ["restart", ({ self }) => (isOff(self) ? "Start" : "Restart"), () => true],
  ["partition", () => "Cut off …", runs],
  ["failover", ({ self }) => (self.role === "replica" ? "Promote" : "Fail over"), (it) => isUp(it) && isNode(it)],
  ["reshard", () => "Move its slots …", (it) => isUp(it) && it.slots > 0],
  ["add", () => "Add a replica", (it) => isUp(it) && isNode(it) && it.isClustered && it.self.role === "master"],
  ["remove", () => "Remove", (it) => isNode(it) && it.isClustered],
];

const TO_ALL = [
  ["rebalance", "Balance the slots", ({ hasSlots }) => hasSlots],
  ["add", "Add a master", ({ hasSlots }) => hasSlots],
  ["hold", "Hold a migration …", ({ hasSlots, hasOpenSlots }) => hasSlots && !hasOpenSlots],
  ["finish", "Finish the migration", ({ hasOpenSlots }) => hasOpenSlots],
  ["roll-back", "Roll it back", ({ hasOpenSlots }) => hasOpenSlots],
  ["fix", "Repair slots", ({ hasSlots }) => hasSlots],
];

// The command that ends a node's condition, and what its button says.
const UNDO = { paused: ["resume", "Resume"], down: ["restart", "Start"] };

export class Orders {
  #run;
  #moment;
  #server;
  #choice = make("div", { className: "choice" });
  #plan = make("form", { className: "plan", hidden: true });
  #done = make("ol", { className: "orders", role: "status" });
  #load = make("button", { type: "button", hidden: true });
  #open = make("p", { className: "open-slots", hidden: true });
  #isLoaded = false;
  #carried = new Map();
  #order = null;
  #asked = 0;
  #name = make("b");
  #place = make("span", { className: "hint" });
  #buttons = [...TO_ONE.map((each) => this.#offer(each, true)), ...TO_ALL.map((each) => this.#offer(each, false))];

  #undo = make("div", { className: "choice undo" });
  #heal = make("button", { type: "button", hidden: true, onclick: () => this.#begin("heal", "Heal the partition", WORLD) }, "Heal the partition");
  #undoButtons = new Map();
  #follow;

  // `follow` returns the page to the present.
  constructor(run, moment, server, box, follow) {
    this.#follow = follow;
    this.#undo.append(this.#heal);
    this.#run = run;
    this.#moment = moment;
    this.#server = server;
    this.#load.addEventListener("click", () => server.post("/load", { on: this.#isLoaded ? "no" : "yes" }).catch((refused) => (this.#load.title = refused.message)));
    this.#choice.append(this.#name, this.#place, ...this.#buttons.map(({ button }) => button), this.#load);
    box.append(make("div", { className: "whatif" }, this.#open, this.#undo, this.#choice, this.#plan, this.#done));
    this.#plan.addEventListener("submit", (event) => {
      event.preventDefault();
      this.#give();
    });
    this.#plan.addEventListener("input", () => this.#foretell());
    moment.whenChanged((changed) => {
      if (changed.has("eyes")) this.#aim();
      this.draw();
    });
  }

  // The buttons stay the same ones: a click that begins on one must end on it, however much happens meanwhile.
  draw() {
    const { eyes } = this.#moment;
    const isOne = eyes !== WORLD;
    const it = isOne ? this.#one(eyes) : this.#cluster();
    const isGone = it.self?.condition === "removed";
    put(this.#name, "textContent", isOne ? it.node.name : "");
    put(this.#place, "textContent", isGone ? "was removed from the cluster." : isOne ? this.#placeOf(it) : "Click a node to act on it. ");
    for (const { button, isForOne, title, isPossible } of this.#buttons) {
      const isOffered = isForOne === isOne && !isGone && isPossible(it);
      put(button, "hidden", !isOffered);
      put(button, "textContent", isOffered ? title(it) : "");
    }
    this.#drawUndo();
  }

  // Each active fault can be ended, whichever node is selected.
  #drawUndo() {
    const { end, nodes } = this.#run;
    put(this.#heal, "hidden", !nodes.some(({ number }) => this.#run.isCutAt(number, end)));
    const hit = nodes.filter(({ number }) => number !== this.#moment.eyes && UNDO[this.#run.selfAt(number, end)?.condition]).slice(0, MOST_SHOWN);
    const wanted = hit.map(({ number }) => this.#undoButton(number, ...UNDO[this.#run.selfAt(number, end).condition]));
    for (const button of this.#undoButtons.values()) put(button, "hidden", !wanted.includes(button));
  }

  #undoButton(node, command, title) {
    const text = `${title} ${this.#run.nameOf(node)}`;
    if (!this.#undoButtons.has(text)) {
      this.#undoButtons.set(text, make("button", { type: "button", onclick: () => this.#begin(command, title, node) }, text));
      this.#undo.append(this.#undoButtons.get(text));
    }
    return this.#undoButtons.get(text);
  }

  #offer([command, title, isPossible], isForOne) {
    const titled = typeof title === "string" ? () => title : title;
    const button = make("button", { type: "button", hidden: true, onclick: () => this.#begin(command, button.textContent, this.#moment.eyes) });
    return { button, isForOne, title: titled, isPossible };
  }

  #cluster() {
    return { hasSlots: this.#run.ownersAt(this.#run.end).length > 0, hasOpenSlots: !this.#open.hidden };
  }

  #one(number) {
    const { end, nodes } = this.#run;
    const self = this.#run.selfAt(number, end) ?? { condition: "down", role: "replica", master: WORLD };
    return { node: nodes[number], self, slots: this.#slotsOf(number), isClustered: this.#cluster().hasSlots };
  }

  #slotsOf(number) {
    const owner = this.#run.ownersAt(this.#run.end).find((each) => each.node === number);
    return owner?.ranges.reduce((sum, [first, last]) => sum + last - first + 1, 0) ?? 0;
  }

  #placeOf({ node, self, slots }) {
    if (isUnseen(self)) return UNSEEN[self.condition];
    if (node.kind === "sentinel") return "Sentinel";
    if (self.role === "master") return slots ? `master of ${slots} slots` : "master";
    return self.master === WORLD ? "replica" : `replica of ${this.#run.nameOf(self.master)}`;
  }

  // While an order is put together, a click on another node adds it to the order.
  #aim() {
    if (!this.#order) return;
    const { eyes } = this.#moment;
    const { node, selected, take } = this.#order;
    if (eyes === selected) return;
    if (eyes === WORLD || !take) {
      this.#close();
      return;
    }
    take(this.#run.nameOf(eyes));
    this.#moment.see(node);
  }

  #begin(command, title, eyes) {
    const name = eyes === WORLD ? "" : this.#run.nameOf(eyes);
    const fields = this.#fields(command, eyes);
    this.#order = { command, node: eyes, selected: this.#moment.eyes, name, take: fields.take };
    const isPlain = /^(Kill|Pause|Resume|Start|Restart|Remove)$/.test(title);
    const heading = name && isPlain ? `${title} ${name}` : name ? `${name}: ${title.replace(" …", "")}` : title;
    this.#plan.replaceChildren(
      make("h3", {}, heading),
      ...fields.elements,
      make("ul", { className: "will" }),
      make("p", { className: "by-hand hint" }),
      make("div", { className: "choice" }, make("button", { type: "submit", className: "go" }, "Do it"), make("button", { type: "button", onclick: () => this.#close() }, "Cancel")),
    );
    this.#plan.hidden = false;
    this.#foretell();
    this.#plan.querySelector(".go").focus({ preventScroll: true });
    this.#plan.scrollIntoView({ block: "nearest" });
  }

  // What else an order needs to know, and what a click on another node adds to it.
  #fields(command, eyes) {
    const others = this.#run.nodes.filter(({ number }) => number !== eyes);
    const option = ([value, text]) => make("option", { value }, text);
    if (command === "partition") {
      const boxes = others.map(({ name }) => make("label", {}, make("input", { type: "checkbox", name: "other", value: name }), ` ${name}`));
      const take = (name) => {
        const box = this.#plan.querySelector(`input[value="${name}"]`);
        box.checked = !box.checked;
        this.#foretell();
      };
      const how = make("select", { name: "how", "aria-label": "Direction" }, ...[["", "Both directions"], ["one-way", "Only from this side to the others"]].map(option));
      return { take, elements: [make("fieldset", {}, make("legend", {}, "On its side (click them in the picture, too)"), ...boxes), how] };
    }
    if (command === "failover" && this.#run.ownersAt(this.#run.end).length > 0) {
      const ways = [["", "Graceful"], ["force", "Without the old master (FORCE)"], ["takeover", "Without a vote (TAKEOVER)"]];
      return { elements: [make("select", { name: "how", "aria-label": "How" }, ...ways.map(option))] };
    }
    if (command === "hold") {
      const masters = others.filter(({ number }) => isUp(this.#one(number)) && this.#one(number).self.role === "master");
      const target = make("select", { name: "other" }, ...masters.map(({ name }) => option([name, name])));
      const key = make("input", { name: "key", size: 12, value: "greeting" });
      return { elements: [make("p", { className: "choice" }, make("label", {}, "Move the slot of the key ", key), make("label", {}, "to the master ", target))] };
    }
    if (command === "reshard") {
      const masters = others.filter(({ number, kind }) => kind === "node" && this.#run.selfAt(number, this.#run.end)?.role === "master" && this.#run.selfAt(number, this.#run.end)?.condition === "up");
      const target = make("select", { name: "other" }, ...masters.map(({ name }) => option([name, name])));
      const take = (name) => {
        if (!masters.some((each) => each.name === name)) return;
        target.value = name;
        this.#foretell();
      };
      const slots = make("input", { name: "slots", size: 6, inputMode: "numeric", value: Math.min(USUAL_SLOTS, this.#slotsOf(eyes)) });
      return { take, elements: [make("p", { className: "choice" }, make("label", {}, "Number of slots ", slots), make("label", {}, "to the master ", target))] };
    }
    return { elements: [] };
  }

  #form() {
    const fields = [["command", this.#order.command], ...new FormData(this.#plan)];
    return this.#order.name ? [["node", this.#order.name], ...fields] : fields;
  }

  async #foretell() {
    const asked = ++this.#asked;
    const will = this.#plan.querySelector(".will");
    const go = this.#plan.querySelector(".go");
    const byHand = this.#plan.querySelector(".by-hand");
    try {
      const { says, line } = await this.#server.get("/before", this.#form());
      if (asked !== this.#asked) return;
      will.className = "will";
      will.replaceChildren(...says.map((sentence) => make("li", {}, sentence)));
      byHand.replaceChildren("Command: ", make("code", {}, line));
      go.disabled = false;
      this.#plan.scrollIntoView({ block: "nearest" });
    } catch (refused) {
      if (asked !== this.#asked) return;
      will.className = "will refused";
      will.replaceChildren(make("li", {}, refused.message));
      byHand.replaceChildren();
      go.disabled = true;
    }
  }

  async #give() {
    const form = this.#form();
    this.#close();
    // The effect shows in the whole cluster, and in the present.
    this.#moment.see(WORLD);
    this.#follow();
    try {
      await this.#server.post("/do", form);
    } catch (refused) {
      // What the cluster refuses is told to every page; what never reached it only here.
      const isTold = [...this.#carried.values()].some((each) => each.said === refused.message);
      if (!isTold) this.#carried.set(-1, { number: -1, t: this.#run.end, line: "", state: "refused", said: refused.message });
      this.#tell();
    }
  }

  #close() {
    this.#order = null;
    this.#asked++;
    this.#plan.hidden = true;
    this.#plan.replaceChildren();
  }

  showOpenSlots(sentences) {
    put(this.#open, "textContent", sentences.join(" "));
    put(this.#open, "hidden", sentences.length === 0);
  }

  // Whether the page's clients write much: for all pages together. Without such clients there is no button.
  hearLoad(isLoaded) {
    if (isLoaded === undefined || isLoaded === null) return;
    this.#isLoaded = isLoaded;
    put(this.#load, "hidden", false);
    put(this.#load, "textContent", isLoaded ? "Stop the load" : "Send some load");
  }

  // Orders of this page and of others, as far as they have come.
  hear(news) {
    for (const each of news) {
      this.#carried.set(each.number, each);
      if (this.#carried.get(-1)?.said === each.said) this.#carried.delete(-1);
    }
    if (news.length > 0) this.#tell();
  }

  #tell() {
    const last = [...this.#carried.values()].sort((a, b) => b.t - a.t || b.number - a.number).slice(0, MOST_SHOWN);
    this.#done.replaceChildren(...last.map((each) => this.#line(each)));
  }

  #line({ number, t, line, state, said, planned, moved }) {
    const when = make("time", {}, clock(t, 1000, this.#run.wall));
    if (state !== "runs") return make("li", { className: state, "data-number": number }, when, make("span", { title: line }, said || "Done."));
    const bar = planned ? make("progress", { max: planned, value: moved }) : "";
    return make("li", {}, when, make("span", {}, make("code", {}, line), " … ", bar, planned ? ` ${moved} of ${planned} slots` : ""));
  }
}
