// A program for the package of d8e96002. Never change it to make a check pass.
const assert = require("node:assert/strict");
const { start } = require("hearsay");

async function main() {
  const server = await start();
  const group = await server.managed({ downAfter: "60s" });
  await group.call(["SET", "orders", 1, "EX", 3000]);
  assert.equal(await group.loseWrites(() => group.call(["INCR", "orders"])), 1);
  assert.equal(await group.call(["GET", "orders"]), "1");
  await group.inject("clock-jump", { by: "1h" });
  assert.equal(await group.call(["GET", "orders"]), null);
  await server.stop();
}

main();
