// Fluid's clients behind a proxy that blocks WebSockets, as in many company networks.
//
//   node polling.mjs PORT
//
// Two clients edit one map through the proxy. Then Socket.IO's client upgrades from polling to a WebSocket without the
// proxy. Prints the results as JSON.

import { createServer, request } from "node:http";
import { TinyliciousClient } from "@fluidframework/tinylicious-client";
import { SharedMap } from "@fluidframework/map/legacy";
import { io } from "socket.io-client";

const service = Number(process.argv[2]);
const result = { blocked: 0, polls: 0 };

const proxy = createServer((asked, answer) => {
  if (asked.url.includes("transport=polling")) result.polls++;
  const { method, url: path, headers } = asked;
  const onward = request({ host: "127.0.0.1", port: service, method, path, headers }, (response) => {
    answer.writeHead(response.statusCode, response.headers);
    response.pipe(answer);
  });
  onward.on("error", () => answer.destroy());
  answer.on("close", () => onward.destroy());
  asked.pipe(onward);
});
proxy.on("upgrade", (asked, socket) => {
  result.blocked++;
  // The client may have reset the connection.
  socket.on("error", () => socket.destroy());
  socket.end("HTTP/1.1 403 Forbidden\r\ncontent-length: 0\r\n\r\n");
});
await new Promise((listening) => proxy.listen(0, "127.0.0.1", listening));

const until = async (what, holds) => {
  for (const end = Date.now() + 40_000; !holds(); ) {
    if (Date.now() > end) throw new Error(`${what} did not happen: ${JSON.stringify(result)}`);
    await new Promise((later) => setTimeout(later, 20));
  }
};

const schema = { initialObjects: { map: SharedMap } };
const open = () => new TinyliciousClient({ connection: { port: proxy.address().port } });
const { container: one } = await open().createContainer(schema, "2");
const id = await one.attach();
const { container: two } = await open().getContainer(id, schema, "2");
one.initialObjects.map.set("a", 1);
await until("the first edit", () => two.initialObjects.map.get("a") === 1);
two.initialObjects.map.set("b", 2);
await until("the second edit", () => one.initialObjects.map.get("b") === 2);
result.edits = one.initialObjects.map.size;

const socket = io(`http://127.0.0.1:${service}`, { transports: ["polling", "websocket"], reconnection: false });
socket.on("connect_error", (error) => (result.error = error.message));
await until("the change to a WebSocket", () => socket.io.engine?.transport.name === "websocket" || result.error);
await socket.timeout(10_000).emitWithAck("ping");
result.transport = socket.io.engine.transport.name;

console.log(JSON.stringify(result));
process.exit(0);
