// The cluster at a moment: as it is, or as one of its nodes sees it.

import { clock, lasting } from "hearsay/axis";
import { explained, make, put, set, svg } from "hearsay/dom";
import { angleOf, placesOf } from "hearsay/places";
import { saysWhy, weightOf } from "hearsay/marks";
import { whenStill } from "hearsay/moment";
import { WORLD, isOff } from "hearsay/run";
import { colours, epochColour, textOn } from "hearsay/theme";
import { Timers } from "hearsay/timers";

const SAYS = [
  ["FAILOVER_AUTH_REQUEST", "vote for me?"],
  ["FAILOVER_AUTH_ACK", "yes"],
  ["FAIL", "it has failed"],
  ["UPDATE", "slots have moved"],
  ["MFSTART", "hand over"],
];

// The badge of a node that serves no client. Often all do at once: in words that would hide the picture.
const REFUSES = "!";
const WHY = "refuses clients: it cannot reach enough of the cluster, or slots have no master.";

// For how long a reader sees what was said, while time passes.
const SEEN = 700;
const MOST_WORDS = 66;

export class Cluster {
  #run;
  #moment;
  #layout;
  #when = make("b");
  #what = make("span");
  #ago = make("span");
  #told = null;
  #whose = make("span");
  #back = make("button", { type: "button" }, "Back to the actual state");
  #waiting = make("p", { className: "waiting", hidden: true });
  #timers;
  #refusal = make("p", { className: "hint", hidden: true }, make("b", {}, REFUSES), ` ${WHY}`);
  #picture = svg("svg", { role: "img" });
  #ring = svg("g");
  #links = svg("g");
  #messages = svg("g", { class: "messages" });
  overlay = svg("g", { class: "route" });
  #nodes = [];
  #running = [];
  #slots = "";
  #drawn = "";
  #linked = "";

  constructor(run, moment, box) {
    this.#run = run;
    this.#moment = moment;
    this.#timers = run.kind === "live" ? null : new Timers(run);
    this.#back.addEventListener("click", () => this.#moment.see(this.#moment.eyes));
    box.append(
      make("p", { className: "now" }, this.#when, " ", this.#what, this.#ago),
      this.#picture,
      this.#waiting,
      this.#refusal,
      make("p", { className: "whose" }, this.#whose, " "),
    );
    this.build();
    const draw = whenStill(run, () => this.draw());
    moment.whenChanged((changed) => {
      if (changed.has("time") || changed.has("eyes")) draw();
    });
  }

  // Makes room for the nodes that there are.
  build() {
    this.#layout = placesOf(this.#run);
    this.#picture.replaceChildren(this.#ring, this.#links);
    set(this.#picture, { viewBox: this.#layout.box.map(Math.round).join(" ") });
    this.#nodes = this.#run.nodes.map((node) => this.#makeNode(node));
    this.overlay.replaceChildren();
    this.#picture.append(this.#messages, this.overlay);
    this.#running = [];
    this.#slots = this.#drawn = this.#linked = "";
  }

  placeOf(name) {
    const [x, y] = this.#layout.places[this.#run.numberOf(name)];
    return { x, y, radius: this.#layout.radius };
  }

  #makeNode({ name, number, kind }) {
    const [x, y] = this.#layout.places[number];
    // Of many nodes the names are too small to be read.
    const title = svg("title");
    title.textContent = name;
    const { radius } = this.#layout;
    const disc = svg(kind === "sentinel" ? "rect" : "circle", kind === "sentinel" ? { x: -radius, y: -radius, width: 2 * radius, height: 2 * radius, rx: 5 } : { r: radius });
    const text = svg("text", { "text-anchor": "middle", dy: "0.35em", "font-size": (radius > 20 ? 13 : radius * 0.62) * Math.min(1, 4.4 / name.length) });
    text.textContent = name;
    const below = svg("text", { "text-anchor": "middle", y: radius + 12, "font-size": 10.5, class: "below" });
    const badge = svg("text", { "text-anchor": "middle", x: radius * 0.8, y: -radius * 0.55, "font-size": radius * 0.95, class: "badge" });
    // How much of what the node waits for is over: it begins at the top.
    const timer = svg("circle", { r: radius + 5, class: "timer", fill: "none", pathLength: 100, transform: "rotate(-90)", "stroke-dasharray": "0 100" });
    const group = svg("g", { transform: `translate(${x} ${y})`, class: "node", tabindex: 0, role: "button", "aria-label": `The view of ${name}` }, title, disc, timer, text, below, badge);
    group.addEventListener("click", () => this.#moment.see(number));
    group.addEventListener("keydown", (event) => {
      if (event.key === "Enter") this.#moment.see(number);
    });
    this.#picture.append(group);
    return { group, disc, text, below, badge, timer };
  }

  draw() {
    const { time } = this.#moment;
    const eyes = this.#run.viewerAt(this.#moment.eyes, time);
    this.#tellNow(time);
    this.#tellWhose(time, eyes);
    this.#drawMessages(time);
    this.#drawTimers(time, eyes);
    // A node that looks at others tells for how long they have been ill.
    const key = `${this.#run.changesUpTo(time)} ${this.#moment.eyes} ${colours.ground}`;
    if (key === this.#drawn && eyes === WORLD) return;
    this.#drawn = eyes === WORLD ? key : "";
    this.#drawSlots(time, eyes);
    const seen = this.#run.nodes.map(({ number }) => this.#seen(number, time, eyes));
    this.#drawLinks(seen);
    this.#explainRefusals(seen.some(({ badge }) => badge === REFUSES));
    // Of many nodes few change at a time.
    seen.forEach((node, number) => {
      const look = [node.condition, node.role, node.epoch, node.badge, node.note, number === this.#moment.eyes, colours.ground].join();
      if (look === this.#nodes[number].look) return;
      this.#nodes[number].look = look;
      this.#drawNode(node, number);
    });
  }

  #tellNow(time) {
    const event = this.#run.mattersAt(time, weightOf);
    put(this.#when, "textContent", clock(time, 1, this.#run.wall));
    put(this.#ago, "textContent", event && time - event.time > 1 ? ` (${lasting(time - event.time)} ago)` : "");
    if (event === this.#told) return;
    this.#told = event;
    this.#what.replaceChildren(...(event ? [event.node === WORLD ? "" : `${this.#run.nameOf(event.node)} `, ...explained(event.text)] : []));
  }

  #tellWhose(time, viewer) {
    const { eyes } = this.#moment;
    const name = this.#run.nameOf(eyes);
    const isPaused = viewer !== WORLD && this.#run.selfAt(viewer, time)?.condition === "paused";
    let says = `This is the ${this.#run.logStart ? "state that the logs show" : "actual state"}. No node knows all of it: click one to see its view.`;
    if (isPaused) says = `${name} is paused: this is its last view.`;
    else if (viewer !== WORLD) says = `The cluster as ${name} sees it.`;
    else if (eyes !== WORLD) says = `${name} is down and has no view: this is the actual state.`;
    put(this.#whose, "textContent", says);
    // It is the same button as long as it is there: a click ends on what it began on.
    if (viewer === WORLD) this.#back.remove();
    else if (!this.#back.isConnected) this.#whose.after(" ", this.#back);
  }

  // Who is about to do something, because time runs out.
  #drawTimers(time, eyes) {
    if (!this.#timers) return;
    const running = eyes === WORLD ? this.#timers.at(time) : new Map();
    // Of many nodes few wait for something.
    for (const number of new Set([...this.#running, ...running.keys()]))
      set(this.#nodes[number].timer, { "stroke-dasharray": `${((running.get(number)?.share ?? 0) * 100).toFixed(1)} 100` });
    this.#running = [...running.keys()];
    const says = [...running].slice(0, 2).map(([node, { text }]) => `${this.#run.nameOf(node)} ${text}`);
    if (says.length > 0) put(this.#waiting, "hidden", false);
    put(this.#waiting, "textContent", says.join(" · ") || "\u00a0");
  }

  // What a node is, or what the observer holds it for.
  #seen(number, time, eyes) {
    const self = this.#run.selfAt(number, time) ?? { condition: "down", role: "replica", master: WORLD, epoch: 0, serves: false };
    const isCut = this.#run.isCutAt(number, time);
    if (eyes === WORLD || eyes === number) return { ...self, badge: badgeOf(self, isCut), note: noteOf(self, isCut, this.#run.lagAt(number, time)) };
    const belief = this.#run.beliefAt(eyes, number, time);
    if (!belief) return { condition: "unknown", role: "replica", master: WORLD, epoch: 0, badge: "", note: "unknown" };
    const since = lasting(Math.max(0, time - this.#run.illSince(eyes, number, time)));
    const [badge, note] = { ok: ["", ""], pfail: ["?", `suspected for ${since}`], fail: ["✕", `failed for ${since}`] }[belief.health];
    return { condition: belief.health === "fail" ? "down" : "up", role: belief.role, master: belief.master, epoch: belief.epoch, badge, note };
  }

  // Keeps its line once it had one, so that what is below does not jump.
  #explainRefusals(areThere) {
    if (areThere) put(this.#refusal, "hidden", false);
    put(this.#refusal.style, "visibility", areThere ? "visible" : "hidden");
  }

  #drawNode(node, number) {
    const { group, disc, text, below, badge } = this.#nodes[number];
    const isWatcher = this.#run.nodes[number].kind === "sentinel";
    const colour = isWatcher ? colours.muted : epochColour(this.#run, node.epoch);
    const isUp = node.condition === "up" || node.condition === "paused";
    const isFull = isUp && node.role === "master" && !isWatcher;
    set(disc, {
      fill: isFull ? colour : isUp ? colours.panel : colours.faint,
      stroke: isUp ? colour : colours.muted,
      "stroke-width": isFull ? 0 : 3,
      "stroke-dasharray": isUp ? "none" : "4 3",
    });
    set(text, { fill: isFull ? textOn(colour) : isUp ? colours.ink : colours.muted });
    below.textContent = node.note;
    badge.textContent = node.badge;
    set(group, { class: number === this.#moment.eyes ? "node eyes" : "node" });
  }

  #drawLinks(seen) {
    const { places } = this.#layout;
    const follows = (node) => node.role === "replica" && node.master !== WORLD && !isOff(node);
    const key = seen.map((node) => (follows(node) ? `${node.master} ${node.epoch}` : "")).join() + colours.ground;
    if (key === this.#linked) return;
    this.#linked = key;
    this.#links.replaceChildren();
    seen.forEach((node, number) => {
      if (!follows(node)) return;
      const [x1, y1] = places[number];
      const [x2, y2] = places[node.master];
      const colour = epochColour(this.#run, node.epoch);
      this.#links.append(svg("line", { x1, y1, x2, y2, stroke: colour, "stroke-width": 3, opacity: 0.55 }));
    });
  }

  #drawSlots(time, eyes) {
    if (!this.#layout.hasSlots) return;
    const owners = this.#run.ownersAt(time, eyes);
    const key = JSON.stringify([owners.map(({ node, epoch, ranges }) => [node, epoch, ranges]), colours.ground]);
    if (key === this.#slots) return;
    this.#slots = key;
    const { ring, places, radius } = this.#layout;
    this.#ring.replaceChildren(svg("circle", { r: ring, fill: "none", stroke: colours.faint, "stroke-width": 15 }));
    for (const { node, epoch, ranges } of owners) {
      const colour = epochColour(this.#run, epoch);
      for (const [first, last] of ranges) {
        this.#ring.append(svg("path", { d: arc(ring, angleOf(first), angleOf(last + 1)), fill: "none", stroke: colour, "stroke-width": 15 }));
      }
      const [first, last] = ranges.reduce((a, b) => (b[1] - b[0] > a[1] - a[0] ? b : a));
      const angle = angleOf((first + last + 1) / 2);
      const [x, y] = places[node];
      const edge = ring + 7;
      if (radius > 12) this.#ring.prepend(svg("line", { x1: Math.cos(angle) * edge, y1: Math.sin(angle) * edge, x2: x, y2: y, stroke: colour, "stroke-width": 5 }));
    }
    const label = svg("text", { "text-anchor": "middle", dy: "0.35em", "font-size": 12, class: "below" });
    label.textContent = "16384 slots";
    this.#ring.append(label);
  }

  // What nodes say to each other in that moment. While time passes a message is seen on its way.
  #drawMessages(time) {
    const { playing } = this.#moment;
    const before = this.#moment.before(SEEN);
    const { places, radius } = this.#layout;
    this.#messages.replaceChildren();
    const now = this.#run.messagesWithin(before, time + (playing ? 0 : 1));
    const said = new Set();
    for (const [source, sent, target, arrived, text] of now.slice(-24)) {
      const [x1, y1] = places[source];
      const [x2, y2] = places[target];
      const length = Math.hypot(x2 - x1, y2 - y1) || 1;
      const [dx, dy] = [(x2 - x1) / length, (y2 - y1) / length];
      const way = playing && time < arrived ? Math.max(0, (time - sent) / (arrived - sent)) : 1;
      const there = radius + 9 + way * (length - 2 * radius - 13);
      const [ex, ey] = [x1 + dx * there, y1 + dy * there];
      const colour = text.startsWith("FAIL ") ? colours.bad : colours.accent;
      const head = `${ex},${ey} ${ex - dx * 9 - dy * 5},${ey - dy * 9 + dx * 5} ${ex - dx * 9 + dy * 5},${ey - dy * 9 - dx * 5}`;
      this.#messages.append(
        svg("line", { x1: x1 + dx * radius, y1: y1 + dy * radius, x2: ex - dx * 8, y2: ey - dy * 8, stroke: colour, "stroke-width": 2 }),
        svg("polygon", { points: head, fill: colour }),
      );
      const says = SAYS.find(([start]) => text.startsWith(start))?.[1];
      // What one node tells several others stands there once.
      if (!says || now.length > 8 || said.has(`${source} ${says}`)) continue;
      said.add(`${source} ${says}`);
      this.#say(says, x1 + (x2 - x1) * 0.6, y1 + (y2 - y1) * 0.6 - 5);
    }
    this.#sayWhy(before, time);
  }

  #say(text, x, y) {
    const label = svg("text", { x, y, "text-anchor": "middle", "font-size": 11, class: "says" });
    label.textContent = text.length > MOST_WORDS ? `${text.slice(0, MOST_WORDS)}…` : text;
    this.#messages.append(label);
  }

  // Why a vote was refused, or a replica not elected, stands at the node.
  #sayWhy(before, time) {
    const { places, radius } = this.#layout;
    const why = new Map();
    for (let at = this.#run.eventAt(time); at >= 0 && this.#run.events[at].time >= before; at--) {
      const { node, word, text } = this.#run.events[at];
      if (node !== WORLD && saysWhy(word) && !why.has(node)) why.set(node, text);
    }
    const [left, , wide] = this.#layout.box;
    for (const [node, text] of why) {
      const [x, y] = places[node];
      const half = Math.min(text.length, MOST_WORDS) * 2.9;
      this.#say(text, Math.min(Math.max(x, left + half), left + wide - half), y - radius - 9);
    }
  }
}

function badgeOf(self, isCut) {
  if (isOff(self)) return "✕";
  if (self.condition === "paused") return "‖";
  if (isCut) return "≠";
  return self.serves ? "" : REFUSES;
}

function noteOf(self, isCut, lag) {
  if (self.condition !== "up") return self.condition;
  const behind = self.role === "replica" && lag ? `${lag < 1e6 ? `${Math.round(lag / 1000)} kB` : `${(lag / 1e6).toFixed(1)} MB`} behind` : "";
  return [isCut ? "cut off" : "", behind].filter(Boolean).join(", ");
}

function arc(radius, from, to) {
  if (to - from > 6.28) return `M0 ${-radius}A${radius} ${radius} 0 1 1 -0.01 ${-radius}`;
  const large = to - from > Math.PI ? 1 : 0;
  const end = to - 0.012 > from ? to - 0.012 : to;
  return `M${Math.cos(from) * radius} ${Math.sin(from) * radius}A${radius} ${radius} 0 ${large} 1 ${Math.cos(end) * radius} ${Math.sin(end) * radius}`;
}
