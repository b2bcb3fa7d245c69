const { acceptDoubt, expectApplication, reportDoubts } = require("./doubts.js");
const { HearsayError } = require("./errors.js");
const { readEvents, readText } = require("./http.js");
const tracker = require("./tracker.js");

/** @import * as api from "../index.js" */
/** @import { Http } from "./http.js" */

/** The groups for which a test has named a server. A fault that they refuse is a mistake, and no reason to skip. */
const withOwnServer = new WeakSet();

/** @implements {api.Group} */
class Group {
  #http;
  #path;

  /** A test that has asked for the address needs an application, also if it asserts through the group. */
  #isAddressGiven = false;

  /**
   * @param {InstanceType<typeof Http>} http
   * @param {Pick<api.Group, "id" | "host" | "port" | "url" | "seeds" | "masterName" | "reader" | "tls">} json
   */
  constructor(http, json) {
    this.#http = http;
    this.#path = `/groups/${json.id}`;
    this.id = json.id;
    this.host = json.host;
    this.port = json.port;
    this.url = json.url;
    this.seeds = json.seeds;
    this.masterName = json.masterName;
    this.reader = json.reader;
    this.tls = json.tls;
    // The getters are own properties, so that a client can still copy them from the group.
    for (const name of /** @type {const} */ (["host", "port", "url", "seeds", "reader"])) {
      Object.defineProperty(this, name, {
        get: () => {
          this.#isAddressGiven = true;
          return json[name];
        },
      });
    }
  }

  /**
   * @param {string} fault
   * @param {api.ClientFaultOptions | api.NodeFaultOptions} [options]
   * @returns {Promise<api.Fault>}
   */
  async inject(fault, options) {
    const { id, nodes } = await this.#send("POST", "/faults", { ...options, fault }).catch((error) => {
      if (error instanceof HearsayError && withOwnServer.has(this)) error.skipReason = undefined;
      throw error;
    });
    expectApplication(this);
    tracker.add(this, this.#http.url, id);
    return {
      id,
      nodes,
      status: () => this.#send("GET", `/faults/${id}`),
      waitUntilApplied: (waitOptions) => this.waitFor("applied", { ...waitOptions, fault: id }),
      end: async () => {
        await this.#send("DELETE", `/faults/${id}`);
      },
    };
  }

  /**
   * @param {() => unknown} write
   * @param {Omit<api.FaultOptions, "for">} [options]
   */
  async loseWrites(write, options) {
    const fault = await this.inject("lose-writes", { ...options });
    await write();
    await fault.end();
    return (await fault.status()).applied ?? 0;
  }

  async heal() {
    await this.inject("heal");
  }

  /** @returns {Promise<api.FaultStatus[]>} */
  async faults() {
    return (await this.#send("GET", "/faults")).faults;
  }

  /** @returns {Promise<api.Doubt[]>} */
  async doubts() {
    return (await this.#sendForDoubts("GET", "/doubts")).doubts;
  }

  /** @returns {Promise<api.Doubt[]>} */
  async warnings() {
    return (await this.#sendForDoubts("GET", "/doubts")).warnings;
  }

  /** @param {string} name */
  acceptDoubt(name) {
    acceptDoubt(this, name);
  }

  /**
   * @param {string} condition
   * @param {object} [options]
   */
  async waitFor(condition, options) {
    await this.#send("POST", "/wait", { ...options, until: condition });
  }

  /** @param {api.Target} [target] */
  async nodes(target) {
    return (await this.#send("GET", "/nodes", { target })).nodes;
  }

  /**
   * @param {(string | number)[]} command
   * @param {api.Target} [target]
   * @param {{ database?: number }} [options]
   */
  async call(command, target, options) {
    const { node, reply } = await this.#send("POST", "/call", { ...options, command, target });
    if (reply?.error !== undefined) throw new Error(`${node} answers ${command[0]} with: ${reply.error}`);
    return decode(reply);
  }

  /** @param {api.CommandFilter} [filter] */
  async commands(filter) {
    /** @type {api.LoggedCommand[]} */
    const commands = [];
    for (;;) {
      const page = await this.#send("GET", "/commands", { ...filter, after: commands.at(-1)?.sequence });
      commands.push(...page.commands);
      if (!page.more) return commands;
    }
  }

  /** @param {api.CommandFilter} [filter] */
  async executions(filter) {
    return (await this.#send("GET", "/executions", filter)).executions;
  }

  async clearCommands() {
    await this.#send("DELETE", "/commands");
  }

  /** @param {number} [after] */
  async *events(after) {
    const response = await this.#http.open("GET", `${this.#path}/events`, { after });
    for await (const data of readEvents(response)) yield JSON.parse(data);
  }

  async log() {
    return readText(await this.#http.open("GET", `${this.#path}/log`));
  }

  async remove() {
    const { unmatchedFaults, doubts, warnings } = await this.#sendForDoubts("DELETE", "");
    tracker.settleRemoved(this, unmatchedFaults);
    reportDoubts(this, doubts, warnings);
  }

  /**
   * @param {string} method
   * @param {string} path
   */
  #sendForDoubts(method, path) {
    return this.#send(method, path, { addressGiven: this.#isAddressGiven });
  }

  /**
   * @param {string} method
   * @param {string} path
   * @param {object} [fields]
   */
  #send(method, path, fields) {
    return this.#http.json(method, this.#path + path, fields);
  }
}

/**
 * @param {any} reply
 * @returns {api.Reply}
 */
function decode(reply) {
  if (Array.isArray(reply)) return reply.map(decode);
  return reply?.base64 === undefined ? reply : Buffer.from(reply.base64, "base64");
}

/**
 * Returns the methods that create groups.
 *
 * @param {(fields: object) => Promise<any>} create takes the body of POST /groups
 * @returns {api.Hearsay}
 */
function groupFactory(create) {
  const ofType = (/** @type {string} */ type) => async (/** @type {api.GroupOptions | undefined} */ options) => {
    const group = await create({ ...options, server: options?.server ?? process.env.HEARSAY_SERVER, type });
    if (options?.server) withOwnServer.add(group);
    return group;
  };
  return { single: ofType("single"), cluster: ofType("cluster"), sentinel: ofType("sentinel"), managed: ofType("managed") };
}

module.exports = { Group, groupFactory };
