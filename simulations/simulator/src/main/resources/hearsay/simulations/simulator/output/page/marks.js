// How each kind of event looks on the timeline, and what it means to somebody who has never heard of it.

import { STATES } from "hearsay/activities";
import { colours, shardColour } from "hearsay/theme";

const cross = (draw, x, y, r) => {
  draw.moveTo(x - r, y - r);
  draw.lineTo(x + r, y + r);
  draw.moveTo(x + r, y - r);
  draw.lineTo(x - r, y + r);
};
const minus = (draw, x, y, r) => {
  draw.moveTo(x - r, y);
  draw.lineTo(x + r, y);
};
const plus = (draw, x, y, r) => {
  minus(draw, x, y, r);
  draw.moveTo(x, y - r);
  draw.lineTo(x, y + r);
};
const polygon = (...points) => (draw, x, y, r) => {
  points.forEach(([dx, dy], i) => (i ? draw.lineTo(x + dx * r, y + dy * r) : draw.moveTo(x + dx * r, y + dy * r)));
  draw.closePath();
};
const circle = (draw, x, y, r) => draw.arc(x, y, r * 0.9, 0, 7);
const bars = (draw, x, y, r) => {
  draw.rect(x - r * 0.8, y - r, r * 0.55, r * 2);
  draw.rect(x + r * 0.3, y - r, r * 0.55, r * 2);
};
const tick = (draw, x, y, r) => {
  draw.moveTo(x - r, y);
  draw.lineTo(x - r * 0.2, y + r * 0.8);
  draw.lineTo(x + r, y - r * 0.8);
};
const star = polygon(
  ...Array.from({ length: 10 }, (_, i) => {
    const angle = (i * Math.PI) / 5 - Math.PI / 2;
    const radius = i % 2 ? 0.5 : 1.2;
    return [Math.cos(angle) * radius, Math.sin(angle) * radius];
  }),
);

const KINDS = {
  killed: { shape: cross, line: true, colour: "bad", says: "killed", means: "The process is killed, as by kill -9 or a power cut." },
  starts: { shape: polygon([-0.7, -1], [1, 0], [-0.7, 1]), colour: "good", says: "restarted", means: "The process restarts and rejoins the cluster." },
  paused: { shape: bars, colour: "bad", says: "paused", means: "The process pauses, as in a very long garbage collection." },
  apart: { shape: polygon([-1, -0.35], [1, -0.35], [1, 0.35], [-1, 0.35]), colour: "bad", says: "other fault", means: "A network or disk fault: nodes are cut off, or messages are dropped or delayed." },
  heals: { shape: polygon([-1, -0.35], [1, -0.35], [1, 0.35], [-1, 0.35]), colour: "good", says: "healed", means: "The fault is reverted." },
  hit: { shape: polygon([-1.1, -0.9], [1.1, -0.9], [0, 1.1]), colour: "bad", says: "client fault", means: "A fault hits a client's command on this node: its reply is lost or late, or it is not executed." },
  promoted: { shape: star, colour: "accent", says: "becomes the primary", means: "The managed service has moved the primary address to this node." },
  suspects: { shape: polygon([0, -1.1], [1.1, 0.9], [-1.1, 0.9]), colour: "doubt", edge: "ink", says: "suspects a node (PFAIL)", means: "It has not answered within the node timeout. That is one node's opinion, and changes nothing yet." },
  failed: { shape: polygon([0, -1.2], [1.2, 0], [0, 1.2], [-1.2, 0]), colour: "bad", says: "declares a node failed (FAIL)", means: "A majority of the masters suspects it: now its replica may take its place." },
  sdown: { shape: polygon([0, -1.1], [1.1, 0.9], [-1.1, 0.9]), colour: "doubt", edge: "ink", says: "finds an instance down (SDOWN)", means: "It has had no valid reply within down-after. That is one Sentinel's opinion." },
  odown: { shape: polygon([0, -1.2], [1.2, 0], [0, 1.2], [-1.2, 0]), colour: "bad", says: "has a quorum (ODOWN)", means: "Enough Sentinels find the master down: now one of them may stand for election." },
  leads: { shape: circle, colour: "accent", says: "leads the failover", means: "A majority of the Sentinels has elected it. It chooses the replica to promote." },
  orders: { shape: polygon([-1, -0.8], [0.2, -0.8], [1, 0], [0.2, 0.8], [-1, 0.8]), colour: "accent", says: "sends REPLICAOF", means: "The Sentinel promotes a replica, or points a node to the new master." },
  promotion: { shape: star, colour: "accent", says: "becomes the master", means: "A replica has become a master." },
  unreachable: { shape: polygon([-1, -1], [1, -1], [1, 1], [-1, 1]), line: true, colour: "ink", says: "Akka finds a JVM unreachable", means: "Akka's failure detector misses that JVM's heartbeats. Only Redis' own failure detection leads to a failover." },
  asks: { shape: circle, line: true, colour: "accent", says: "asks for votes", means: "A replica wants to replace its master. Each master has one vote in each epoch." },
  votes: { shape: tick, line: true, colour: "accent", says: "votes", means: "A master agrees that this replica becomes the master." },
  denies: { shape: cross, line: true, colour: "accent", says: "refuses its vote", means: "A master does not vote for this replica; the reason is shown next to it." },
  stalls: { shape: bars, colour: "doubt", edge: "ink", says: "is not elected", means: "A replica waits, or its election has no result; the reason is shown next to it." },
  elected: { shape: star, colour: "accent", says: "becomes the master", means: "It has the votes of a majority, takes over the slots, and serves clients." },
  refuses: { shape: circle, colour: "bad", says: "starts refusing clients", means: "The node cannot reach enough of the cluster, or slots have no master: it serves no client (cluster_state:fail)." },
  serves: { shape: circle, colour: "good", says: "serves clients again", means: "All slots have a master again, as far as this node knows (cluster_state:ok)." },
  joins: { shape: plus, line: true, colour: "good", says: "joins", means: "Another node joins the cluster. As a master it serves no client until slots move to it." },
  leaves: { shape: minus, line: true, colour: "bad", says: "leaves", means: "Its slots went to other masters, and all nodes forgot it." },
  probe: { shape: polygon([0, -0.8], [0.8, 0.6], [-0.8, 0.6]), colour: "bad", says: "fails a probe", means: "The kubelet's probe got an error or no answer in time. Only several failures in a row have an effect." },
  probeKill: { shape: polygon([-1, -1], [1, -1], [1, 1], [-1, 1]), colour: "bad", edge: "ink", says: "stopped by the kubelet", means: "A liveness or startup probe has failed too often, or the grace period is over." },
  deleted: { shape: minus, line: true, colour: "ink", says: "pod deleted", means: "A rolling update, a drain or an operator deletes the pod. Its StatefulSet creates another." },
  held: { shape: bars, colour: "muted", says: "held back by Kubernetes", means: "The container waits in CrashLoopBackOff, or a disruption budget refuses the pod's eviction." },
  ready: { shape: tick, line: true, colour: "good", says: "pod ready", means: "The readiness probe passes, so rolling updates and disruption budgets count the pod as available." },
  migrates: { shape: polygon([-1, -0.8], [0.2, -0.8], [1, 0], [0.2, 0.8], [-1, 0.8]), colour: "accent", says: "atomic slot migration", means: "One side of an atomic slot migration enters a state. Point at it to read which." },
  migrated: { shape: tick, line: true, colour: "good", says: "slots have moved", means: "An atomic migration has succeeded: all its slots have changed owner at once." },
  unmigrated: { shape: cross, line: true, colour: "doubt", says: "migration failed", means: "An atomic migration has failed or was cancelled; the reason is shown next to it. The source keeps the slots." },
  other: { shape: (draw, x, y, r) => draw.arc(x, y, r * 0.35, 0, 7), colour: "muted", says: "anything else", means: "Point at it to read what happened." },
};

const OF_WORDS = {
  crash: "killed", "power-cut": "killed", "gave-up": "killed", ended: "killed",
  start: "starts", restart: "starts", pause: "paused", resume: "starts", "worker-pauses": "paused", "worker-resumes": "starts",
  added: "joins", removed: "leaves",
  partition: "apart", fault: "apart", heal: "heals", "client-fault": "hit", promoted: "promoted",
  suspects: "suspects", "akka-unreachable": "unreachable", failed: "failed",
  "asks-for-votes": "asks", votes: "votes", "sentinel-votes": "votes", "refuses-vote": "denies", waits: "stalls", "lacks-votes": "stalls", "gives-up": "stalls",
  elected: "elected", takeover: "elected", "becomes-master": "promotion",
  sdown: "sdown", odown: "odown", "sentinel-elected": "leads", "sentinel-orders-promotion": "orders", repoints: "orders", demotes: "orders", "sentinel-gives-up": "stalls",
  "probe-failed": "probe", "probe-kill": "probeKill", "grace-period-over": "probeKill", "pod-deleted": "deleted", "back-off": "held", "eviction-refused": "held", "pod-ready": "ready",
  "state-fail": "refuses", "state-ok": "serves",
  "migration-success": "migrated", "migration-failed": "unmigrated", "migration-cancelled": "unmigrated",
};

// What matters most is drawn last, over the rest.
const ORDER = ["other", "migrates", "migrated", "unmigrated", "probe", "held", "ready", "serves", "refuses", "unreachable", "orders", "promotion", "sdown", "suspects", "asks", "votes", "stalls", "denies", "heals", "starts", "joins", "leaves", "odown", "leads", "failed", "apart", "hit", "paused", "elected", "promoted", "killed", "deleted", "probeKill"];

export const kindOf = (word) => OF_WORDS[word] ?? (word.startsWith("migration-") ? "migrates" : "other");

// What did not come about says why, where it is drawn.
export const saysWhy = (word) => ["denies", "stalls", "unmigrated"].includes(kindOf(word));
export const weightOf = (word) => ORDER.indexOf(kindOf(word));

export function drawMark(draw, kind, x, y, r) {
  const mark = KINDS[kind];
  draw.beginPath();
  mark.shape(draw, x, y, r);
  if (mark.line) {
    draw.lineWidth = r * 0.9;
    draw.strokeStyle = colours.panel;
    draw.stroke();
    draw.lineWidth = r * 0.45;
    draw.strokeStyle = colours[mark.colour];
    draw.stroke();
    return;
  }
  draw.lineWidth = 1.5;
  draw.strokeStyle = colours[mark.edge ?? "panel"];
  draw.stroke();
  draw.fillStyle = colours[mark.colour];
  draw.fill();
}

// A legend picture with one stripe for each colour, between the heights `top` and `bottom` of 16.
const swatch = (fills, alpha = 1, top = 3, bottom = 13) => (draw) => {
  draw.globalAlpha = alpha;
  fills.forEach((fill, i) => {
    draw.fillStyle = fill;
    draw.fillRect((16 * i) / fills.length, top, 16 / fills.length, bottom - top);
  });
};
const line = (colour, alpha = 1) => swatch([colour], alpha, 6.5, 9.5);
const dashed = (trace) => (draw) => {
  draw.strokeStyle = colours.bad;
  draw.lineWidth = 2;
  draw.setLineDash([3, 2]);
  trace(draw);
  draw.stroke();
};
const hatched = (draw) => {
  swatch([colours.muted])(draw);
  draw.strokeStyle = colours.panel;
  for (let x = -8; x < 16; x += 5) {
    draw.moveTo(x, 13);
    draw.lineTo(x + 10, 3);
  }
  draw.stroke();
};

// The colours of the timeline, as rows of: whether this run uses it, picture, label, meaning.
function colourEntries(run) {
  const states = run.selvesOf.flatMap((rows) => rows.map(([, state]) => state));
  const isRunning = (state) => state.condition === "up" || state.condition === "paused";
  const has = (word) => run.events.some((event) => event.word === word && event.time >= run.begin);
  const shardColours = [...new Set(states.filter((state) => isRunning(state) && state.role === "master").map((state) => shardColour(state.shard)))];
  const messages = run.messagesWithin(run.begin, run.end).map(({ content }) => content.kind);
  const shards = run.shards ?? [];
  return [
    [shardColours.length, swatch(shardColours), "master (a colour for each shard)", "A shard keeps its colour when another node becomes its master."],
    [states.some((state) => isRunning(state) && state.role === "replica"), swatch(shardColours, 0.26), "replica", "A replica has a pale shade of its shard's colour."],
    [run.nodes.some((node) => node.kind === "sentinel"), swatch([colours.muted], 0.26), "Sentinel", "A running Sentinel."],
    [!states.every(isRunning), swatch([colours.faint]), "down", "The process is not running, or has left the cluster."],
    [states.some((state) => state.condition === "paused"), hatched, "while paused", "The process exists, but does not run."],
    [states.some((state) => isRunning(state) && !state.serves), line(colours.bad), "refuses clients", "Above a lane: the node answers clients with an error."],
    [run.cutOf.some((cuts) => cuts.length), dashed((draw) => draw.rect(1, 3, 14, 10)), "partitioned", "The node is cut off from other nodes."],
    ...Object.entries(STATES).map(([state, { label, colour, alpha, means }]) => [run.periods.some((period) => period.state === state), swatch([colours[colour]], alpha), label, means]),
    [has("pod-unready"), line(colours.doubt), "pod not ready", "Below a lane: Kubernetes counts the pod as unavailable."],
    [messages.includes("fail"), line(colours.bad, 0.75), "FAIL message", "An arrow between lanes: a node announces that another has failed."],
    [messages.some((kind) => kind.startsWith("vote")), line(colours.accent, 0.75), "election message", "An arrow between lanes: a request for a vote, or a vote."],
    [messages.some((kind) => !/^(fail|vote)/.test(kind)), line(colours.muted, 0.35), "other message", "An arrow between lanes: a heartbeat with news, or any other message that led to a decision."],
    [shards.length, swatch([colours.good], 0.55), "clients served", "The shard answers its clients."],
    [shards.some((shard) => shard.stuck.some(Boolean)), swatch([colours.doubt]), "some clients wait", "Some requests to the shard get no answer."],
    [shards.some((shard) => shard.outages?.length), swatch([colours.bad]), "outage", "The shard serves no request."],
    [run.lost?.length, swatch(["transparent", colours.bad, "transparent"]), "lost write", "An acknowledged write that is missing at the end."],
    [run.workers?.length, swatch([colours.accent]), "worker active", "A worker holds a lock, or does other recorded work."],
    [run.breaches?.length, swatch([colours.bad]), "promise violated", "The workers violate a promise."],
    [has("worker-pauses"), dashed((draw) => minus(draw, 8, 8, 8)), "worker paused", "Below a worker's lane: its process does not run."],
  ];
}

// The colours and marks that this run has, with their meaning.
export function legend(run, box, onlyIfChanged = false) {
  const present = new Set(run.events.filter((event) => event.time >= run.begin).map((event) => kindOf(event.word)));
  const marks = Object.entries(KINDS).map(([kind, mark]) => [present.has(kind), (draw) => drawMark(draw, kind, 8, 8, 5), mark.says, mark.means]);
  const entries = [...new Map([...colourEntries(run), ...marks].filter(([isUsed]) => isUsed).map((entry) => [entry[2], entry])).values()];
  const content = `${run.shardCount} ${entries.map(([, , says]) => says)}`;
  if (onlyIfChanged && box.dataset.content === content) return;
  box.dataset.content = content;
  box.replaceChildren();
  for (const [, paint, says, means] of entries) {
    const entry = document.createElement("span");
    entry.title = means;
    const picture = document.createElement("canvas");
    const ratio = window.devicePixelRatio || 1;
    picture.width = picture.height = 16 * ratio;
    const draw = picture.getContext("2d");
    draw.scale(ratio, ratio);
    paint(draw);
    entry.append(picture, says);
    box.append(entry);
  }
}
