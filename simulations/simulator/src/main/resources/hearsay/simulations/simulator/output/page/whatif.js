// What if something else had gone wrong? The reader chooses a fault for the moment on the page, and the server runs the
// same seed again with it.

import { clock } from "hearsay/axis";
import { make, put } from "hearsay/dom";
import { WORLD } from "hearsay/run";

const USUAL_LENGTH = "5s";

export class WhatIf {
  #run;
  #moment;
  #server;
  #box = make("form", { className: "whatif" });
  #when = make("b");
  #fault = make("select", { "aria-label": "Fault" });
  #target = make("select", { "aria-label": "Target" });
  #length = make("input", { size: 5, value: USUAL_LENGTH, "aria-label": "Duration", title: "Duration: 500ms, 5s, 2m; empty: until the end" });
  #more = make("span");
  #go = make("button", { type: "submit", className: "go" }, "Run it");
  #says = make("p", { className: "hint" });
  #isAimed = false;

  constructor(run, moment, server, box) {
    this.#run = run;
    this.#moment = moment;
    this.#server = server;
    box.append(this.#box);
    if (!run.palette) {
      const watch = run.command?.includes(" --watch ") ? run.command : `${run.command} --watch`;
      if (run.command?.includes(" sim ")) this.#box.append(make("p", { className: "hint" }, "To ask a node at this moment, or to try another fault: ", make("code", {}, watch)));
      return;
    }
    for (const [i, offer] of run.palette.entries()) this.#fault.append(make("option", { value: i }, offer.title));
    this.#fault.addEventListener("change", () => this.#choose());
    this.#target.addEventListener("change", () => (this.#isAimed = true));
    this.#box.addEventListener("submit", (event) => {
      event.preventDefault();
      this.#try();
    });
    this.#box.append(make("p", {}, make("b", {}, "What if"), " at ", this.#when, " …"), make("div", { className: "choice" }, this.#fault, this.#target, this.#more, this.#length, this.#go), this.#says);
    moment.whenChanged((changed) => {
      if (changed.has("time")) this.draw();
      // The node that the reader has clicked is the one that is meant.
      if (!changed.has("eyes") || moment.eyes === WORLD) return;
      this.#target.value = run.nodes[moment.eyes].port;
      this.#isAimed = true;
    });
    this.#choose();
    this.draw();
  }

  draw() {
    put(this.#when, "textContent", clock(this.#moment.time, 1, this.#run.wall));
    if (!this.#isAimed && !this.#offer.aim) put(this.#target, "value", this.#telling());
  }

  // The node whose fault changes most: the replica that takes over next; without one, a master that serves.
  #telling() {
    const { time } = this.#moment;
    const isUp = (node) => this.#run.selfAt(node, time)?.condition === "up";
    const heir = this.#run.events.find((event) => event.time > time && event.word === "elected" && isUp(event.node));
    const master = this.#run.nodes.find(({ number }) => isUp(number) && this.#run.selfAt(number, time).role === "master");
    return this.#run.nodes[heir?.node ?? master?.number ?? 0].port;
  }

  get #offer() {
    return this.#run.palette[Number(this.#fault.value)];
  }

  #choose() {
    const offer = this.#offer;
    const targets = this.#run.nodes.map((node) => [node.port, node.kind === "sentinel" ? `Sentinel ${node.name}` : node.name]);
    targets.push(["master of slot 0", this.#run.ownersAt(this.#run.begin).length ? "the master of slot 0" : "the master"], ["any replica", "any replica"]);
    if (offer.aim) targets.unshift([offer.aim, offer.aim === "all" ? "all nodes" : offer.aim]);
    const before = this.#target.value;
    this.#target.replaceChildren(...targets.map(([value, text]) => make("option", { value }, text)));
    if (!offer.aim && targets.some(([value]) => value === before)) this.#target.value = before;
    this.draw();
    this.#length.hidden = !offer.lasts;
    this.#says.textContent = `${offer.sentence} Click a node in the picture to choose it.`;
    this.#more.replaceChildren(...offer.parameters.filter((each) => each.choices.length !== 1).map((each) => this.#parameter(each)));
  }

  #parameter({ name, sentence, usual, choices }) {
    const field = choices.length ? make("select", {}, ...choices.map((choice) => make("option", { value: choice }, choice))) : make("input", { size: Math.max(7, usual.length) });
    field.value = usual;
    field.name = name;
    field.title = sentence;
    field.setAttribute("aria-label", sentence);
    return field;
  }

  async #try() {
    const fields = [["from", this.#run.number], ["at", this.#moment.time], ["fault", this.#offer.id], ["target", this.#target.value], ["lasting", this.#offer.lasts ? this.#length.value : ""]];
    for (const field of this.#more.children) fields.push([`with.${field.name}`, field.value]);
    this.#go.disabled = true;
    this.#says.className = "hint";
    this.#says.textContent = "Rerunning the same seed …";
    try {
      const { see } = await this.#server.post("/branch", fields);
      location.assign(see);
    } catch (refused) {
      this.#says.className = "refused";
      this.#says.textContent = refused.message;
      this.#go.disabled = false;
    }
  }
}
