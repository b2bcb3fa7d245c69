// Uses node:http and no timers, because tests often mock fetch and the clock.
const { request } = require("node:http");
const { HearsayError } = require("./errors.js");

/** @import { IncomingMessage } from "node:http" */

/** Sends requests to one server. */
class Http {
  #token;

  /**
   * @param {string} url
   * @param {string} token
   */
  constructor(url, token) {
    this.url = url;
    this.#token = token;
  }

  /**
   * Returns the parsed response.
   *
   * @param {string} method
   * @param {string} path
   * @param {object} [fields] the body of a POST, and the query parameters of any other request
   * @returns {Promise<any>}
   */
  async json(method, path, fields) {
    return JSON.parse(await readText(await this.open(method, path, fields)));
  }

  /**
   * Returns a successful response before its body has been read.
   *
   * @param {string} method
   * @param {string} path
   * @param {object} [fields]
   * @returns {Promise<IncomingMessage>}
   */
  async open(method, path, fields = {}) {
    const url = new URL(path, this.url);
    if (method !== "POST") {
      for (const [name, value] of Object.entries(fields)) {
        if (value !== undefined) url.searchParams.set(name, String(value));
      }
    }
    const headers = { "Authorization": `Bearer ${this.#token}`, "Content-Type": "application/json" };
    /** @type {IncomingMessage} */
    const response = await new Promise((resolve, reject) => {
      // Without an agent, no connection is kept open and no proxy is used.
      request(url, { method, headers, agent: false }, resolve)
        .on("error", (cause) => reject(new Error(`Cannot reach hearsay serve at ${this.url}: ${cause.message}`, { cause })))
        .end(method === "POST" ? JSON.stringify(fields) : undefined);
    });
    const status = response.statusCode ?? 0;
    if (status < 400) return response;
    const { error, field, skipReason } = JSON.parse(await readText(response));
    throw new HearsayError(error, status, field, skipReason);
  }
}

/** @param {IncomingMessage} response */
async function readText(response) {
  let text = "";
  for await (const chunk of response.setEncoding("utf8")) text += chunk;
  return text;
}

/**
 * Yields the data of server-sent events, each of which has one line of it.
 *
 * @param {IncomingMessage} response
 */
async function* readEvents(response) {
  let rest = "";
  try {
    for await (const chunk of response.setEncoding("utf8")) {
      const lines = (rest + chunk).split("\n");
      rest = lines.pop() ?? "";
      for (const line of lines) {
        if (line.startsWith("data: ")) yield line.slice("data: ".length);
      }
    }
  } finally {
    response.destroy();
  }
}

module.exports = { Http, readEvents, readText };
