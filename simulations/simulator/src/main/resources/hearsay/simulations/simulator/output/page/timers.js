// What nodes wait for, so that a reader sees it coming: a node that gets no answer will suspect the other one, and a
// replica will ask for votes when its delay is over. The event log tells of both when they happen; the waiting is before that.

import { lasting } from "hearsay/axis";

export class Timers {
  #all = [];

  constructor(run) {
    const last = new Map();
    for (const event of run.events) {
      const { time, node, word, details } = event;
      if (word === "suspects" && run.patience) {
        const about = String(details.node);
        // A node that was suspected a moment ago is not waited for once more from the begin.
        const from = Math.max(time - run.patience, run.begin, last.get(`${node} ${about}`) ?? 0);
        this.#all.push({ from, to: time, node, about, says: (left) => `suspects ${about} in ${left}` });
        last.set(`${node} ${about}`, time);
      }
      if (word === "plans-election") {
        const asks = run.events.find((each) => each.time >= time && each.node === node && each.word === "asks-for-votes");
        const to = asks ? asks.time : time + Number(details.delayMillis);
        this.#all.push({ from: time, to, node, says: (left) => `asks for votes in ${left}` });
      }
    }
    this.#all.sort((a, b) => a.to - b.to);
  }

  // Those that run at that time, the next one to end first: how much of each is over, and what it says.
  at(time) {
    const running = new Map();
    for (const { from, to, node, says } of this.#all)
      if (from < time && time < to && !running.has(node)) running.set(node, { share: (time - from) / (to - from), text: says(lasting(to - time)) });
    return running;
  }
}
