// How a node came to know something: the messages and the earlier events behind one of its events.

/** @typedef {import("hearsay/run").Run} Run */
/** @typedef {import("hearsay/run").RunEvent} RunEvent */
/** @typedef {import("hearsay/messages").Message} Message */
/** @typedef {{time: number, message?: Message, event?: RunEvent}} Cause */

// A node reacts to a failure within its next tick, but an election may be planned a while later.
const REACTION = 1000;

/**
 * @param {Run} run
 * @param {RunEvent} event
 * @returns {Cause[]} in the order of time; none if no message has led to the event
 */
export function causesOf(run, event) {
  const causes = new Finder(run).find(event);
  return causes.some(({ message }) => message) ? causes.sort((a, b) => a.time - b.time) : [];
}

class Finder {
  #run;

  // The log of a real process has whole milliseconds.
  #slack;

  /** @param {Run} run */
  constructor(run) {
    this.#run = run;
    this.#slack = run.kind === "live" ? 2 : 0.0015;
  }

  /**
   * @param {RunEvent} event
   * @returns {Cause[]}
   */
  find(event) {
    switch (event.word) {
      case "failed":
      case "odown":
        return this.#reportsBehind(event);
      case "hears-fail":
        return this.#failMessageBehind(event);
      case "state-fail":
      case "plans-election":
        return this.#withCauses(this.#lastEvent(event.node, event.time, ["failed", "hears-fail"], () => true), event.time - REACTION);
      case "elected":
      case "sentinel-elected":
        return this.#votesBehind(event);
      case "votes":
      case "refuses-vote":
        return this.#received(event).filter(({ from, content }) => content.kind === "vote-request" && from === this.#nodeIn(event, "candidate")).slice(-1).map(toCause);
      default:
        return this.#received(event).filter(({ arrived }) => arrived > event.time - this.#slack).slice(-1).map(toCause);
    }
  }

  /** @param {RunEvent} event */
  #reportsBehind(event) {
    const subject = this.#nodeIn(event, "node");
    const isAbout = (/** @type {RunEvent} */ each) => this.#nodeIn(each, "node") === subject;
    const since = this.#lastEvent(event.node, event.time - this.#slack, ["clears-fail", "clears-sdown", "trusts-again"], isAbout)?.time ?? -Infinity;
    const reports = this.#received(event).filter(({ content, arrived }) => content.kind === "report" && content.about.includes(subject) && arrived > since);
    const latest = [...new Map(reports.map((message) => [message.from, message])).values()];
    const suspicions = [[event.node, event.time], ...latest.map(({ from, sent }) => [from, sent + this.#slack])].flatMap(([node, time]) => {
      const own = this.#lastEvent(node, time, ["suspects", "sdown"], isAbout);
      return own ? [{ time: own.time, event: own }] : [];
    });
    // In a large cluster, the reporters' own suspicions would only repeat their reports.
    return [...suspicions.slice(0, latest.length > 4 ? 1 : undefined), ...latest.map(toCause)];
  }

  /** @param {RunEvent} event */
  #failMessageBehind(event) {
    const subject = this.#nodeIn(event, "about");
    const message = this.#received(event).findLast(({ content }) => content.kind === "fail" && content.about.includes(subject));
    if (!message) return [];
    const declaration = this.#lastEvent(message.from, message.sent + this.#slack, ["failed"], (each) => this.#nodeIn(each, "node") === subject);
    return [...this.#withCauses(declaration, -Infinity), toCause(message)];
  }

  /** @param {RunEvent} event */
  #votesBehind(event) {
    const requests = this.#run.messages.notable.filter(({ from, sent, content }) => from === event.node && content.kind === "vote-request" && sent <= event.time);
    const asked = requests.find(({ content }) => content.text === requests.at(-1)?.content.text)?.sent ?? Infinity;
    return this.#received(event).filter(({ sent, content }) => content.kind === "vote" && content.about.includes(event.node) && sent >= asked).map(toCause);
  }

  /**
   * @param {RunEvent | undefined} event
   * @param {number} earliest
   * @returns {Cause[]}
   */
  #withCauses(event, earliest) {
    return event && event.time >= earliest ? [...this.find(event), { time: event.time, event }] : [];
  }

  /** @param {RunEvent} event */
  #received({ node, time }) {
    return this.#run.messages.notable.filter(({ to, arrived, isLost }) => to === node && !isLost && arrived <= time + this.#slack);
  }

  /**
   * @param {number} node
   * @param {number} time
   * @param {string[]} words
   * @param {(event: RunEvent) => boolean} isWanted
   */
  #lastEvent(node, time, words, isWanted) {
    return this.#run.events.findLast((each) => each.node === node && each.time <= time && words.includes(each.word) && isWanted(each));
  }

  /**
   * @param {RunEvent} event
   * @param {string} detail
   */
  #nodeIn({ details }, detail) {
    return this.#run.numberOf(String(details[detail]));
  }
}

/** @param {Message} message */
const toCause = (message) => ({ time: message.arrived, message });
