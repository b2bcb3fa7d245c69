// Run these tests in a directory where hearsay is installed.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createRequire } from "node:module";
import { connect as connectSocket } from "node:net";
import { after, before, test } from "node:test";
import { HearsayError, UnmatchedFaultError, connect, start } from "hearsay";

let server;
before(async () => {
  server = await start();
});
after(() => server.stop());

test("a group reports its commands, nodes, events and unmatched faults", async () => {
  const group = await connect(server.url, server.token).single({ config: ["maxmemory 10mb"] });
  const fault = await group.inject("error-reply", { command: "GET", error: "LOADING later" });
  const socket = connectSocket(group.port, group.host).end("PING\r\n".repeat(1500) + "GET a\r\n").resume();
  await once(socket, "close");
  await fault.waitUntilApplied();
  await fault.end();

  assert.equal((await fault.status()).active, false);
  assert.equal((await group.commands({ command: "PING" })).length, 1500);
  assert.equal(await group.executions({ command: "GET" }), 0);
  assert.deepEqual(await group.call(["CONFIG", "GET", "maxmemory"]), ["maxmemory", "10485760"]);
  await assert.rejects(group.call(["INCR"]), /wrong number of arguments/);
  assert.equal((await group.nodes("master of slot 0"))[0].port, group.port);

  const events = group.events();
  assert.match((await events.next()).value.text, /error-reply/);
  await group.inject("silence");
  await assert.rejects(group.remove(), UnmatchedFaultError);
  for await (const event of events) assert.ok(event.id > 1);
});

test("call takes a database, and returns bytes that are not text", async () => {
  const group = await server.single({ server: "model" });
  await group.call(["SETBIT", "bits", 0, 1], undefined, { database: 1 });

  assert.deepEqual([...(await group.call(["GET", "bits"], undefined, { database: 1 }))], [0x80]);
  assert.equal(await group.call(["GET", "bits"]), null);
});

test("a fault lists the connections and commands that it affected", async () => {
  const group = await server.single();
  const fault = await group.inject("drop-reply", { command: "INCR", times: 1 });
  await once(connectSocket(group.port, group.host).end("INCR orders\r\n").resume(), "close");

  const { required, connections, commands } = await fault.status();
  assert.deepEqual([required, connections.length, commands.length], [true, 1, 1]);
});

test("a group lists its doubts and warnings", async () => {
  const group = await server.single();
  assert.deepEqual((await group.doubts()).map(({ name, about }) => [name, about]), [["no-application", "group"]]);

  const client = connectSocket(group.port, group.host);
  client.write("INCR orders\r\n");
  await once(client, "data");
  client.destroy();
  await group.inject("crash");

  assert.deepEqual((await group.warnings()).map((each) => [each.name, each.followsLastCommand]), [["unseen-attempt", true]]);
});

test("bad input names the field", async () => {
  await assert.rejects(server.cluster({ masters: 0 }), (error) => error instanceof HearsayError && error.field === "masters");
});

test("require and import give the same objects", () => {
  assert.equal(createRequire(import.meta.url)("hearsay").UnmatchedFaultError, UnmatchedFaultError);
});

test("a fault without effect is reported with the reason, by stop and only once", async () => {
  const connection = connect(server.url, server.token);
  const group = await connection.single();
  group.acceptDoubt("no-application");
  await group.inject("full-disk");

  await assert.rejects(connection.stop(), (error) => error.message.includes(error.faults[0].reason));
  await group.remove();
});

test("loseWrites is unmatched if nothing was written", async () => {
  const group = await server.managed();
  assert.equal(await group.loseWrites(() => {}), 0);
  await assert.rejects(group.remove(), /lose-writes/);
});

test("the server exits when the caller of the hearsay script is killed", async () => {
  const shell = spawn("sh", ["-c", "node_modules/.bin/hearsay serve; true"], { stdio: ["ignore", "pipe", "inherit"] });
  const [line] = await once(shell.stdout, "data");
  assert.ok(JSON.parse(line).token);
  shell.kill("SIGKILL");
  await once(shell.stdout.resume(), "end"); // The server holds the pipe open for as long as it runs.
});
