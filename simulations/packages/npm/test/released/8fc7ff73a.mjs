// A program for the package of 8fc7ff73a. Never change it to make a check pass.
import assert from "node:assert/strict";
import { once } from "node:events";
import { connect } from "node:net";
import { start } from "hearsay";

process.env.HEARSAY_STRICT = "true";
const server = await start();

const unused = await server.single();
assert.deepEqual((await unused.doubts()).map((doubt) => doubt.name), ["no-application"]);
unused.acceptDoubt("no-application");
await unused.remove();

const group = await server.single();
const client = connect(group.port, group.host);
client.write("INCR orders\r\n");
await once(client, "data");
client.destroy();
await group.inject("crash");
assert.deepEqual((await group.caveats()).map((caveat) => caveat.name), ["unseen-attempt"]);
await group.remove();
await server.stop();
