// The ring of slots, and the boxes around the nodes of a JVM, a machine or a zone.

import { svg } from "hearsay/dom";
import { RING, SLOT_COUNT, angleOf, arc, boxesOf } from "hearsay/layout";
import { WORLD, isOff } from "hearsay/run";
import { shardColour, textOn } from "hearsay/theme";

/** @typedef {import("hearsay/run").Run} Run */
/** @typedef {import("hearsay/layout").Layout} Layout */
/** @typedef {{first: number, last: number, node: number}} Stretch */

const WIDTH = 24;
const LETTER_WIDTH = 7.4;

// A single slot is drawn as wide as this angle.
const NARROWEST = 0.016;

let pathCount = 0;

/**
 * Returns a text along an arc, upright also in the lower half.
 * @param {string} text
 * @param {number} radius
 * @param {number} middle its angle
 * @param {object} attributes
 */
function textAlong(text, radius, middle, attributes) {
  const id = `arc-${pathCount++}`;
  const half = Math.sin(middle) > 0.05 ? -1.4 : 1.4;
  const path = svg("path", { id, d: arc(radius, middle - half, middle + half), fill: "none" });
  return [path, svg("text", { "text-anchor": "middle", dy: "0.35em", ...attributes }, svg("textPath", { href: `#${id}`, startOffset: "50%" }, text))];
}

/**
 * Divides the slots among their owners, of which a later one wins. A stretch without an owner has the node WORLD.
 * @param {import("hearsay/run").Owner[]} owners
 * @returns {Stretch[]}
 */
function stretchesOf(owners) {
  const nodes = new Int32Array(SLOT_COUNT).fill(WORLD);
  for (const { node, ranges } of owners) for (const [first, last] of ranges) nodes.fill(node, first, last + 1);
  const stretches = [];
  for (let first = 0, slot = 1; slot <= SLOT_COUNT; slot++) {
    if (nodes[slot] === nodes[first]) continue;
    stretches.push({ first, last: slot - 1, node: nodes[first] });
    first = slot;
  }
  return stretches;
}

export class Ring {
  element = svg("g", { class: "ring" });
  #drawn = "";

  /**
   * @param {Run} run
   * @param {number} time
   * @param {number} eyes
   */
  draw(run, time, eyes) {
    // The slots of a lost master do not fall back to an older one that still claims them.
    const isLost = (/** @type {number} */ node) => (eyes === WORLD ? isOff(run.selfAt(node, time) ?? { condition: "down" }) : run.beliefAt(eyes, node, time)?.health === "fail");
    const owners = run.ownersAt(time, eyes, true).map((owner) => (isLost(owner.node) ? { ...owner, node: WORLD } : owner));
    const looks = owners.map(({ node, ranges }) => {
      const self = node === WORLD ? null : run.selfAt(node, time);
      return [node, ranges, shardColour(self?.shard), eyes === WORLD && self?.condition];
    });
    const key = JSON.stringify(looks);
    if (key === this.#drawn) return;
    this.#drawn = key;
    const widestFirst = stretchesOf(owners).sort((a, b) => b.last - b.first - (a.last - a.first));
    this.element.replaceChildren(...widestFirst.map((stretch) => drawStretch(run, stretch, time, eyes)));
  }
}

/**
 * @param {Run} run
 * @param {Stretch} stretch
 * @param {number} time
 * @param {number} eyes
 */
function drawStretch(run, { first, last, node }, time, eyes) {
  const self = node === WORLD ? null : run.selfAt(node, time);
  const isPaused = eyes === WORLD && self?.condition === "paused";
  const slots = first === last ? `${first}` : `${first}-${last}`;
  const owner = self ? `${run.nameOf(node)}${isPaused ? " (paused)" : ""}` : "no master";
  const middle = angleOf((first + last + 1) / 2);
  const width = Math.max(NARROWEST, angleOf(last + 1) - angleOf(first) - 0.008);
  const colour = shardColour(self?.shard);
  const path = arc(RING, middle - width / 2, middle + width / 2);
  const group = svg(
    "g",
    { class: !self ? "unserved" : isPaused ? "paused" : "served", "data-slots": slots, "data-owner": self ? run.nameOf(node) : "" },
    svg("title", {}, `${first === last ? "slot" : "slots"} ${slots}: ${owner}`),
    svg("path", { class: "slots", d: path, stroke: self ? colour : "url(#hatching)", "stroke-width": WIDTH }),
  );
  const fits = (/** @type {string} */ text) => text.length * LETTER_WIDTH < width * RING;
  const inside = [`slots ${slots}: ${owner}`, `${slots}: ${owner}`].find(fits);
  if (inside) group.append(...textAlong(inside, RING, middle, self && !isPaused ? { fill: textOn(colour) } : { class: "outlined" }));
  else if (run.nodes.length <= 20 || !self) group.append(...textAlong(`${slots}: ${owner}`, RING + WIDTH / 2 + 11, middle, { class: "outlined" }));
  return group;
}

export class Boxes {
  element = svg("g", { class: "boxes" });
  #drawn = "";

  /**
   * The state of a JVM is that of the present, whichever moment is shown.
   * @param {Run} run
   * @param {Layout} layout
   */
  draw(run, layout) {
    const boxes = boxesOf(run);
    const key = JSON.stringify(boxes);
    if (key === this.#drawn) return;
    this.#drawn = key;
    const depth = Math.max(0, ...boxes.map(({ level }) => level));
    this.element.replaceChildren(...boxes.map((box) => drawBox(box, depth - box.level, layout)));
  }
}

/**
 * @param {import("hearsay/layout").Box} box
 * @param {number} innerLevels
 * @param {Layout} layout
 */
function drawBox({ name, title, nodes, level }, innerLevels, layout) {
  const angles = nodes.map((node) => layout.placeOf(node).angle);
  const [from, to] = [Math.min(...angles), Math.max(...angles) + 0.001];
  const half = (layout.isLarge ? 2.3 * layout.radius + 3 : layout.radius + 22) + 9 * innerLevels;
  const path = arc(layout.orbit, from, to);
  const distance = layout.orbit + (level === 0 ? half + 10 : -half - 19);
  const hasRoom = !layout.isLarge || (to - from) * distance > name.length * LETTER_WIDTH;
  return svg(
    "g",
    { class: `box level-${level}` },
    svg("title", {}, title || name),
    svg("path", { class: "edge", d: path, "stroke-width": 2 * half + 3 }),
    svg("path", { class: "inside", d: path, "stroke-width": 2 * half }),
    ...(hasRoom ? textAlong(name, distance, (from + to) / 2, {}) : []),
  );
}
