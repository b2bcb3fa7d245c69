// A cluster that lives: its server tells what is new, and the page goes on with the time.

import { clock, lasting } from "hearsay/axis";
import { ClientFaults } from "hearsay/clientfaults";
import { Console } from "hearsay/console";
import { make } from "hearsay/dom";
import { Orders } from "hearsay/orders";
import { sayHowItIs } from "hearsay/probe";

// How much of the last time is shown while the page follows.
const SHOWN = 60000;
// A fault from before the page was opened stays in view for up to ten minutes.
const LONGEST_SHOWN = 600000;

// The server sends four times a second.
const LONGEST_SILENCE = 3000;

const ENDED = "The cluster was stopped. This is what happened until then. Launch another one in the same directory, and it appears here.";
const LOST = "The page's server does not answer: was the command watch stopped? A new one prints a new address. This is what happened until then.";

// Calls `begin` with all that is known, and then `more` with what is new. `notice` gets the reason why the page is no
// longer current, and "" when it is again.
export function listen(begin, more, notice) {
  const news = new EventSource(`/events${location.search}`);
  let has = false;
  let isLost = false;
  // A server that hangs, or a broken tunnel, closes no connection.
  let silence = setTimeout(notice, LONGEST_SILENCE, LOST);
  news.addEventListener("more", (event) => {
    if (isLost) {
      // The server tells a new connection everything again.
      location.reload();
      return;
    }
    const data = JSON.parse(event.data);
    if (has) more(data);
    else if (data.selves.length > 0) {
      has = true;
      begin(data);
    }
    notice(data.error || (has ? "" : "No node has answered yet."));
    clearTimeout(silence);
    silence = setTimeout(notice, LONGEST_SILENCE, LOST);
  });
  news.addEventListener("gone", () => {
    clearTimeout(silence);
    notice(ENDED);
  });
  news.addEventListener("another", () => location.reload());
  news.addEventListener("error", () => {
    isLost = true;
    notice(LOST);
  });
}

export class Live {
  #run;
  #moment;
  #orders;
  #console;
  #earlierFault;
  #logs = make("p", { className: "hint" });
  #follow = make("button", { type: "button", className: "go", onclick: () => this.follow() }, "Now");
  #said = "";

  constructor(run, moment, server, box, picture) {
    this.#run = run;
    this.#moment = moment;
    this.#orders = new Orders(run, moment, server, box, () => this.follow());
    this.#console = new Console(run, moment, server, picture);
    this.#earlierFault = run.faultEvents().at(-1);
    box.querySelector(".captions").after(box.querySelector(".whatif"), this.#console.element);
    box.append(new ClientFaults(server).element);
    document.body.classList.add("live");
    document.getElementById("events").append(this.#logs);
    document.getElementById("transport").prepend(this.#follow);
    moment.whenChanged(() => (this.#follow.disabled = Boolean(moment.follows)));
    this.follow();
  }

  follow() {
    this.#moment.follows = true;
    this.#keepUp();
  }

  hear({ orders, silentLogs, load, openSlots }) {
    this.#console.offerNodes();
    this.#orders.showOpenSlots(openSlots);
    this.#orders.hear(orders);
    this.#orders.hearLoad(load);
    this.#logs.textContent = silentLogs.length ? `The log of ${silentLogs.join(", ")} cannot be read: it is missing, or has an unsupported format. What these nodes did before this page was opened is missing.` : "";
    this.#sayHowItIs();
    this.#keepUp();
  }

  setStale(isStale) {
    if (isStale === Boolean(this.#run.isStale)) return;
    this.#run.isStale = isStale;
    document.body.classList.toggle("stale", isStale);
    this.#sayHowItIs();
    this.#moment.refresh();
  }

  #sayHowItIs() {
    const says = this.#run.isStale ? [] : sayHowItIs(this.#run, { clock, lasting });
    if (says.join() === this.#said) return;
    this.#said = says.join();
    document.querySelector("#answer .sentences").replaceChildren(...says.map((sentence, i) => make(i ? "span" : "strong", {}, `${sentence} `)));
  }

  // Goes on with the time, unless the reader looks at an earlier moment.
  #keepUp() {
    const { end } = this.#run;
    if (!this.#moment.follows) return;
    const fault = this.#earlierFault;
    const isKept = fault && end - fault.time < LONGEST_SHOWN && fault === this.#run.faultEvents().at(-1);
    this.#moment.show(Math.max(0, Math.min(end - SHOWN, isKept ? fault.time - 5000 : end)), end, true);
    this.#moment.goTo(end, true);
  }
}
