// The console below the picture. It shows the way of a command through the nodes, as text and in the picture. In a
// simulation it asks at the moment that the page shows.

import { clock } from "hearsay/axis";
import { make, put } from "hearsay/dom";
import { WORLD } from "hearsay/run";

/** @typedef {{node: string, asking: boolean, kind: string, text: string}} Step */
/** @typedef {{slot: number | null, steps: Step[], fault?: string | null}} Route */

const MAX_ENTRIES = 20;

export class Console {
  #run;
  #moment;
  #server;
  #picture;
  #node = make("select", { ariaLabel: "The node to ask first" });
  #line = make("input", { ariaLabel: "Command", autocomplete: "off", spellcheck: false });
  #entries = make("ol", { ariaLive: "polite" });
  #lastLine = "";

  /**
   * @param {import("hearsay/run").Run} run
   * @param {import("hearsay/moment").Moment} moment
   * @param {import("hearsay/server").Server} server
   * @param {import("hearsay/picture").Picture} picture
   */
  constructor(run, moment, server, picture) {
    this.#run = run;
    this.#moment = moment;
    this.#server = server;
    this.#picture = picture;
    const isLive = run.kind === "live";
    const when = make("b");
    this.#line.placeholder = isLive ? "SET greeting hello" : "GET b, CLUSTER NODES, INFO";
    const clear = make("button", { type: "button", onclick: () => this.#clear() }, "Clear");
    const form = make("form", {}, this.#node, this.#line, make("button", {}, isLive ? "Run" : "Ask"), clear);
    form.addEventListener("submit", (event) => {
      event.preventDefault();
      void this.#send();
    });
    this.#line.addEventListener("keydown", (event) => {
      if (event.key === "ArrowUp") this.#line.value = this.#lastLine;
    });
    this.element = make("div", { className: "console" }, isLive ? "" : make("p", {}, make("b", {}, "Ask a node"), " at ", when), form, this.#entries);
    put(when, "textContent", clock(moment.time));
    moment.whenChanged((changed) => {
      if (!isLive) put(when, "textContent", clock(moment.time));
      if (!isLive && changed.has("eyes") && moment.eyes !== WORLD) this.#node.value = run.nodes[moment.eyes].port;
    });
    this.offerNodes();
  }

  /** Adds the nodes that have joined. At first, one that is up is selected. */
  offerNodes() {
    const { nodes } = this.#run;
    const isFirst = this.#node.length === 0;
    this.#node.append(...nodes.slice(this.#node.length).map(({ name, port }) => make("option", { value: port }, name)));
    const time = this.#run.kind === "live" ? this.#run.end : this.#moment.time;
    const running = isFirst && nodes.find(({ number }) => this.#run.selfAt(number, time)?.condition === "up");
    if (running) this.#node.value = running.port;
  }

  #clear() {
    this.#entries.replaceChildren();
    this.#picture.showRoute([]);
  }

  async #send() {
    const isLive = this.#run.kind === "live";
    if (!isLive) this.#moment.stop();
    const line = (this.#lastLine = this.#line.value);
    const time = Math.max(this.#moment.time, this.#run.begin);
    const note = make("span", { className: "hint" }, "waiting …");
    const entry = make("li", {}, isLive ? "" : make("time", {}, `${clock(time)} `), make("code", {}, line), " ", note);
    this.#line.value = "";
    this.#entries.prepend(entry);
    this.#entries.children[MAX_ENTRIES]?.remove();
    this.#entries.scrollTop = 0;
    this.#picture.showRoute([]);
    const fields = [["line", line], ["from", String(this.#run.number ?? 0)], ["at", String(time)]];
    try {
      const { slot, steps, fault } = /** @type {Route} */ (await this.#server.post("/console", [...fields, ["node", this.#node.value]]));
      note.textContent = slot === null ? "" : `slot ${slot}`;
      entry.append(...steps.map(({ node, asking, text }) => make("div", {}, make("b", {}, asking ? `${node}, after ASKING` : node), make("pre", {}, text))));
      const branch = () => this.#branch([...fields, ["node", steps[steps.length - 1].node]], note);
      if (fault) entry.append(make("p", { className: "hint" }, "Asking does not change the run. ", make("button", { type: "button", onclick: branch }, "Branch it with this command")));
      if (entry === this.#entries.firstChild) this.#picture.showRoute(steps);
    } catch (error) {
      showError(error, note);
    }
  }

  /**
   * @param {string[][]} fields
   * @param {HTMLElement} note
   */
  async #branch(fields, note) {
    try {
      const { see } = /** @type {{see: string}} */ (await this.#server.post("/branch", fields));
      location.assign(see);
    } catch (error) {
      showError(error, note);
    }
  }
}

/**
 * @param {unknown} error
 * @param {HTMLElement} note
 */
function showError(error, note) {
  note.className = "refused";
  note.textContent = error instanceof Error ? error.message : String(error);
}
