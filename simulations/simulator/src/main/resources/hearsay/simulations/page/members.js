// The live page's table of the JVMs in the Akka cluster. It shows the present, whichever moment is selected.

/** @typedef {{address: string, state: string, leader: boolean, actors: string[]}} Member */

export class Members {
  element = document.createElement("table");
  #shown = "";

  /** @param {Member[]} members none if the JVMs form no Akka cluster */
  show(members) {
    const rows = members.map(({ address, state, leader, actors }) => [address, leader ? `${state}, leader` : state, actors.join(" ")]);
    if (JSON.stringify(rows) === this.#shown) return;
    this.#shown = JSON.stringify(rows);
    this.element.className = "members";
    this.element.hidden = rows.length === 0;
    this.element.replaceChildren();
    this.#addRow("th", ["Akka member", "state now", "actors"]);
    for (const row of rows) this.#addRow("td", row);
  }

  /**
   * @param {"th" | "td"} tag
   * @param {string[]} cells
   */
  #addRow(tag, cells) {
    this.element.insertRow().append(...cells.map((textContent) => Object.assign(document.createElement(tag), { textContent })));
  }
}
