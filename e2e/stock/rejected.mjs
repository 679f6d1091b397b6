// An unmodified Fluid client makes an edit that a rule rejects, and prints why its container was closed.
//
//   node rejected.mjs PORT TENANT DOCUMENT TOKEN

import { AzureClient } from "@fluidframework/azure-client";
import { kinds } from "./kinds.mjs";

const print = console.log;
console.log = console.error;

const [port, tenantId, id, jwt] = process.argv.slice(2);
const token = async () => ({ jwt, fromCache: false });
const client = new AzureClient({
  connection: {
    type: "remote", endpoint: `http://127.0.0.1:${port}`, tenantId, tokenProvider: { fetchOrdererToken: token, fetchStorageToken: token },
  },
});
const { container } = await client.getContainer(id, { initialObjects: { text: kinds.string.kind } }, "2");
const closed = new Promise((resolve) => container.on("disposed", resolve));
container.initialObjects.text.insertText(0, "secret");
print((await closed).message);
process.exit(0);
