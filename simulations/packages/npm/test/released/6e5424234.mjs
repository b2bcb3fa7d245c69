// A program for the package of 6e5424234. Never change it to make a check pass.
import assert from "node:assert/strict";
import { once } from "node:events";
import { connect } from "node:net";
import { start } from "hearsay";

const server = await start();
const group = await server.single({ server: "model" });
assert.equal((await group.doubts())[0].about, "group");
await group.call(["SETBIT", "bits", 0, 1], undefined, { database: 1 });
assert.deepEqual([...(await group.call(["GET", "bits"], undefined, { database: 1 }))], [0x80]);
assert.equal(await group.call(["GET", "bits"]), null);
const fault = await group.inject("drop-reply", { command: "INCR", times: 1 });
const client = connect(group.port, group.host).resume();
client.write("INCR orders\r\n");
await once(client, "close");
const { required, connections, commands } = await fault.status();
assert.deepEqual([required, connections.length, commands.length], [true, 1, 1]);
await server.stop();
