// What clients noticed: how much was done and how long it took.

import { GUTTER, MARGIN, ticks, widthOf } from "hearsay/axis";
import { make, put } from "hearsay/dom";
import { chartsOfLoad } from "hearsay/load";
import { chartOfMemory } from "hearsay/memory";
import { chartsOfRedirects } from "hearsay/redirects";
import { colours } from "hearsay/theme";

const HEIGHT = 92;

const number = (value) => (value == null ? "–" : value >= 100 ? String(Math.round(value)) : String(+value.toPrecision(2)));

export class Charts {
  #run;
  #moment;
  #box;
  #chartsOf;
  #all = [];

  // What to draw is decided by `chartsOf`: the times, and for each chart its title and lines.
  constructor(run, moment, box, chartsOf = chartsOfRun) {
    this.#run = run;
    this.#chartsOf = chartsOf;
    this.#moment = moment;
    this.#box = box;
    moment.whenChanged((changed) => {
      if (changed.has("window")) for (const { plot } of this.#all) plot.setScale("x", { min: moment.from, max: moment.to });
      if (changed.has("time")) this.#tellValues();
    });
  }

  // Makes them anew, in the colours and the width of now.
  draw() {
    for (const { plot } of this.#all) plot.destroy();
    this.#all = [];
    this.#box.replaceChildren();
    const { times, charts } = this.#chartsOf(this.#run);
    for (const chart of charts) this.#add(times, chart);
    this.#tellValues();
  }

  // Takes in what has come since.
  update() {
    const { times, charts } = this.#chartsOf(this.#run);
    const looks = ({ lines }) => lines.map(([label, colour]) => label + colour).join();
    if (charts.map(looks).join() !== this.#all.map(looks).join()) {
      this.draw();
      return;
    }
    charts.forEach(({ lines }, i) => {
      this.#all[i].lines = lines;
      this.#all[i].plot.setData([times, ...lines.map((line) => line[2])], false);
    });
    this.#tellValues();
  }

  // Two charts have the same scale if they are `scaledBy` the same lines, each with its times and its values.
  #add(times, { title, isLog, isStacked, lines, scaledBy }) {
    const rangeOf = (low, high) => (isLog ? [decade(low ?? 0.1, Math.floor), decade((high ?? 1) * 1.01, Math.ceil)] : [0, Math.max(1, (high ?? 1) * 1.15)]);
    const scale = { distr: isLog ? 3 : 1, range: (plot, low, high) => (scaledBy ? rangeOf(...extentOf(scaledBy, this.#moment)) : rangeOf(low, high)) };
    const values = lines.map(() => make("b"));
    const legend = lines.map(([label, colour], i) => {
      const marker = make("i");
      marker.style.background = colour;
      return make("span", {}, marker, `${label} `, values[i]);
    });
    this.#box.append(make("p", { className: "series" }, make("b", {}, title), ...legend));
    const axis = { stroke: colours.muted, font: "11px system-ui, sans-serif", grid: { stroke: colours.line, width: 1 }, ticks: { show: false } };
    const { from, to } = this.#moment;
    const width = widthOf(this.#box);
    const plot = new uPlot(
      {
        width,
        height: HEIGHT,
        padding: [6, MARGIN, 4, 0],
        cursor: { show: false },
        legend: { show: false },
        scales: { x: { time: false, min: from, max: to }, y: scale },
        hooks: { setScale: [({ root, scales: { y } }) => (root.ariaLabel = `${title}, from ${y.min} to ${y.max}`)] },
        axes: [
          { ...axis, size: 0, values: (u, splits) => splits.map(() => ""), splits: (u, i, low, high) => ticks(low, high, width).all },
          { ...axis, size: GUTTER, gap: 8, space: 26, ...(isLog ? { splits: (u, i, low, high) => decades(low, high), filter: (u, splits) => splits } : {}), values: (u, splits) => splits.map(number) },
        ],
        series: [{}, ...lines.map(([, stroke, , isArea]) => ({ stroke, width: isStacked && isArea ? 0 : 1.5, points: { show: false }, fill: isArea ? stroke + (isStacked ? "" : "38") : undefined }))],
      },
      [times, ...lines.map((line) => line[2])],
      this.#box,
    );
    this.#all.push({ plot, values, lines });
  }

  // What it was in the moment that the reader looks at.
  #tellValues() {
    if (this.#all.length === 0) return;
    const { every, from } = this.#run.clients;
    const at = Math.floor((this.#moment.time - from) / every);
    for (const { values, lines } of this.#all) lines.forEach((line, i) => put(values[i], "textContent", number((line[4] ?? line[2])[Math.min(at, line[2].length - 1)])));
  }
}

// Above the lanes: the fullest node against its memory limit, and the load on the worst shard.
export function chartsOfQuestion(run) {
  const { times, load, memory } = chartsOfServers(run);
  return { times, charts: [...memory.slice(0, limitedCount(run)), ...load.slice(0, 1)] };
}

// The other charts of the shards' load, of the clients, and of the nodes' memory.
function chartsOfRun(run) {
  const ofClients = chartsOfClients(run);
  if (!run.memory && !run.loads) return ofClients;
  const { times, load, memory } = chartsOfServers(run);
  return { times, charts: [...load.slice(1), ...ofClients.charts, ...memory.slice(limitedCount(run))] };
}

const limitedCount = (run) => (run.memory?.[0].limit ? 1 : 0);

function chartsOfServers({ clients, loads, memory }) {
  const times = loads || memory ? clients.done.map((_, i) => clients.from + i * clients.every) : [];
  return { times, load: loads ? chartsOfLoad(loads, clients.every) : [], memory: (memory ?? []).map((node) => chartOfMemory(node, times)) };
}

// Of a simulated run: how much all clients did, and how long it took them.
export function chartsOfClients({ clients, recording }) {
  if (!clients?.done.some((count, i) => count + clients.refused[i] + clients.silent[i])) return { times: [], charts: [] };
  const { every, from, done, refused, silent, median, p99, longest } = clients;
  const perSecond = 1000 / every;
  const times = done.map((_, i) => from + i * every);
  return {
    times,
    charts: [
      {
        title: "operations per second",
        lines: [
          ["done", colours.good, done.map((count) => count * perSecond), true],
          ["refused or unanswered", colours.bad, refused.map((count, i) => (count + silent[i]) * perSecond), true],
        ],
      },
      {
        title: "latency in ms",
        isLog: true,
        lines: [
          ["median", colours.accent, median],
          ["p99", colours.muted, p99],
          ["longest", colours.bad, longest],
        ],
      },
      ...chartsOfRedirects(recording?.redirects, times, every),
    ],
  };
}

// The lowest and the highest positive value in the time that is shown.
function extentOf(lines, { from, to }) {
  const shown = lines.flatMap(([times, values]) => values.filter((value, i) => value > 0 && times[i + 1] >= from && (times[i - 1] ?? from) <= to));
  return shown.length ? [Math.min(...shown), Math.max(...shown)] : [];
}

const decade = (value, round) => 10 ** round(Math.log10(value));

function decades(low, high) {
  const all = [];
  for (let value = decade(low, Math.floor); value <= high * 1.001; value *= 10) all.push(value);
  return all;
}
