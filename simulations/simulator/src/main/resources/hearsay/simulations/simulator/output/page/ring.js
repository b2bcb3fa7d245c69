// The ring of slots, and the boxes around the nodes of a JVM, a machine or a zone.

import { svg } from "hearsay/dom";
import { textWidth } from "hearsay/labels";
import { FULL_CIRCLE, RING, SLOT_COUNT, angleOf, arc, boxesOf, pointAt } from "hearsay/layout";
import { WORLD, isOff, isUnseen } from "hearsay/run";
import { shardColour, textOn } from "hearsay/theme";

/** @typedef {import("hearsay/run").Run} Run */
/** @typedef {import("hearsay/layout").Layout} Layout */
/** @typedef {{first: number, last: number, node: number}} Stretch */
/** @typedef {{middle: number, width: number}} Span two angles */

const WIDTH = 24;
const FONT_SIZE = 13;
const OUTSIDE = RING + WIDTH / 2 + 11;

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
    /** @type {Span[]} */
    const labelled = [];
    this.element.replaceChildren(...widestFirst.map((stretch) => drawStretch(run, stretch, time, eyes, labelled)));
  }
}

/**
 * @param {Run} run
 * @param {Stretch} stretch
 * @param {number} time
 * @param {number} eyes
 * @param {Span[]} labelled the labels outside the ring so far, to which this one's is added
 */
function drawStretch(run, { first, last, node }, time, eyes, labelled) {
  const self = node === WORLD ? null : run.selfAt(node, time);
  const isPaused = eyes === WORLD && self?.condition === "paused";
  const slots = first === last ? `${first}` : `${first}-${last}`;
  const isOld = eyes === WORLD && self !== null && isUnseen(self);
  const owner = !self ? "no master" : isOld ? `was ${run.nameOf(node)}` : `${run.nameOf(node)}${isPaused ? " (paused)" : ""}`;
  const middle = angleOf((first + last + 1) / 2);
  const width = Math.max(NARROWEST, angleOf(last + 1) - angleOf(first) - 0.008);
  const colour = shardColour(self?.shard);
  const path = arc(RING, middle - width / 2, middle + width / 2);
  const group = svg(
    "g",
    { class: !self ? "unserved" : isOld ? "unknown" : isPaused ? "paused" : "served", "data-slots": slots, "data-owner": self && !isOld ? run.nameOf(node) : "" },
    svg("title", {}, `${first === last ? "slot" : "slots"} ${slots}: ${owner}`),
    svg("path", { class: "slots", d: path, stroke: self ? colour : "url(#hatching)", "stroke-width": WIDTH }),
  );
  const angleOfText = (/** @type {string} */ text, /** @type {number} */ radius) => (textWidth(text, FONT_SIZE) + 10) / radius;
  const inside = [`slots ${slots}: ${owner}`, `${slots}: ${owner}`].find((text) => angleOfText(text, RING) < width);
  if (inside) {
    const half = angleOfText(inside, RING) / 2;
    if (!self) group.append(svg("path", { class: "plate", d: arc(RING, middle - half, middle + half) }));
    group.append(...textAlong(inside, RING, middle, self && !isPaused && !isOld ? { fill: textOn(colour) } : { class: "plain" }));
  } else if (run.nodes.length <= 20 || !self) {
    // A stretch whose label would cover that of a wider one has only its title.
    const span = { middle, width: angleOfText(`${slots}: ${owner}`, OUTSIDE) };
    const covers = (/** @type {Span} */ other) => 2 * Math.min(Math.abs(middle - other.middle), FULL_CIRCLE - Math.abs(middle - other.middle)) < span.width + other.width;
    if (!labelled.some(covers)) {
      labelled.push(span);
      group.append(...textAlong(`${slots}: ${owner}`, OUTSIDE, middle, { class: "plain" }));
    }
  }
  return group;
}

export class Boxes {
  element = svg("g", { class: "boxes" });
  /** @type {import("hearsay/labels").Area[]} what their names take */
  taken = [];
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
    this.taken = [];
    this.element.replaceChildren(...boxes.map((box) => drawBox(box, depth - box.level, layout, this.taken)));
  }
}

/**
 * @param {import("hearsay/layout").Box} box
 * @param {number} innerLevels
 * @param {Layout} layout
 * @param {import("hearsay/labels").Area[]} taken gets the areas of the name
 */
function drawBox({ name, title, nodes, level }, innerLevels, layout, taken) {
  const angles = nodes.map((node) => layout.placeOf(node).angle);
  const [from, to] = [Math.min(...angles), Math.max(...angles) + 0.001];
  const half = (layout.isLarge ? 2.3 * layout.radius + 3 : layout.radius + 22) + 9 * innerLevels;
  const path = arc(layout.orbit, from, to);
  const distance = layout.orbit + (level === 0 ? half + 10 : -half - 19);
  const room = (to - from + layout.step) * distance;
  let shown = name;
  while (shown.length > 2 && textWidth(shown) > room) shown = `${shown.slice(0, -2)}…`;
  const hasRoom = shown === name || !layout.isLarge;
  const length = hasRoom ? textWidth(shown) : 0;
  for (let along = 4; along < length + 4; along += 8) taken.push({ ...pointAt((from + to) / 2 + (along - length / 2) / distance, distance), width: 14, height: 14 });
  return svg(
    "g",
    { class: `box level-${level}` },
    svg("title", {}, `${name} ${title}`.trim()),
    svg("path", { class: "edge", d: path, "stroke-width": 2 * half + 3 }),
    svg("path", { class: "inside", d: path, "stroke-width": 2 * half }),
    ...(hasRoom ? textAlong(shown, distance, (from + to) / 2, {}) : []),
  );
}
