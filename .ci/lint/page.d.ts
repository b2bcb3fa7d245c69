// The types of the page's older modules, for the typed ones that import them.

declare module "hearsay/dom" {
  type Child = Node | string;
  export function make<Name extends keyof HTMLElementTagNameMap>(name: Name, properties?: object, ...children: Child[]): HTMLElementTagNameMap[Name];
  export function svg(name: string, attributes?: object, ...children: Child[]): SVGElement;
  export function set(element: Element, attributes: object): void;
  export function put<Target, Name extends keyof Target>(element: Target, name: Name, value: Target[Name]): void;
  export function explained(text: string): Child[];
}

declare module "hearsay/theme" {
  export const colours: Record<string, string>;
  export function lineOf(index: number): { colour: string; dash: number[] };
  export function shardColour(shard: number | undefined): string;
  export function textOn(colour: string): string;
}

declare module "hearsay/axis" {
  export function clock(time: number, step?: number, wall?: number): string;
  export function lasting(millis: number): string;
}

declare module "hearsay/marks" {
  export function saysWhy(word: string): boolean;
  export function weightOf(word: string): number;
}

declare module "hearsay/server" {
  export class Server {
    post(path: string, fields: string[][]): Promise<unknown>;
  }
}

declare module "hearsay/timers" {
  export class Timers {
    constructor(run: import("hearsay/run").Run);
    at(time: number): Map<number, { share: number; text: string }>;
  }
}

declare module "hearsay/moment" {
  export function whenStill(run: import("hearsay/run").Run, draw: () => void): () => void;
  export class Moment {
    time: number;
    eyes: number;
    playing: boolean;
    follows: boolean;
    before(millis: number): number;
    stop(): void;
    see(eyes: number): void;
    whenChanged(listener: (changed: Set<string>) => unknown): void;
  }
}

declare module "hearsay/run" {
  export const WORLD: number;
  export const UNSEEN: Record<string, string>;
  export function isOff(state: { condition: string }): boolean;
  export function isUnseen(state: { condition: string }): boolean;
  export type RunNode = { number: number; name: string; port: string; kind: string; place?: string };
  export type RunEvent = { time: number; node: number; word: string; text: string; details: Record<string, unknown> };
  export type Owner = { node: number; epoch: number; ranges: [number, number][] };
  export class Run {
    kind: string;
    begin: number;
    end: number;
    number?: number;
    wall?: number;
    logStart?: number;
    isStale?: boolean;
    patience?: number;
    nodes: RunNode[];
    events: RunEvent[];
    messages: import("hearsay/messages").Messages;
    jvms?: { nodes: string[]; address: string; state: string; machine: string }[];
    recording?: { isSeen: boolean; routineFrom: number; routineUntil?: number; unseenCount?: number; omitted?: number };
    numberOf(name: string): number;
    nameOf(node: number): string;
    newcomers(): Map<number, number>;
    selfAt(node: number, time: number): { condition: string; role: string; master: number; shard: number | undefined; serves: boolean } | null;
    beliefAt(who: number, about: number, time: number): { role: string; master: number; health: string } | null;
    holdingsAt(node: number, time: number): { keyCount: number; isRough: boolean; openSlots: { slots: string; peer: number; isImport: boolean }[] } | undefined;
    periodsAt(time: number): { node: number; state: string; text: string }[];
    ownersAt(time: number, eyes?: number, includesStopped?: boolean): Owner[];
    viewerAt(eyes: number, time: number): number;
    illSince(who: number, about: number, time: number): number;
    lagAt(node: number, time: number): number;
    unseenAt(time: number): RunNode[];
    isCutAt(node: number, time: number): boolean;
    eventAt(time: number): number;
    mattersAt(time: number, weightOf: (word: string) => number): RunEvent | undefined;
  }
}
