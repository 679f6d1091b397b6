// An unmodified Fluid client that is controlled by a test. It reads one JSON command per line and prints one JSON
// result per command.
//
//   node stock.mjs PORT [TENANT EMAIL PASSWORD]
//
// With a tenant, it is Fluid's client for its production service, and the tokens come from the service's accounts.
//
// A command is {"n": number, "do": name, …}; its result is {"n", "value"} or {"n", "error"}. Commands start in the
// order in which they arrive and may complete in another. The test chooses the names: "doc" identifies a container,
// "object" one of its structures.

import { createHash, randomBytes } from "node:crypto";
import { createInterface } from "node:readline";
import { AzureClient } from "@fluidframework/azure-client";
// The package @fluidframework/presence, which exports it, is not published in this version.
import { StateFactory } from "@fluid-internal/presence-runtime/states";
import { TinyliciousClient } from "@fluidframework/tinylicious-client";
import { ConnectionState, getPresence } from "fluid-framework";
import { ThalwegTokenProvider } from "../../service/fluid-tokens/index.js";
import { kinds } from "./kinds.mjs";
import { runCommands } from "./runs.mjs";

// Fluid logs failed assertions with console.log, which would end up among the results.
console.log = console.error;

const requests = [];
const documents = new Map();

const ask = globalThis.fetch;
globalThis.fetch = (address, options) => {
  requests.push(String(address));
  return ask(address, options);
};

const [port, tenantId, email, password] = process.argv.slice(2);
const endpoint = `http://127.0.0.1:${port}`;
const client = tenantId === undefined
  ? new TinyliciousClient({ connection: { port: Number(port) } })
  : new AzureClient({
    connection: {
      type: "remote", endpoint, tenantId, tokenProvider: await ThalwegTokenProvider.login(endpoint, email, password),
    },
  });

const schema = (objects) => ({
  initialObjects: Object.fromEntries(Object.entries(objects).map(([key, type]) => [key, kinds[type].kind])),
  dynamicObjectTypes: Object.values(kinds).map(({ kind }) => kind),
});

class Document {
  constructor(container, services, objects) {
    this.container = container;
    // Not public: the id of the connection and the last sequence number.
    this.inner = container.container;
    this.services = services;
    this.objects = new Map();
    this.signals = [];
    for (const [key, type] of Object.entries(objects)) this.take(key, type, container.initialObjects[key]);
    container.on("disposed", (error) => (this.error = error?.message));
  }

  take(name, type, channel) {
    if (channel === undefined) throw new Error(`unknown object ${name}`);
    this.objects.set(name, { channel, ...kinds[type] });
    return channel;
  }

  object(name) {
    const found = this.objects.get(name);
    if (found === undefined) throw new Error(`unknown object ${name}`);
    return found;
  }

  call([name, method, ...values]) {
    const { channel, calls } = this.object(name);
    const given = values.map((value) => this.given(value));
    if (Object.hasOwn(calls, method)) return calls[method](channel, ...given);
    if (typeof channel[method] !== "function") throw new Error(`${name} has no method ${method}`);
    const result = channel[method](...given);
    return result === channel ? undefined : result;
  }

  // In values, {"$handle": name} represents the handle of that object, and {"$noise": length} an incompressible text.
  given(value) {
    if (value === null || typeof value !== "object") return value;
    if (typeof value.$noise === "number") return randomBytes((value.$noise * 3) / 4).toString("base64");
    if (typeof value.$handle === "string") return this.object(value.$handle).channel.handle;
    if (Array.isArray(value)) return value.map((each) => this.given(each));
    return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, this.given(each)]));
  }

  // The data store of the first object, which sends and receives signals.
  get store() {
    return [...this.objects.values()][0].channel.runtime;
  }
}

const until = (emitter, event, reached) =>
  new Promise((resolve, reject) => {
    const look = () => {
      if (!reached()) return;
      emitter.off(event, look);
      resolve();
    };
    emitter.on(event, look);
    emitter.once("disposed", (error) => reject(new Error(`the container closed: ${error?.message}`)));
    look();
  });

const commands = {
  ...runCommands(client),
  async create({ doc, objects, compat }) {
    const { container, services } = await client.createContainer(schema(objects), compat);
    documents.set(doc, new Document(container, services, objects));
  },
  async attach({ doc }) {
    const here = documents.get(doc);
    return (here.id = await here.container.attach());
  },
  async open({ doc, id, objects, compat }) {
    const { container, services } = await client.getContainer(id, schema(objects), compat);
    documents.set(doc, Object.assign(new Document(container, services, objects), { id }));
  },
  // Opens the first version of a document. Only the client for Fluid's production service lists versions.
  async openFirst({ doc, id, objects, compat }) {
    const versions = await client.getContainerVersions(id);
    const { container } = await client.viewContainerVersion(id, schema(objects), versions.at(-1), compat);
    documents.set(doc, new Document(container, undefined, objects));
  },
  // Performs calls in one turn and returns their results.
  call: ({ doc, calls }) => Promise.all(calls.map((call) => documents.get(doc).call(call))),
  // Returns the visible state. Long texts are replaced by digests.
  state({ doc }) {
    const all = [...documents.get(doc).objects].map(([name, { channel, state }]) => [name, state(channel)]);
    return JSON.parse(JSON.stringify(Object.fromEntries(all), function (key, value) {
      if (typeof value !== "string" || value.length < 4000) return spelled.call(this, key, value);
      return { $text: value.length, digest: createHash("sha256").update(value).digest("hex") };
    }));
  },
  // Creates an object and stores its handle in a map.
  async make({ doc, type, name, map, key }) {
    const here = documents.get(doc);
    const channel = here.take(name, type, await here.container.create(kinds[type].kind));
    here.object(map).channel.set(key, channel.handle);
  },
  // Opens an object by its handle in a map.
  async find({ doc, type, name, map, key }) {
    const here = documents.get(doc);
    here.take(name, type, await here.object(map).channel.get(key).get());
  },
  async upload({ doc, text, map, key }) {
    const here = documents.get(doc);
    here.object(map).channel.set(key, await here.container.uploadBlob(new TextEncoder().encode(text).buffer));
  },
  download: async ({ doc, map, key }) =>
    new TextDecoder().decode(await documents.get(doc).object(map).channel.get(key).get()),
  connection({ doc }) {
    const { container, inner, id, error } = documents.get(doc);
    return {
      id: id ?? null,
      connected: container.connectionState === ConnectionState.Connected,
      dirty: container.isDirty,
      clientId: inner.clientId ?? null,
      sequenceNumber: inner.deltaManager.lastSequenceNumber,
      closed: container.disposed,
      error: error ?? null,
    };
  },
  connected({ doc }) {
    const { container } = documents.get(doc);
    return until(container, "connected", () => container.connectionState === ConnectionState.Connected);
  },
  saved({ doc }) {
    const { container } = documents.get(doc);
    return until(container, "saved", () => !container.isDirty);
  },
  connect: ({ doc }) => documents.get(doc).container.connect(),
  disconnect: ({ doc }) => documents.get(doc).container.disconnect(),
  members: ({ doc }) => documents.get(doc).services.audience.getMembers().size,
  listen({ doc }) {
    const here = documents.get(doc);
    here.store.on("signal", ({ type, content }, local) => here.signals.push({ type, content, local }));
  },
  signal: ({ doc, type, content }) => documents.get(doc).store.submitSignal(type, content),
  signals: ({ doc }) => documents.get(doc).signals,
  // Sets this client's presence value.
  present({ doc, value }) {
    const here = documents.get(doc);
    here.presence ??= getPresence(here.container).states.getWorkspace("test:presence", {
      cursor: StateFactory.latest({ local: { value: null } }),
    }).states;
    here.presence.cursor.local = { value };
  },
  presences({ doc }) {
    const { presence } = documents.get(doc);
    return [...presence.cursor.getRemotes()].map(({ value }) => (typeof value === "function" ? value() : value)?.value);
  },
  requests: () => requests,
  ping: () => null,
  dispose({ doc }) {
    documents.get(doc).container.dispose();
    documents.delete(doc);
  },
};

// Handles are represented by their paths.
function spelled(key, value) {
  return typeof this[key]?.absolutePath === "string" ? { $handle: this[key].absolutePath } : value;
}
const say = (answer) => process.stdout.write(JSON.stringify(answer, spelled) + "\n");

createInterface({ input: process.stdin })
  .on("line", async (line) => {
    const { n, do: name, ...rest } = JSON.parse(line);
    try {
      say({ n, value: (await commands[name](rest)) ?? null });
    } catch (error) {
      say({ n, error: `${error?.stack ?? error}` });
    }
  })
  .on("close", () => process.exit(0));
process.on("unhandledRejection", (error) => console.error(error));
say({ n: 0, value: "ready" });
