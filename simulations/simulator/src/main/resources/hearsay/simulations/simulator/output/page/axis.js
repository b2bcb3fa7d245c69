// Where a time is on the page. All pictures over time share their left and right edge, so that one line crosses
// them all at the same moment.

export const GUTTER = 124;
export const MARGIN = 14;

const STEPS = [1, 2, 5, 10, 20, 50, 100, 200, 500, 1e3, 2e3, 5e3, 1e4, 2e4, 3e4, 6e4, 12e4, 3e5, 6e5, 12e5, 18e5, 36e5];

export function toX(time, from, to, width) {
  return GUTTER + ((time - from) / (to - from)) * (width - GUTTER - MARGIN);
}

export function toTime(x, from, to, width) {
  return from + ((x - GUTTER) / (width - GUTTER - MARGIN)) * (to - from);
}

// Round times within the stretch, not nearer to each other than some 80 pixels.
export function ticks(from, to, width) {
  const room = ((to - from) * 80) / Math.max(80, width - GUTTER - MARGIN);
  const step = STEPS.find((each) => each >= room) ?? STEPS.at(-1);
  const all = [];
  for (let time = Math.ceil(from / step) * step; time <= to; time += step) all.push(time);
  return { step, all };
}

// A time as people read it: `14.204 s`, or `1:02:05` in a long run. With `wall`, the time of day.
export function clock(time, step = 1, wall = 0) {
  if (wall) {
    const millis = Math.floor(wall + time);
    const text = new Date(millis).toLocaleTimeString(undefined, { hour12: false });
    return step < 1000 ? `${text}.${String(millis % 1000).padStart(3, "0")}` : text;
  }
  const decimals = step >= 1000 ? 0 : step >= 100 ? 1 : step >= 10 ? 2 : 3;
  // Milliseconds are rounded up, as in the event log. Adding 0 turns -0 into 0.
  const rounded = decimals === 3 ? Math.ceil(Math.round(time * 1000) / 1000) : Math.round(time / 10 ** (3 - decimals));
  const seconds = rounded / 10 ** decimals + 0;
  if (seconds < 600) return `${seconds.toFixed(decimals)} s`;
  const minutes = String(Math.floor(seconds / 60) % 60).padStart(2, "0");
  return `${Math.floor(seconds / 3600)}:${minutes}:${(seconds % 60).toFixed(decimals).padStart(decimals ? decimals + 3 : 2, "0")}`;
}

// A length of time: `4.2 s`, `85 ms`.
export function lasting(millis) {
  if (millis < 1) return `${Math.round(millis * 1000)} µs`;
  if (millis < 1000) return `${Math.round(millis)} ms`;
  return millis < 1e5 ? `${(millis / 1000).toFixed(1)} s` : `${Math.round(millis / 1000)} s`;
}

// To tell how wide an element is, the browser lays out the whole page. Asked in each frame that would cost more than
// to draw it.
let widths = new WeakMap();

export function widthOf(element) {
  if (!widths.get(element)) widths.set(element, element.offsetWidth);
  return widths.get(element);
}

// Widths may have changed.
export function forgetWidths() {
  widths = new WeakMap();
}

// A canvas as sharp as the screen, of the width of its box.
export function prepare(canvas, height) {
  const width = widthOf(canvas.parentElement);
  const ratio = window.devicePixelRatio || 1;
  if (canvas.width !== Math.round(width * ratio) || canvas.height !== Math.round(height * ratio)) {
    canvas.width = Math.round(width * ratio);
    canvas.height = Math.round(height * ratio);
    canvas.style.width = `${width}px`;
    canvas.style.height = `${height}px`;
  }
  const draw = canvas.getContext("2d");
  draw.setTransform(ratio, 0, 0, ratio, 0, 0);
  draw.clearRect(0, 0, width, height);
  return { draw, width, height };
}
