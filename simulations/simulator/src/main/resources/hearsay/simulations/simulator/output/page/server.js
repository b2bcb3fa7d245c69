// Asks the server that sent this page, if one did: a saved page has none.

export class Server {
  constructor({ token }) {
    this.token = token;
  }

  // Sends a form; the answer is an object, and what is refused is an error with the reason.
  async post(path, fields) {
    return this.#ask(path, { method: "POST", body: new URLSearchParams(fields), headers: { "X-Hearsay-Token": this.token } });
  }

  // Asks, and changes nothing.
  async get(path, fields) {
    return this.#ask(`${path}?${new URLSearchParams(fields)}`, { headers: { "X-Hearsay-Token": this.token } });
  }

  async #ask(path, how) {
    let answer;
    try {
      answer = await fetch(path, how);
    } catch {
      throw new Error("The server does not answer: was it stopped?");
    }
    const content = await answer.json();
    if (!answer.ok) throw new Error(content.error);
    return content;
  }
}
