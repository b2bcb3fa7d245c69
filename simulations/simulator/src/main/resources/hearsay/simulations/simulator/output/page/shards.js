// A strip for each shard: when its clients were served, when they waited, and for how long none was served.

import { GUTTER, MARGIN, clock, lasting, prepare, toTime, toX } from "hearsay/axis";
import { colours, textOn } from "hearsay/theme";
import { hideTip, showTip } from "hearsay/tip";

const ROW = 20;
const SHORTEST_TEXT = 30;

// Of more shards than these, those whose clients were served worst have a strip of their own, and the others one together.
const MOST_STRIPS = 8;

export class Shards {
  #run;
  #moment;
  #canvas;
  #width = 0;
  #strips = [];
  #until = -1;

  constructor(run, moment, canvas) {
    this.#run = run;
    this.#moment = moment;
    this.#canvas = canvas;
    moment.whenChanged((changed) => {
      if (changed.has("window")) this.draw();
    });
    canvas.addEventListener("pointermove", (event) => this.#tell(event));
    canvas.addEventListener("pointerleave", hideTip);
    canvas.addEventListener("pointerdown", (event) => {
      if (event.offsetX > GUTTER) moment.goTo(toTime(event.offsetX, moment.from, moment.to, this.#width));
    });
  }

  draw() {
    if (this.#until !== this.#run.end) this.#strips = this.#run.withoutMaster?.slice(0, MOST_STRIPS) ?? stripsOf((this.#run.shards ?? []).filter(({ name }) => name));
    this.#until = this.#run.end;
    const count = this.#strips.length;
    const hasLost = this.#run.lost?.length > 0;
    const { draw, width } = prepare(this.#canvas, count * ROW + (hasLost ? ROW : 0) + 6);
    this.#width = width;
    this.#strips.forEach((strip, i) => this.#drawShard(draw, strip, i * ROW + 4));
    if (hasLost) this.#drawLost(draw, count * ROW + 4);
  }

  #name(draw, text, top) {
    draw.font = "11px system-ui, sans-serif";
    draw.textAlign = "right";
    draw.textBaseline = "middle";
    draw.fillStyle = colours.muted;
    draw.fillText(text, GUTTER - 12, top + ROW / 2 - 2, GUTTER - 16);
  }

  #drawShard(draw, shard, top) {
    const { from, to } = this.#moment;
    const name = titleOf(shard);
    this.#name(draw, name.length > 18 ? `${name.slice(0, 17)}…` : name, top);
    const x = (time) => Math.min(Math.max(toX(time, from, to, this.#width), GUTTER), this.#width - MARGIN);
    // Logs show when a shard had no master, and nothing of its clients.
    if (shard.outage) {
      this.#drawOutage(draw, x(shard.outage[0]), x(shard.outage[1]), top, shard.outage[1] - shard.outage[0], "no master");
      return;
    }
    const { every, from: begin } = this.#run.clients;
    const first = Math.max(0, Math.floor((from - begin) / every));
    const last = Math.min(shard.done.length - 1, Math.floor((to - begin) / every));
    const piece = (kind, a, b) => {
      if (b <= a) return;
      if (kind === "idle") {
        this.#write(draw, ["no requests"], colours.muted, a, b, top, 400);
        return;
      }
      draw.globalAlpha = kind === "served" ? 0.55 : 1;
      draw.fillStyle = kind === "served" ? colours.good : colours.doubt;
      draw.fillRect(a, top, b - a, ROW - 6);
      draw.globalAlpha = 1;
      if (kind === "waited") this.#write(draw, ["some clients wait", "some wait"], textOn(colours.doubt), a, b, top, 400);
    };
    let kind = "idle";
    let since = first;
    for (let at = first; at <= last + 1; at++) {
      const next = at > last ? "" : shard.stuck[at] > 0 ? "waited" : shard.done[at] > 0 ? "served" : "idle";
      if (next === kind) continue;
      piece(kind, x(begin + since * every), x(begin + at * every));
      kind = next;
      since = at;
    }
    for (const [out, over] of shard.outages) this.#drawOutage(draw, x(out), x(over), top, over - out);
  }

  #drawOutage(draw, left, right, top, length, what = "no answer") {
    if (right <= left) return;
    draw.fillStyle = colours.bad;
    draw.fillRect(left, top - 1, right - left, ROW - 4);
    this.#write(draw, [`${what} for ${lasting(length)}`, lasting(length)], textOn(colours.bad), left, right, top);
  }

  // The longest of the texts that there is room for.
  #write(draw, texts, colour, left, right, top, weight = 600) {
    // To measure a text takes as long as to draw many pieces, and in most of them there is room for none.
    if (right - left < SHORTEST_TEXT) return;
    draw.font = `${weight} 11px system-ui, sans-serif`;
    draw.textAlign = "left";
    draw.fillStyle = colour;
    const fitting = texts.find((text) => draw.measureText(text).width < right - left - 8);
    if (fitting) draw.fillText(fitting, left + 5, top + ROW / 2 - 2);
  }

  #drawLost(draw, top) {
    this.#name(draw, "writes lost", top);
    draw.fillStyle = colours.bad;
    const { from, to } = this.#moment;
    for (const [time] of this.#run.lost)
      if (time >= from && time <= to) draw.fillRect(toX(time, from, to, this.#width) - 1, top, 2, ROW - 6);
  }

  #tell(event) {
    const row = Math.floor((event.offsetY - 4) / ROW);
    if (event.offsetX < GUTTER || row < 0) {
      hideTip();
      return;
    }
    const time = toTime(event.offsetX, this.#moment.from, this.#moment.to, this.#width);
    if (row >= this.#strips.length) {
      this.#tellLost(event, time);
      return;
    }
    const shard = this.#strips[row];
    if (shard.outage) {
      showTip(event, titleOf(shard), [shard.says]);
      return;
    }
    const outage = shard.outages.find(([from, to]) => from <= time && time <= to);
    const { every, from } = this.#run.clients;
    const at = Math.floor((time - from) / every);
    const lines = outage
      ? [`No operation completed from ${clock(outage[0])} to ${clock(outage[1])}, and some waited.`]
      : [`${shard.done[at] ?? 0} operations completed within ${lasting(every)}, ${shard.stuck[at] ?? 0} waiting or failed`];
    showTip(event, titleOf(shard), lines);
  }

  #tellLost(event, time) {
    const near = ((this.#moment.to - this.#moment.from) * 6) / this.#width;
    const found = (this.#run.lost ?? []).filter((row) => Math.abs(row[0] - time) < near);
    if (found.length === 0) {
      hideTip();
      return;
    }
    const lines = found.slice(0, 5).map(([at, node, text]) => `${clock(at)}  ${text}, by ${this.#run.nameOf(node)}`);
    if (found.length > 5) lines.push(`… and ${found.length - 5} more`);
    showTip(event, "Acknowledged, but missing at the end", lines);
  }
}

function titleOf({ name, others, outage }) {
  if (outage) return `shard of ${name}`;
  if (others) return others.isAll ? `all ${others.count} shards` : `${others.count} other shards`;
  return name === "0-16383" ? "all keys" : `slots ${name}`;
}

function stripsOf(shards) {
  if (shards.length <= MOST_STRIPS) return shards;
  const waited = (shard) => shard.outages.reduce((sum, [from, to]) => sum + to - from, 0);
  const worst = [...shards].sort((a, b) => waited(b) - waited(a)).slice(0, MOST_STRIPS - 1).filter(waited);
  const others = shards.filter((shard) => !worst.includes(shard));
  const sum = (counts) => others[0][counts].map((_, at) => others.reduce((all, shard) => all + (shard[counts][at] ?? 0), 0));
  return [...shards.filter((shard) => worst.includes(shard)), { done: sum("done"), stuck: sum("stuck"), outages: [], others: { count: others.length, isAll: worst.length === 0 } }];
}
