/** Starts `hearsay serve`. It does not keep this process alive, and exits when this process does. */
export function start(): Promise<Server>;

/** Uses a server that is already running, with the `url` and `token` that it printed. */
export function connect(url: string, token: string): Server;

/** An error response of the server. */
export class HearsayError extends Error {
  /** 400 bad input, 404 unknown, 409 not possible now, 504 timed out. */
  readonly status: number;
  /** The option that was invalid. */
  readonly field?: string;
  /** Set if a fault cannot work only because of HEARSAY_SERVER. `withHearsay` and `fixtures` then skip the test. */
  readonly skipReason?: string;
}

/**
 * Thrown when a test ends, a group is removed or a server stops although one of its faults had no effect. A program that
 * is not a test gets a warning instead, unless HEARSAY_STRICT is true or it removes a group with a `required` fault.
 */
export class UnmatchedFaultError extends Error {
  readonly faults: FaultStatus[];
}

/** The assertions of a test have held, but it has not shown that it tested its application. */
export class DoubtfulPassError extends Error {
  readonly doubts: Doubt[];
}

export interface Doubt {
  /** The name that `acceptDoubt` takes. */
  readonly name: string;
  readonly about: "group" | "command" | "fault";
  readonly fault: number | null;
  readonly text: string;
  /** If it is about a fault: whether no node has received a command since the fault began. */
  readonly followsLastCommand?: boolean;
}

/** A number with a unit: `"500ms"`, `"2s"`, `"1h"`. */
export type Duration = `${number}${"us" | "ms" | "s" | "m" | "h" | "d"}`;

/** Nodes, as in a scenario: `"master"`, `"master of key user:1"`, `"any replica"`, `"all"`, or a port. */
export type Target = string | number;

/** Creates groups. Each is ready, with its replicas in sync, when the promise resolves. */
export interface Hearsay {
  single(options?: GroupOptions): Promise<Group>;
  cluster(options?: ClusterOptions): Promise<Group>;
  sentinel(options?: SentinelOptions): Promise<Group & { readonly masterName: string }>;
  /** A master and replicas behind one fixed address, as managed services have it. */
  managed(options?: ManagedOptions): Promise<Group & { readonly reader: Address }>;
}

export interface Server extends Hearsay {
  readonly url: string;
  readonly token: string;
  /**
   * Stops the server with all its groups, if `start` has started it. Rejects with an `UnmatchedFaultError` if a fault
   * never matched and has not been reported yet.
   */
  stop(): Promise<void>;
}

export interface GroupOptions {
  /** The server version to emulate, such as `"valkey-9.0"`. Default: `"redis-7.2"`. */
  version?: string;
  /** A redis-server or valkey-server to run in place of Hearsay's nodes, or `"model"`. Default: HEARSAY_SERVER. */
  server?: string;
  /** Lines of redis.conf, such as `"maxmemory 10mb"`. */
  config?: string[];
  /** ACL users, such as `"app on >secret ~* +@all"`. */
  users?: string[];
  tls?: boolean;
  /** The number of commands that the log holds; 0 for no log. Default: 100000. */
  commandLog?: number;
}

export interface ClusterOptions extends GroupOptions {
  /** Default: 3. */
  masters?: number;
  /** Per master. Default: 1. */
  replicas?: number;
  /** Default: 1s. */
  nodeTimeout?: Duration;
}

export interface SentinelOptions extends GroupOptions {
  /** Default: 2. */
  replicas?: number;
  /** Default: 3. */
  sentinels?: number;
  /** Default: `"mymaster"`. */
  masterName?: string;
  /** Default: 1s. */
  downAfter?: Duration;
}

export type OldConnections = "close" | "readonly" | "silent" | "dropped";

export interface ManagedOptions extends GroupOptions {
  /** Default: 1. */
  replicas?: number;
  /** Default: 1s. */
  downAfter?: Duration;
  /** What a failover does to the connections to the old master. Default: `"close"`. */
  oldConnections?: OldConnections;
}

export interface Address {
  readonly host: string;
  readonly port: number;
  /** `redis://127.0.0.1:PORT`, or `rediss://` with TLS. */
  readonly url: string;
}

/** A running group. Its address is that of the first seed, except that `url` of a Sentinel group is its first master's. */
export interface Group extends Address {
  readonly id: string;
  /** The addresses to configure a client with: a cluster's nodes, the Sentinels, or the only one. */
  readonly seeds: { host: string; port: number }[];
  readonly masterName?: string;
  readonly reader?: Address;
  /** PEM text, in the form of the options of `tls.connect`. */
  readonly tls?: { ca: string; cert: string; key: string };

  /** Injects a fault, which is in force when the promise resolves. */
  inject(fault: ClientFaultKeyword, options?: ClientFaultOptions): Promise<Fault>;
  inject(fault: NodeFaultKeyword, options?: NodeFaultOptions): Promise<Fault>;
  /**
   * Runs `write`, then fails over to a replica that has none of the writes made meanwhile. Returns how many were lost;
   * the fault is unmatched if none was. A cluster with several masters needs a `target`.
   */
  loseWrites(write: () => unknown, options?: Omit<FaultOptions, "for">): Promise<number>;
  /** Ends all faults, and starts the nodes that are down. */
  heal(): Promise<void>;
  faults(): Promise<FaultStatus[]>;

  waitFor(condition: "healthy", options?: WaitOptions): Promise<void>;
  /** Waits until the running replicas have all writes that were made before this call. */
  waitFor(condition: "replicated", options?: WaitOptions & { target?: Target }): Promise<void>;
  /** Waits until the key or slot, by default 0, has another master than after the last wait. */
  waitFor(condition: "failover", options?: WaitOptions & { key?: string; slot?: number }): Promise<void>;
  /** Waits until cluster nodes report `cluster_state:fail`. */
  waitFor(condition: "down", options: WaitOptions & { target: Target }): Promise<void>;
  /** Waits until clients are blocked, for example in BLPOP. */
  waitFor(condition: "blocked", options?: WaitOptions & { target?: Target; clients?: number }): Promise<void>;

  /** Returns the nodes that a target selects now; by default all. */
  nodes(target?: Target): Promise<RedisNode[]>;
  /** Sends a command past all client faults, by default to the master of its key. Rejects on an error reply. */
  call(command: (string | number)[], target?: Target, options?: { database?: number }): Promise<Reply>;
  /** Returns why a test has not tested its application. The fixtures fail it for them. */
  doubts(): Promise<Doubt[]>;
  /** Returns the doubts that a correct test may have too. They fail it only with HEARSAY_STRICT=true. */
  warnings(): Promise<Doubt[]>;
  /** States that the current test intends this group's doubts or warnings of one name, such as `"other-shard"`. */
  acceptDoubt(name: string): void;

  /** Returns what clients have sent, oldest first. */
  commands(filter?: CommandFilter & { target?: Target }): Promise<LoggedCommand[]>;
  /** Counts the commands that were executed, whether or not their replies arrived. */
  executions(filter?: CommandFilter): Promise<number>;
  clearCommands(): Promise<void>;

  /** Yields the entries of the event log, from its start or after an ID, until the group is removed. */
  events(after?: number): AsyncGenerator<LogEvent, void>;
  /** Returns the event log with the most recent commands, for people to read. */
  log(): Promise<string>;

  /** Stops the nodes. Rejects with an `UnmatchedFaultError` if a fault never matched, and in a test with a `DoubtfulPassError`. */
  remove(): Promise<void>;
}

export type ClientFaultKeyword =
  | "reset-connection" | "error-reply" | "delay-command" | "silence" | "drop-reply"
  | "cut-reply" | "delay-reply" | "slow-reply" | "refuse-connections";

export type NodeFaultKeyword =
  | "crash" | "kill" | "power-cut" | "stop" | "restart" | "rolling-restart" | "pause"
  | "clock-jump" | "clock-drift"
  | "isolate" | "partition" | "halves" | "ring" | "bridge" | "mute" | "deaf"
  | "delay" | "loss" | "duplication" | "reordering" | "bandwidth" | "drop" | "reset-links" | "hold" | "release"
  | "slow-disk" | "full-disk" | "failed-sync" | "unreadable-file" | "lose-file"
  | "heal" | "failover" | "reshard" | "move-slots" | "send" | "lose-writes";

export interface FaultOptions {
  target?: Target;
  /** Ends the fault after this time. */
  for?: Duration;
  /** Allows the fault to go unmatched. */
  optional?: boolean;
}

/** The other options are those of the keyword in a scenario, such as `by` for `clock-jump`. */
export interface NodeFaultOptions extends FaultOptions {
  [option: string]: string | number | boolean | undefined;
}

/** All except `command` are glob patterns. */
export interface CommandFilter {
  /** `"INCR"`, `"SET,DEL"`, `"CLIENT|LIST"` or `"@write"`. */
  command?: string;
  key?: string;
  /** The name from CLIENT SETNAME. */
  client?: string;
  library?: string;
  user?: string;
  /** The client's `ip:port`. */
  address?: string;
}

export interface ClientFaultOptions extends FaultOptions, CommandFilter {
  /** The number of matching commands to let pass first. */
  skip?: number;
  /** The number of commands to hit. Default: all. */
  times?: number;
  probability?: number | `${number}%`;
  /** For `error-reply`, such as `"LOADING try later"`. */
  error?: string;
  /** For `delay-command` and `delay-reply`. */
  by?: Duration;
  /** For `cut-reply`, the bytes to send; for `slow-reply`, the bytes per second. */
  bytes?: number;
  /** For `drop-reply` and `cut-reply`. Default: `"close"`. */
  then?: "close" | "keep-open";
}

export interface FaultStatus {
  readonly id: number;
  readonly text: string;
  /** The ports of the nodes that it hit. */
  readonly nodes: number[];
  readonly active: boolean;
  /** How often it has taken effect, such as the commands that it hit or the writes that it lost; null for `heal`. */
  readonly applied: number | null;
  readonly unmatched: boolean;
  /** Whether removing its group fails if it is unmatched, also in a program that is not a test. */
  readonly required?: boolean;
  /** Why it had no effect, if it is unmatched. */
  readonly reason: string | null;
  /** The ip:port of the application's connections that it has affected. */
  readonly connections: string[];
  /** The first 100 of the application's commands that it has affected. */
  readonly commands: LoggedCommand[];
}

export interface Fault {
  readonly id: number;
  readonly nodes: number[];
  status(): Promise<FaultStatus>;
  /** Waits until the fault has taken effect that many times, by default once. */
  waitUntilApplied(options?: WaitOptions & { times?: number }): Promise<void>;
  /** Ends the fault: a crashed node starts, a partition heals, and so on. */
  end(): Promise<void>;
}

export interface WaitOptions {
  /** At most 30s. Default: 20s. */
  timeout?: Duration;
}

export interface RedisNode extends Address {
  readonly id: string;
  readonly role: "master" | "replica" | "sentinel";
  readonly state: "up" | "paused" | "down";
  /** The port of its master. */
  readonly master: number | null;
  readonly slots: [first: number, last: number][];
}

/** An error is an object only inside an array. */
/** A value that is not UTF-8 is a Buffer. */
export type Reply = string | Uint8Array | number | null | { error: string } | Reply[];

export interface LoggedCommand {
  readonly sequence: number;
  readonly timeMillis: number;
  /** The port of the node that received it. */
  readonly node: number;
  readonly connection: number;
  readonly address: string;
  readonly client: string;
  readonly library: string;
  readonly user: string;
  readonly command: string;
  readonly args: string[];
  readonly keys: string[];
  readonly outcome: "pending" | "executed" | "rejected" | "not-executed" | "unknown";
  readonly reply: string;
  readonly delivery: "pending" | "delivered" | "cut" | "lost" | "none";
}

export interface LogEvent {
  readonly id: number;
  /** The time since the group was ready. */
  readonly seconds: number;
  /** A node's port, or a word such as `fault`. */
  readonly source: string;
  readonly text: string;
}
