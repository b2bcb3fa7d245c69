// The whole run in one strip, and in it the part that the other pictures show.

import { GUTTER, MARGIN, clock, prepare, toTime, toX } from "hearsay/axis";
import { kindOf } from "hearsay/marks";
import { colours } from "hearsay/theme";

const HEIGHT = 40;
const EDGE = 8;

export class Overview {
  #run;
  #moment;
  #canvas;
  #width = 0;
  #ground = document.createElement("canvas");

  constructor(run, moment, canvas) {
    this.#run = run;
    this.#moment = moment;
    this.#canvas = canvas;
    moment.whenChanged((changed) => this.#drawMoment(changed.has("window")));
    this.#listen();
  }

  #x(time) {
    return toX(time, this.#run.boot, this.#run.end, this.#width);
  }

  // The whole run is drawn once, and the reader's part of it over that in each frame.
  draw() {
    const { draw, width } = prepare(this.#canvas, HEIGHT);
    this.#width = width;
    this.#drawRun(draw);
    this.#ground.width = this.#canvas.width;
    this.#ground.height = this.#canvas.height;
    if (this.#canvas.width > 0) this.#ground.getContext("2d").drawImage(this.#canvas, 0, 0);
    this.#drawWindow(draw);
    this.#tellWindow();
  }

  #drawMoment(isOther) {
    if (this.#run.kind === "live") {
      this.draw();
      return;
    }
    const { draw, width, height } = prepare(this.#canvas, HEIGHT);
    if (this.#ground.width > 0) draw.drawImage(this.#ground, 0, 0, width, height);
    this.#drawWindow(draw);
    if (isOther) this.#tellWindow();
  }

  #drawRun(draw) {
    const width = this.#width;
    draw.fillStyle = colours.faint;
    draw.fillRect(GUTTER, 6, width - GUTTER - MARGIN, HEIGHT - 12);
    this.#drawDone(draw);
    for (const shard of this.#run.shards ?? [])
      for (const [from, to] of shard.outages) {
        draw.fillStyle = colours.bad;
        draw.fillRect(this.#x(from), HEIGHT - 10, Math.max(2, this.#x(to) - this.#x(from)), 4);
      }
    let last = -9;
    for (const event of this.#run.events) {
      const kind = kindOf(event.word);
      if (!["killed", "paused", "apart", "elected"].includes(kind)) continue;
      const x = this.#x(event.time);
      if (x - last < 2) continue;
      last = x;
      draw.fillStyle = kind === "elected" ? colours.accent : colours.bad;
      draw.fillRect(x - 1, 6, 2, 10);
    }
    draw.font = "11px system-ui, sans-serif";
    draw.textAlign = "right";
    draw.textBaseline = "middle";
    draw.fillStyle = colours.muted;
    draw.fillText("whole run", GUTTER - 12, HEIGHT / 2);
  }

  // How much clients got done, as a silhouette.
  #drawDone(draw) {
    const clients = this.#run.clients;
    if (!clients?.done.length) return;
    const most = clients.done.reduce((a, b) => Math.max(a, b), 1);
    draw.fillStyle = colours.good;
    draw.globalAlpha = 0.35;
    const wide = Math.max(1, this.#x(clients.every) - this.#x(0));
    clients.done.forEach((count, at) => {
      const high = (count / most) * (HEIGHT - 20);
      draw.fillRect(this.#x(clients.from + at * clients.every), HEIGHT - 10 - high, wide, high);
    });
    draw.globalAlpha = 1;
  }

  #drawWindow(draw) {
    const left = this.#x(this.#moment.from);
    const right = Math.max(left + 3, this.#x(this.#moment.to));
    draw.fillStyle = colours.ground;
    draw.globalAlpha = 0.6;
    draw.fillRect(GUTTER, 4, left - GUTTER, HEIGHT - 8);
    draw.fillRect(right, 4, this.#width - MARGIN - right, HEIGHT - 8);
    draw.globalAlpha = 1;
    draw.strokeStyle = colours.ink;
    draw.lineWidth = 1.5;
    draw.strokeRect(left, 4, right - left, HEIGHT - 8);
    draw.fillStyle = colours.ink;
    draw.fillRect(this.#x(this.#moment.time) - 0.75, 2, 1.5, HEIGHT - 4);
  }

  #tellWindow() {
    this.#canvas.title = `${clock(this.#moment.from, 100)} to ${clock(this.#moment.to, 100)}: drag to move, drag an edge to resize, drag outside to select another range`;
  }

  #listen() {
    const canvas = this.#canvas;
    let grip = null;
    canvas.addEventListener("pointerdown", (event) => {
      const x = event.offsetX;
      const time = toTime(x, this.#run.boot, this.#run.end, this.#width);
      const left = this.#x(this.#moment.from);
      const right = this.#x(this.#moment.to);
      canvas.setPointerCapture(event.pointerId);
      if (Math.abs(x - left) < EDGE && right - left > 2 * EDGE) grip = { fixed: this.#moment.to };
      else if (Math.abs(x - right) < EDGE && right - left > 2 * EDGE) grip = { fixed: this.#moment.from };
      else if (x > left - EDGE && x < right + EDGE) grip = { offset: time - this.#moment.from };
      else grip = { fixed: time };
    });
    canvas.addEventListener("pointermove", (event) => {
      if (!grip || !canvas.hasPointerCapture(event.pointerId)) return;
      const time = toTime(event.offsetX, this.#run.boot, this.#run.end, this.#width);
      const length = this.#moment.to - this.#moment.from;
      if (grip.fixed === undefined) this.#moment.show(time - grip.offset, time - grip.offset + length);
      else this.#moment.show(Math.min(grip.fixed, time), Math.max(grip.fixed, time));
    });
    canvas.addEventListener("pointerup", () => (grip = null));
    canvas.addEventListener("dblclick", () => this.#moment.show(this.#run.boot, this.#run.end));
  }
}
