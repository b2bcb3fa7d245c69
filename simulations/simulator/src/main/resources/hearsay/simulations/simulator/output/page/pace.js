// Time as a person watches it: slow where messages fly, quick where nothing happens.
//
// Between two moments at which something happens passes a time that can be seen, however near to each other they are, and
// that does not bore, however far: it grows with the logarithm.

import { weightOf } from "hearsay/marks";
import { lastUpTo } from "hearsay/run";

const SHORTEST = 200;
const TENFOLD = 330;

// The part that a reader wants to see takes at most so long.
const LONGEST = 45000;

export class Pace {
  // Rows of a time of the run, and when it is reached by who watches from the begin.
  #stops = [];

  constructor(run) {
    const times = [run.begin, run.end];
    for (const { time, word } of run.events) if (weightOf(word) > 0) times.push(time);
    for (const [time, , word] of run.original?.events ?? []) if (weightOf(word) > 0) times.push(time);
    for (const { sent, arrived } of run.messages.notable) times.push(sent, arrived);
    const sorted = Float64Array.from(times.filter((time) => time >= run.begin && time <= run.end)).sort();
    let watched = 0;
    let before = run.begin;
    for (const time of sorted) {
      const gap = time - before;
      if (this.#stops.length > 0 && gap < 0.02) continue;
      if (gap > 0) watched += SHORTEST + TENFOLD * Math.log10(1 + gap);
      this.#stops.push([time, watched]);
      before = time;
    }
    const [from, to] = run.telling();
    const length = this.#watched(to) - this.#watched(from);
    if (length > LONGEST) for (const stop of this.#stops) stop[1] *= LONGEST / length;
  }

  // Which time of the run it is after having watched from another one for so long, which may be negative.
  after(time, millis) {
    return this.#between(this.#watched(time) + millis, 1, 0);
  }

  #watched(time) {
    return this.#between(time, 0, 1);
  }

  #between(value, known, wanted) {
    const at = Math.min(Math.max(0, lastUpTo(this.#stops, value, known)), Math.max(0, this.#stops.length - 2));
    const [one, other = one] = [this.#stops[at], this.#stops[at + 1]];
    if (one === undefined || one[known] === other[known]) return one?.[wanted] ?? 0;
    const share = Math.min(1, Math.max(0, (value - one[known]) / (other[known] - one[known])));
    return one[wanted] + share * (other[wanted] - one[wanted]);
  }
}
