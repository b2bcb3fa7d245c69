// A program for the package of f9cae336. Never change it to make a check pass.
import assert from "node:assert/strict";
import { once } from "node:events";
import { connect as connectSocket } from "node:net";
import { UnmatchedFaultError, connect, start } from "hearsay";

const server = await start();

const group = await server.single();
const fault = await group.inject("drop-reply", { command: "INCR", times: 1 });
await once(connectSocket(group.port, group.host).end("INCR orders\r\n").resume(), "close");
assert.equal((await fault.status()).applied, 1);
assert.equal(await group.executions({ command: "INCR" }), 1);
assert.equal(await group.call(["GET", "orders"]), "1");
// These faults need no effect.
await (await group.inject("full-disk")).end();
await group.inject("crash");
await group.inject("crash");
await group.remove();

const missed = await server.single();
await missed.inject("drop-reply");
await assert.rejects(missed.remove(), UnmatchedFaultError);

// Neither `stop` nor the end of the program checks a fault.
const connection = connect(server.url, server.token);
await (await connection.single()).inject("drop-reply");
await connection.stop();
await (await server.single()).inject("drop-reply");
