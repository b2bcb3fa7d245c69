// Where nodes stand in the picture of the cluster: a master at the slots that it had at the begin, its replicas behind
// it. They stay there, whatever becomes of them, so that a reader finds them again.

import { WORLD } from "hearsay/run";

const AROUND = 2 * Math.PI;
const SLOTS = 16384;

export const angleOf = (slot) => (slot / SLOTS) * AROUND - Math.PI / 2;

export function placesOf(run) {
  const groups = groupsOf(run);
  const radius = groups.length <= 8 ? 23 : groups.length <= 24 ? 15 : 9;
  const inner = Math.max(118, (groups.length * (2 * radius + 8)) / AROUND);
  const places = [];
  groups.forEach((group) => {
    places[group.master] = point(group.angle, inner);
    group.replicas.forEach((replica, i) => {
      const spread = ((i - (group.replicas.length - 1) / 2) * (2 * radius + 10)) / (inner + 2.6 * radius);
      places[replica] = point(group.angle + spread, inner + 2.6 * radius + 4);
    });
  });
  const xs = places.map((place) => place[0]);
  const ys = places.map((place) => place[1]);
  const room = radius + 16;
  const [left, top] = [Math.min(...xs) - room - 12, Math.min(...ys, -inner + 20) - room];
  const box = [left, top, Math.max(...xs) + room + 12 - left, Math.max(...ys) + room - top];
  return { places, radius, ring: inner - radius - 24, box, hasSlots: groups.some((group) => group.hasSlots) };
}

function point(angle, distance) {
  return [Math.cos(angle) * distance, Math.sin(angle) * distance];
}

// Masters with their replicas, each at its angle; a node without slots stands where there is room.
function groupsOf(run) {
  const owners = new Map(run.ownersAt(run.begin).map((owner) => [owner.node, owner]));
  const newcomers = run.newcomers();
  const groups = new Map();
  const followers = [];
  for (const { number } of run.nodes) {
    const self = run.selfAt(number, newcomers.has(number) ? run.end : run.begin);
    const follows = self?.role === "replica" && self.master !== WORLD && run.nodes[number].kind === "node";
    if (follows) followers.push([number, self.master]);
    else groups.set(number, { master: number, replicas: [], angle: 0, hasSlots: owners.has(number) });
  }
  for (const [replica, master] of followers) {
    if (groups.has(master)) groups.get(master).replicas.push(replica);
    else groups.set(replica, { master: replica, replicas: [], angle: 0, hasSlots: false });
  }
  const all = [...groups.values()];
  const crowded = all.some((group) => !group.hasSlots);
  all.forEach((group, i) => {
    const [first, last] = owners.get(group.master)?.ranges[0] ?? [];
    group.angle = crowded || all.length > 8 ? angleOf(((i + 0.5) / all.length) * SLOTS) : angleOf((first + last + 1) / 2);
  });
  return all;
}
