// RetryingApplication.java with ioredis.
import process from "node:process";
import { setTimeout as sleep } from "node:timers/promises";
import Redis from "ioredis";

const [topology, command] = process.argv.slice(2);
const [clients, rate, commandTimeout, attempts, backoffMillis, refreshMillis] = process.argv.slice(4).map(Number);
const host = "127.0.0.1";

function connect() {
  if (topology === "STANDALONE") return new Redis({ host: "127.0.0.2", port: 7000, commandTimeout });
  if (topology === "CLUSTER") {
    return new Redis.Cluster([{ host, port: 7002 }], { slotsRefreshInterval: refreshMillis, redisOptions: { commandTimeout } });
  }
  return new Redis({ sentinels: [7002, 7003, 7004].map((port) => ({ host, port })), name: "group", commandTimeout });
}

async function request(client, due, key, start) {
  process.stdout.write(`due ${due} ${key}\n`);
  for (let attempt = 0; attempt < attempts; attempt++) {
    try {
      await client[command.toLowerCase()](key);
      process.stdout.write(`ok ${due} ${key} ${Date.now() - start}\n`);
      return;
    } catch {
      await sleep(backoffMillis);
    }
  }
}

async function offerLoad(client) {
  const start = Date.now();
  const interval = (1000 * clients) / rate;
  for (let due = Math.random() * interval; ; due += (0.5 + Math.random()) * interval) {
    await sleep(Math.max(0, start + due - Date.now()));
    request(client, Math.floor(due), `counter:${Math.floor(100 * Math.random())}`, start);
  }
}

const connected = [];
while (connected.length < clients) {
  const client = connect().on("error", () => {});
  for (let number = 0; number < 5; number++) await client[command.toLowerCase()](`counter:${number}`);
  connected.push(client);
}
connected.forEach(offerLoad);
process.stdin.on("end", () => process.exit()).resume();
