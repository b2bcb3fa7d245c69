// The text below the picture: the message that the reader has clicked, or how a node came to know something.

import { clock, lasting } from "hearsay/axis";
import { explained, make } from "hearsay/dom";

/** @typedef {import("hearsay/messages").Message} Message */

const MOST_CAUSES = 8;

export class Inspector {
  element = make("div", { className: "inspector", ariaLive: "polite" });
  #run;
  #select;
  /** @type {unknown} */
  #shown = null;

  /**
   * @param {import("hearsay/run").Run} run
   * @param {(message: Message) => void} select
   */
  constructor(run, select) {
    this.#run = run;
    this.#select = select;
  }

  clear() {
    this.#show(null, () => []);
  }

  /** @param {Message} message */
  showMessage(message) {
    const { from, to, sent, arrived, isLost, content } = message;
    const fate = isLost ? "It never arrived." : arrived > sent ? `It arrived ${lasting(arrived - sent)} later.` : "";
    this.#show(message, () => [
      make("h3", {}, `${this.#run.nameOf(from)} → ${this.#run.nameOf(to)}: `, ...explained(content.text)),
      make("ul", {}, ...[`Sent at ${this.#clock(sent)}. ${fate}`, ...content.details].map((line) => make("li", {}, ...explained(line)))),
    ]);
  }

  /**
   * @param {import("hearsay/run").RunEvent} event
   * @param {import("hearsay/causes").Cause[]} causes
   */
  showCauses(event, causes) {
    this.#show(event, () => {
      const items = causes.slice(-MOST_CAUSES).map((cause) => make("li", {}, make("time", {}, this.#clock(cause.time)), " ", ...this.#describe(cause)));
      const earlier = causes.length > MOST_CAUSES ? `, after ${causes.length - MOST_CAUSES} earlier steps` : "";
      return [make("h3", {}, `How ${this.#run.nameOf(event.node)} came to know this${earlier}`), make("ol", {}, ...items)];
    });
  }

  /** @param {import("hearsay/causes").Cause} cause */
  #describe({ message, event }) {
    if (event) return explained(`${this.#run.nameOf(event.node)} ${event.text}`);
    if (!message) return [];
    const text = `${this.#run.nameOf(message.from)} → ${this.#run.nameOf(message.to)}: ${message.content.text}`;
    return [make("button", { type: "button", onclick: () => this.#select(message) }, text)];
  }

  /**
   * @param {unknown} subject
   * @param {() => Node[]} build
   */
  #show(subject, build) {
    if (subject !== this.#shown) this.element.replaceChildren(...build());
    this.#shown = subject;
  }

  /** @param {number} time */
  #clock(time) {
    return clock(time, 1, this.#run.wall);
  }
}
