// A lane for each node: what it was, what happened to it, and what it said to others.
//
// Of many nodes those share a lane to which the same happened (groups.js), and only lanes are drawn that are seen: the
// canvas stays where it is while they scroll.

import { STATES, drawPeriods, unreadyPeriodsOf } from "hearsay/activities";
import { GUTTER, MARGIN, clock, prepare, ticks, toTime, toX } from "hearsay/axis";
import { make, set } from "hearsay/dom";
import { Groups } from "hearsay/groups";
import { drawMark, kindOf, saysWhy, weightOf } from "hearsay/marks";
import { UNSEEN, isOff, isUnseen, lastUpTo } from "hearsay/run";
import { colours, shardColour, textOn } from "hearsay/theme";
import { hideTip, showTip } from "hearsay/tip";

const TOP = 22;
const NEAR = 7;

// With more messages than these in the picture, those of one moment are drawn as one line.
const MOST_ARROWS = 300;

// What happens to nodes of a group within these milliseconds is drawn once.
const ALIKE = 5;

export class Lanes {
  #run;
  #moment;
  #canvas;
  #eventsOf = [];
  #periodsOf = [];
  #taken = 0;
  #groups;
  #width = 0;
  #height = 0;
  #row = 30;

  // The room under the lanes that are seen, for those that are not; how much of it there may be, and how far they scrolled.
  #rest = make("div");
  #room = Infinity;
  #above = 0;

  constructor(run, moment, canvas) {
    this.#run = run;
    this.#moment = moment;
    this.#canvas = canvas;
    this.#groups = new Groups(run);
    moment.whenChanged((changed) => {
      if (changed.has("time") && this.#room < Infinity) this.#reveal();
      if (changed.has("window") || changed.has("eyes")) this.#draw();
    });
    canvas.after(this.#rest);
    canvas.parentElement.addEventListener("scroll", () => {
      this.#above = canvas.parentElement.scrollTop;
      this.#draw();
    });
    this.#listen();
  }

  draw() {
    this.#room = parseFloat(getComputedStyle(this.#canvas.parentElement).maxHeight) || Infinity;
    this.#draw();
    this.#reveal();
  }

  // A reader who goes to an event sees the lane of its node.
  #reveal() {
    const event = this.#run.mattersAt(this.#moment.time, weightOf);
    if (event?.time !== this.#moment.time || event.node < 0) return;
    const y = this.#y(event.node);
    if (y > TOP && y < this.#height - this.#row / 2) return;
    this.#canvas.parentElement.scrollTop = this.#above + y - this.#height / 2;
  }

  #draw() {
    this.#take();
    const { rows } = this.#groups;
    this.#row = rows.length <= 12 ? (this.#run.branch ? 24 : 30) : rows.length <= 40 ? 20 : 14;
    const all = TOP + rows.length * this.#row + 4;
    const { draw, width, height } = prepare(this.#canvas, Math.floor(Math.min(all, this.#room)));
    set(this.#rest, { style: `height: ${all - height}px` });
    this.#above = Math.min(this.#above, all - height);
    this.#width = width;
    this.#height = height;
    this.#drawTicks(draw, height);
    const seen = rows.filter(({ at }) => this.#middle(at) > TOP - this.#row && this.#middle(at) < height + this.#row);
    draw.save();
    clip(draw, 0, this.#above ? TOP - 3 : 0, width, height);
    draw.save();
    clip(draw, GUTTER, 0, width - GUTTER - MARGIN, height);
    for (const row of seen) {
      if (row.members) this.#drawGroup(draw, row);
      else this.#drawLane(draw, row.node);
    }
    this.#drawMessages(draw, height);
    for (const row of seen) if (!row.isOpen) this.#drawMarks(draw, row);
    this.#drawParting(draw, height);
    draw.restore();
    for (const row of seen) {
      if (row.members) this.#drawNameOfGroup(draw, row);
      else this.#drawName(draw, row.node);
    }
    draw.restore();
  }

  // Sorts new events to their lanes.
  #take() {
    const { events, nodes } = this.#run;
    if (this.#eventsOf.length === nodes.length && this.#taken === events.length) return;
    while (this.#eventsOf.length < nodes.length) this.#eventsOf.push([]);
    for (; this.#taken < events.length; this.#taken++) {
      const event = events[this.#taken];
      for (const node of this.#concerned(event)) this.#eventsOf[node]?.push([event.time, event]);
    }
    this.#periodsOf = this.#eventsOf.map((rows) => unreadyPeriodsOf(rows.map(([, event]) => event)));
    this.#groups.sort();
  }

  // What happened to the node of a row, or to any of its group.
  #eventsIn(row) {
    if (!row.members) return this.#eventsOf[row.node];
    row.events ??= row.members.flatMap((node) => this.#eventsOf[node]).sort((a, b) => a[0] - b[0]);
    return row.events;
  }

  // Those of them that are drawn: of a group, one of each kind within a few milliseconds.
  #markedIn(row) {
    if (!row.members) return this.#eventsOf[row.node];
    row.marked ??= firstOfEach(this.#eventsIn(row), ([time, { word }]) => `${Math.floor(time / ALIKE)} ${kindOf(word)}`);
    return row.marked;
  }

  // What is done to several nodes at once stands in the lane of each.
  #concerned(event) {
    if (event.node >= 0) return [event.node];
    return String(event.details.nodes ?? "").split(" ").map((name) => this.#run.numberOf(name)).filter((n) => n >= 0);
  }

  #x(time) {
    return toX(time, this.#moment.from, this.#moment.to, this.#width);
  }

  #y(node) {
    return this.#middle(this.#groups.rowOf[node]);
  }

  #middle(row) {
    return TOP + row * this.#row + this.#row / 2 - this.#above;
  }

  #drawTicks(draw, height) {
    const { from, to } = this.#moment;
    const { step, all } = ticks(from, to, this.#width);
    draw.font = "11px system-ui, sans-serif";
    draw.textAlign = "center";
    draw.textBaseline = "middle";
    for (const time of all) {
      const x = Math.round(this.#x(time)) + 0.5;
      draw.fillStyle = colours.muted;
      draw.fillText(clock(time, step, this.#run.wall), x, 9);
      draw.fillStyle = colours.line;
      draw.fillRect(x, TOP - 4, 1, height);
    }
  }

  // Where this history parts from the one that it is compared with.
  #drawParting(draw, height) {
    if (!this.#run.branch) return;
    draw.strokeStyle = colours.accent;
    draw.lineWidth = 2;
    draw.setLineDash([2, 3]);
    draw.beginPath();
    draw.moveTo(this.#x(this.#run.branch.at), TOP - 4);
    draw.lineTo(this.#x(this.#run.branch.at), height);
    draw.stroke();
    draw.setLineDash([]);
  }

  #drawName(draw, node) {
    const y = this.#y(node);
    const isEyes = node === this.#moment.eyes;
    draw.textAlign = "right";
    draw.textBaseline = "middle";
    draw.font = `${isEyes ? 700 : 500} ${this.#row < 20 ? 10 : 13}px system-ui, sans-serif`;
    draw.fillStyle = isEyes ? colours.accent : colours.ink;
    const { name, kind, place, pod } = this.#run.nodes[node];
    const isPlaced = place && this.#row >= 30;
    draw.fillText(kind === "sentinel" && !pod ? `Sentinel ${name}` : name, GUTTER - 12, isPlaced ? y - 5 : y, GUTTER - 16);
    if (!isPlaced) return;
    draw.font = "10px system-ui, sans-serif";
    draw.fillStyle = colours.muted;
    // Of a place with a long name the zone says most; pointing at it tells the rest.
    const room = GUTTER - 16;
    const isLong = draw.measureText(place).width > 1.3 * room;
    draw.fillText(isLong ? place.split(", ")[0] : place, GUTTER - 12, y + 8, room);
  }

  #drawNameOfGroup(draw, group) {
    const { members, name, fate, isOpen } = group;
    const y = this.#middle(group.at);
    const text = `${isOpen ? "▾" : "▸"} ${members.length} ${name}`;
    const isHigh = fate && this.#row >= 30;
    draw.textAlign = "right";
    draw.textBaseline = "middle";
    draw.font = `600 ${this.#row < 20 ? 10 : 13}px system-ui, sans-serif`;
    draw.fillStyle = colours.ink;
    draw.fillText(text, GUTTER - 12, isHigh ? y - 5 : y, GUTTER - 16);
    if (!isHigh) return;
    draw.font = "10px system-ui, sans-serif";
    draw.fillStyle = colours.muted;
    draw.fillText(fate, GUTTER - 12, y + 8, GUTTER - 16);
  }

  // As much of the lane's height is full as many of the group were masters, and grey as many were down.
  #drawGroup(draw, group) {
    const { members, steps } = group;
    const { from, to } = this.#moment;
    const high = this.#row - (this.#row < 20 ? 3 : 8);
    const top = this.#middle(group.at) - high / 2;
    const share = (count) => (high * count) / members.length;
    for (let at = Math.max(0, lastUpTo(steps, from)); at < steps.length && steps[at][0] < to; ) {
      const left = Math.max(this.#x(steps[at][0]), GUTTER);
      // What changes within a pixel is not seen.
      let next = at + 1;
      while (next < steps.length && this.#x(steps[next][0]) < left + 1) next++;
      const { masters, down, refusing } = steps[next - 1][1];
      const wide = Math.min(this.#x(steps[next]?.[0] ?? this.#run.end), this.#width - MARGIN) - left;
      draw.fillStyle = colours.accent;
      draw.globalAlpha = 0.26;
      draw.fillRect(left, top, wide, high);
      draw.globalAlpha = 1;
      draw.fillRect(left, top + high - share(masters), wide, share(masters));
      draw.fillStyle = colours.faint;
      draw.fillRect(left, top, wide, share(down));
      draw.fillStyle = colours.bad;
      if (refusing) draw.fillRect(left, top - 3, wide, 3);
      at = next;
    }
  }

  #drawLane(draw, node) {
    const rows = this.#run.selvesOf[node];
    const { from, to } = this.#moment;
    const high = this.#row - (this.#row < 20 ? 3 : 8);
    const top = this.#y(node) - high / 2;
    // Changes that look the same on the lane make one piece.
    for (let at = Math.max(0, lastUpTo(rows, from)); at < rows.length && rows[at][0] < to; ) {
      const state = rows[at][1];
      let next = at + 1;
      while (next < rows.length && looksLike(rows[next][1], state)) next++;
      const left = Math.max(this.#x(rows[at][0]), GUTTER);
      const right = Math.min(this.#x(rows[next]?.[0] ?? this.#run.end), this.#width - MARGIN);
      if (right > left) this.#drawPiece(draw, node, state, left, top, right - left, high);
      at = next;
    }
    const lane = { x: (time) => this.#x(time), left: GUTTER, right: this.#width - MARGIN, top, height: high };
    drawPeriods(draw, [...this.#run.periods.filter((period) => period.node === node), ...this.#periodsOf[node]], this.#run.end, lane, colours);
    this.#drawRefusals(draw, node, top);
    this.#drawCuts(draw, node, top, high);
  }

  // When the node served no client, because it held the cluster for broken.
  #drawRefusals(draw, node, top) {
    const rows = this.#run.selvesOf[node];
    const { from, to } = this.#moment;
    draw.fillStyle = colours.bad;
    for (let at = Math.max(0, lastUpTo(rows, from)); at < rows.length && rows[at][0] < to; at++) {
      const [time, state] = rows[at];
      if (state.serves || isOff(state) || isUnseen(state)) continue;
      const left = Math.max(this.#x(time), GUTTER);
      draw.fillRect(left, top - 3, this.#x(rows[at + 1]?.[0] ?? this.#run.end) - left, 3);
    }
  }

  #drawPiece(draw, node, state, left, top, wide, high) {
    const colour = shardColour(state.shard);
    const isMaster = state.role === "master" && this.#run.nodes[node].kind !== "sentinel";
    const isDown = isOff(state) || isUnseen(state);
    draw.globalAlpha = isDown ? 1 : isMaster ? 1 : 0.26;
    draw.fillStyle = isDown ? colours.faint : colour;
    draw.fillRect(left, top, wide, high);
    draw.globalAlpha = 1;
    if (!isDown && !isMaster) {
      draw.fillStyle = colour;
      draw.fillRect(left, top + high - 2, wide, 2);
    }
    const isStriped = state.condition === "paused" || isUnseen(state);
    if (isStriped) stripes(draw, left, top, wide, high);
    if (high < 16) return;
    const text = this.#words(node, state);
    draw.font = "11px system-ui, sans-serif";
    draw.textAlign = "left";
    const [from, fitting] = this.#gapsIn(node, left, left + wide).map(([from, to]) => [from, text.find((each) => draw.measureText(each).width < to - from - 22)]).find(([, found]) => found) ?? [];
    if (!fitting) return;
    draw.fillStyle = colours.panel;
    if (isStriped) draw.fillRect(from + 7, top + 2, draw.measureText(fitting).width + 6, high - 4);
    draw.fillStyle = isStriped ? colours.ink : isDown ? colours.muted : isMaster ? textOn(colour) : colours.ink;
    draw.fillText(fitting, from + 10, top + high / 2);
  }

  // The parts of a piece that no box of a period covers.
  #gapsIn(node, left, right) {
    const boxes = this.#run.periods.filter((period) => period.node === node && STATES[period.state]).map(({ from, until }) => [this.#x(from), this.#x(Math.min(until, this.#run.end))]);
    const gaps = [];
    for (const [from, to] of [...boxes.filter(([from, to]) => to - from >= 1).sort((a, b) => a[0] - b[0]), [right, right]]) {
      gaps.push([left, Math.min(from, right)]);
      left = Math.max(left, to);
    }
    return gaps;
  }

  // What a piece says, the longest first.
  #words(node, state) {
    if (isUnseen(state)) return [UNSEEN[state.condition]];
    if (this.#run.nodes[node].kind === "sentinel") return state.condition === "up" ? ["watches"] : [state.condition];
    if (isOff(state)) return [state.condition];
    const paused = state.condition === "paused" ? "paused " : "";
    const epoch = state.epoch ? ` · epoch ${state.epoch}` : "";
    if (state.role === "master") return [`${paused}master${epoch}`, `${paused}master`];
    return [`${paused}replica of ${this.#run.nameOf(state.master)}`, `${paused}replica`];
  }

  #drawCuts(draw, node, top, high) {
    const cuts = this.#run.cutOf[node];
    for (let at = 0; at < cuts.length; at++) {
      if (cuts[at][1] === 0 || (at > 0 && cuts[at - 1][1] > 0)) continue;
      const end = cuts.find(([time, count]) => time > cuts[at][0] && count === 0)?.[0] ?? this.#run.end;
      const left = this.#x(cuts[at][0]);
      const right = this.#x(end);
      if (right < GUTTER || left > this.#width) continue;
      draw.setLineDash([5, 3]);
      draw.strokeStyle = colours.bad;
      draw.lineWidth = 2;
      draw.strokeRect(left, top - 2, right - left, high + 4);
      draw.setLineDash([]);
    }
  }

  // In three strokes, one for each colour.
  #drawMessages(draw, height) {
    const { from, to } = this.#moment;
    const seen = this.#groups.messagesWithin(from, to).map(({ from: source, sent, to: target, arrived, content }) => {
      return { x1: this.#x(sent), y1: this.#y(source), x2: this.#x(arrived), y2: this.#y(target), colour: colourOf(content.kind) };
    });
    const inView = seen.filter(({ y1, y2 }) => y1 !== y2 && Math.max(y1, y2) > TOP && Math.min(y1, y2) < height);
    const lines = inView.length > MOST_ARROWS ? together(inView) : inView;
    for (const colour of [colours.muted, colours.accent, colours.bad]) {
      draw.strokeStyle = draw.fillStyle = colour;
      draw.globalAlpha = colour === colours.muted ? 0.35 : 0.75;
      draw.lineWidth = 1;
      draw.beginPath();
      const mine = lines.filter((line) => line.colour === colour);
      for (const { x1, y1, x2, y2 } of mine) {
        draw.moveTo(x1, y1);
        draw.lineTo(x2, y2);
      }
      draw.stroke();
      draw.beginPath();
      for (const line of mine) if (!line.isMany) addTip(draw, line);
      draw.fill();
    }
    draw.globalAlpha = 1;
  }

  #drawMarks(draw, row) {
    const rows = this.#markedIn(row);
    const y = this.#middle(row.at);
    const { from, to } = this.#moment;
    const places = new Map();
    for (let at = lastUpTo(rows, from) + 1; at < rows.length && rows[at][0] <= to; at++) {
      const event = rows[at][1];
      const place = Math.round(this.#x(event.time) / 3);
      const there = places.get(place);
      if (!there || weightOf(event.word) >= weightOf(there.word)) places.set(place, event);
    }
    const marks = [...places.values()].sort((a, b) => weightOf(a.word) - weightOf(b.word));
    const size = this.#row < 20 ? 4 : 5.5;
    // Failed probes repeat, so they sit at the lane's lower edge, where they hide no label.
    const below = (event) => (event.word === "probe-failed" ? this.#row / 2 - 4 : 0);
    for (const event of marks) drawMark(draw, kindOf(event.word), this.#x(event.time), y + below(event), size);
    if (this.#row >= 20 && !row.members) this.#sayWhy(draw, row.node, marks);
  }

  // Why a vote was refused, or no replica elected, beside its mark, as far as there is room until the next one.
  #sayWhy(draw, node, marks) {
    const inOrder = [...marks].sort((a, b) => a.time - b.time);
    draw.font = "600 11px system-ui, sans-serif";
    draw.textAlign = "left";
    for (const [at, event] of inOrder.entries()) {
      // What is said again and again stands there once.
      if (!saysWhy(event.word) || inOrder[at - 1]?.text === event.text) continue;
      const x = this.#x(event.time);
      const next = inOrder.slice(at + 1).find((other) => other.text !== event.text);
      const room = (next ? this.#x(next.time) : this.#width - MARGIN) - x - 20;
      if (room < 50) continue;
      const words = event.text.split(" ");
      while (words.length > 1 && draw.measureText(`${words.join(" ")} …`).width > room) words.pop();
      const text = words.join(" ");
      draw.lineWidth = 4;
      draw.strokeStyle = colours.panel;
      draw.fillStyle = colours.ink;
      const shown = text === event.text ? text : `${text} …`;
      draw.strokeText(shown, x + 9, this.#y(node));
      draw.fillText(shown, x + 9, this.#y(node));
    }
  }

  // The events under the pointer, the nearest first.
  #under(x, row) {
    const rows = row.isOpen ? [] : this.#eventsIn(row);
    const { from, to } = this.#moment;
    const near = ((to - from) * NEAR) / (this.#width - GUTTER - MARGIN);
    const time = toTime(x, from, to, this.#width);
    const found = [];
    for (let at = lastUpTo(rows, time - near) + 1; at < rows.length && rows[at][0] <= time + near; at++)
      found.push(rows[at][1]);
    return found.sort((a, b) => Math.abs(a.time - time) - Math.abs(b.time - time));
  }

  #listen() {
    const canvas = this.#canvas;
    const at = (event) => {
      const place = Math.floor((event.offsetY - TOP + this.#above) / this.#row);
      return { x: event.offsetX, row: event.offsetY >= TOP ? this.#groups.rows[place] : undefined };
    };
    canvas.addEventListener("pointerdown", (event) => {
      const { x, row } = at(event);
      if (event.button !== 0) return;
      if (x < GUTTER) {
        if (row) this.#choose(row);
        return;
      }
      canvas.setPointerCapture(event.pointerId);
      const near = row ? this.#under(x, row)[0] : undefined;
      this.#moment.goTo(near ? near.time : toTime(x, this.#moment.from, this.#moment.to, this.#width));
    });
    canvas.addEventListener("pointermove", (event) => {
      const { x, row } = at(event);
      canvas.style.cursor = x < GUTTER ? "pointer" : "crosshair";
      if (canvas.hasPointerCapture(event.pointerId)) {
        const inside = Math.min(Math.max(x, GUTTER), this.#width - MARGIN);
        this.#moment.goTo(toTime(inside, this.#moment.from, this.#moment.to, this.#width));
        hideTip();
      } else if (row) this.#tell(event, x, row);
      else hideTip();
    });
    canvas.addEventListener("pointerleave", hideTip);
  }

  #choose(row) {
    if (!row.members) {
      this.#moment.see(row.node);
      return;
    }
    this.#groups.toggle(row);
    this.#draw();
  }

  #tell(event, x, row) {
    const title = row.members ? `${row.members.length} ${row.name} ${row.fate}` : this.#run.nameOf(row.node);
    if (x < GUTTER) {
      const place = this.#run.nodes[row.node]?.place;
      if (row.members) showTip(event, `${row.isOpen ? "Hide" : "Show"} each of the ${title}`, []);
      else showTip(event, `Show the view of ${title}`, place ? [`It runs in ${place}.`] : []);
      return;
    }
    const found = this.#under(x, row);
    if (found.length === 0) {
      hideTip();
      return;
    }
    const whose = (each) => (row.members ? `${this.#run.nameOf(each.node)} ` : "");
    const lines = found.slice(0, 5).map((each) => `${clock(each.time, 1, this.#run.wall)}  ${whose(each)}${each.text}`);
    if (found.length > 5) lines.push(`… and ${found.length - 5} more`);
    showTip(event, title, lines);
  }
}

function firstOfEach(rows, kind) {
  const seen = new Set();
  return rows.filter((row) => seen.size < seen.add(kind(row)).size);
}

function clip(draw, left, top, width, height) {
  draw.beginPath();
  draw.rect(left, top, width, height);
  draw.clip();
}

function colourOf(kind) {
  if (kind === "fail") return colours.bad;
  return kind.startsWith("vote") ? colours.accent : colours.muted;
}

// One line for all that were sent in the same column of pixels: as far up and down as any of them reaches.
function together(lines) {
  const columns = new Map();
  for (const { x1, y1, y2, colour } of lines) {
    const x = Math.round(x1);
    const key = `${x} ${colour}`;
    const column = columns.get(key) ?? { x1: x, x2: x, y1: Infinity, y2: -Infinity, colour, isMany: true };
    column.y1 = Math.min(column.y1, y1, y2);
    column.y2 = Math.max(column.y2, y1, y2);
    columns.set(key, column);
  }
  return [...columns.values()];
}

function addTip(draw, { x2, y1, y2 }) {
  const down = Math.sign(y2 - y1);
  const tip = y2 - down * 5;
  draw.moveTo(x2, tip);
  draw.lineTo(x2 - 3, tip - down * 6);
  draw.lineTo(x2 + 3, tip - down * 6);
}

function looksLike(one, other) {
  return ["condition", "role", "master", "epoch", "shard"].every((name) => one[name] === other[name]);
}

function stripes(draw, left, top, wide, high) {
  draw.save();
  draw.beginPath();
  draw.rect(left, top, wide, high);
  draw.clip();
  draw.strokeStyle = colours.panel;
  draw.lineWidth = 3;
  draw.beginPath();
  for (let x = left - high; x < left + wide; x += 10) {
    draw.moveTo(x, top + high);
    draw.lineTo(x + high, top);
  }
  draw.stroke();
  draw.restore();
}
