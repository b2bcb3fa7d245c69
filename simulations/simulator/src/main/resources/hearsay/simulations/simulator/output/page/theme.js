// Colours, light and dark. A shard has a colour: that of its master, in pale that of its
// replicas. These hues (Okabe and Ito) are told apart by people who see red and green alike; red stays for what fails.

const SHARDS = {
  light: ["#0072b2", "#e69f00", "#009e73", "#cc79a7", "#56b4e9", "#7a5ea8", "#8c6d31", "#5b7c8d"],
  dark: ["#3d9bd6", "#e6a520", "#1fb58c", "#d98fb8", "#7cc8f2", "#a48bd0", "#b8985a", "#86a8b9"],
};

let isDark = matchMedia("(prefers-color-scheme: dark)").matches;

export const colours = {};

function read() {
  document.documentElement.dataset.theme = isDark ? "dark" : "light";
  const style = getComputedStyle(document.documentElement);
  for (const name of ["ink", "muted", "faint", "line", "ground", "panel", "bad", "doubt", "good", "accent"])
    colours[name] = style.getPropertyValue(`--${name}`).trim();
}

// Applies the reader's choice, and tells when it changes; paper is always light.
export function begin(whenChanged) {
  read();
  const change = (dark) => {
    isDark = dark;
    read();
    whenChanged();
  };
  matchMedia("(prefers-color-scheme: dark)").addEventListener("change", (event) => change(event.matches));
  let before = isDark;
  const root = document.documentElement;
  addEventListener("beforeprint", () => {
    before = isDark;
    root.dataset.paper = "";
    change(false);
  });
  addEventListener("afterprint", () => {
    delete root.dataset.paper;
    change(before);
  });
  return () => change(!isDark);
}

// The colour of a shard, which it keeps through failovers and migrations.
export function shardColour(shard) {
  const all = isDark ? SHARDS.dark : SHARDS.light;
  return shard === undefined ? colours.muted : all[shard % all.length];
}

// How the line of a world looks beside those of others, in colour and without.
export function lineOf(world) {
  const all = isDark ? SHARDS.dark : SHARDS.light;
  return { colour: all[[0, 1, 3, 2, 5, 4][world % 6]], dash: [[], [7], [2, 4]][world % 3] };
}

// Black or white, whichever is read more easily on that colour.
export function textOn(colour) {
  const [red, green, blue] = [1, 3, 5].map((at) => parseInt(colour.slice(at, at + 2), 16));
  return red * 0.299 + green * 0.587 + blue * 0.114 > 150 ? "#16181b" : "#ffffff";
}
