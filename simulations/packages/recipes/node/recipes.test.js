// Each recipe runs twice: it must fail for the unsafe code, and pass for the safe code.
import assert from "node:assert/strict";
import { test } from "node:test";
import { setTimeout } from "node:timers/promises";
import { Queue, Worker } from "bullmq";
import { withHearsay } from "hearsay/node-test";
import { Cluster, Redis } from "ioredis";

recipe("lose a reply: an order is counted once", {
  unsafe: {
    record: (redis) => redis.incr("orders"),
    count: async (redis) => Number(await redis.get("orders")),
  },
  safe: {
    record: (redis, id) => redis.sadd("orders", id),
    count: (redis) => redis.scard("orders"),
  },
}, async (hearsay, t, orders) => {
  const group = await hearsay.single();
  const redis = closeAfter(t, new Redis(group.url));

  await group.inject("drop-reply", { key: "orders", times: 1 });
  await orders.record(redis, "order-1");

  assert.equal(await orders.count(redis), 1);
});

recipe("lose a job: one whose reply is lost can still be found", {
  unsafe: (redis) => redis.lpop("jobs"),
  safe: (redis) => redis.lmove("jobs", "started", "LEFT", "RIGHT"),
}, async (hearsay, t, take) => {
  const group = await hearsay.single();
  const redis = closeAfter(t, new Redis(group.url));
  await redis.rpush("jobs", "job-1");

  await group.inject("drop-reply", { key: "jobs", times: 1 });

  assert.ok([await take(redis), ...await redis.lrange("started", 0, -1)].includes("job-1"));
});

recipe("lose the last write: a confirmed order survives a failover", {
  unsafe: async (redis, id) => await redis.set(id, "paid") === "OK",
  safe: async (redis, id) => await redis.set(id, "paid") === "OK" && await redis.wait(1, 500) === 1,
}, async (hearsay, t, saveOrder) => {
  const group = await hearsay.managed();
  const redis = closeAfter(t, new Redis(group.url));

  let isConfirmed;
  const placeOrder = async () => { isConfirmed = await saveOrder(redis, "order-1"); };
  await group.loseWrites(placeOrder);

  if (isConfirmed) assert.equal(await redis.get("order-1"), "paid");
});

recipe("freeze the master: the client moves on to its successor", {
  unsafe: (seeds) => new Cluster(seeds),
  safe: (seeds) => new Cluster(seeds, { redisOptions: { socketTimeout: 1000 } }),
}, async (hearsay, t, connect) => {
  const group = await hearsay.cluster();
  const redis = closeAfter(t, connect(group.seeds));
  await redis.set("basket", "apples");
  await group.waitFor("replicated");

  await group.inject("pause", { target: "master of key basket" });
  await group.waitFor("failover", { key: "basket" });

  const deadline = setTimeout(5000, "no answer within 5 s", { ref: false });
  assert.equal(await Promise.race([redis.get("basket"), deadline]), "apples");
});

const DELETE_IF_OWNER = "if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end";

recipe("expire a lock: a late release leaves the next owner's lock alone", {
  unsafe: (redis) => redis.del("lock"),
  safe: (redis, owner) => redis.eval(DELETE_IF_OWNER, 1, "lock", owner),
}, async (hearsay, t, release) => {
  const group = await hearsay.single();
  const redis = closeAfter(t, new Redis(group.url));
  const acquire = (owner) => redis.set("lock", owner, "EX", 30, "NX");

  await acquire("alice");
  await group.inject("clock-jump", { by: "31s" });
  await acquire("bob");
  await release(redis, "alice");

  assert.equal(await redis.get("lock"), "bob");
});

recipe("lose a BullMQ job: an accepted job runs after a failover", {
  unsafe: async (queue, order) => Boolean(await queue.add("ship", order, { jobId: order.id })),
  // WAIT covers only the writes of its own connection, so the queue must use the same one.
  safe: async (queue, order, redis) => {
    await queue.add("ship", order, { jobId: order.id });
    return await redis.wait(1, 500) === 1;
  },
}, async (hearsay, t, enqueue) => {
  const group = await hearsay.managed();
  const { queue, redis } = await openQueue(t, group);

  let isAccepted;
  const addJob = async () => { isAccepted = await enqueue(queue, { id: "order-1" }, redis); };
  await group.loseWrites(addJob);
  if (!isAccepted) await addJob();

  assert.deepEqual(await runJobs(queue, redis), ["order-1"]);
});

recipe("double a BullMQ job: one whose reply is lost runs once", {
  unsafe: (queue, order) => queue.add("ship", order),
  // The ID prevents a second job only while the first is kept, so do not remove completed jobs at once.
  safe: (queue, order) => queue.add("ship", order, { jobId: order.id }),
}, async (hearsay, t, enqueue) => {
  const group = await hearsay.single();
  const { queue, redis } = await openQueue(t, group);

  await group.inject("drop-reply", { key: "bull:orders:wait", times: 1 });
  await enqueue(queue, { id: "order-1" });

  assert.deepEqual(await runJobs(queue, redis), ["order-1"]);
});

async function openQueue(t, group) {
  const redis = closeAfter(t, new Redis(group.url, { maxRetriesPerRequest: null }));
  const queue = new Queue("orders", { connection: redis }).on("error", () => {});
  await queue.waitUntilReady();
  return { queue, redis };
}

/** Runs a worker until the queue is empty, and returns the orders that it has shipped. */
async function runJobs(queue, redis) {
  const shipped = [];
  const worker = new Worker(queue.name, async (job) => shipped.push(job.data.id), { connection: redis });
  try {
    while (await queue.getJobCountByTypes("waiting", "active") > 0) await setTimeout(10);
  } finally {
    await worker.close();
  }
  return shipped;
}

function recipe(title, { unsafe, safe }, check) {
  test(`${title} (fails for the unsafe code)`, withHearsay((hearsay, t) =>
    assert.rejects(check(hearsay, t, unsafe), assert.AssertionError)));
  test(title, withHearsay((hearsay, t) => check(hearsay, t, safe)));
}

function closeAfter(t, redis) {
  t.after(() => redis.disconnect());
  return redis.on("error", () => {}); // ioredis logs connection errors that have no listener.
}
