// The nodes in the picture, as they are or as one of them sees them, and the links of the replicas.

import { lasting } from "hearsay/axis";
import { put, set, svg } from "hearsay/dom";
import { Room, textWidth } from "hearsay/labels";
import { CLIENT } from "hearsay/messages";
import { UNSEEN, WORLD, isOff, isUnseen } from "hearsay/run";
import { colours, shardColour, textOn } from "hearsay/theme";

/** @typedef {import("hearsay/run").Run} Run */
/** @typedef {import("hearsay/layout").Layout} Layout */
/** @typedef {{condition: string, role: string, master: number, colour: string, badge: string, note: string, keys: string}} Look */
/** @typedef {Record<"group" | "wall" | "disc" | "timer" | "name" | "role" | "keys" | "below" | "badge", SVGElement> & {drawn?: string}} Parts */

// The badge of a node that serves no client.
export const REFUSES = "!";
const CUT_OFF = "≠";
const LINE_HEIGHT = 14;

/** @type {Record<string, string>} */
const ACTIVITIES = { loading: "loading", syncing: "full sync", waiting: "awaits a snapshot", "link-down": "link down", stalled: "stalled", tilt: "TILT" };

export class Discs {
  links = svg("g", { class: "links" });
  element = svg("g");
  #run;
  #layout;
  #parts;
  #linked = "";
  #placed = "";
  /** @type {import("hearsay/labels").Area[]} what the nodes, their captions and the obstacles take */
  taken = [];
  /** @type {number[]} */
  #timed = [];

  /**
   * @param {Run} run
   * @param {Layout} layout
   * @param {(node: number) => void} select
   */
  constructor(run, layout, select) {
    this.#run = run;
    this.#layout = layout;
    this.#parts = run.nodes.map((node) => this.#create(node, select));
    this.element.append(...this.#parts.map(({ group }) => group));
  }

  /**
   * @param {import("hearsay/run").RunNode} node
   * @param {(node: number) => void} select
   * @returns {Parts}
   */
  #create({ name, number, kind }, select) {
    const { x, y, radius } = this.#layout.placeOf(number);
    const { isLarge } = this.#layout;
    const side = 0.92 * radius;
    const text = (/** @type {object} */ attributes, content = "") => svg("text", { "text-anchor": "middle", ...attributes }, content);
    const parts = {
      wall: svg("circle", { r: 1.42 * radius, class: "wall" }),
      disc: kind === "sentinel" ? svg("rect", { class: "disc", x: -side, y: -side, width: 2 * side, height: 2 * side, rx: radius / 4 }) : svg("circle", { class: "disc", r: radius }),
      timer: svg("circle", { r: radius + Math.min(6, radius / 3), class: "timer", "stroke-width": Math.min(5, radius / 4), pathLength: 100, transform: "rotate(-90)", "stroke-dasharray": "0 100" }),
      name: text({ dy: isLarge ? "0.35em" : "0.1em", "font-size": Math.min(16, radius * 0.7, (2.55 * radius) / name.length) }, name),
      role: text({ class: "role", y: radius * 0.52, "font-size": Math.min(10, radius / 2.6) }),
      keys: text({ class: "keys outlined" }),
      below: text({ class: "below outlined" }),
      badge: text({ class: "badge outlined", x: radius * 0.85, y: -radius * 0.55, "font-size": Math.max(9, radius * 0.85) }),
    };
    const attributes = { transform: `translate(${x} ${y})`, class: "node", tabindex: 0, role: "button", "aria-label": `The view of ${name}` };
    const group = svg("g", attributes, svg("title", {}, name), ...Object.values(parts));
    group.addEventListener("click", () => select(number));
    group.addEventListener("keydown", (event) => event.key === "Enter" && select(number));
    return { group, ...parts };
  }

  /**
   * Returns whether any node refuses its clients.
   * @param {number} time
   * @param {number} eyes the node whose view is drawn, or WORLD
   * @param {number} selected
   * @param {import("hearsay/labels").Area[]} obstacles
   */
  draw(time, eyes, selected, obstacles) {
    const activities = new Map(this.#run.periodsAt(time).map(({ node, state }) => [node, ACTIVITIES[state] ?? ""]));
    const looks = this.#run.nodes.map(({ number }) =>
      eyes === WORLD || eyes === number ? this.#actual(number, time, activities.get(number) ?? "") : this.#believed(number, time, eyes),
    );
    looks.forEach((look, node) => this.#drawNode(look, node, node === selected));
    this.#placeCaptions(looks, obstacles);
    this.#drawLinks(looks, activities);
    return looks.some(({ badge }) => badge === REFUSES);
  }

  /** @param {Map<number, {share: number}>} timers how much of each node's wait is over */
  drawTimers(timers) {
    for (const node of new Set([...this.#timed, ...timers.keys()]))
      set(this.#parts[node].timer, { "stroke-dasharray": `${((timers.get(node)?.share ?? 0) * 100).toFixed(1)} 100` });
    this.#timed = [...timers.keys()];
  }

  /**
   * @param {number} node
   * @param {number} time
   * @param {string} activity
   * @returns {Look}
   */
  #actual(node, time, activity) {
    const run = this.#run;
    const self = run.selfAt(node, time) ?? { condition: "down", role: "replica", master: WORLD, shard: undefined, serves: false };
    const look = { ...self, colour: this.#colourOf(node, time), keys: "" };
    if (isOff(self)) return { ...look, badge: "✕", note: self.condition };
    const isCut = run.isCutAt(node, time);
    if (isUnseen(self)) return { ...look, role: "", badge: "?", note: [UNSEEN[self.condition], isCut && "cut off", activity === "loading" && activity].filter(Boolean).join(", ") };
    const held = run.holdingsAt(node, time);
    const keys = held ? `${held.isRough ? "≈ " : ""}${held.keyCount.toLocaleString("en")} ${held.keyCount === 1 ? "key" : "keys"}` : "";
    if (self.condition === "paused") return { ...look, keys, badge: "‖", note: `${activity === "stalled" ? activity : "paused"}${isCut ? ", cut off" : ""}` };
    const lag = self.role === "replica" ? run.lagAt(node, time) : 0;
    const behind = lag ? `${lag < 1e6 ? `${Math.round(lag / 1000)} kB` : `${(lag / 1e6).toFixed(1)} MB`} behind` : "";
    const note = [isCut ? "cut off" : "", activity || behind].filter(Boolean).join(", ");
    return { ...look, keys, note, badge: isCut ? CUT_OFF : self.serves ? "" : REFUSES };
  }

  /**
   * @param {number} node
   * @param {number} time
   * @param {number} eyes
   * @returns {Look}
   */
  #believed(node, time, eyes) {
    const belief = this.#run.beliefAt(eyes, node, time);
    const look = { role: "", master: WORLD, colour: this.#colourOf(node, time), badge: "", keys: "" };
    const isSentinel = this.#run.nodes[eyes].kind === "sentinel";
    // Only a Sentinel's opinion of its current master is recorded.
    if (!belief) return { ...look, condition: "unknown", note: isSentinel ? "" : "unknown" };
    const { role, master, health } = belief;
    if (health === "ok") return { ...look, role, master, condition: "up", note: "" };
    const word = health === "fail" ? (isSentinel ? "ODOWN" : "failed") : isSentinel ? "SDOWN" : "suspected";
    const note = `${word} for ${lasting(Math.max(0, time - this.#run.illSince(eyes, node, time)))}`;
    return { ...look, role, master, note, condition: health === "fail" ? "down" : "up", badge: health === "fail" ? "✕" : "?" };
  }

  /**
   * @param {number} node
   * @param {number} time
   */
  #colourOf(node, time) {
    return this.#run.nodes[node].kind === "sentinel" ? colours["muted"] : shardColour(this.#run.selfAt(node, time)?.shard);
  }

  /**
   * @param {Look} look
   * @param {number} node
   * @param {boolean} isSelected
   */
  #drawNode(look, node, isSelected) {
    const parts = this.#parts[node];
    const key = [look.condition, look.role, look.colour, look.badge, look.note, look.keys, isSelected, colours["ground"]].join();
    if (key === parts.drawn) return;
    parts.drawn = key;
    const isSentinel = this.#run.nodes[node].kind === "sentinel";
    const isUp = look.condition === "up" || look.condition === "paused";
    const isFull = isUp && look.role === "master" && !isSentinel;
    const { isLarge, radius } = this.#layout;
    set(parts.disc, {
      fill: isFull ? look.colour : colours[isUp ? "panel" : "faint"],
      stroke: isUp ? look.colour : colours["muted"],
      "stroke-width": Math.min(3, radius / 5),
      "stroke-dasharray": isUp ? "none" : "4 3",
    });
    const fill = isFull ? textOn(look.colour) : colours[isUp ? "ink" : "muted"];
    set(parts.name, { fill });
    set(parts.role, { fill });
    put(parts.role, "textContent", isLarge ? "" : isSentinel ? "Sentinel" : look.role);
    const hasCaption = !isLarge || isSelected;
    put(parts.keys, "textContent", hasCaption ? look.keys : "");
    put(parts.below, "textContent", hasCaption ? look.note : "");
    put(parts.badge, "textContent", look.badge);
    set(parts.group, { class: `node${isSelected ? " eyes" : ""}${look.badge === CUT_OFF ? " cut-off" : ""}` });
  }

  /**
   * Puts each caption below its node, or else where there is room.
   * @param {Look[]} looks
   * @param {import("hearsay/labels").Area[]} obstacles
   */
  #placeCaptions(looks, obstacles) {
    const captions = this.#parts.map(({ keys, below }) => [keys, below].filter(({ textContent }) => textContent));
    // A count that changes must not make its caption jump.
    const texts = captions.map((lines) => lines.map(({ textContent }) => (textContent ?? "").replace(/^(≈ )?(?=\d)/, "≈ ").replace(/\d/g, "0")));
    const key = JSON.stringify([texts, looks.map(({ badge }) => badge), obstacles]);
    if (key === this.#placed) return;
    this.#placed = key;
    const places = looks.map((_, node) => this.#layout.placeOf(node));
    const discs = [this.#layout.placeOf(CLIENT), ...places].map(({ x, y, radius }) => ({ x, y, width: 2 * radius, height: 2 * radius }));
    const badges = places.filter((_, node) => looks[node].badge).map(({ x, y, radius }) => ({ x: x + 0.85 * radius, y: y - 0.85 * radius, width: radius * 0.8, height: radius * 0.8 }));
    const room = new Room(this.#layout.room, this.#layout.isLarge ? obstacles : [...obstacles, ...discs, ...badges]);
    captions.forEach((lines, node) => {
      if (lines.length === 0) return;
      const { x, y, radius } = places[node];
      const [width, height] = [Math.max(...texts[node].map((text) => textWidth(text))) + 2, lines.length * LINE_HEIGHT];
      const distance = radius + 3 + height / 2;
      const around = [0, 0.2, 0.4].flatMap((shift) => [1, -1].map((side) => ({ x: x - Math.sign(x) * shift * width, y: y + side * distance })));
      const beside = { x: x - Math.sign(x) * (radius + 4 + width / 2), y };
      const area = room.take([...around, beside], width, height, true) ?? around[0];
      lines.forEach((line, i) => set(line, { x: area.x - x, y: area.y - y - height / 2 + (i + 1) * LINE_HEIGHT - 3 }));
    });
    this.taken = room.taken;
  }

  /**
   * @param {Look[]} looks
   * @param {Map<number, string>} activities
   */
  #drawLinks(looks, activities) {
    const links = looks.flatMap((look, node) =>
      look.role === "replica" && look.master !== WORLD && !isOff(look) ? [{ node, master: look.master, colour: look.colour, isUp: !activities.get(node) }] : [],
    );
    const key = JSON.stringify(links);
    if (key === this.#linked) return;
    this.#linked = key;
    const lines = links.map(({ node, master, colour, isUp }) => {
      const [a, b] = [this.#layout.placeOf(node), this.#layout.placeOf(master)];
      const width = Math.min(7, this.#layout.radius / 3);
      // A link across the circle passes the client in its centre.
      const isAcross = Math.hypot(a.x + b.x, a.y + b.y) < 100;
      const path = isAcross ? this.#layout.curve(node, master).path : `M${a.x} ${a.y}L${b.x} ${b.y}`;
      return svg("path", { d: path, "data-replica": this.#run.nameOf(node), "data-master": this.#run.nameOf(master), fill: "none", stroke: colour, "stroke-width": width, "stroke-dasharray": isUp ? "none" : `${width} ${width}` });
    });
    this.links.replaceChildren(...lines);
  }
}
