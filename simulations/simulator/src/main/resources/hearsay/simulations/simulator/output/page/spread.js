// How a figure is spread over many runs: for each world a curve that says how many of a hundred runs stay below a value.

import { amount } from "hearsay/answer";
import { make } from "hearsay/dom";
import { colours, lineOf } from "hearsay/theme";
import { hideTip, showTip } from "hearsay/tip";

const HEIGHT = 190;
const NEAR = 14;
const DISTANCE = "The widest gap between this curve and the first one, from 0 to 1. p: the probability of so wide a gap if both have the same distribution";
const WORST = 3;

export class Spread {
  #figure;
  #worlds;
  #listener;
  #box = make("section", { className: "spread" });
  #plot = null;
  #pin = make("i", { className: "pin", hidden: true });
  #points = [];

  // `listener` has `canOpen(world, at)`, and is told `pointAt(world, at)` and `choose(world, at)`; a run is its place among those of its world.
  constructor(figure, worlds, listener) {
    this.#figure = figure;
    this.#worlds = worlds;
    this.#listener = listener;
    this.#points = figure.numbers.map((numbers, world) => curve(numbers, figure.never[world]));
  }

  get box() {
    return this.#box;
  }

  #amount(number) {
    return amount({ number, unit: this.#figure.unit });
  }

  draw() {
    this.#plot?.destroy();
    this.#box.replaceChildren(make("h2", {}, this.#figure.name), this.#table());
    for (const { text } of this.#figure.limits) this.#box.firstChild.append(make("span", { className: "limit" }, `limit: ${text}`));
    if (this.#points.flat().length === 0) return;
    const width = this.#box.clientWidth - 28;
    this.#plot = this.#makePlot(width);
    this.#plot.over.append(this.#pin);
    this.#listen(this.#plot.over);
    for (const known of this.#figure.known) this.#box.append(this.#source(known));
    this.#box.append(this.#worst());
  }

  // A number at the axis, as exact as its neighbours need.
  #mark(value, step, high) {
    if (this.#figure.unit === "MB" && high >= 1024) return `${+(value / 1024).toFixed(step < 10 ? 3 : step < 100 ? 2 : 1)} GB`;
    const inSeconds = this.#figure.unit === "ms" && high >= 1000;
    const decimals = (String(+(inSeconds ? step / 1000 : step).toPrecision(6)).split(".")[1] ?? "").length;
    const text = (inSeconds ? value / 1000 : value).toLocaleString("en", { minimumFractionDigits: decimals, maximumFractionDigits: decimals });
    return inSeconds ? `${text} s` : `${text} ${this.#figure.unit}`.trim();
  }

  // Shows where a run stands in this figure; without one, none.
  mark(world, at) {
    const point = this.#points[world]?.find((each) => each.at === at);
    this.#pin.hidden = !point;
    if (!point || !this.#plot) return;
    this.#pin.style.transform = `translate(${this.#plot.valToPos(point.x, "x")}px, ${this.#plot.valToPos(point.y, "y")}px)`;
  }

  #table() {
    const several = this.#worlds.length > 1;
    const { apart } = this.#figure;
    const head = ["", "median", "90 % below", "highest", ...(apart ? ["distance"] : [])];
    const rows = this.#worlds.flatMap((world, i) => {
      const points = [...this.#points[i], ...Array(this.#figure.never[i]).fill({ x: Infinity })];
      if (points.length === 0) return [];
      // The same definition as statistics.Sample, so that the page agrees with the text.
      const at = (percent) => {
        const rank = (percent * points.length) / 100;
        return this.#amount((points[Math.ceil(rank) - 1].x + points[Math.min(points.length - 1, Math.floor(rank))].x) / 2);
      };
      const name = several ? [swatch(i), `${world.words} (${points.length})`] : [`${points.length} runs`];
      const cells = [at(50), at(90), at(100), ...(apart ? [apart[i] || "–"] : [])];
      return [make("tr", {}, make("th", { scope: "row" }, ...name), ...cells.map((cell) => make("td", {}, cell)))];
    });
    return make("table", {}, make("tr", {}, ...head.map((text) => make("th", { scope: "col", title: text === "distance" ? DISTANCE : "" }, text))), ...rows);
  }

  #makePlot(width) {
    const known = this.#figure.known;
    const limits = this.#figure.limits.map(({ bound }) => ({ x: bound }));
    const all = [...this.#points.flat(), ...limits];
    const low = Math.min(...all.map((point) => point.x), ...known.map((each) => each.from));
    const high = Math.max(...all.map((point) => point.x), ...known.map((each) => each.to));
    const room = (high - low || Math.abs(high) || 1) * 0.04;
    const axis = { stroke: colours.muted, font: "11px system-ui, sans-serif", grid: { stroke: colours.line, width: 1 }, ticks: { show: false } };
    // A curve rises from 0 %, so that runs with equal values have one too.
    const tables = this.#points.map((points) => steps(points.length ? [{ x: points[0].x - room / 100, y: 0 }, ...points] : []));
    const opens = this.#points.map((points, world) => steps(points.filter((point) => this.#listener.canOpen(world, point.at))));
    const drawn = [...tables, ...opens].map((table) => (table[0].length ? table : [[low], [null]]));
    return new uPlot(
      {
        width,
        height: HEIGHT,
        padding: [8, 28, 0, 0],
        legend: { show: false },
        cursor: { show: false },
        scales: { x: { time: false, range: [low - room, high + room] }, y: { range: [0, 103] } },
        axes: [
          { ...axis, space: 70, size: 24, gap: 4, values: (plot, splits, i, space, step) => splits.map((value) => this.#mark(value, step, high)) },
          { ...axis, size: 44, splits: () => [0, 25, 50, 75, 100], values: (plot, splits) => splits.map((value) => `${value} %`) },
        ],
        series: [
          {},
          ...tables.map((_, i) => ({ stroke: lineOf(i).colour, dash: lineOf(i).dash, width: 2, spanGaps: true, paths: uPlot.paths.stepped({ align: 1 }), points: { show: false } })),
          ...opens.map((_, i) => ({ stroke: lineOf(i).colour, width: 0, paths: () => null, points: { show: true, size: 9, width: 2, stroke: lineOf(i).colour, fill: colours.panel } })),
        ],
        hooks: { drawClear: [(plot) => known.forEach((each) => band(plot, each))], draw: [(plot) => limits.forEach(({ x }) => drawLimit(plot, x))] },
      },
      drawn.length > 1 ? uPlot.join(drawn) : drawn[0],
      this.#box,
    );
  }

  #source({ from, to, says, source }) {
    const range = from === to ? this.#amount(from) : `${this.#amount(from)} to ${this.#amount(to)}`;
    const link = make("a", { href: source, rel: "noreferrer", target: "_blank" }, "source");
    return make("p", { className: "known" }, make("i", { className: from === to ? "one" : "" }), `${range}: ${says} (`, link, ")");
  }

  // The same by keyboard: what a pointer finds at the right end of the curves.
  #worst() {
    const line = make("p", { className: "worst" }, "Highest: ");
    this.#points.forEach((points, world) => {
      for (const { at, x } of points.slice(-WORST).reverse()) {
        const text = `${this.#worlds[world].each} ${this.#worlds[world].seeds[at]}`;
        const button = make("button", { type: "button", title: this.#amount(x), onclick: () => this.#listener.choose(world, at) }, ...(this.#worlds.length > 1 ? [swatch(world)] : []), text);
        button.addEventListener("focus", () => this.#listener.pointAt(world, at));
        line.append(button, " ");
      }
    });
    return line;
  }

  // The run under the pointer, null if none is near; those that can be opened win over their neighbours.
  #under(event) {
    const { left, top } = this.#plot.over.getBoundingClientRect();
    let found = null;
    let nearest = NEAR;
    this.#points.forEach((points, world) => {
      for (const point of points) {
        const dx = Math.abs(this.#plot.valToPos(point.x, "x") - (event.clientX - left));
        if (dx > NEAR) continue;
        const far = Math.hypot(dx, this.#plot.valToPos(point.y, "y") - (event.clientY - top)) - (this.#listener.canOpen(world, point.at) ? 6 : 0);
        if (far < nearest) {
          nearest = far;
          found = { ...point, world };
        }
      }
    });
    return found;
  }

  #listen(over) {
    over.addEventListener("pointermove", (event) => {
      const run = this.#under(event);
      over.style.cursor = run ? "pointer" : "default";
      this.#listener.pointAt(run?.world ?? -1, run?.at ?? -1);
      if (!run) {
        hideTip();
        return;
      }
      showTip(event, titleOf(this.#worlds[run.world], run.at), [`${this.#figure.name} ${this.#amount(run.x)}`, this.#listener.canOpen(run.world, run.at) ? "Click to see what happened" : "Click for its metrics"]);
    });
    over.addEventListener("pointerleave", () => {
      hideTip();
      this.#listener.pointAt(-1, -1);
    });
    // uPlot takes clicks for the ends of its own drags.
    over.addEventListener("pointerup", (event) => {
      const run = this.#under(event);
      if (run) this.#listener.choose(run.world, run.at);
    });
  }
}

// `Seed 17, virtual time`.
export function titleOf({ each, seeds, words }, at) {
  return `${each[0].toUpperCase()}${each.slice(1)} ${seeds[at]}, ${words}`;
}

// A line as its world has it in the plots.
export function swatch(world) {
  const { colour, dash } = lineOf(world);
  const mark = make("i", { className: "swatch" });
  mark.style.borderTop = `3px ${["solid", "dashed", "dotted"][Math.min(2, dash.length)]} ${colour}`;
  return mark;
}

// The runs by what they came to, each with the share of runs that do not exceed it.
function curve(numbers, neverCount) {
  const points = numbers.map((x, at) => ({ x, at })).filter(({ x }) => x !== null).sort((a, b) => a.x - b.x || a.at - b.at);
  points.forEach((point, i) => (point.y = (100 * (i + 1)) / (points.length + neverCount)));
  return points;
}

// As uPlot wants it: no two points at the same place.
function steps(points) {
  const last = points.filter((point, i) => point.x !== points[i + 1]?.x);
  return [last.map((point) => point.x), last.map((point) => point.y)];
}

function drawLimit(plot, bound) {
  const { top, height } = plot.bbox;
  plot.ctx.fillStyle = colours.bad;
  for (let y = top; y < top + height; y += 10 * devicePixelRatio) plot.ctx.fillRect(plot.valToPos(bound, "x", true) - devicePixelRatio, y, 2 * devicePixelRatio, 6 * devicePixelRatio);
}

function band(plot, { from, to }) {
  const left = plot.valToPos(from, "x", true);
  const right = plot.valToPos(to, "x", true);
  plot.ctx.fillStyle = `${colours.good}20`;
  plot.ctx.fillRect(left, plot.bbox.top, right - left, plot.bbox.height);
  plot.ctx.fillStyle = colours.good;
  for (const edge of [left, right]) plot.ctx.fillRect(edge - devicePixelRatio / 2, plot.bbox.top, 1.5 * devicePixelRatio, plot.bbox.height);
}
