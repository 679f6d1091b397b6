// Thalweg's client adds objects to a document that Fluid's Azure client has open. Prints the results as JSON.
//
//   node parts.mjs MODULES ADDRESS PASSWORD

import { resolve } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { AzureClient } from "@fluidframework/azure-client";
import { SharedCounter } from "@fluidframework/counter/legacy";
import { SharedMap } from "@fluidframework/map/legacy";
import { ThalwegTokenProvider } from "../../service/fluid-tokens/index.js";

const [modules, url, password] = process.argv.slice(2);
const thalweg = await import(pathToFileURL(resolve(modules, "thalweg.js")));
const tokenProvider = await ThalwegTokenProvider.login(url, "ada@example.org", password);
const failures = [];
const logger = { send: ({ error }) => /channelFactoryNotRegistered/.test(error) && failures.push(error) };
const fluid = new AzureClient({ connection: { type: "local", endpoint: url, tokenProvider }, logger });
const client = new thalweg.ThalwegClient({ url, tenant: "local", tokenProvider, summaries: false });
const grown = { initialObjects: { map: thalweg.SharedMap, likes: thalweg.SharedCounter } };

async function until(holds) {
  for (const end = Date.now() + 90_000; !holds(); await pause(20)) {
    if (Date.now() > end) throw new Error(`${holds} did not happen`);
  }
}

/* Adds a counter, and edits until Fluid's client has written a summary with it or has failed to. */
async function grow(dynamicObjectTypes) {
  const schema = { initialObjects: { map: SharedMap }, dynamicObjectTypes };
  const { container } = await fluid.createContainer(schema, "2");
  const id = await container.attach();
  await until(() => container.connectionState === 2);
  const added = await client.open(id, grown);
  const { map, likes } = added.initialObjects;
  let summarized = false;
  added.on("summaryAcknowledged", () => (summarized = true));
  likes.increment(7);
  map.set("likes", likes.handle);
  await added.synced();
  await until(() => {
    container.initialObjects.map.set("time", Date.now());
    return summarized || dynamicObjectTypes.length === 0 && failures.length > 0;
  });
  container.initialObjects.map.set("last", true);
  await until(() => map.has("last"));
  const later = (await fluid.getContainer(id, schema, "2")).container.initialObjects;
  return {
    summarized,
    keys: Object.keys(later),
    ...summarized && { byHandle: (await later.map.get("likes").get()).value },
    reopened: (await client.open(id, grown)).initialObjects.likes.value,
  };
}

const [known, unknown] = await Promise.all([grow([SharedCounter]), grow([])]);
console.log(JSON.stringify({ known, unknown }));
process.exit(0);
