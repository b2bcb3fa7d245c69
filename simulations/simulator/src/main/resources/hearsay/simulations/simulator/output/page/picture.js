// The picture of the nodes at a moment, as they are or as one of them sees them, with the messages between them.

import { clock, lasting } from "hearsay/axis";
import { causesOf } from "hearsay/causes";
import { Discs, REFUSES } from "hearsay/discs";
import { explained, make, put, svg } from "hearsay/dom";
import { Flights, LONGEST_SEEN, SHAPES, STILL_SPAN, movingFlights, shortTextOf, stillFlights } from "hearsay/flights";
import { Inspector } from "hearsay/inspector";
import { Labels, Room } from "hearsay/labels";
import { Layout } from "hearsay/layout";
import { saysWhy, weightOf } from "hearsay/marks";
import { CLIENT } from "hearsay/messages";
import { Migrations } from "hearsay/migrations";
import { whenStill } from "hearsay/moment";
import { Boxes, Ring } from "hearsay/ring";
import { WORLD, isOff } from "hearsay/run";
import { Elections } from "hearsay/tally";
import { Timers } from "hearsay/timers";

/** @typedef {import("hearsay/messages").Message} Message */
/** @typedef {import("hearsay/flights").Flight} Flight */
/** @typedef {import("hearsay/run").RunEvent} RunEvent */

// A live page gets its messages four times a second, and draws them this many milliseconds late.
const LIVE_DELAY = 600;

// The way of a typed command stays on a live page for this many milliseconds.
const ROUTE_SEEN = 4000;

const REDUCED_MOTION = matchMedia("(prefers-reduced-motion: reduce)");

const KEY = [
  ["the ring", "The 16,384 slots with their masters. A shard keeps its colour. Hatched slots have no running master."],
  ["yellow rim", "A timeout is running out, after which the node suspects a peer or asks for votes."],
  ["✕  ‖  ≠  !", "The node is down, paused, cut off, or refuses clients."],
  ["?", "The node is starting, does not answer or refuses the login, so its role and keys are unknown."],
  ["≈", "The count of keys changes between two samples."],
  ["thick line", "A replica's link to its master. It is dashed once the replica knows that it is down."],
  ["●  ○", "A PING and a PONG without news. One that ends in ✕ was lost, and one that ends in ‖ is held up."],
  ["▲ and a band", "An open slot. Its source answers ASK for a key that has left, and the client then asks the target."],
];

export class Picture {
  #run;
  #moment;
  #timers;
  #elections;
  #inspector;
  #scene;
  #canvas = svg("svg", { role: "group", "aria-label": "The nodes and their messages", viewBox: "-300 -300 600 600" });
  #when = make("b");
  #what = make("span");
  #ago = make("span");
  #waiting = make("p", { className: "waiting" });
  #tally = make("p", { className: "tally" });
  #note = make("p", { className: "hint traffic" });
  #whose = make("span");
  #back = make("button", { type: "button" }, "Back to the actual state");
  /** @type {RunEvent | undefined} */
  #event;
  /** @type {import("hearsay/causes").Cause[] | undefined} */
  #causes;
  /** @type {{message: Message, time: number} | undefined} */
  #selected;
  /** @type {{steps: import("hearsay/console").Step[], time: number} | undefined} */
  #route;
  #updated = { end: 0, at: 0 };
  #frame = 0;

  /**
   * @param {import("hearsay/run").Run} run
   * @param {import("hearsay/moment").Moment} moment
   * @param {HTMLElement} box
   */
  constructor(run, moment, box) {
    this.#run = run;
    this.#moment = moment;
    this.#timers = run.kind === "live" ? null : new Timers(run);
    this.#elections = new Elections(run);
    this.#inspector = new Inspector(run, (message) => this.#select(message));
    this.#back.addEventListener("click", () => moment.see(moment.eyes));
    const enlarge = make("button", { type: "button", className: "enlarge", title: "Give the picture the whole window, or take it back" }, "⤢");
    enlarge.addEventListener("click", () => document.body.classList.toggle("enlarged"));
    box.append(
      enlarge,
      make("p", { className: "now" }, this.#when, " ", this.#what, this.#ago),
      this.#canvas,
      make("div", { className: "captions" }, this.#waiting, this.#tally, this.#inspector.element),
      make("p", { className: "whose" }, this.#whose, " "),
      this.#note,
      make("details", { className: "key" }, make("summary", {}, "How to read the picture"), make("dl", {}, ...KEY.flatMap(([sign, meaning]) => [make("dt", {}, sign), make("dd", {}, meaning)]))),
    );
    this.#scene = this.#createScene();
    const draw = whenStill(run, () => this.draw());
    moment.whenChanged((changed) => (changed.has("time") || changed.has("eyes")) && draw());
  }

  /** Tells the style sheet how much of the window is above the picture. */
  fit() {
    this.#canvas.style.setProperty("--above", `${Math.round(this.#canvas.getBoundingClientRect().top + scrollY)}px`);
  }

  /** Makes room for the nodes that there are now. */
  build() {
    this.#scene = this.#createScene();
  }

  #createScene() {
    const layout = new Layout(this.#run);
    const scene = {
      layout,
      ring: new Ring(),
      boxes: new Boxes(),
      discs: new Discs(this.#run, layout, (node) => this.#moment.see(node)),
      flights: new Flights(this.#run, layout, (message) => this.#select(message)),
      migrations: new Migrations(),
      route: svg("g", { class: "route" }),
      labels: new Labels(),
    };
    const stripes = [svg("rect", { class: "ground", width: 9, height: 9 }), svg("rect", { width: 3, height: 9 })];
    const hatching = svg("pattern", { id: "hatching", width: 9, height: 9, patternUnits: "userSpaceOnUse", patternTransform: "rotate(45)" }, ...stripes);
    const client = svg("g", { class: "client" }, svg("rect", { x: -26, y: -15, width: 52, height: 30, rx: 6 }), svg("text", { "text-anchor": "middle", dy: "0.35em" }, "clients"));
    const { ring, boxes, discs, flights, migrations, route, labels } = scene;
    this.#canvas.replaceChildren(hatching, boxes.element, ring.element, discs.links, migrations.element, flights.element, route, this.#run.logStart ? "" : client, discs.element, labels.element);
    return scene;
  }

  /**
   * Draws the way of a typed command: each reply returns to the client.
   * @param {import("hearsay/console").Step[]} steps
   */
  showRoute(steps) {
    this.#route = { steps, time: this.#moment.time };
    this.draw();
  }

  /** @param {Message} message */
  #select(message) {
    this.#moment.stop();
    this.#selected = { message, time: this.#moment.time };
    this.draw();
  }

  draw() {
    const run = this.#run;
    const { time } = this.#moment;
    const { layout, ring, boxes, discs } = this.#scene;
    const eyes = run.viewerAt(this.#moment.eyes, time);
    this.#tellNow(time);
    this.#tellWhose(time, eyes);
    if (layout.hasSlots) ring.draw(run, time, eyes);
    boxes.draw(run, layout);
    const refuses = discs.draw(time, eyes, this.#moment.eyes, boxes.taken);
    const timers = (eyes === WORLD && this.#timers?.at(time)) || new Map();
    discs.drawTimers(timers);
    const waits = [...timers].slice(0, 2).map(([node, { text }]) => `${run.nameOf(node)} ${text}`);
    const ongoing = run.periodsAt(time).filter(({ node }) => node === WORLD).slice(-2).map(({ text }) => text);
    put(this.#waiting, "textContent", [...ongoing, ...waits, ...(refuses ? [`${REFUSES} marks a node that refuses clients (CLUSTERDOWN)`] : [])].join(" · "));
    put(this.#note, "textContent", this.#describeTraffic(time));
    if (run.end !== this.#updated.end) this.#updated = { end: run.end, at: performance.now() };
    this.#drawOverlay();
  }

  /** Draws all that comes and goes. A live page does so in each frame. */
  #drawOverlay() {
    const run = this.#run;
    const { time, playing, follows } = this.#moment;
    const { layout, discs, flights, migrations, labels } = this.#scene;
    const eyes = run.viewerAt(this.#moment.eyes, time);
    const isMoving = (playing || follows) && !REDUCED_MOTION.matches;
    labels.clear(new Room(layout.room, discs.taken));
    migrations.draw(run, layout, labels, time, eyes);
    const tallies = this.#elections.at(time);
    for (const { candidate, label } of tallies) labels.add(label, [above(layout.placeOf(candidate))], "tally");
    put(this.#tally, "textContent", tallies.map(({ sentence }) => sentence).join("\n"));
    const hasRoute = this.#drawRoute(time);
    const focused = this.#focusedFlights(time);
    if (focused || (hasRoute && !follows)) flights.draw(focused ?? [], false, labels);
    else flights.draw(isMoving ? movingFlights(run, layout, eyes, this.#clockOfReader()) : stillFlights(run, layout, eyes, time), isMoving, labels);
    this.#sayWhy(playing ? this.#moment.before(LONGEST_SEEN) : time - STILL_SPAN, time);
    cancelAnimationFrame(this.#frame);
    if (isMoving && follows && performance.now() < this.#updated.at + LIVE_DELAY + LONGEST_SEEN) this.#frame = requestAnimationFrame(() => this.#drawOverlay());
  }

  /** @returns {(millis: number) => number} */
  #clockOfReader() {
    if (!this.#moment.follows) return this.#moment.before;
    const now = this.#updated.end + performance.now() - this.#updated.at - LIVE_DELAY;
    return (millis) => now - millis;
  }

  /**
   * Returns the message that the reader has clicked, or else those behind the event at this very time.
   * @param {number} time
   * @returns {Flight[] | undefined}
   */
  #focusedFlights(time) {
    if (this.#selected?.time === time) {
      const { message } = this.#selected;
      this.#inspector.showMessage(message);
      return [{ message, share: 1, opacity: 1, label: shortTextOf(message) }];
    }
    const event = this.#event;
    if (event && event.node !== WORLD && !this.#moment.playing && Math.abs(time - event.time) < 0.001) {
      this.#causes ??= causesOf(this.#run, event);
      const messages = this.#causes.flatMap(({ message }) => message ?? []);
      if (messages.length > 0) {
        this.#inspector.showCauses(event, this.#causes);
        return messages.map((message, i) => ({ message, share: 1, opacity: 1, ...((messages.length <= 4 || i === messages.length - 1) && { label: shortTextOf(message) }) }));
      }
    }
    this.#inspector.clear();
    return undefined;
  }

  /** @param {number} time */
  #drawRoute(time) {
    const { layout, route, labels } = this.#scene;
    const age = time - (this.#route?.time ?? Infinity);
    const steps = age === 0 || (this.#moment.follows && age > 0 && age < ROUTE_SEEN) ? (this.#route?.steps ?? []) : [];
    route.replaceChildren();
    steps.forEach(({ node, asking, kind }, i) => {
      const [there, back] = [layout.curve(CLIENT, this.#run.numberOf(node)), layout.curve(this.#run.numberOf(node), CLIENT)];
      for (const curve of kind === "no reply" ? [there] : [there, back]) {
        const { x, y } = curve.at(1);
        route.append(svg("path", { class: "trail", d: curve.path }), svg("path", { d: SHAPES["arrow"], transform: `translate(${x} ${y}) rotate(${(curve.angleAt(1) * 180) / Math.PI})` }));
      }
      labels.add(`${i + 1}. ${asking ? "ASKING, then " : ""}${kind}`, [0.5, 0.3].map(back.at), "step");
    });
    return steps.length > 0;
  }

  /**
   * Writes at a node why it has refused its vote, or is not elected.
   * @param {number} since
   * @param {number} time
   */
  #sayWhy(since, time) {
    const { events } = this.#run;
    const said = new Set();
    for (let at = this.#run.eventAt(time); at >= 0 && events[at].time >= since && said.size < 3; at--) {
      const { node, word, text } = events[at];
      if (node === WORLD || !saysWhy(word) || said.has(node)) continue;
      said.add(node);
      // The tally has the reason for a refusal.
      this.#scene.labels.add(word === "refuses-vote" ? text.split(":")[0] : text, [above(this.#scene.layout.placeOf(node))], "refusal");
    }
  }

  /** @param {number} time */
  #tellNow(time) {
    const event = this.#run.mattersAt(time, weightOf);
    put(this.#when, "textContent", clock(time, 1, this.#run.wall));
    const shown = event && event.time >= this.#run.begin ? event : undefined;
    put(this.#ago, "textContent", shown && time - shown.time > 1 ? ` (${lasting(time - shown.time)} ago)` : "");
    if (shown === this.#event) return;
    this.#event = shown;
    this.#causes = undefined;
    this.#what.replaceChildren(...(shown ? explained(`${shown.node === WORLD ? "" : this.#run.nameOf(shown.node)} ${shown.text}`) : []));
  }

  /**
   * @param {number} time
   * @param {number} viewer
   */
  #tellWhose(time, viewer) {
    const { eyes } = this.#moment;
    const name = this.#run.nameOf(eyes);
    const unseen = this.#run.unseenAt(time).length;
    let state = this.#run.logStart ? "the state that the logs show" : "the actual state";
    if (unseen > 0) state = unseen < this.#run.nodes.length ? "the state of the nodes that answer" : "what the nodes have last reported";
    const self = eyes === WORLD ? null : this.#run.selfAt(eyes, time);
    let text = `This is ${state}. Click a node to see its view, or a message to read it.`;
    if (this.#run.isStale) text = `This is how it was at ${clock(time, 1000, this.#run.wall)}. The present state is unknown.`;
    else if (viewer !== WORLD) text = self?.condition === "up" ? `The cluster as ${name} sees it.` : `${name} ${self?.condition === "paused" ? "is paused" : "does not answer"}: this is its last view.`;
    else if (self) text = `${name} ${isOff(self) ? "is down and has no view" : "keeps no view of the others"}: this is ${state}.`;
    put(this.#whose, "textContent", text);
    if (viewer === WORLD) this.#back.remove();
    else if (!this.#back.isConnected) this.#whose.after(" ", this.#back);
  }

  /**
   * Says which messages are missing from the picture.
   * @param {number} time
   */
  #describeTraffic(time) {
    const { recording, wall, end, logStart } = this.#run;
    if (!recording?.isSeen) return logStart ? "" : "Messages between these processes cannot be seen. Only those that their logs report are drawn.";
    const { routineFrom, routineUntil = Infinity, unseenCount, omitted } = recording;
    const sentences = [];
    if (routineFrom > end) sentences.push("The heartbeats of so many nodes are not recorded.");
    else if (time < routineFrom || time > routineUntil) {
      const until = routineUntil > end ? "on" : `to ${clock(routineUntil, 100, wall)}`;
      sentences.push(`Heartbeats without news were recorded only from ${clock(routineFrom, 100, wall)} ${until}.`);
    } else if (this.#scene.layout.isLarge && this.#moment.eyes === WORLD) sentences.push("Only news is drawn. Click a node to see its heartbeats.");
    else if (this.#moment.playing || this.#moment.follows) sentences.push("Grey dots are some of the heartbeats without news, slowed down.");
    else sentences.push(`Grey arrows are the heartbeats of the last ${STILL_SPAN} ms that had no news.`);
    if (unseenCount) sentences.push(`The messages to ${unseenCount} of the processes cannot be seen.`);
    if (omitted) sentences.push(`${omitted.toLocaleString("en")} late redirects, keys and news were not recorded.`);
    return sentences.join(" ");
  }
}

/** @param {import("hearsay/layout").Place} place */
const above = ({ x, y, radius }) => ({ x, y: y - radius - 15 });
