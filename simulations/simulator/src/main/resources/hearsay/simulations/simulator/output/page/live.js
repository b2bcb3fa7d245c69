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

const ENDED = "The cluster was stopped. This is what happened until then. Launch another one in the same directory, and it appears here.";
const LOST = "The page's server does not answer: was ./hearsay watch stopped? A new one prints a new address. This is what happened until then.";

// Calls `begin` with all that is known, and then `more` with what is new.
export function listen(begin, more, notice) {
  const news = new EventSource(`/events${location.search}`);
  let has = false;
  let isLost = false;
  news.addEventListener("more", (event) => {
    if (isLost) {
      // The server tells a new connection everything again.
      location.reload();
      return;
    }
    const data = JSON.parse(event.data);
    notice(data.error);
    if (has) more(data);
    else if (data.selves.length > 0) {
      has = true;
      begin(data);
    } else notice("No node has answered yet.");
  });
  news.addEventListener("gone", () => {
    notice(ENDED);
    document.querySelector("#answer .sentences")?.replaceChildren();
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
    this.#orders = new Orders(run, moment, server, box);
    this.#console = new Console(run, moment, server, picture);
    this.#earlierFault = run.faultEvents().at(-1);
    box.querySelector(".whatif").before(this.#console.element);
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

  #sayHowItIs() {
    const says = sayHowItIs(this.#run, { clock, lasting });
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
