// The event log, line by line. However long it is, only the lines that are seen exist.

import { clock } from "hearsay/axis";
import { explained, make } from "hearsay/dom";
import { kindOf } from "hearsay/marks";
import { WORLD } from "hearsay/run";

const LINE = 26;

export class Events {
  #run;
  #moment;
  #filter = make("input", { type: "search", placeholder: "filter: 7003, votes, epoch 7 …", "aria-label": "Filter the events" });
  #count = make("span", { className: "hint" });
  #list = make("div", { className: "list", tabIndex: 0 });
  #inner = make("div");
  #chosen = [];
  #current = -1;

  // Those that exist, by their place among the chosen events.
  #lines = new Map();

  // Where the list stands, so that the browser need not be asked in each frame.
  #top = 0;
  #height = 0;

  constructor(run, moment, box) {
    this.#run = run;
    this.#moment = moment;
    box.append(make("h2", {}, "What happened"), make("div", { className: "tools" }, this.#filter, this.#count), this.#list);
    this.#list.append(this.#inner);
    this.#list.addEventListener("scroll", () => {
      this.#top = this.#list.scrollTop;
      this.#drawLines();
    });
    this.#filter.addEventListener("input", () => this.choose());
    moment.whenChanged((changed) => {
      if (changed.has("time")) this.#follow();
    });
    this.choose();
  }

  // Takes those that the filter lets through; each of its words must be there.
  choose() {
    const words = this.#filter.value.toLowerCase().split(/\s+/).filter(Boolean);
    this.#chosen = this.#run.events.filter((event) => {
      if (event.time < this.#run.begin) return false;
      const text = `${this.#run.nameOf(event.node)} ${event.word} ${event.text}`.toLowerCase();
      return words.every((word) => text.includes(word));
    });
    this.#count.textContent = `${this.#chosen.length} events`;
    this.#inner.style.height = `${this.#chosen.length * LINE}px`;
    // Lines that stay where they are remain the same elements, so that a click on them counts while others come.
    for (const [at, line] of this.#lines) {
      if (line.event === this.#chosen[at]) continue;
      line.remove();
      this.#lines.delete(at);
    }
    this.#current = -2;
    this.#follow();
  }

  // As much as there is room for now.
  draw() {
    this.#height = this.#list.clientHeight;
    this.#drawLines();
  }

  // Goes to the next event, or to the one before, at another time than now.
  step(direction) {
    const { time } = this.#moment;
    let at = this.#at(time);
    if (direction > 0) at++;
    else while (at >= 0 && this.#chosen[at].time >= time) at--;
    if (this.#chosen[at]) this.#moment.goTo(this.#chosen[at].time);
  }

  // The last one up to that time.
  #at(time) {
    let low = 0;
    let high = this.#chosen.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (this.#chosen[middle].time <= time) low = middle + 1;
      else high = middle;
    }
    return low - 1;
  }

  #follow() {
    const at = this.#at(this.#moment.time);
    if (at === this.#current) return;
    this.#current = at;
    const top = at * LINE;
    const height = this.#height || 340;
    if (top < this.#top + LINE || top > this.#top + height - 3 * LINE) {
      this.#top = Math.min(Math.max(0, top - height / 3), Math.max(0, this.#chosen.length * LINE - height));
      this.#list.scrollTop = this.#top;
    }
    this.#drawLines();
  }

  #drawLines() {
    const first = Math.max(0, Math.floor(this.#top / LINE) - 2);
    const last = Math.min(this.#chosen.length, first + Math.ceil((this.#height || 400) / LINE) + 4);
    for (const [at, line] of this.#lines) {
      if (at >= first && at < last) continue;
      line.remove();
      this.#lines.delete(at);
    }
    const now = this.#chosen[this.#current]?.time;
    let below = null;
    for (let at = last - 1; at >= first; at--) {
      const event = this.#chosen[at];
      let line = this.#lines.get(at);
      if (!line) {
        line = this.#line(event, at);
        this.#lines.set(at, line);
        this.#inner.insertBefore(line, below);
      }
      line.classList.toggle("now", event.time === now);
      below = line;
    }
  }

  #line(event, at) {
    const line = make(
      "div",
      { className: `line ${kindOf(event.word)}`, title: event.text, onclick: () => this.#moment.goTo(event.time) },
      make("time", {}, clock(event.time, 1, this.#run.wall)),
      make("b", {}, event.node === WORLD ? "" : this.#run.nameOf(event.node)),
      make("span", {}, ...explained(event.text)),
    );
    line.style.top = `${at * LINE}px`;
    line.event = event;
    return line;
  }
}
