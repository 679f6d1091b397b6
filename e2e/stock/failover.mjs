// Two unmodified Fluid clients edit one document, each on a server of its own, until the standard input ends:
//
//   node failover.mjs AZURE-ADDRESS TINYLICIOUS-ADDRESS
//
// Each writes increasing numbers to a key of its own and checks that it receives the other's completely and in order. A line
// "mark" on the standard input is answered with the longest time in milliseconds for which a client received nothing since
// the last one. In the end, the program prints how many edits there were, or fails.

import { createHmac } from "node:crypto";
import { createInterface } from "node:readline";
import { AzureClient } from "@fluidframework/azure-client";
import { TinyliciousClient } from "@fluidframework/tinylicious-client";
import { SharedMap } from "fluid-framework/legacy";

const TENANT = "tinylicious";
const KEY = "12345";
const EDIT_MILLIS = 50;
const SAVE_SECONDS = 60;

const encode = (value) => Buffer.from(JSON.stringify(value)).toString("base64url");

function token(documentId = "") {
  const now = Math.floor(Date.now() / 1000);
  const content = `${encode({ alg: "HS256", typ: "JWT" })}.${encode({
    tenantId: TENANT, documentId, scopes: ["doc:read", "doc:write", "summary:write"], user: { id: "Ada", name: "Ada" }, iat: now,
    exp: now + 3600, ver: "1.0",
  })}`;
  return { jwt: `${content}.${createHmac("sha256", KEY).update(content).digest("base64url")}` };
}

const tokenProvider = {
  fetchOrdererToken: async (tenant, documentId) => token(documentId),
  fetchStorageToken: async (tenant, documentId) => token(documentId),
};

class Editor {
  written = 0;
  received = 0;
  disconnections = 0;
  last = performance.now();
  longest = 0;

  constructor(container, own, other) {
    this.container = container;
    this.map = container.initialObjects.map;
    this.own = own;
    this.map.on("valueChanged", ({ key }, local) => {
      if (!local && key === other) this.receive(this.map.get(key));
    });
    container.on("disconnected", () => this.disconnections++);
    container.on("disposed", (error) => fail(`${own} was closed: ${error?.message}`));
  }

  receive(number) {
    if (this.received !== 0 && number !== this.received + 1) fail(`${this.own} received ${number} after ${this.received}`);
    this.received = number;
    const now = performance.now();
    this.longest = Math.max(this.longest, now - this.last);
    this.last = now;
  }

  edit() {
    this.map.set(this.own, ++this.written);
  }

  async saved() {
    const end = performance.now() + SAVE_SECONDS * 1000;
    while (this.container.isDirty) {
      if (performance.now() > end) fail(`the edits of ${this.own} were not saved`);
      await new Promise((done) => setTimeout(done, 100));
    }
  }
}

function fail(message) {
  console.error(message);
  process.exit(1);
}

const [endpoint, other] = process.argv.slice(2);
const schema = { initialObjects: { map: SharedMap } };
const azure = new AzureClient({ connection: { type: "remote", endpoint, tenantId: TENANT, tokenProvider } });
const { container } = await azure.createContainer(schema, "2");
const id = await container.attach();
const { hostname, port, protocol } = new URL(other);
const tinylicious = new TinyliciousClient({ connection: { domain: `${protocol}//${hostname}`, port: Number(port) } });
const second = (await tinylicious.getContainer(id, schema, "2")).container;
const editors = [new Editor(container, "azure", "tinylicious"), new Editor(second, "tinylicious", "azure")];
const timer = setInterval(() => editors.forEach((editor) => editor.edit()), EDIT_MILLIS);
console.log(`editing ${id}`);

for await (const line of createInterface({ input: process.stdin })) {
  if (line !== "mark") fail(`unknown command ${line}`);
  console.log(Math.round(Math.max(...editors.map((editor) => Math.max(editor.longest, performance.now() - editor.last)))));
  for (const editor of editors) editor.longest = 0;
}

clearInterval(timer);
for (const editor of editors) await editor.saved();
const end = performance.now() + SAVE_SECONDS * 1000;
while (editors[0].received !== editors[1].written || editors[1].received !== editors[0].written) {
  if (performance.now() > end) {
    fail(`received ${editors.map((editor) => editor.received)}, written ${editors.map((editor) => editor.written)}`);
  }
  await new Promise((done) => setTimeout(done, 100));
}
console.log(JSON.stringify({
  edits: editors.map((editor) => editor.written), disconnections: editors.map((editor) => editor.disconnections),
}));
process.exit(0);
