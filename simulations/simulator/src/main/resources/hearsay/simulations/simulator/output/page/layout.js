// The places in the picture. The nodes stand on a circle inside the ring of slots, and the clients in its centre. A node
// never moves, so that a reader finds it again.

import { CLIENT } from "hearsay/messages";

/** @typedef {import("hearsay/run").Run} Run */
/** @typedef {{x: number, y: number}} Point */
/** @typedef {Point & {angle: number, radius: number}} Place */
/**
 * A JVM, a machine or a zone.
 * @typedef {{name: string, title: string, nodes: number[], level: number}} Box
 */

export const RING = 262;
export const FULL_CIRCLE = 2 * Math.PI;
export const SLOT_COUNT = 16384;

// With more nodes, they have no captions, and the replicas stand on an inner circle.
const MOST_LABELLED = 14;

// The room between two groups, as a share of that of a node.
const GAP = 0.4;

/** @param {number} slot */
export const angleOf = (slot) => (slot / SLOT_COUNT) * FULL_CIRCLE - Math.PI / 2;

/**
 * @param {number} angle
 * @param {number} distance
 */
export const pointAt = (angle, distance) => ({ x: Math.cos(angle) * distance, y: Math.sin(angle) * distance });

/**
 * Returns the path of an arc around the centre.
 * @param {number} radius
 * @param {number} from
 * @param {number} to
 */
export function arc(radius, from, to) {
  const sweep = Math.max(-FULL_CIRCLE + 0.001, Math.min(FULL_CIRCLE - 0.001, to - from));
  const [start, end] = [pointAt(from, radius), pointAt(from + sweep, radius)];
  return `M${start.x} ${start.y}A${radius} ${radius} 0 ${Number(Math.abs(sweep) > Math.PI)} ${Number(sweep > 0)} ${end.x} ${end.y}`;
}

export class Layout {
  /** @type {Place[]} */
  #places = [];

  /** @param {Run} run */
  constructor(run) {
    const count = run.nodes.length;
    this.hasSlots = run.ownersAt(run.begin).length + run.ownersAt(run.end).length > 0;
    this.isLarge = count > MOST_LABELLED;
    this.boxes = boxesOf(run);
    this.orbit = this.isLarge ? 205 : (this.hasSlots ? 192 : 240) - (this.boxes.length ? 22 : 0);
    /** Texts stay within this distance from the centre. */
    this.room = this.hasSlots ? RING - 13 : 330;
    const groups = groupsOf(run, this.boxes);
    const step = FULL_CIRCLE / (count + GAP * groups.length);
    /** The angle between two neighbours. */
    this.step = step;
    this.radius = Math.min(29, step * this.orbit * (this.isLarge ? 0.75 : 0.42));
    // Without slots, the Sentinels are centred at the top.
    let angle = -Math.PI / 2 - (this.hasSlots ? 0 : ((groups[0].length + GAP) * step) / 2);
    for (const group of groups) {
      angle += (GAP * step) / 2;
      group.forEach((node, i) => {
        const distance = this.orbit + (this.isLarge ? (i % 2 ? -1 : 1) * Math.max(6, 1.15 * this.radius) : 0);
        this.#places[node] = { ...pointAt(angle + step / 2, distance), angle: angle + step / 2, radius: this.radius };
        angle += step;
      });
      angle += (GAP * step) / 2;
    }
  }

  /**
   * @param {number} node
   * @returns {Place}
   */
  placeOf(node) {
    return node === CLIENT ? { x: 0, y: 0, angle: 0, radius: 26 } : this.#places[node];
  }

  /**
   * Returns the curve of a message. It keeps to the right, so that a request and its reply take different ways, and
   * passes the client in the centre.
   * @param {number} from
   * @param {number} to
   * @returns {{path: string, at: (share: number) => Point, angleAt: (share: number) => number}}
   */
  curve(from, to) {
    const [a, b] = [this.placeOf(from), this.placeOf(to)];
    const length = Math.hypot(b.x - a.x, b.y - a.y) || 1;
    const right = { x: (a.y - b.y) / length, y: (b.x - a.x) / length };
    const middle = { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 };
    const isAcross = from !== CLIENT && to !== CLIENT && Math.hypot(middle.x, middle.y) < 50;
    const bend = isAcross ? 110 : Math.min(30, length / 4);
    const control = { x: middle.x + right.x * bend, y: middle.y + right.y * bend };
    const [start, end] = [edgeOf(a, control, 2), edgeOf(b, control, 5)];
    const along = (/** @type {"x" | "y"} */ axis, /** @type {number} */ t) => (1 - t) ** 2 * start[axis] + 2 * t * (1 - t) * control[axis] + t ** 2 * end[axis];
    const at = (/** @type {number} */ share) => ({ x: along("x", share), y: along("y", share) });
    return {
      path: `M${start.x} ${start.y}Q${control.x} ${control.y} ${end.x} ${end.y}`,
      at,
      angleAt: (share) => Math.atan2(at(share).y - at(share - 0.01).y, at(share).x - at(share - 0.01).x),
    };
  }
}

/**
 * @param {Place} place
 * @param {Point} towards
 * @param {number} gap
 */
function edgeOf({ x, y, radius }, towards, gap) {
  const distance = Math.hypot(towards.x - x, towards.y - y) || 1;
  const share = Math.min(0.9, (radius + gap) / distance);
  return { x: x + (towards.x - x) * share, y: y + (towards.y - y) * share };
}

/**
 * @param {Run} run
 * @returns {Box[]} the outer ones first
 */
export function boxesOf(run) {
  /** @type {Map<string, Box>} */
  const boxes = new Map();
  const add = (/** @type {string[]} */ names, /** @type {number} */ node, title = "") =>
    names.forEach((name, level) => {
      const key = names.slice(0, level + 1).join();
      const box = boxes.get(key) ?? { name, title, nodes: [], level };
      box.nodes.push(node);
      boxes.set(key, box);
    });
  for (const { number, place } of run.nodes) if (place) add(place.split(", "), number);
  (run.jvms ?? []).forEach(({ nodes, address, state, machine }, i) => {
    const name = `JVM ${i + 1}${state ? `: ${state}` : ""}`;
    for (const node of nodes.map((port) => run.numberOf(port))) if (node >= 0) add(machine ? [`machine ${machine}`, name] : [name], node, address);
  });
  return [...boxes.values()].sort((a, b) => a.level - b.level);
}

/**
 * Returns the nodes that stand together: those of a box, or else of a shard. Masters come in the order of their slots.
 * @param {Run} run
 * @param {Box[]} boxes
 */
function groupsOf(run, boxes) {
  const firstSlots = new Map(run.ownersAt(run.begin).map(({ node, ranges }) => [node, ranges[0][0]]));
  const newcomers = run.newcomers();
  const selfOf = (/** @type {number} */ node) => run.selfAt(node, newcomers.has(node) ? run.end : run.begin);
  const rankOf = (/** @type {number} */ node) => {
    if (run.nodes[node].kind === "sentinel") return boxes.length ? 3 * SLOT_COUNT : -1;
    return selfOf(node)?.role === "replica" ? 2 * SLOT_COUNT : (firstSlots.get(node) ?? SLOT_COUNT);
  };
  const keysOf = (/** @type {number} */ node) => {
    const own = boxes.flatMap((box, i) => (box.nodes.includes(node) ? [`box ${i}`] : []));
    return own.length ? own : [run.nodes[node].kind === "sentinel" ? "sentinels" : `shard ${selfOf(node)?.shard}`];
  };
  /** @type {Map<string, Map<string, number[]>>} */
  const outer = new Map();
  for (const node of run.nodes.map(({ number }) => number).sort((a, b) => rankOf(a) - rankOf(b))) {
    const keys = keysOf(node);
    const inner = outer.get(keys[0]) ?? new Map();
    inner.set(keys.join(), [...(inner.get(keys.join()) ?? []), node]);
    outer.set(keys[0], inner);
  }
  return [...outer.values()].flatMap((inner) => [...inner.values()]);
}
