// The page: reads its data, and shows it.

import { showAnswer, showFindings, showFoot } from "hearsay/answer";
import { forgetWidths, toX, widthOf } from "hearsay/axis";
import { Beliefs } from "hearsay/beliefs";
import { Charts, chartsOfQuestion } from "hearsay/charts";
import { Console } from "hearsay/console";
import { Curves } from "hearsay/curves";
import { Events } from "hearsay/events";
import { Lanes } from "hearsay/lanes";
import { Live, listen } from "hearsay/live";
import { Many, headline, opened } from "hearsay/many";
import { legend } from "hearsay/marks";
import { Moment } from "hearsay/moment";
import { Overview } from "hearsay/overview";
import { showPair } from "hearsay/pair";
import { Picture } from "hearsay/picture";
import { Player } from "hearsay/play";
import { chartsOfMasters, takeIn } from "hearsay/probe";
import { Rules } from "hearsay/rules";
import { Run } from "hearsay/run";
import { Server } from "hearsay/server";
import { Shards } from "hearsay/shards";
import { showSteps } from "hearsay/steps";
import { Sweep, openedRun } from "hearsay/sweep";
import { begin as beginTheme } from "hearsay/theme";
import { WhatIf } from "hearsay/whatif";
import { Workers } from "hearsay/workers";

const FORMAT = 1;
const KINDS = ["run", "many", "curves", "rules", "sweep", "live"];
const box = (id) => document.getElementById(id);

function notice(text) {
  if (text) box("loading")?.remove();
  box("notice").textContent = text;
  box("notice").hidden = !text;
}

// A mistake of ours is no reason to look at half a picture and believe it.
addEventListener("error", ({ error }) => error && notice(`The page failed, and may not show everything: ${error.message}`));

function readData() {
  const text = box("data")?.textContent ?? "";
  try {
    const data = JSON.parse(text);
    if (data.format === FORMAT && KINDS.includes(data.kind)) return data;
    notice(`This page has data of format ${data.format} (${data.kind}), and can show format ${FORMAT}. Regenerate it with: ${data.command}`);
  } catch {
    const command = /"command":"((?:[^"\\]|\\.)*)"/.exec(text)?.[1];
    notice(`This file is incomplete: its data is truncated. ${command ? `Regenerate it: ${command}` : "Copy it again, or regenerate it."}`);
  }
  return null;
}

// What happened over time, under the strip with the whole run.
function picturesOf(run, moment, data) {
  if (data.original) return showPair(run, new Run(data.original), moment);
  const charts = new Charts(run, moment, box("charts"), data.kind === "live" ? chartsOfMasters : undefined);
  return [new Charts(run, moment, box("question"), chartsOfQuestion), new Lanes(run, moment, box("lanes")), new Workers(run, moment, box("workers")), new Shards(run, moment, box("shards")), charts];
}

function show(data) {
  box("loading")?.remove();
  // The times of logs are shown as they were written, whatever the browser's time zone.
  if (data.logStart) data.wall = data.logStart + new Date(data.logStart).getTimezoneOffset() * 60000;
  const run = new Run(data);
  if (data.probe) takeIn(run, data.probe);
  const moment = new Moment(run);
  const redraw = [];
  const toggleTheme = beginTheme(() => redraw.forEach((draw) => draw()));
  const overview = new Overview(run, moment, box("overview"));
  const pictures = picturesOf(run, moment, data);
  const cluster = new Picture(run, moment, box("cluster"));
  const events = new Events(run, moment, box("events"));
  const beliefs = new Beliefs(run, moment, box("beliefs"));
  const server = new Server(data);
  const live = data.kind === "live" ? new Live(run, moment, server, box("cluster"), cluster) : null;
  if (!live && data.palette) box("cluster").append(new Console(run, moment, server, cluster).element);
  if (!live) new WhatIf(run, moment, server, box("cluster"));
  const parts = [overview, ...pictures, cluster, beliefs];
  new Player(run, moment, events, box("transport"));
  showAnswer(run, box("answer"), toggleTheme);
  showFindings(run, moment, box("findings"));
  showFoot(run, box("foot"));
  if (data.steps) showSteps(data.steps, box("steps"));
  const drawCursor = () => {
    const x = toX(moment.time, moment.from, moment.to, widthOf(box("stack")));
    box("cursor").hidden = moment.time < moment.from || moment.time > moment.to;
    box("cursor").style.transform = `translateX(${x}px)`;
  };
  moment.whenChanged(drawCursor);
  const drawAll = () => {
    forgetWidths();
    cluster.fit();
    for (const part of parts) part.draw();
    events.draw();
    legend(run, box("legend"));
    drawCursor();
  };
  redraw.push(drawAll);
  drawAll();
  // The lanes are as high as the window has room for.
  const room = () => `${box("stack").clientWidth} ${innerHeight}`;
  let drawnIn = room();
  new ResizeObserver(() => {
    if (room() === drawnIn) return;
    drawnIn = room();
    drawAll();
  }).observe(box("stack"));
  live?.hear(data);
  new ResizeObserver(() => cluster.fit()).observe(box("answer"));
  const add = (more) => {
    const placing = () => JSON.stringify([[...run.newcomers()], run.jvms?.map(({ nodes }) => nodes), run.ownersAt(run.end).length > 0]);
    const placed = placing();
    const hadEvents = run.events.length;
    run.add(more);
    if (placing() !== placed) cluster.build();
    if (run.events.length !== hadEvents) events.choose();
    if (more.probe) takeIn(run, more.probe);
    legend(run, box("legend"), true);
    for (const picture of pictures) picture.update?.();
    live?.hear(more);
    moment.refresh();
  };
  return { add, setStale: (isStale) => live.setStale(isStale) };
}

function showMany(data) {
  const made = [...new Set([data.made, ...data.worlds.map((world) => world.software)])].filter(Boolean).join(", ");
  showPlots(new Many(data, box("seeds")), { ...headline(data), figures: [], made });
}

// Plots in the place of a run.
function showPlots(plots, data) {
  box("loading")?.remove();
  const toggleTheme = beginTheme(() => plots.draw());
  document.querySelector("main").hidden = true;
  box("seeds").hidden = false;
  showAnswer(data, box("answer"), toggleTheme, plots.table?.());
  box("answer").after(box("findings"));
  showFindings(data, null, box("findings"));
  showFoot(data, box("foot"));
  plots.draw();
  let width = box("seeds").clientWidth;
  new ResizeObserver(() => {
    if (box("seeds").clientWidth === width) return;
    width = box("seeds").clientWidth;
    plots.draw();
  }).observe(box("seeds"));
}

const data = readData();
if (data) {
  document.title = `${data.title} – Hearsay`;
  if (data.kind === "many" || data.kind === "sweep") {
    const findRun = data.kind === "sweep" ? openedRun : opened;
    const run = findRun(data);
    addEventListener("hashchange", () => findRun(data)?.among.address !== run?.among.address && location.reload());
    if (run) show(run);
    else if (data.kind === "sweep") showPlots(new Sweep(data, box("seeds")), data);
    else showMany(data);
  } else if (data.kind === "curves") showPlots(new Curves(data, box("seeds")), data);
  else if (data.kind === "rules") showPlots(new Rules(data, box("seeds")), data);
  else if (data.kind !== "live") show(data);
  else {
    let shown;
    const warn = (text) => {
      notice(text);
      shown?.setStale(Boolean(text));
    };
    listen((first) => (shown = show({ ...data, ...first })), (more) => shown.add(more), warn);
  }
}
