// The words in the picture that come and go. Each takes the first of its places that no other has taken.

import { svg } from "hearsay/dom";

/** @typedef {import("hearsay/layout").Point} Point */
/** @typedef {{x: number, y: number, width: number, height: number}} Area */

const HEIGHT = 20;
const LONGEST = 70;
const EDGE = 296;

const ruler = /** @type {CanvasRenderingContext2D} */ (document.createElement("canvas").getContext("2d"));
ruler.font = `600 12px ${getComputedStyle(document.body).fontFamily}`;

export class Labels {
  element = svg("g", { class: "labels" });
  /** @type {Area[]} */
  #taken = [];

  /** @param {import("hearsay/layout").Place[]} obstacles the nodes, with their captions below them */
  clear(obstacles) {
    this.element.replaceChildren();
    this.#taken = obstacles.map(({ x, y, radius }) => ({ x, y: y + radius / 5, width: 2 * radius - 6, height: 2.2 * radius }));
  }

  /**
   * @param {string} text
   * @param {Point[]} places
   * @param {string} kind its class
   * @param {boolean} isOptional whether to leave it out if it would cover something
   */
  add(text, places, kind, isOptional = false) {
    const shown = text.length > LONGEST ? `${text.slice(0, LONGEST)}…` : text;
    const width = ruler.measureText(shown).width + 16;
    const limit = EDGE - width / 2;
    const areas = (isOptional ? [0, -0.6, 0.6] : [0, -1, 1, -2, 2]).flatMap((row) => places.map(({ x, y }) => ({ x: Math.max(-limit, Math.min(limit, x)), y: y + row * (HEIGHT + 1), width, height: HEIGHT })));
    const area = areas.find((each) => !this.#taken.some((other) => overlap(each, other))) ?? (isOptional ? undefined : areas[0]);
    if (!area) return;
    this.#taken.push(area);
    const frame = svg("rect", { x: -width / 2, y: -HEIGHT / 2, width, height: HEIGHT, rx: HEIGHT / 2 });
    const words = svg("text", { class: "says", "text-anchor": "middle", dy: "0.35em" }, shown);
    this.element.append(svg("g", { class: `label ${kind}`, transform: `translate(${area.x} ${area.y})` }, frame, words));
  }
}

/**
 * @param {Area} a
 * @param {Area} b
 */
function overlap(a, b) {
  return 2 * Math.abs(a.x - b.x) < a.width + b.width && 2 * Math.abs(a.y - b.y) < a.height + b.height;
}
