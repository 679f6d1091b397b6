/* The search for documents. */
import { get, pages, path, request } from "./api.js";
import { liveContents } from "./contents.js";
import { button, confirmed, count, date, field, h, number, section, table } from "./dom.js";
import { accessSection } from "./tenants.js";

const KINDS = { documents: "service", "local-first": "local-first" };
/* A search can read many names. */
const SEARCH_MILLIS = 5000;

export const documentAddress = (tenant, id, ...tab) => `#/${path("documents", tenant, id, ...tab)}`;

/**
 * Returns the trail and the heading of a document, with the button that deletes it.
 *
 * @param consequence what happens to its clients then
 */
export const documentHead = (tenant, id, address, consequence) => [
  h("p", { class: "note trail" }, h("a", { href: "#/documents" }, "Documents"), " / ", h("a", { href: `#/${path("documents", tenant)}` }, tenant)),
  h("div", { class: "head" }, h("h1", null, id), button("Delete…", () => confirmed("Delete this document?",
    `All contents and the history of '${id}' are deleted permanently. ${consequence}`, id, "Delete document", async () => {
      await request("DELETE", address);
      location.hash = `#/${path("documents", tenant)}`;
    })))];

/** Shows a local-first document: a text, a list or tables. */
export async function localFirstView(at) {
  const [, tenant, id] = at.path;
  at.title = id;
  const address = `console/${path("local-first", tenant, id)}`;
  return [h("section", null, documentHead(tenant, id, address, "Devices that have a copy cannot upload it again."),
    h("p", { class: "note facts" }, "local-first document"), await liveContents(at, address)),
  section("Access", await accessSection(at, tenant, id))];
}

export async function documentsView(at) {
  at.interval = SEARCH_MILLIS;
  const { state } = at;
  const wanted = { text: at.query.get("text") ?? "", tenant: at.path[1] ?? "" };
  const kinds = Object.keys(KINDS).filter((kind) => kind === (at.query.get("kind") || kind));
  const [{ tenants, deleted = [] }, ...results] = await Promise.all([get("console/tenants", at.signal),
    ...kinds.map((kind) => pages(`console/${kind}`, wanted, "documents", state.pages ?? 1, at.signal))]);
  const found = results.flatMap(({ rows }, index) => rows.map((row) => ({ ...row, kind: kinds[index] })));
  const more = results.some((result) => result.more);
  const names = new Map(tenants.map(({ id, name }) => [id, name]));
  const former = new Set(deleted.map(({ id }) => id));
  const listed = [...tenants, ...deleted];
  const choices = [...listed, ...(wanted.tenant && !listed.some(({ id }) => id === wanted.tenant) ? [{ id: wanted.tenant, name: wanted.tenant }] : [])]
    .map(({ id, name }) => [id, `${name === id ? id : `${name} (${id})`}${former.has(id) ? ", deleted" : ""}`]);

  function search(event) {
    const { tenant, ...others } = Object.fromEntries(new FormData(event.currentTarget));
    state.pages = 1;
    at.replaceAddress(`#/${path("documents", tenant)}?${new URLSearchParams(others)}`);
  }

  return h("section", null, h("h1", null, "Documents"),
    h("form", { class: "filter", role: "search", onsubmit: (event) => event.preventDefault(), oninput: search },
      field("Part of the name", { name: "text", value: wanted.text, type: "search", spellcheck: "false", autocapitalize: "off" }),
      field("Tenant", { name: "tenant", value: wanted.tenant }, [["", "All tenants"], ...choices]),
      field("Kind", { name: "kind", value: at.query.get("kind") }, [["", "Both kinds"], ["documents", "Service documents"], ["local-first", "Local-first documents"]])),
    h("p", { class: "note", role: "status" }, found.length > 0 && `${count(found.length, "document")}${more ? ", and maybe more" : ""}`),
    table("Documents", [
      { title: "Document", cell: ({ kind, tenant, id }) => h("a", { href: `#/${path(kind, tenant, id)}` }, id) },
      { title: "Tenant", cell: ({ tenant }) => [h("code", null, tenant), !names.has(tenant) && (former.has(tenant) ? " (deleted)" : " (not in use)")] },
      { title: "Kind", cell: ({ kind }) => KINDS[kind] },
      { title: "Sequence number", cell: ({ sequenceNumber }) => (sequenceNumber === undefined ? "–" : number(sequenceNumber)) },
      { title: "Clients", cell: ({ clients }) => number(clients) },
      { title: "Created", cell: ({ created }) => (created === undefined ? "–" : date(created)) },
    ], found, more ? "No document matches so far." : "No document matches.", ({ kind, tenant, id }) => path(kind, tenant, id)),
    more && h("p", { class: "actions" }, button("Show more", () => {
      state.pages = (state.pages ?? 1) + 1;
      at.refresh();
    })));
}
