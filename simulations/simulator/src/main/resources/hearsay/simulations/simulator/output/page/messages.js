// The messages of a run, as TrafficRows.java writes them, sorted by the time at which they were sent.

/**
 * @typedef {object} Content
 * @property {string} kind see MessageContent.java
 * @property {string} text
 * @property {number[]} about
 * @property {string[]} details
 */
/** @typedef {{id: number, from: number, sent: number, to: number, arrived: number, isLost: boolean, content: Content}} Message */
/**
 * @typedef {object} Rows
 * @property {string[]} [lines]
 * @property {[number[], ...number[]][]} [contents]
 * @property {[number, number, number, number, string, number, number][]} [arrows]
 * @property {number[]} [beats]
 */

// The number that stands for all clients.
export const CLIENT = -2;

// A message that takes longer than this many milliseconds is held up by a fault.
const SLOW = 100;

// A live page keeps this many routine messages.
const MOST_ROUTINE = 200000;

/** @param {Message} message */
export const isDelayed = ({ sent, arrived }) => arrived - sent > SLOW;

/** @param {Message} message */
export const isRoutine = ({ content }) => content.kind.startsWith("routine");

class Sorted {
  /** @type {Message[]} */
  all = [];
  /** @type {Message[]} */
  #delayed = [];

  /** @param {Message[]} more */
  add(more) {
    if (more.length === 0) return;
    this.all = this.all.concat(more).sort((a, b) => a.sent - b.sent);
    this.#delayed = this.all.filter(isDelayed);
  }

  /** @param {number} count */
  keepLast(count) {
    if (this.all.length > count) this.all = this.all.slice(-count / 2);
  }

  /**
   * @param {number} from
   * @param {number} to
   */
  within(from, to) {
    const earlier = this.#delayed.filter(({ sent, arrived }) => sent <= from - SLOW && arrived >= from);
    const recent = this.all.slice(this.#countUpTo(from - SLOW), this.#countUpTo(to));
    return earlier.concat(recent.filter(({ arrived }) => arrived >= from));
  }

  /** @param {number} time */
  #countUpTo(time) {
    let [low, high] = [0, this.all.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (this.all[middle].sent <= time) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}

export class Messages {
  /** @type {string[]} */
  #lines = [];
  /** @type {Content[]} */
  #contents = [];
  #notable = new Sorted();
  #routine = new Sorted();
  #count = 0;

  /** @param {Rows} rows */
  add({ lines = [], contents = [], arrows = [], beats = [] }) {
    this.#lines = this.#lines.concat(lines);
    for (const [about, ...numbers] of contents) {
      const [kind, text, ...details] = numbers.map((number) => this.#lines[number]);
      this.#contents.push({ kind, text, about, details });
    }
    const notable = arrows.map(([from, sent, to, arrived, , content, lost]) => this.#create(from, sent, to, arrived, lost === 1, content));
    const routine = [];
    for (let at = 0, micros = 0; at < beats.length; at += 5) {
      const [gap, from, to, way, content] = beats.slice(at, at + 5);
      micros += gap;
      routine.push(this.#create(from, micros / 1000, to, (micros + Math.max(0, way)) / 1000, way < 0, content));
    }
    // A node that the page does not know has the number -1.
    const isKnown = (/** @type {Message} */ { from, to }) => from !== -1 && to !== -1;
    this.#notable.add(notable.filter(isKnown));
    this.#routine.keepLast(MOST_ROUTINE);
    this.#routine.add(routine.filter(isKnown));
  }

  /**
   * @param {number} from
   * @param {number} sent
   * @param {number} to
   * @param {number} arrived
   * @param {boolean} isLost
   * @param {number} content
   * @returns {Message}
   */
  #create(from, sent, to, arrived, isLost, content) {
    return { id: this.#count++, from, sent, to, arrived, isLost, content: this.#contents[content] };
  }

  /** All messages that are not routine. */
  get notable() {
    return this.#notable.all;
  }

  /**
   * Returns the messages with news that were on their way between two times.
   * @param {number} from
   * @param {number} to
   */
  notableWithin(from, to) {
    return this.#notable.within(from, to);
  }

  /**
   * @param {number} from
   * @param {number} to
   */
  routineWithin(from, to) {
    return this.#routine.within(from, to);
  }
}
