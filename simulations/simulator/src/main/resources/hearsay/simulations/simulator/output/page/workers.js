// A lane for each worker that runs code of its own: what it held, when it stood still, and in red where a promise was
// broken.

import { GUTTER, MARGIN, clock, lasting, prepare, toTime, toX } from "hearsay/axis";
import { colours, textOn } from "hearsay/theme";
import { hideTip, showTip } from "hearsay/tip";

const ROW = 22;
const HIGH = 15;

// Of more workers than these, those are shown that broke a promise, and as many others as there is room for.
const MOST_LANES = 12;

export class Workers {
  #run;
  #moment;
  #canvas;
  #width = 0;
  #lanes = [];

  constructor(run, moment, canvas) {
    this.#run = run;
    this.#moment = moment;
    this.#canvas = canvas;
    this.#lanes = lanesOf(run.workers ?? [], run.breaches ?? []);
    canvas.hidden = this.#lanes.length === 0;
    if (canvas.hidden) return;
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
    if (this.#canvas.hidden) return;
    const { draw, width } = prepare(this.#canvas, this.#lanes.length * ROW + 6);
    this.#width = width;
    this.#lanes.forEach((lane, i) => this.#drawLane(draw, lane, i * ROW + 4));
  }

  #drawLane(draw, { name, spans, pauses, broken }, top) {
    draw.font = "12px system-ui, sans-serif";
    draw.textAlign = "right";
    draw.textBaseline = "middle";
    draw.fillStyle = colours.muted;
    draw.fillText(name, GUTTER - 12, top + HIGH / 2);
    for (const span of spans) this.#drawPiece(draw, span, top, colours.accent, textOn(colours.accent));
    for (const span of broken) this.#drawPiece(draw, span, top, colours.bad, textOn(colours.bad));
    for (const [from, to] of pauses) this.#drawPause(draw, this.#x(from), this.#x(to), top);
  }

  #x(time) {
    const { from, to } = this.#moment;
    return Math.min(Math.max(toX(time, from, to, this.#width), GUTTER), this.#width - MARGIN);
  }

  #drawPiece(draw, [from, to, text], top, colour, ink) {
    if (to < this.#moment.from || from > this.#moment.to) return;
    const left = this.#x(from);
    const wide = Math.max(2, this.#x(to) - left);
    draw.fillStyle = colour;
    draw.fillRect(left, top, wide, HIGH);
    if (wide < 40) return;
    draw.font = "11px system-ui, sans-serif";
    draw.textAlign = "left";
    draw.fillStyle = ink;
    if (draw.measureText(text).width < wide - 8) draw.fillText(text, left + 5, top + HIGH / 2 + 0.5);
  }

  // Stripes under the lane, so that what it holds meanwhile is seen, too.
  #drawPause(draw, left, right, top) {
    if (right <= left) return;
    draw.strokeStyle = colours.bad;
    draw.lineWidth = 3;
    draw.setLineDash([4, 3]);
    draw.beginPath();
    draw.moveTo(left, top + HIGH + 2);
    draw.lineTo(right, top + HIGH + 2);
    draw.stroke();
    draw.setLineDash([]);
  }

  #tell(event) {
    const lane = this.#lanes[Math.floor((event.offsetY - 4) / ROW)];
    if (event.offsetX < GUTTER || !lane) {
      hideTip();
      return;
    }
    const time = toTime(event.offsetX, this.#moment.from, this.#moment.to, this.#width);
    const near = ((this.#moment.to - this.#moment.from) * 2) / this.#width;
    const found = [...lane.broken, ...lane.spans, ...lane.pauses].filter(([from, to]) => from - near <= time && time <= to + near);
    if (found.length === 0) hideTip();
    else showTip(event, lane.name, found.slice(0, 5).map(([from, to, text]) => `${clock(from)}  ${text}${to > from ? ` for ${lasting(to - from)}` : ""}`));
  }
}

function lanesOf(workers, breaches) {
  const lanes = workers.map((worker, number) => ({ ...worker, broken: breaches.filter((breach) => breach[3].includes(number)) }));
  if (lanes.length <= MOST_LANES) return lanes;
  const shown = [...lanes].sort((a, b) => b.broken.length - a.broken.length).slice(0, MOST_LANES);
  return lanes.filter((lane) => shown.includes(lane));
}
