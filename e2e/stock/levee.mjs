// Fluid's loader at a service, in the way of Levee's client.
//
//   node levee.mjs ADDRESS TENANT KEY
//
// Two clients edit a document until the service has accepted two summaries. Then a third one loads it. Prints the results
// as JSON.

import { createDetachedContainer, loadExistingContainer } from "@fluidframework/container-loader/internal";
import { createDOProviderContainerRuntimeFactory, createFluidContainer } from "@fluidframework/fluid-static/internal";
import { SharedMap } from "@fluidframework/map/legacy";
import { LeveeDriver } from "./levee-driver.mjs";

const [url, tenant, key] = process.argv.slice(2);
const service = { url: url.replace(/\/$/, ""), tenant, key };
const codeDetails = { package: "no-dynamic-package", config: {} };
const schema = { initialObjects: { map: SharedMap, other: SharedMap } };

const until = async (what, holds) => {
  for (const end = Date.now() + 60_000; !holds(); ) {
    if (Date.now() > end) throw new Error(`${what} did not happen`);
    await new Promise((later) => setTimeout(later, 20));
  }
};

const properties = (name) => {
  const driver = new LeveeDriver(service, { id: name, name });
  const runtime = createDOProviderContainerRuntimeFactory({ schema, minVersionForCollaboration: "2.0.0",
    compatibilityMode: "2" });
  return {
    urlResolver: driver, documentServiceFactory: driver, codeDetails,
    codeLoader: { load: async () => ({ module: { fluidExport: runtime }, details: codeDetails }) },
    options: { client: { details: { capabilities: { interactive: true } }, permission: [], scopes: [],
      user: { id: name, name }, mode: "write" } },
  };
};
const load = async (name, id) => {
  const settings = properties(name);
  const container = await loadExistingContainer({ ...settings, request: { url: `/${id}` } });
  const { map, other } = (await createFluidContainer({ container })).initialObjects;
  return { container, map, other, loadedFrom: settings.urlResolver.latest };
};

const container = await createDetachedContainer(properties("ada"));
const hers = await createFluidContainer({ container });
const { map } = hers.initialObjects;
hers.initialObjects.other.set("unchanged", true);
await container.attach({ url: "/new" });
const id = container.resolvedUrl.id;
const bob = await load("bob", id);

// Like watershed's client, another connection begins with a high number, and proposes a summary in its own format.
const messages = [];
const joe = await properties("joe").documentServiceFactory.createDocumentService({ id });
const raw = await joe.connectToDeltaStream(properties("joe").options.client);
raw.on("op", (_, sequenced) => messages.push(...sequenced));
bob.other.set("counted", "from 1");
const bobsEdit = () => messages.find((each) => each.type === "op" && each.contents.includes("from 1"));
await until("the edit to repeat", bobsEdit);
const tree = "5".repeat(40);
raw.submit([
  { type: "summarize", contents: { handle: tree, head: tree, message: "", parents: [] } },
  { type: "op", contents: bobsEdit().contents.replace("from 1", "from 900") },
].map((each, i) => Object.assign(each, { clientSequenceNumber: 900 + i, referenceSequenceNumber: -1 })));
await until("the edit with a high number", () => bob.other.get("counted") === "from 900");
raw.dispose();

const summaries = [];
bob.container.deltaManager.on("op", (message) => {
  if (message.type === "summaryAck") summaries.push(message.contents.handle);
  if (message.type === "summaryNack") console.error("rejected summary", JSON.stringify(message.contents));
});
let edits = 0;
await until("two summaries", () => {
  if (edits < 400 * (summaries.length + 1)) {
    map.set(`ada ${edits % 10}`, edits);
    bob.map.set(`bob ${edits % 10}`, edits);
    edits++;
  }
  return summaries.length >= 2;
});

// The connection breaks, and both edit meanwhile.
bob.container.disconnect();
bob.map.set("offline", "bob");
map.set("online", "ada");
bob.container.connect();
await until("the edits of both", () => map.get("offline") === "bob" && bob.map.get("online") === "ada");

const eve = await load("eve", id);
await until("the third copy", () => eve.map.get("offline") === "bob");
const entries = (each) => JSON.stringify([...each.entries()].sort());
await until("equal copies", () => entries(eve.map) === entries(map) && entries(bob.map) === entries(map));
// The third client may have loaded a summary whose acknowledgement is still on its way to the second.
await until("a load from an accepted summary", () => summaries.includes(eve.loadedFrom));
console.log(JSON.stringify({ summaries: summaries.length, keys: map.size, other: eve.other.get("unchanged"),
  loadedFromSummary: summaries.includes(eve.loadedFrom) }));
process.exit(0);
