// The modules that the page's typed scripts import. The browser finds them through an import map.

declare module "hearsay/dom" {
  type Child = Node | string;
  export function make<Name extends keyof HTMLElementTagNameMap>(name: Name, properties?: object, ...children: Child[]): HTMLElementTagNameMap[Name];
  export function svg(name: string, attributes?: object, ...children: Child[]): SVGElement;
}

declare module "hearsay/theme" {
  export const colours: Record<string, string>;
  export function lineOf(index: number): { colour: string; dash: number[] };
}

declare module "hearsay/steps" {
  export function showSteps(steps: object, box: HTMLElement): void;
}

declare module "hearsay/sweepplot" {
  type Module = typeof import("../../simulations/simulator/src/main/resources/hearsay/simulations/page/sweepplot.js");
  export type Axis = import("../../simulations/simulator/src/main/resources/hearsay/simulations/page/sweepplot.js").Axis;
  export type Plot = import("../../simulations/simulator/src/main/resources/hearsay/simulations/page/sweepplot.js").Plot;
  export const colourOf: Module["colourOf"];
  export const plot: Module["plot"];
}

declare module "hearsay/verdict" {
  type Module = typeof import("../../simulations/simulator/src/main/resources/hearsay/simulations/page/verdict.js");
  export type Answer = import("../../simulations/simulator/src/main/resources/hearsay/simulations/page/verdict.js").Answer;
  export const rowOf: Module["rowOf"];
}
