// The open slots in the picture: a band from the source to the target, a mark on the ring, and words at both nodes.

import { svg } from "hearsay/dom";
import { RING, angleOf, pointAt } from "hearsay/layout";
import { WORLD, isOff, isUnseen } from "hearsay/run";

const MOST_DRAWN = 6;

export class Migrations {
  element = svg("g", { class: "migrations" });

  /**
   * Only the two nodes of a migration know of it.
   * @param {import("hearsay/run").Run} run
   * @param {import("hearsay/layout").Layout} layout
   * @param {import("hearsay/labels").Labels} labels
   * @param {number} time
   * @param {number} eyes
   */
  draw(run, layout, labels, time, eyes) {
    const open = run.nodes.flatMap(({ number }) => {
      const all = run.holdingsAt(number, time)?.openSlots ?? [];
      const self = all.length ? run.selfAt(number, time) : null;
      const isShown = self?.role === "master" && !isOff(self) && !isUnseen(self) && (eyes === WORLD || eyes === number);
      return isShown ? all.map((each) => ({ ...each, node: number })) : [];
    });
    if (open.length === 0 && !this.element.firstChild) return;
    this.element.replaceChildren();
    for (const { node, slots, peer, isImport } of open.slice(0, MOST_DRAWN)) {
      const name = /^\d+$/.test(slots) ? `slot ${slots}` : `slots ${slots}`;
      const { x, y, radius } = layout.placeOf(node);
      const other = peer === WORLD ? "an unknown node" : run.nameOf(peer);
      labels.add(isImport ? `${name}: importing from ${other}` : `${name}: migrating to ${other}`, [{ x, y: y - radius - 15 }], "open-slot");
      const angle = angleOf(Number.parseInt(slots) + 0.5);
      const mark = pointAt(angle, RING - 13);
      this.element.append(svg("path", { class: "mark", d: "M0 0L-13 -7V7Z", transform: `translate(${mark.x} ${mark.y}) rotate(${(angle * 180) / Math.PI})` }));
      if (peer !== WORLD) this.element.append(svg("path", { class: "band", d: (isImport ? layout.curve(peer, node) : layout.curve(node, peer)).path }));
    }
  }
}
