// Going through time: by buttons, by keys, or by letting it pass.

import { clock } from "hearsay/axis";
import { make, put } from "hearsay/dom";
import { Pace } from "hearsay/pace";
import { WORLD } from "hearsay/run";

const SPEEDS = [0.01, 0.1, 0.5, 1, 2, 5, 10, 60];

// Slow where something happens. Of a cluster that lives it is unknown what comes next.
const SUITED = "suited";

export class Player {
  #run;
  #moment;
  #events;
  #button = make("button", { type: "button", className: "play", onclick: () => this.toggle() });
  #time = make("output", { className: "clock" });
  #speed = make("select", { "aria-label": "Speed" });
  #last = 0;
  #pace = null;

  constructor(run, moment, events, box) {
    this.#run = run;
    this.#moment = moment;
    this.#events = events;
    moment.playing = false;
    const isLive = run.kind === "live";
    if (!isLive) this.#speed.append(make("option", { value: SUITED, selected: true }, "automatic"));
    for (const speed of SPEEDS) this.#speed.append(make("option", { value: speed, selected: isLive && speed === 1 }, `${speed} ×`));
    moment.before = (millis) => (moment.playing ? this.#after(-millis) : moment.time - 1);
    moment.stop = () => {
      if (moment.playing) this.toggle();
      if (moment.follows) moment.show(moment.from, moment.to);
    };
    const button = (text, title, onclick) => make("button", { type: "button", title, "aria-label": title, onclick }, text);
    box.append(
      button("‹ Event", "Previous event (←)", () => events.step(-1)),
      this.#button,
      button("Event ›", "Next event (→)", () => events.step(1)),
      this.#time,
      this.#speed,
      make("span", { className: "space" }),
      button("−", "Zoom out (−)", () => moment.zoom(2)),
      button("+", "Zoom in (+)", () => moment.zoom(0.5)),
      button("First fault", "The part around the first fault", () => moment.show(...run.telling())),
      button("All", "The whole run (0)", () => moment.show(run.boot, run.end)),
    );
    moment.whenChanged(() => this.#tell());
    document.addEventListener("keydown", (event) => this.#press(event));
    document.getElementById("stack").addEventListener("wheel", (event) => this.#turn(event), { passive: false });
    this.#tell();
  }

  // Which time it is when one has watched for so long.
  #after(millis) {
    const { time } = this.#moment;
    if (this.#speed.value !== SUITED) return time + millis * Number(this.#speed.value);
    this.#pace ??= new Pace(this.#run);
    return this.#pace.after(time, millis);
  }

  toggle() {
    const moment = this.#moment;
    moment.playing = !moment.playing;
    if (moment.playing && moment.time >= this.#run.end) moment.goTo(this.#run.begin);
    this.#last = performance.now();
    if (moment.playing) requestAnimationFrame((now) => this.#pass(now));
    else moment.refresh();
    this.#tell();
  }

  #pass(now) {
    const moment = this.#moment;
    if (!moment.playing) return;
    moment.goTo(this.#after(Math.max(0, now - this.#last)));
    this.#last = now;
    if (moment.time >= this.#run.end) this.toggle();
    else requestAnimationFrame((next) => this.#pass(next));
  }

  #tell() {
    put(this.#button, "textContent", this.#moment.playing ? "Pause" : "Play");
    this.#time.value = clock(this.#moment.time, 1, this.#run.wall);
  }

  #press(event) {
    if (event.ctrlKey || event.metaKey || event.altKey || /^(INPUT|SELECT|TEXTAREA)$/.test(event.target.tagName)) return;
    const moment = this.#moment;
    const deeds = {
      " ": () => this.toggle(),
      ArrowLeft: () => this.#events.step(-1),
      ArrowRight: () => this.#events.step(1),
      "+": () => moment.zoom(0.5),
      "=": () => moment.zoom(0.5),
      "-": () => moment.zoom(2),
      0: () => moment.show(this.#run.boot, this.#run.end),
      Home: () => moment.goTo(this.#run.begin),
      End: () => moment.goTo(this.#run.end),
      Escape: () => moment.eyes !== WORLD && moment.see(moment.eyes),
    };
    if (!Object.hasOwn(deeds, event.key) || (event.key === " " && event.target.tagName === "BUTTON")) return;
    event.preventDefault();
    deeds[event.key]();
  }

  // The wheel scrolls the page; with Ctrl, or by pinching, it zooms, and sideways it moves through time.
  #turn(event) {
    const { from, to } = this.#moment;
    if (event.ctrlKey) {
      event.preventDefault();
      this.#moment.zoom(Math.exp(event.deltaY * 0.004), this.#moment.time);
    } else if (Math.abs(event.deltaX) > Math.abs(event.deltaY)) {
      event.preventDefault();
      const by = (event.deltaX / 800) * (to - from);
      this.#moment.show(from + by, to + by);
    }
  }
}
