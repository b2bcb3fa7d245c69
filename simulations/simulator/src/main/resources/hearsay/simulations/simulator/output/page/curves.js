// How figures depend on one setting: our curves, and beside them those that others have published.

import { make } from "hearsay/dom";
import { swatch } from "hearsay/spread";
import { colours, lineOf } from "hearsay/theme";

const HEIGHT = 280;

const number = (value) => value.toLocaleString("en", { maximumFractionDigits: 1 });

export class Curves {
  #setting;
  #sections;
  #plots = [];

  constructor(data, box) {
    this.#setting = data.setting;
    this.#sections = data.plots.map((plot) => ({ ...plot, box: make("section", { className: "spread curves" }) }));
    box.replaceChildren(make("div", { className: "plots" }, ...this.#sections.map((section) => section.box)));
  }

  // Makes them anew, in the colours and the width of now.
  draw() {
    for (const plot of this.#plots) plot.destroy();
    this.#plots = this.#sections.map(({ figure, curves, box }) => {
      box.replaceChildren(make("h2", {}, figure));
      const plot = this.#plot(curves, box);
      box.append(this.#table(curves));
      return plot;
    });
  }

  #plot(curves, box) {
    const axis = { stroke: colours.muted, font: "11px system-ui, sans-serif", grid: { stroke: colours.line, width: 1 }, ticks: { show: false } };
    const fromZero = (plot, low, high) => [0, (high || 1) * 1.05];
    const tables = curves.map(({ x, y }) => [x, y]);
    return new uPlot(
      {
        width: box.clientWidth - 28,
        height: HEIGHT,
        padding: [8, 12, 0, 0],
        legend: { show: false },
        cursor: { show: false },
        scales: { x: { time: false, range: fromZero }, y: { range: fromZero } },
        axes: [{ ...axis, size: 24, gap: 4, label: this.#setting, labelSize: 20, labelFont: "12px system-ui, sans-serif" }, { ...axis, size: 50 }],
        series: [{}, ...curves.map((_, i) => ({ stroke: lineOf(i).colour, dash: lineOf(i).dash, width: 2, points: { show: true, size: 7, fill: lineOf(i).colour } }))],
      },
      tables.length > 1 ? uPlot.join(tables) : tables[0],
      box,
    );
  }

  // The legend, with the numbers of all points.
  #table(curves) {
    const settings = [...new Set(curves.flatMap((curve) => curve.x))].sort((a, b) => a - b);
    const head = [this.#setting, ...settings.map(number)].map((text) => make("th", { scope: "col" }, text));
    const rows = curves.map(({ name, source, x, y }, i) => {
      const link = source ? [" (", make("a", { href: source, rel: "noreferrer", target: "_blank" }, "source"), ")"] : [];
      const cells = settings.map((setting) => y[x.indexOf(setting)]).map((value) => (value === undefined ? "" : value === null ? "never" : number(value)));
      return make("tr", {}, make("th", { scope: "row" }, swatch(i), name, ...link), ...cells.map((cell) => make("td", {}, cell)));
    });
    return make("table", {}, make("tr", {}, ...head), ...rows);
  }
}
