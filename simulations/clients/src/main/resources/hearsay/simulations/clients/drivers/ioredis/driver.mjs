import ioredis from "ioredis";
import { compute, describe, emit, forever, lazy, log, onClose, serve, Unsupported, versionOf } from "./protocol.mjs";

/** @import { ChainableCommander, Cluster, Redis } from "ioredis" */
/** @import { Order } from "./protocol.mjs" */

// The package exports the class itself, which its type declarations do not say.
const IORedis = /** @type {typeof Redis} */ (/** @type {unknown} */ (ioredis));

const TUNED = {
  cluster: { retryDelayOnFailover: 0, redisOptions: { socketTimeout: 2000 } },
  sentinel: { sentinelCommandTimeout: 2000, maxRetriesPerRequest: 0, failoverDetector: true },
  managed: {
    socketTimeout: 2000,
    maxRetriesPerRequest: 0,
    reconnectOnError: (/** @type {Error} */ error) => error.message.includes("READONLY"),
  },
};

await serve("ioredis", async (target) => {
  const client = open(target);
  const blocking = lazy(async () => open(target));
  const subscriber = lazy(async ({ sharded }) => open(target, sharded));
  const defineScript = lazy(async ({ source = "" }) => client.defineCommand("add", { numberOfKeys: 1, lua: source }));

  return {
    incr: ({ key, amount }) => client.incrby(key, amount),

    pipeline: (order) => execute(client.pipeline(), order),

    async transaction(order) {
      if (order.watch) {
        await client.watch(order.watch);
        await client.get(order.watch);
        await compute(order);
      }
      return execute(client.multi(), order);
    },

    async script(order) {
      await defineScript(order);
      return callScript(client, order.key, order.amount);
    },

    async "script-pipeline"(order) {
      await defineScript(order);
      return execute(client.pipeline(), order);
    },

    pop: async (order) => (await (await blocking(order)).blpop(order.key, 0))?.[1],

    async subscribe(order) {
      const connection = await subscriber(order);
      if (order.sharded && !connection.ssubscribe) throw new Unsupported("This version has no SSUBSCRIBE");
      connection.on(order.sharded ? "smessage" : "message", (channel, message) => {
        if (channel === order.channel) emit(order, message);
      });
      await (order.sharded ? connection.ssubscribe(order.channel) : connection.subscribe(order.channel));
      return forever();
    },
  };
});

/**
 * @param {Order} target
 * @param {boolean} [shardedSubscribers] required for SSUBSCRIBE in a cluster (README, "Sharded Pub/Sub")
 * @returns {Redis | Cluster}
 */
function open(target, shardedSubscribers = false) {
  const client = create(target, shardedSubscribers);
  onClose(() => client.disconnect());
  return client;
}

/**
 * @param {Order} target
 * @param {boolean} shardedSubscribers
 * @returns {Redis | Cluster}
 */
function create(target, shardedSubscribers) {
  const { topology, nodes, tuned } = target;
  if (topology === "cluster") {
    const redisOptions = { ...credentials(target), ...(tuned && TUNED.cluster.redisOptions) };
    return new IORedis.Cluster(nodes, { ...(tuned && TUNED.cluster), shardedSubscribers, redisOptions }).on("error", log);
  }
  const address = topology === "sentinel" ? { sentinels: nodes, name: target.master } : nodes[0];
  const options = { ...address, ...credentials(target), db: target.database, ...(tuned && TUNED[topology]) };
  return new IORedis(options).on("error", log);
}

/**
 * Versions before 4.17 have no `username` option, but pass an array in `password` on to AUTH.
 *
 * @param {Order} target
 * @returns {object}
 */
function credentials({ username, password }) {
  const hasUsername = versionOf("ioredis").localeCompare("4.17", "en", { numeric: true }) >= 0;
  return hasUsername ? { username, password } : { password: [username, password] };
}

/**
 * @param {ChainableCommander} batch
 * @param {Order} order
 */
async function execute(batch, { keys, amounts, source }) {
  keys.forEach((key, i) => (source ? callScript(batch, key, amounts[i]) : batch.incrby(key, amounts[i])));
  const replies = await batch.exec();
  return replies?.map(([error, value]) => (error ? describe(error) : value));
}

/**
 * Calls the method that `defineCommand` has added.
 *
 * @param {object} commander
 * @param {string} key
 * @param {number} amount
 * @returns {unknown}
 */
function callScript(commander, key, amount) {
  return Reflect.get(commander, "add").call(commander, key, amount);
}
