// What the reader looks at: a moment, a stretch of time around it, and through whose eyes. All parts of the page
// show the same one. The address of the page names it, so that a link leads to it; not if it has several runs.

import { endOfLoad } from "hearsay/load";
import { WORLD } from "hearsay/run";

const SHORTEST = 5;

// To draw a picture of more nodes than these takes longer than a frame: then the reader sees it when the time has stood
// still for so many milliseconds.
const MOST_AT_ONCE = 300;
const STILL = 150;

export function whenStill(run, draw) {
  let later = 0;
  return () => {
    clearTimeout(later);
    if (run.nodes.length <= MOST_AT_ONCE) draw();
    else later = setTimeout(draw, STILL);
  };
}

export class Moment {
  #run;
  #listeners = [];
  #changed = new Set();
  #addressed = 0;
  #isAlone;

  constructor(run, isAlone = true) {
    this.#run = run;
    this.#isAlone = isAlone;
    this.eyes = WORLD;
    this.follows = false;

    // What was shown so many milliseconds ago, while time passes; see play.js.
    this.before = () => this.time - 1;
    // Stops the time where it is; see play.js.
    this.stop = () => {};
    // A recovery shows only over the whole time of the load.
    [this.from, this.to] = run.loads ? [run.begin, endOfLoad(run.loads, run.clients) ?? run.end] : run.telling();
    this.time = run.faultEvents()[0]?.time ?? run.begin;
    if (!isAlone) return;
    this.#read();
    addEventListener("hashchange", () => this.#read());
  }

  // Calls once for each frame in which something changed, with the names of what did: time, window, eyes.
  whenChanged(listener) {
    this.#listeners.push(listener);
  }

  // Going anywhere ends following what happens now, unless `isNow` says that this is it.
  goTo(time, isNow = false) {
    this.follows = isNow;
    const { boot, begin, end } = this.#run;
    const next = Math.min(Math.max(time, Math.min(boot, begin)), end);
    if (next === this.time) return;
    this.time = next;
    if (next < this.from || next > this.to) {
      const length = this.to - this.from;
      const from = next < this.from ? next - length * 0.1 : next - length * 0.25;
      this.show(from, from + length, isNow);
    }
    this.#say("time");
  }

  // The stretch of time to show.
  show(from, to, isNow = false) {
    this.follows = isNow;
    const { boot, end } = this.#run;
    const length = Math.min(Math.max(to - from, SHORTEST), end - boot);
    this.from = Math.min(Math.max(from, boot), end - length);
    this.to = this.from + length;
    this.#say("window");
  }

  // Shows more of the time, or less, and leaves what is at `around` where it is.
  zoom(factor, around = this.time) {
    const at = Math.min(Math.max(around, this.from), this.to);
    this.show(at - (at - this.from) * factor, at + (this.to - at) * factor);
  }

  // Through whose eyes; the same again means: no node's.
  see(eyes) {
    this.eyes = eyes === this.eyes ? WORLD : eyes;
    this.#say("eyes");
  }

  // Everything is to be drawn anew.
  refresh() {
    for (const what of ["time", "window", "eyes"]) this.#say(what);
  }

  #say(what) {
    if (this.#changed.size === 0) requestAnimationFrame(() => this.#tell());
    this.#changed.add(what);
  }

  #tell() {
    const changed = this.#changed;
    this.#changed = new Set();
    for (const listener of this.#listeners) listener(changed);
    if (!this.#isAlone) return;
    // A live page changes without a pause, so its address would keep a node's view that has been left.
    if (this.eyes === WORLD && location.hash.includes("&eyes=")) history.replaceState(null, "", location.hash.replace(/&eyes=.*/, ""));
    clearTimeout(this.#addressed);
    this.#addressed = setTimeout(() => this.#write(), 300);
  }

  #write() {
    const words = this.#run.among ? [this.#run.among.address] : [];
    words.push(`t=${(this.time / 1000).toFixed(6)}`);
    words.push(`from=${(this.from / 1000).toFixed(3)}`, `to=${(this.to / 1000).toFixed(3)}`);
    if (this.eyes !== WORLD) words.push(`eyes=${encodeURIComponent(this.#run.nameOf(this.eyes))}`);
    history.replaceState(null, "", `#${words.join("&")}`);
  }

  #read() {
    const words = new URLSearchParams(location.hash.slice(1));
    // To the microsecond, as events have it.
    const seconds = (name) => (words.has(name) ? Math.round(Number(words.get(name)) * 1e6) / 1e3 : NaN);
    if (seconds("to") > seconds("from")) this.show(seconds("from"), seconds("to"));
    if (Number.isFinite(seconds("t"))) this.goTo(seconds("t"));
    const eyes = this.#run.numberOf(words.get("eyes"));
    if (eyes !== this.eyes) this.see(eyes);
  }
}
