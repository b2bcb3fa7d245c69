// Elements in few words. Texts are texts: nothing of a run is ever read as HTML.

export function make(name, properties = {}, ...children) {
  const element = document.createElement(name);
  for (const [key, value] of Object.entries(properties)) {
    if (key in element && key !== "list") element[key] = value;
    else element.setAttribute(key, value);
  }
  element.append(...children);
  return element;
}

export function svg(name, attributes = {}, ...children) {
  const element = document.createElementNS("http://www.w3.org/2000/svg", name);
  set(element, attributes);
  element.append(...children);
  return element;
}

export function set(element, attributes) {
  for (const [key, value] of Object.entries(attributes)) {
    // The browser lays out anew whatever was set, be it to the same.
    if (element.getAttribute(key) !== String(value)) element.setAttribute(key, value);
  }
}

// Likewise for a property, such as a text.
export function put(element, name, value) {
  if (element[name] !== value) element[name] = value;
}

const WORDS = {
  PFAIL: "possibly failed: this one node got no answer within the node timeout",
  FAIL: "failed: a majority of the masters could not reach it",
  epoch: "a number that grows with each election: of two nodes that claim the same slots the greater epoch wins",
  slots: "a cluster has 16384 hash slots; each key belongs to one, and each slot to one master",
  PONG: "the answer to a PING, by which nodes detect failures",
  UPDATE: "a message that sends the current owner of some slots to a node whose view is stale",
};
const KNOWN = new RegExp(`\\b(${Object.keys(WORDS).join("|")})\\b`);

// A sentence whose terms are explained where the pointer rests.
export function explained(text) {
  return text.split(KNOWN).map((part) => (Object.hasOwn(WORDS, part) ? make("abbr", { title: WORDS[part] }, part) : part));
}
