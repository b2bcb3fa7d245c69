import { setTimeout as sleep } from "node:timers/promises";
import bullmq from "bullmq";
import ioredis from "ioredis";
import { emit, forever, log, onClose, serve } from "./protocol.mjs";

/** @import { ConnectionOptions } from "bullmq" */
/** @import { Order } from "./protocol.mjs" */

// A worker blocks for up to 5 s (drainDelay), so the socket timeout must be longer.
const TUNED = {
  cluster: { socketTimeout: 7000 },
  sentinel: { socketTimeout: 7000 },
  managed: {
    socketTimeout: 7000,
    reconnectOnError: (/** @type {Error} */ error) => /READONLY|UNBLOCKED/.test(error.message),
  },
};

await serve("bullmq", async (target) => {
  const queue = new bullmq.Queue(target.queue, { connection: connection(target) });
  queue.on("error", log);
  onClose(() => queue.disconnect());

  return {
    // A job with an id is added only once, however often the command is sent (guide, "Job Ids").
    enqueue: async ({ job }) => (await queue.add("job", { job }, target.tuned ? { jobId: `id-${job}` } : {})).id,

    work(order) {
      const handler = async (/** @type {{ data: { job: string } }} */ { data }) => {
        emit(order, data.job);
        await sleep(order.millis);
      };
      const worker = new bullmq.Worker(target.queue, handler, { connection: connection(target) }).on("error", log);
      onClose(() => worker.close(true));
      onClose(() => worker.disconnect());
      return forever();
    },
  };
});

/**
 * @param {Order} target
 * @returns {ConnectionOptions}
 */
function connection({ topology, nodes, master, username, password, database, tuned }) {
  const options = { username, password, ...(tuned && TUNED[topology]) };
  switch (topology) {
    case "cluster": {
      // The worker would wait for ever for a reconnect whose ready check has found the cluster down.
      const cluster = new ioredis.Cluster(nodes, { enableReadyCheck: !tuned, redisOptions: options }).on("error", log);
      onClose(() => cluster.disconnect());
      return cluster;
    }
    case "sentinel":
      return { ...options, sentinels: nodes, name: master, db: database };
    case "managed":
      return { ...options, ...nodes[0], db: database };
  }
}
