// The live page's console. It shows the way of a command through the cluster, as text and on the picture.

const MAX_ENTRIES = 20;
const REDIRECTS = ["MOVED", "ASK"];

/** @typedef {{node: string, asking: boolean, kind: string, text: string}} Step */
/** @typedef {{post: (path: string, fields: string[][]) => Promise<{slot: number | null, steps: Step[]}>}} Server */
/**
 * @typedef {object} Dom
 * @property {<Name extends keyof HTMLElementTagNameMap>(name: Name, properties: object, ...children: (Node | string)[]) => HTMLElementTagNameMap[Name]} make
 * @property {(name: string, attributes: object, ...children: (Node | string)[]) => SVGElement} svg
 */
/**
 * @typedef {object} Picture
 * @property {(name: string) => {x: number, y: number, radius: number}} placeOf
 * @property {SVGElement} overlay
 */

export class Console {
  #server;
  #dom;
  #picture;
  #node;
  #line;
  #entries;
  #lastLine = "";

  /**
   * @param {Server} server
   * @param {Dom} dom
   * @param {Picture} picture
   */
  constructor(server, dom, picture) {
    const { make } = dom;
    this.#server = server;
    this.#dom = dom;
    this.#picture = picture;
    this.#node = make("select", { ariaLabel: "The node to ask first" });
    this.#line = make("input", { ariaLabel: "Command", placeholder: "SET greeting hello", autocomplete: "off", spellcheck: false });
    this.#entries = make("ol", { ariaLive: "polite" });
    const clear = make("button", { type: "button", onclick: () => this.#clear() }, "Clear");
    const form = make("form", {}, this.#node, this.#line, make("button", {}, "Run"), clear);
    form.addEventListener("submit", (event) => {
      event.preventDefault();
      void this.#run();
    });
    this.#line.addEventListener("keydown", (event) => {
      if (event.key === "ArrowUp") this.#line.value = this.#lastLine;
    });
    this.element = make("div", { className: "console" }, form, this.#entries);
  }

  /**
   * @param {string[]} names all nodes; new ones are at the end
   * @param {string | undefined} running a node that is up, which is selected at first
   */
  offer(names, running) {
    const isFirst = this.#node.length === 0;
    this.#node.append(...names.slice(this.#node.length).map((name) => this.#dom.make("option", {}, name)));
    if (isFirst && running) this.#node.value = running;
  }

  #clear() {
    this.#entries.replaceChildren();
    this.#picture.overlay.replaceChildren();
  }

  async #run() {
    const { make } = this.#dom;
    const line = (this.#lastLine = this.#line.value);
    const note = make("span", { className: "hint" }, "waiting …");
    const entry = make("li", {}, make("code", {}, line), " ", note);
    this.#line.value = "";
    this.#entries.prepend(entry);
    this.#entries.children[MAX_ENTRIES]?.remove();
    this.#entries.scrollTop = 0;
    this.#picture.overlay.replaceChildren();
    try {
      const { slot, steps } = await this.#server.post("/console", [["line", line], ["node", this.#node.value]]);
      note.textContent = slot === null ? "" : `slot ${slot}`;
      entry.append(...steps.map(({ node, asking, text }) => make("div", {}, make("b", {}, asking ? `${node}, after ASKING` : node), make("pre", {}, text))));
      if (entry === this.#entries.firstChild) this.#picture.overlay.append(...steps.map((step, index) => this.#draw(step, steps[index + 1], index)));
    } catch (error) {
      note.className = "refused";
      note.textContent = error instanceof Error ? error.message : String(error);
    }
  }

  /**
   * Marks the node that was asked with its answer, and draws an arrow to the node that it redirected to.
   *
   * @param {Step} step
   * @param {Step | undefined} next
   * @param {number} index
   */
  #draw(step, next, index) {
    const { svg } = this.#dom;
    const { x, y, radius } = this.#picture.placeOf(step.node);
    const group = svg("g", { class: REDIRECTS.includes(step.kind) ? "redirect" : "final", transform: `translate(${x} ${y})` }, svg("circle", { r: radius + 4 }));
    if (next && next.node !== step.node) {
      const target = this.#picture.placeOf(next.node);
      const tip = Math.hypot(target.x - x, target.y - y) - radius - 7;
      const degrees = (Math.atan2(target.y - y, target.x - x) * 180) / Math.PI;
      group.append(svg("path", { d: `M${radius + 4} 0H${tip}m-10 -6l10 6l-10 6`, transform: `rotate(${degrees})` }));
    }
    group.append(svg("text", { y: -radius - 10, "text-anchor": "middle", "font-size": 15, class: "says" }, `${index + 1}. ${step.kind}`));
    return group;
  }
}
