// Fluid's Azure client with options that other tests do not use. Prints one line.
//
//   node options.mjs ADDRESS create     creates a document with compressed summaries; prints its id
//   node options.mjs ADDRESS read ID    prints the keys of its map with the lengths of their values
//   node options.mjs ADDRESS local      creates a document in the mode "local"; prints the error

import { createHmac } from "node:crypto";
import { AzureClient } from "@fluidframework/azure-client";
import { SharedMap } from "@fluidframework/map/legacy";

const [endpoint, command, id] = process.argv.slice(2);
const schema = { initialObjects: { map: SharedMap, untouched: SharedMap } };
const encode = (value) => Buffer.from(JSON.stringify(value)).toString("base64url");

async function token(tenantId, documentId = "") {
  const iat = Math.floor(Date.now() / 1000);
  const scopes = ["doc:read", "doc:write", "summary:write"];
  const claims = { tenantId, documentId, scopes, user: { id: "ada", name: "Ada" }, iat, exp: iat + 3600, ver: "1.0" };
  const signed = `${encode({ alg: "HS256", typ: "JWT" })}.${encode(claims)}`;
  return { jwt: `${signed}.${createHmac("sha256", "12345").update(signed).digest("base64url")}` };
}

const tokenProvider = { fetchOrdererToken: token, fetchStorageToken: token };
const connection = command === "local" ? { type: "local" } : { type: "remote", tenantId: "tinylicious" };
const client = new AzureClient({ connection: { ...connection, endpoint, tokenProvider }, summaryCompression: true });
if (command === "read") {
  const { container } = await client.getContainer(id, schema, "2");
  const entries = Object.values(container.initialObjects).flatMap((map) => [...map]);
  console.log(entries.map(([key, value]) => `${key}:${value.length}`).sort().join(" "));
} else {
  const { container } = await client.createContainer(schema, "2");
  container.initialObjects.map.set("minutes", "ü".repeat(3000));
  container.initialObjects.untouched.set("agenda", "a".repeat(2000));
  console.log(await container.attach().catch((error) => error.message));
}
process.exit(0);
