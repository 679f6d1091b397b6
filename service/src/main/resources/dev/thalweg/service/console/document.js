/* One document: its contents and operations while clients edit it, its history, summaries and clients. */
import { get, path } from "./api.js";
import { clientTable } from "./clients.js";
import { difference, differenceTable, liveContents } from "./contents.js";
import { documentAddress, documentHead } from "./documents.js";
import { count, dateText, field, form, h } from "./dom.js";
import { historyTab, operationsTab } from "./operations.js";
import { accessSection } from "./tenants.js";

const MAX_SUMMARIES = 200;

/* Each receives the address of the document's routes, and its details. */
const TABS = {
  contents: { title: "Contents", show: (at, address) => liveContents(at, `${address}/contents`) },
  history: { title: "History", show: historyTab },
  operations: { title: "Operations", show: operationsTab },
  summaries: { title: "Summaries", show: summariesTab },
  clients: { title: "Clients", show: (at, address, details) => clientTable(details, false) },
  access: { title: "Access", show: (at) => accessSection(at, at.path[1], at.path[2]) },
};

/* A comparison reads both states in full, so it is repeated only on request. */
async function summariesTab(at, address) {
  const { summaries } = await at.recent("summaries", 10, () => get(`${address}/summaries`, at.signal));
  const states = [["now", "Current state"], ...summaries.map(({ id, sequenceNumber, time }) =>
    [id, sequenceNumber === 0 ? `New document, ${dateText(time)}` : `#${sequenceNumber}, ${dateText(time)}`])];
  const { state } = at;

  async function compare({ from, to }, signal) {
    const read = (id) => get(`${address}/${id === "now" ? "contents" : path("summaries", id)}?whole=true`, signal);
    const [before, after] = [await read(from), await read(to)];
    state.compared = { from, to, result: difference(before, after) };
  }

  if (!state.compared) await compare({ from: (states[2] ?? states.at(-1))[0], to: states[summaries.length > 1 ? 1 : 0][0] }, at.signal);
  const { from, to, result } = state.compared;
  return h("div", null, h("p", { class: "lead" }, `${summaries.length < MAX_SUMMARIES ? "This document has" : "These are the latest"} ${count(summaries.length, "summary", "summaries")}. Compare any two states.`),
    form([field("From", { name: "from", value: from }, states), field("To", { name: "to", value: to }, states)], "Compare", (values) => compare(values), { class: "filter" }),
    h("div", { "aria-live": "polite" }, differenceTable(at, result)));
}

export async function documentView(at) {
  const [, tenant, id, chosen] = at.path;
  const tab = Object.hasOwn(TABS, chosen) ? chosen : "contents";
  const address = `console/${path("documents", tenant, id)}`;
  at.title = id;
  const details = await get(address, at.signal);
  // A local-first document can have the same id.
  details.clients = details.clients.filter(({ localFirst }) => !localFirst);
  return h("section", null, documentHead(tenant, id, address, "Clients that have it open are disconnected."),
    h("p", { class: "note facts" }, `sequence number ${details.sequenceNumber} · ${count(details.clients.length, "client")} connected · created ${dateText(details.created)}`),
    h("nav", { class: "tabs", "aria-label": "Views of the document" }, Object.entries(TABS).map(([name, { title }]) =>
      h("a", { href: documentAddress(tenant, id, name), "aria-current": name === tab ? "page" : null }, title))),
    await TABS[tab].show(at, address, details));
}
