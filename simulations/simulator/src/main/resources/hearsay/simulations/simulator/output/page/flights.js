// The messages in the picture.
//
// A message takes a fraction of a millisecond, and heartbeats are a second apart. While time passes, each flight is
// therefore stretched until it can be seen. A still picture has the messages of the last moment as arrows.

import { set, svg } from "hearsay/dom";
import { isDelayed, isRoutine } from "hearsay/messages";
import { WORLD } from "hearsay/run";

/** @typedef {import("hearsay/messages").Message} Message */
/** @typedef {import("hearsay/layout").Layout} Layout */
/**
 * @typedef {object} Flight
 * @property {Message} message
 * @property {number} share how much of its way it has come
 * @property {number} opacity
 * @property {string} [label]
 */

// A still picture shows this many milliseconds of the run.
export const STILL_SPAN = 300;

// Times for the reader, in milliseconds.
const ROUTINE_FLIGHT = 650;
const NOTABLE_FLIGHT = 260;
const LINGER = 900;
export const LONGEST_SEEN = 2 * ROUTINE_FLIGHT;

const MOST_ROUTINE = 36;
const MOST_NOTABLE = { small: 14, large: 120 };
const MOST_LABELS = 4;

// A lost or delayed message gets this far.
const STUCK = 0.42;

/** @type {[RegExp, string][]} */
const SHORT_TEXTS = [
  [/^FAILOVER_AUTH_REQUEST/, "vote for me"],
  [/^FAILOVER_AUTH_ACK/, "yes"],
  [/^hello: the master of \S+ is/, "hello: the master is"],
  [/ in epoch \d+$/, ""],
  [/ does not answer$/, " is silent"],
  [/^(is-master-down-by-addr|reply): /, ""],
  [/^RESTORE-ASKING: /, ""],
  [/^MFSTART/, "MFSTART: hand over"],
];

/** @param {Message} message */
export const shortTextOf = ({ content }) => SHORT_TEXTS.reduce((text, [pattern, short]) => text.replace(pattern, short), content.text);

/**
 * Returns the messages that a picture has room for. A large cluster shows only the routine of the selected node.
 * @param {import("hearsay/run").Run} run
 * @param {Layout} layout
 * @param {number} eyes
 * @param {number} from
 * @param {number} to
 */
function messagesWithin({ messages }, layout, eyes, from, to) {
  const isOwn = (/** @type {Message} */ message) => eyes === WORLD || message.from === eyes || message.to === eyes;
  const routine = layout.isLarge && eyes === WORLD ? [] : messages.routineWithin(from, to).filter(isOwn);
  return { routine, notable: messages.notableWithin(from, to).filter(isOwn).slice(-MOST_NOTABLE[layout.isLarge ? "large" : "small"]) };
}

/**
 * @param {Message} message
 * @param {number} time
 */
function actualShare(message, time) {
  if (message.isLost || (time < message.arrived && isDelayed(message))) return STUCK;
  return time >= message.arrived ? 1 : Math.max(0.15, (time - message.sent) / (message.arrived - message.sent));
}

/**
 * Labels the latest messages. Each sender has one label of each kind.
 * @param {Flight[]} flights in the order in which they were sent
 */
function withLabels(flights) {
  const said = new Set();
  const isBroadcast = flights.length > 12;
  for (const flight of [...flights].reverse()) {
    const key = `${isBroadcast ? "" : flight.message.from} ${flight.message.content.kind}`;
    if (said.size < MOST_LABELS && !said.has(key)) flight.label = shortTextOf(flight.message);
    said.add(key);
  }
  return flights;
}

/**
 * @param {import("hearsay/run").Run} run
 * @param {Layout} layout
 * @param {number} eyes
 * @param {number} time
 * @returns {Flight[]}
 */
export function stillFlights(run, layout, eyes, time) {
  const { routine, notable } = messagesWithin(run, layout, eyes, time - STILL_SPAN, time);
  const toFlight = (/** @type {Message} */ message) => {
    const age = Math.max(0, time - message.arrived) / STILL_SPAN;
    return { message, share: actualShare(message, time), opacity: 1 - 0.5 * age };
  };
  return [...routine.slice(-MOST_ROUTINE).map(toFlight), ...withLabels(notable.map(toFlight))];
}

/**
 * @param {import("hearsay/run").Run} run
 * @param {Layout} layout
 * @param {number} eyes
 * @param {(millis: number) => number} before returns the time of the run that the reader saw so long ago
 * @returns {Flight[]}
 */
export function movingFlights(run, layout, eyes, before) {
  const step = 50;
  const ladder = Array.from({ length: LONGEST_SEEN / step + 1 }, (_, i) => before(i * step));
  const ageOf = (/** @type {number} */ time) => {
    const rung = ladder.findIndex((each) => each <= time);
    if (rung <= 0) return rung === 0 ? 0 : LONGEST_SEEN;
    return step * (rung - (time - ladder[rung]) / (ladder[rung - 1] - ladder[rung]));
  };
  const [now, earliest] = [ladder[0], ladder[ladder.length - 1]];
  const { routine, notable } = messagesWithin(run, layout, eyes, earliest, now);
  // A power of two keeps most of the chosen messages when the stride changes.
  const stride = 2 ** Math.max(0, Math.ceil(Math.log2(routine.length / (2 * MOST_ROUTINE))));
  const beats = routine.flatMap((message) => {
    // A reply waits for its request to arrive.
    const share = ageOf(message.sent) / ROUTINE_FLIGHT - (message.content.kind === "routine-reply" ? 1 : 0);
    const isStuck = actualShare(message, now) === STUCK;
    const isShown = (message.id >> 1) % stride === 0 && share >= 0 && (share < 1 || isStuck);
    return isShown ? [{ message, share: Math.min(share, isStuck ? STUCK : 1), opacity: 1 }] : [];
  });
  const news = notable.map((message) => ({
    message,
    share: Math.min(ageOf(message.sent) / NOTABLE_FLIGHT, actualShare(message, now)),
    opacity: Math.min(1, (1.6 * (LINGER + NOTABLE_FLIGHT - ageOf(Math.min(now, message.arrived)))) / LINGER),
  }));
  return [...beats, ...withLabels(news.filter(({ opacity }) => opacity > 0))];
}

export class Flights {
  element = svg("g", { class: "messages" });
  #run;
  #layout;
  #select;
  /** @type {Map<number, {group: SVGElement, trail: SVGElement, head: SVGElement}>} */
  #drawn = new Map();

  /**
   * @param {import("hearsay/run").Run} run
   * @param {Layout} layout
   * @param {(message: Message) => void} select
   */
  constructor(run, layout, select) {
    this.#run = run;
    this.#layout = layout;
    this.#select = select;
  }

  /**
   * @param {Flight[]} flights
   * @param {boolean} isMoving
   * @param {import("hearsay/labels").Labels} labels
   */
  draw(flights, isMoving, labels) {
    const ids = new Set(flights.map(({ message }) => message.id));
    for (const [id, { group }] of this.#drawn) {
      if (ids.has(id)) continue;
      group.remove();
      this.#drawn.delete(id);
    }
    for (const flight of [...flights].reverse()) this.#drawFlight(flight, isMoving, labels);
  }

  /**
   * @param {Flight} flight
   * @param {boolean} isMoving
   * @param {import("hearsay/labels").Labels} labels
   */
  #drawFlight({ message, share, opacity, label }, isMoving, labels) {
    const curve = this.#layout.curve(message.from, message.to);
    const { group, trail, head } = this.#drawn.get(message.id) ?? this.#create(message, curve.path);
    const tail = isMoving && isRoutine(message) ? Math.max(0, share - 0.22) : 0;
    const { x, y } = curve.at(share);
    const isStuck = share === STUCK;
    const shape = isStuck && message.isLost ? "cross" : isStuck ? "pause" : message.content.kind === "keys" && share < 1 ? "key" : isMoving && isRoutine(message) ? "dot" : "arrow";
    const size = isRoutine(message) || this.#layout.isLarge ? 0.7 : 1.1;
    set(group, { opacity: opacity.toFixed(2) });
    set(trail, { "stroke-dasharray": `0 ${tail} ${share - tail} 2` });
    set(head, { class: `head ${shape}`, d: SHAPES[shape], transform: `translate(${x} ${y}) rotate(${(curve.angleAt(share) * 180) / Math.PI}) scale(${size})` });
    if (label) labels.add(label, [0.5, 0.38, 0.62, 0.26, 0.74].map(curve.at), message.content.kind, true);
  }

  /**
   * @param {Message} message
   * @param {string} path
   */
  #create(message, path) {
    const trail = svg("path", { class: "trail", d: path, pathLength: 1 });
    const head = svg("path");
    const name = `${message.content.text}, from ${this.#run.nameOf(message.from)} to ${this.#run.nameOf(message.to)}`;
    const attributes = { class: `message ${message.content.kind}`, "data-sent": message.sent, tabindex: 0, role: "button", "aria-label": name };
    const group = svg("g", attributes, svg("title", {}, name), svg("path", { class: "target", d: path }), trail, head);
    group.addEventListener("pointerdown", () => this.#select(message));
    group.addEventListener("keydown", (event) => event.key === "Enter" && this.#select(message));
    if (isRoutine(message)) this.element.prepend(group);
    else this.element.append(group);
    this.#drawn.set(message.id, { group, trail, head });
    return { group, trail, head };
  }
}

/** @type {Record<string, string>} */
export const SHAPES = {
  arrow: "M2 0L-10 5.5L-7 0L-10 -5.5Z",
  dot: "M-6 0a6 6 0 1 0 12 0a6 6 0 1 0 -12 0",
  key: "M-7 -7h14v14h-14Z",
  cross: "M-6 -6L6 6M6 -6L-6 6",
  pause: "M-3 -6V6M3 -6V6",
};
