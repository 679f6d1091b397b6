// A page with Fluid's own client, set up like Microsoft's example "Brainstorm" (FluidPageIT). It creates a document with
// one group, puts its id into the title, and appends a line for each state of the tree.

import { AzureClient } from "@fluidframework/azure-client";
import { SchemaFactory, SharedTree, Tree, TreeViewConfiguration } from "fluid-framework";

const types = new SchemaFactory("fc1db2e8-0a00-11ee-be56-0242ac120002");
const { string, number } = types;
class Note extends types.object("Note", {
  id: string, text: string, author: string, votes: types.array(string), created: number, lastChanged: number,
}) {}
class Items extends types.arrayRecursive("Items", [() => Group, Note]) {}
class Group extends types.objectRecursive("Group", { id: string, name: string, items: Items }) {}

const bytes = (text) => new TextEncoder().encode(text);
const base64url = (text) => btoa(text).replaceAll("=", "").replaceAll("+", "-").replaceAll("/", "_");
const key = await crypto.subtle.importKey("raw", bytes("VALUE_NOT_USED"), { name: "HMAC", hash: "SHA-256" }, false, ["sign"]);

async function token(tenantId, documentId = "") {
  const iat = Math.floor(Date.now() / 1000);
  const claims = {
    tenantId, documentId, scopes: ["doc:read", "doc:write", "summary:write"], user: { id: "ben", name: "Ben" },
    iat, exp: iat + 3600, ver: "1.0", jti: crypto.randomUUID(),
  };
  const signed = [{ alg: "HS256", typ: "JWT" }, claims].map((part) => base64url(JSON.stringify(part))).join(".");
  const signature = new Uint8Array(await crypto.subtle.sign("HMAC", key, bytes(signed)));
  return { jwt: `${signed}.${base64url(String.fromCharCode(...signature))}` };
}

const client = new AzureClient({
  connection: {
    type: "local",
    endpoint: new URLSearchParams(location.search).get("service"),
    tokenProvider: { fetchOrdererToken: token, fetchStorageToken: token },
  },
});
const { container } = await client.createContainer({ initialObjects: { appData: SharedTree } }, "2.0.0");
const view = container.initialObjects.appData.viewWith(new TreeViewConfiguration({ schema: Items }));
view.initialize(new Items([]));
const id = await container.attach();
view.root.insertAtEnd(new Group({ id: "g", name: "Later", items: new Items([]) }));
await new Promise((resolve) => container.once("saved", resolve));

const outline = (items) =>
  items.map((item) => (item instanceof Group ? `${item.name}(${outline(item.items)})` : item.text)).join(" ");
Tree.on(view.root, "treeChanged", () => {
  document.body.append(Object.assign(document.createElement("p"), { textContent: outline(view.root) }));
});
document.title = id;
