/* The connected clients. */
import { get, path, request } from "./api.js";
import { documentAddress } from "./documents.js";
import { button, confirmed, count, date, h, table } from "./dom.js";

/** Returns the address of the document of a connection. */
export const addressOf = ({ tenant, document, localFirst }) =>
  (localFirst ? `#/${path("local-first", tenant, document)}` : documentAddress(tenant, document));

const close = ({ tenant, document, id, user }) => confirmed(`Close the connection of ${user || "this user"}?`,
  "The client connects again, and loses no edits. To keep a user out, withdraw their access.", null, "Close connection",
  () => request("DELETE", `console/${path("documents", tenant, document, "clients", id)}`));

/** Shows the connections in a response, and that those of some nodes are missing. */
export const clientTable = ({ clients, silentNodes }, documents = true) => [
  silentNodes && h("p", { class: "error" }, `The connections of ${count(silentNodes, "node")} are missing: there was no response.`),
  connections(clients, documents)];

const connections = (clients, documents) => table("Connected clients", [
  { title: "User", cell: ({ user, summarizer }) => [user || "Unnamed", summarizer && h("code", null, "summarizer")] },
  ...(documents ? [
    { title: "Document", cell: (client) => [h("a", { href: addressOf(client) }, client.document), client.localFirst && [" ", h("code", null, "local-first")]] },
    { title: "Tenant", cell: ({ tenant }) => h("code", null, tenant) }] : []),
  { title: "Access", cell: ({ mode }) => (mode === "write" ? "edits" : "reads") },
  { title: "Connected", cell: ({ since }) => date(since) },
  { title: "Connection", cell: ({ id }) => h("code", null, id.slice(0, 8)) },
  { title: "", plain: true, cell: (client) => button("Close…", () => close(client)) },
], clients, "No clients are connected.", ({ tenant, document, id }) => path(tenant, document, id));

export async function clientsView(at) {
  return [h("section", null, h("h1", null, "Clients"),
    h("p", { class: "lead" }, "The latest 500 connections to documents of both kinds. A user can have several."), clientTable(await get("console/clients", at.signal)))];
}
