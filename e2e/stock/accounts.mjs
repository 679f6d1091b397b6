// Fluid's clients at a service with accounts.
//
//   node accounts.mjs ADDRESS PASSWORD
//
// Two members of the tenant "local" edit one map with Fluid's Azure client, and a viewer reads it. Prints the results as JSON.

import { AzureClient } from "@fluidframework/azure-client";
import { SharedMap } from "@fluidframework/map/legacy";
import { ThalwegTokenProvider } from "../../service/fluid-tokens/index.js";

const [endpoint, password] = process.argv.slice(2);
const schema = { initialObjects: { map: SharedMap } };

const until = async (what, holds) => {
  for (const end = Date.now() + 40_000; !holds(); ) {
    if (Date.now() > end) throw new Error(`${what} did not happen`);
    await new Promise((later) => setTimeout(later, 20));
  }
};
const open = async (name) => {
  const tokenProvider = await ThalwegTokenProvider.login(endpoint, `${name}@example.org`, password);
  return new AzureClient({ connection: { type: "local", endpoint, tokenProvider } });
};

const ada = await open("ada");
const { container: hers } = await ada.createContainer(schema, "2");
const id = await hers.attach();
const bob = await open("bob");
const { container: his, services } = await bob.getContainer(id, schema, "2");
hers.initialObjects.map.set("ada", 1);
await until("Ada's edit", () => his.initialObjects.map.get("ada") === 1);
his.initialObjects.map.set("bob", 2);
await until("Bob's edit", () => hers.initialObjects.map.get("bob") === 2);
await until("the audience", () => services.audience.getMembers().size === 2);
const names = [...services.audience.getMembers().values()].map((member) => member.name).sort();

const eve = await open("eve");
const { container: viewed } = await eve.getContainer(id, schema, "2");
await until("Eve's copy", () => viewed.initialObjects.map.get("bob") === 2);
viewed.initialObjects.map.set("eve", 3);
his.initialObjects.map.set("last", 4);
await until("the last edit", () => hers.initialObjects.map.get("last") === 4);
const rejected = await eve.createContainer(schema, "2").then(({ container }) => container.attach())
  .then(() => "none", (error) => error.message);

console.log(JSON.stringify({ id, names, keys: [...hers.initialObjects.map.keys()].sort(), rejected }));
process.exit(0);
