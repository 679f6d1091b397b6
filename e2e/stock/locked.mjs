// An unmodified Fluid client opens a document with a token limited to parts. With a full token, it then makes an edit
// that waits for the end of a lock. It prints what it sees.
//
//   node locked.mjs PORT TENANT DOCUMENT LIMITED_TOKEN FULL_TOKEN

import { AzureClient } from "@fluidframework/azure-client";
import { kinds } from "./kinds.mjs";

const print = console.log;
console.log = console.error;

const [port, tenantId, id, limited, full] = process.argv.slice(2);
const endpoint = `http://127.0.0.1:${port}`;

async function open(jwt) {
  const token = async () => ({ jwt, fromCache: false });
  const tokenProvider = { fetchOrdererToken: token, fetchStorageToken: token };
  const client = new AzureClient({ connection: { type: "remote", endpoint, tenantId, tokenProvider } });
  return (await client.getContainer(id, { initialObjects: { text: kinds.string.kind } }, "2")).container;
}

async function until(condition) {
  while (!condition()) await new Promise((resolve) => setTimeout(resolve, 10));
}

async function lock(method) {
  const response = await fetch(`${endpoint}/documents/${tenantId}/${id}/lock`, {
    method, headers: { Authorization: `Bearer ${full}` },
  });
  if (!response.ok) throw new Error(`${method} has failed with ${response.status}`);
}

// The public container does not say this.
const readOnly = (container) => container.container.readOnlyInfo.readonly;

const commenter = await open(limited);
await until(() => readOnly(commenter) !== undefined);
print(`limited: read-only ${readOnly(commenter)}`);

const editor = await open(full);
editor.initialObjects.text.insertText(0, "before");
await until(() => !editor.isDirty);
editor.disconnect();
editor.initialObjects.text.insertText(6, " after");
await lock("PUT");
editor.connect();
await until(() => readOnly(editor) || editor.disposed);
await until(() => commenter.initialObjects.text.getText() !== "");
print(`locked: ${commenter.initialObjects.text.getText()}, dirty ${editor.isDirty}, closed ${editor.disposed}`);
await lock("DELETE");
await until(() => commenter.initialObjects.text.getText() !== "before" || editor.disposed);
print(`unlocked: ${commenter.initialObjects.text.getText()}, closed ${editor.disposed}`);
process.exit(0);
