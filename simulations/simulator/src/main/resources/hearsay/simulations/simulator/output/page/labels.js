// The words in the picture that come and go. Each takes the first of its places that nothing else has taken.

import { svg } from "hearsay/dom";

/** @typedef {import("hearsay/layout").Point} Point */
/** @typedef {{x: number, y: number, width: number, height: number}} Area */

const HEIGHT = 20;
const LONGEST = 60;
// A label that is further from its place gets a line to it.
const NEAR = 30;
const STEP = 10;
/** The offsets from a place at which a text is tried, the nearest first. */
const OFFSETS = Array.from({ length: 41 ** 2 }, (_, i) => ({ x: ((i % 41) - 20) * STEP, y: (Math.floor(i / 41) - 20) * STEP })).sort((a, b) => Math.hypot(a.x, a.y) - Math.hypot(b.x, b.y));
const ruler = /** @type {CanvasRenderingContext2D} */ (document.createElement("canvas").getContext("2d"));
const FONT = getComputedStyle(document.body).fontFamily;

/**
 * Returns the width of a bold text in the picture.
 * @param {string} text
 */
export function textWidth(text, size = 12) {
  ruler.font = `600 ${size}px ${FONT}`;
  return ruler.measureText(text).width;
}

/** The room for texts, within a circle around the centre of the picture. */
export class Room {
  #radius;
  taken;

  /**
   * @param {number} radius
   * @param {Area[]} taken
   */
  constructor(radius, taken) {
    this.#radius = radius;
    this.taken = [...taken];
  }

  /**
   * Takes the first free one of some places, or else the nearest around the first.
   * @param {Point[]} places
   * @param {number} width
   * @param {number} height
   * @param {boolean} mayStray whether to look around
   * @returns {Area | undefined}
   */
  take(places, width, height, mayStray) {
    const isFree = (/** @type {Point} */ { x, y }) =>
      Math.hypot(Math.abs(x) + width / 2, Math.abs(y) + height / 2) <= this.#radius &&
      !this.taken.some((other) => 2 * Math.abs(x - other.x) < width + other.width && 2 * Math.abs(y - other.y) < height + other.height);
    const moved = (/** @type {Point} */ { x, y }) => ({ x: places[0].x + x, y: places[0].y + y });
    const offset = mayStray && !places.some(isFree) ? OFFSETS.find((each) => isFree(moved(each))) : undefined;
    const place = offset ? moved(offset) : places.find(isFree);
    if (place) this.taken.push({ x: place.x, y: place.y, width, height });
    return place && this.taken.at(-1);
  }
}

export class Labels {
  element = svg("g", { class: "labels" });
  #room = new Room(0, []);

  /** @param {Room} room */
  clear(room) {
    this.element.replaceChildren();
    this.#room = room;
  }

  /**
   * @param {string} text
   * @param {Point[]} places
   * @param {string} kind its class
   * @param {boolean} isOptional whether to leave it out if its places are taken
   */
  add(text, places, kind, isOptional = false) {
    const shown = text.length > LONGEST ? `${text.slice(0, LONGEST)}…` : text;
    const width = textWidth(shown) + 16;
    const tried = isOptional ? [0, -0.6, 0.6].flatMap((row) => places.map(({ x, y }) => ({ x, y: y + row * (HEIGHT + 1) }))) : places;
    const area = this.#room.take(tried, width + 2, HEIGHT + 2, !isOptional);
    if (!area) return;
    const frame = svg("rect", { x: -width / 2, y: -HEIGHT / 2, width, height: HEIGHT, rx: HEIGHT / 2 });
    const words = svg("text", { class: "says", "text-anchor": "middle", dy: "0.35em" }, shown);
    const [x, y] = [places[0].x - area.x, places[0].y - area.y];
    const isFar = !isOptional && (Math.abs(x) > width / 2 || Math.abs(y) > NEAR);
    if (isFar) this.element.prepend(svg("path", { class: "leader", d: `M${area.x} ${area.y}l${x} ${y}` }));
    this.element.append(svg("g", { class: `label ${kind}`, transform: `translate(${area.x} ${area.y})` }, frame, words));
  }
}
