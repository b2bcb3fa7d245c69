// The live page's panel for faults on client connections and for the command log.

const POLL_MILLIS = 1000;

/** @typedef {{keyword: string, description: string, options: string[]}} Kind */
/** @typedef {{id: number, text: string, nodes: number[], matched: number, applied: number}} Fault */
/** @typedef {string[][]} Fields */
/**
 * @typedef {object} Server
 * @property {(path: string, fields: Fields) => Promise<any>} get
 * @property {(path: string, fields: Fields) => Promise<any>} post
 */

/**
 * @template {keyof HTMLElementTagNameMap} Name
 * @param {Name} name
 * @param {object} properties
 * @param {...(Node | string)} children
 * @returns {HTMLElementTagNameMap[Name]}
 */
function element(name, properties, ...children) {
  const created = document.createElement(name);
  Object.assign(created, properties);
  created.append(...children);
  return created;
}

/** @param {string} option */
function optionInput(option) {
  return element("label", {}, `${option} `, element("input", { name: `option-${option}` }));
}

/**
 * @param {HTMLFormElement} form
 * @returns {Fields}
 */
function fieldsOf(form) {
  return [...new FormData(form)].map(([name, value]) => [name, String(value)]);
}

export class ClientFaults {
  #server;
  /** @type {Kind[]} */
  #kinds = [];
  /** @type {Map<number, {item: HTMLElement, text: HTMLElement}>} */
  #rows = new Map();
  #kind = element("select", { name: "fault", ariaLabel: "Fault", onchange: () => this.#showOptions() });
  #description = element("i", { className: "hint" });
  #options = element("span", {});
  #armed = element("ul", {});
  #error = element("p", { className: "refused", role: "alert" });
  #log = element("pre", {});

  /** @param {Server} server */
  constructor(server) {
    this.#server = server;
    const nodes = element("label", {}, "on ", element("input", { name: "node", placeholder: "all nodes" }));
    const armButton = element("button", { className: "arm" }, "Arm");
    const armForm = this.#form((fields) => this.#order("fault", fields), this.#kind, nodes, this.#description, this.#options, armButton);
    const logForm = this.#form(
      (fields) => this.#showLog(fields),
      this.#button("Start the command log", "start-log", []),
      this.#button("Stop it", "stop-log", []),
      optionInput("command"),
      optionInput("key"),
      element("button", { className: "show" }, "Show"),
    );
    const summary = element("summary", {}, "Client faults and command log");
    this.element = element("details", { className: "clients" }, summary, armForm, this.#armed, logForm, this.#error, this.#log);
    void this.#poll();
  }

  /**
   * @param {(fields: Fields) => Promise<void>} submit
   * @param {...Node} children
   */
  #form(submit, ...children) {
    const form = element("form", {}, ...children);
    form.addEventListener("submit", (event) => {
      event.preventDefault();
      this.#showErrorOf(submit(fieldsOf(form)));
    });
    return form;
  }

  /**
   * @param {string} title
   * @param {string} command
   * @param {Fields} fields
   */
  #button(title, command, fields) {
    return element("button", { type: "button", className: command, onclick: () => this.#showErrorOf(this.#order(command, fields)) }, title);
  }

  /** @param {Promise<void>} request */
  #showErrorOf(request) {
    this.#error.textContent = "";
    request.catch((error) => (this.#error.textContent = error.message));
  }

  /**
   * @param {string} command
   * @param {Fields} fields
   */
  async #order(command, fields) {
    await this.#server.post("/do", [["command", command], ...fields]);
  }

  /** @param {Fields} filter */
  async #showLog(filter) {
    /** @type {{count: number, table: string, warnings: string[]}} */
    const { count, table, warnings } = await this.#server.get("/commands", filter);
    this.#log.textContent = [...warnings, `Matching commands: ${count}. The most recent:`, table].join("\n");
  }

  async #poll() {
    try {
      /** @type {{kinds: Kind[], faults: Fault[]}} */
      const { kinds, faults } = await this.#server.get("/faults", []);
      if (this.#kinds.length === 0) this.#offer(kinds);
      this.#showFaults(faults);
    } catch {
      // The page itself reports that its server is gone.
    }
    setTimeout(() => this.#poll(), POLL_MILLIS);
  }

  /** @param {Kind[]} kinds */
  #offer(kinds) {
    this.#kinds = kinds;
    this.#kind.append(...kinds.map(({ keyword }) => element("option", {}, keyword)));
    this.#showOptions();
  }

  #showOptions() {
    const { description, options } = this.#kinds[this.#kind.selectedIndex];
    this.#description.textContent = description;
    this.#options.replaceChildren(...options.map(optionInput));
  }

  /**
   * Updates the rows in place, so that a click on a button survives an update.
   *
   * @param {Fault[]} faults
   */
  #showFaults(faults) {
    for (const [id, { item }] of this.#rows) {
      if (faults.some((fault) => fault.id === id)) continue;
      item.remove();
      this.#rows.delete(id);
    }
    for (const { id, text, nodes, matched, applied } of faults) {
      const row = this.#rows.get(id) ?? this.#addRow(id);
      row.text.textContent = ` ${id}: ${text} on ${nodes.join(", ")}; matched ${matched}, applied ${applied}`;
    }
  }

  /** @param {number} id */
  #addRow(id) {
    const text = element("code", {});
    const row = { text, item: element("li", {}, this.#button("Remove", "remove-fault", [["id", String(id)]]), text) };
    this.#rows.set(id, row);
    this.#armed.append(row.item);
    return row;
  }
}
