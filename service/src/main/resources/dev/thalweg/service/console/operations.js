/* The latest operations of a document, and its editing periods with their changes, newest first. */
import { get } from "./api.js";
import { actionButton, button, count, dateText, h, number, table, time } from "./dom.js";

const PAGE = 100;
const KEPT = 1000;
const LIVE_MILLIS = 1000;
const ROWS = 200;
const MAX_VALUE = 1000;
const TYPES = { join: "joined", leave: "left", noop: "caught up", summarize: "proposed a summary", summaryAck: "summary accepted", summaryNack: "summary rejected", noClient: "the last client left", propose: "proposed a value" };

const short = (value) => {
  const text = typeof value === "string" ? value : JSON.stringify(value) ?? "";
  return text.length > 60 ? `${text.slice(0, 60)}…` : text;
};

/* The delta of a replicated data type repeats the edit. */
function edit({ type, key, value, path, incrementAmount, amount = incrementAmount, delta, ...others }) {
  const place = path && path !== "/" ? `${path.replace(/^\//, "")}/` : "";
  const written = value?.type === "Plain" ? value.value : value ?? delta?.entries?.[key]?.value?.value;
  if (type === "set" && key !== undefined) return `set ${place}${key} = ${short(written)}`;
  if (type === "delete") return `delete ${place}${key}`;
  if (amount !== undefined) return `add ${amount}${key === undefined ? "" : ` to ${key}`}`;
  const members = { type, key, value, ...others };
  return typeof type === "string" && Object.values(members).filter((member) => member !== undefined).length === 1 ? type : short(members);
}

/* Returns the edits in the contents of an operation, which can be a batch. */
function edits(contents, names) {
  if (contents?.type === "groupedBatch" && Array.isArray(contents.contents)) return contents.contents.flatMap((each) => edits(each?.contents, names));
  if (contents?.type !== "component") return [contents?.type ?? "unknown"];
  const { address, contents: inner } = contents.contents ?? {};
  if (inner?.type !== "op") return [`${inner?.type} ${address}`];
  const path = `/${address}/${inner.content?.address}`;
  return [`${names.get(path) ?? path}: ${edit(inner.content?.contents ?? {})}`];
}

const describe = ({ type, contents }, names) => type !== "op" ? TYPES[type] ?? type
  : contents === undefined ? "large operation" : edits(contents, names).join("; ");

/* Returns the names of a document's objects by path. */
const objectNames = (at, address) => at.recent("names", 60, async () =>
  new Map((await get(`${address}/contents`, at.signal)).objects.map(({ path, name }) => [path, name])));

/* Adds the first operations between two sequence numbers to those that are known, and returns the last one's, or null. */
async function readOperations(known, address, after, before, signal) {
  const { operations } = await get(`${address}/operations?after=${after}&before=${before}`, signal);
  for (const operation of operations) known.set(operation.sequenceNumber, operation);
  return operations.at(-1)?.sequenceNumber ?? null;
}

export async function operationsTab(at, address, { created, sequenceNumber: head }) {
  at.interval = LIVE_MILLIS;
  const names = await objectNames(at, address);
  const log = await at.cached("operations", created, () => ({ known: new Map(), read: head - PAGE, kept: KEPT, deleted: 0, selected: null }));
  log.read = Math.max(0, head - KEPT, Math.min(log.read, head));
  while (log.read < head) log.read = await readOperations(log.known, address, log.read, head + 1, at.signal) ?? head;
  const operations = [...log.known.values()].filter(({ sequenceNumber }) => sequenceNumber <= head).sort((one, other) => other.sequenceNumber - one.sequenceNumber);
  for (const { sequenceNumber } of operations.splice(log.kept)) log.known.delete(sequenceNumber);

  function line(operation) {
    const { sequenceNumber, user, client, type, time: then, length } = operation;
    return h("li", { key: sequenceNumber, class: type === "op" ? null : "aside", "data-sequence-number": sequenceNumber, title: `${number(length)} characters` },
      h("button", {
        type: "button", "aria-pressed": String(log.selected?.sequenceNumber === sequenceNumber), onclick: () => {
          log.selected = operation;
          at.refresh();
        },
      }, h("b", null, `#${String(sequenceNumber).padStart(2, "0")}`), h("span", null, describe(operation, names)),
      h("small", null, `${user || client?.slice(0, 8) || "service"} · ${time(then)}`)));
  }

  /* Stands for the operations between two sequence numbers. */
  function gap(after, before) {
    if (before - after <= 1) return null;
    const missing = count(before - after - 1, "earlier operation");
    return h("li", { key: `after ${after}`, class: "gap" }, before <= log.deleted ? `The service has deleted ${missing}.`
      : [`Not shown: ${missing}`, actionButton("Show more", async () => {
        log.kept += PAGE;
        if (await readOperations(log.known, address, Math.max(after, before - PAGE - 1), before) === null) log.deleted = before;
      })]);
  }

  return h("div", { class: "operations" },
    h("ol", { class: "log", "aria-label": "Operations, newest first" }, gap(operations[0]?.sequenceNumber ?? 0, head + 1),
      operations.map((operation, index) => [line(operation), gap(operations[index + 1]?.sequenceNumber ?? 0, operation.sequenceNumber)])),
    h("pre", { class: "code", tabindex: "0", "aria-label": "Selected operation" }, log.selected ? JSON.stringify(log.selected, null, 2) : "Select an operation to see its JSON."));
}

const userName = ({ id, name }) => name || id || "unknown";

function valueIn(tag, value) {
  if (value === undefined) return h("span", { class: "note" }, "–");
  const text = typeof value === "string" ? value : JSON.stringify(value);
  return h(tag, null, text.length > MAX_VALUE ? `${text.slice(0, MAX_VALUE)}… (${number(text.length)} characters)` : text);
}

const CHANGE_COLUMNS = [
  { title: "Value", cell: ({ part, path, position }) => [part || "(no part)", h("code", null, `${path.join("/")}${position === undefined ? "" : ` at ${position}`}`)] },
  { title: "Change", cell: ({ kind, user, time: then }) => [kind === "other" ? "edit" : kind, h("small", null, `${userName(user)} · ${time(then)}`)] },
  { title: "Before", cell: ({ before }) => valueIn("del", before) },
  { title: "After", cell: ({ after, operation }) => valueIn("ins", operation ?? after) },
];

/* Returns the text of a piece of a string that has no formatting, and any other value as it is. */
const plain = (value) => typeof value?.text === "string" && JSON.stringify({ ...value, text: "" }) === '{"text":"","properties":{}}' ? value.text : value;

/* Adds a change to rows. Text that a user has typed in one go becomes one row. */
function addChange(rows, stored) {
  const change = stored.position === undefined ? stored : { ...stored, before: plain(stored.before), after: plain(stored.after) };
  const last = rows.at(-1);
  const typed = (row) => row?.kind === "insert" && typeof row.after === "string" && JSON.stringify([row.user, row.part, row.path]);
  if (typed(change) && typed(change) === typed(last) && change.position === last.position + last.after.length) last.after += change.after;
  else rows.push(change);
}

/* The history has no values for some data types, such as counters. Their operations tell what has happened. */
async function addOperations(at, address, rows) {
  const known = new Map();
  for (const row of rows.filter(({ kind, operation }) => kind === "other" && operation === undefined)) {
    const names = await objectNames(at, address);
    if (!known.has(row.sequenceNumber)) await readOperations(known, address, row.sequenceNumber - 1, row.sequenceNumber + PAGE, at.signal);
    const operation = known.get(row.sequenceNumber);
    row.operation = operation ? describe(operation, names) : "unknown";
  }
}

/* Shows the changes of a period, which grows while users edit. */
async function changesOf(at, address, period) {
  const changes = await at.cached("changes", periodKey(period), () => ({ rows: [], read: period.from, shown: ROWS }));
  while (changes.read < period.sequenceNumber && changes.rows.length <= changes.shown) {
    const page = await get(`${address}/history/changes?from=${changes.read}&to=${period.sequenceNumber}`, at.signal);
    for (const { changes: all, ...edited } of page.edits) all.forEach((change) => addChange(changes.rows, { ...change, ...edited }));
    changes.read = page.next ?? period.sequenceNumber;
  }
  const rows = changes.rows.slice(0, changes.shown);
  await addOperations(at, address, rows);
  const columns = CHANGE_COLUMNS.filter(({ title }) => title !== "Before" || rows.some(({ before }) => before !== undefined));
  return h("div", { key: periodKey(period), class: "difference" }, table("Changes", columns, rows, "No changes are stored for this entry."),
    changes.rows.length > rows.length && h("p", { class: "actions" }, button("More changes", () => {
      changes.shown += ROWS;
      at.refresh();
    })));
}

/* The latest period keeps its key while it grows. */
const periodKey = ({ from, sequenceNumber }) => (from < sequenceNumber ? `after ${from}` : `at ${from}`);

export async function historyTab(at, address, { sequenceNumber: head }) {
  const { state } = at;
  const known = await at.recent("periods", 15, () => new Map());
  const periods = [];
  let page;
  do {
    const before = page?.next;
    const key = before ?? `latest at ${head}`;
    if (!known.has(key)) known.set(key, await get(`${address}/history${before === undefined ? "" : `?before=${before}`}`, at.signal));
    page = known.get(key);
    periods.push(...page.periods);
  } while (page.next > state.shownFrom);
  // What was shown stays when the latest page moves on.
  state.shownFrom = page.next ?? -1;
  const selected = periods.find((period) => periodKey(period) === state.period);

  function line(period) {
    const { sequenceNumber, users, versions, restore, time: then } = period;
    return h("li", { key: periodKey(period), "data-sequence-number": sequenceNumber }, h("button", {
      type: "button", "aria-pressed": String(period === selected), onclick: () => {
        state.period = periodKey(period);
        at.refresh();
      },
    }, h("b", null, `#${sequenceNumber}`),
    h("span", null, versions.map(({ name, user }) => h("strong", { title: `Saved by ${userName(user)}` }, name)),
      `${restore ? "restored by " : sequenceNumber === 0 && users.length > 0 ? "created by " : ""}${users.map(userName).join(", ")}`), h("small", null, dateText(then))));
  }

  const end = page.next !== undefined ? h("p", { class: "actions" }, button("Earlier periods", () => {
    state.shownFrom = page.next - 1;
    at.refresh();
  })) : page.oldest > 0 ? h("p", { class: "note" }, `Retention has deleted the edits up to #${page.oldest}.`)
    : periods.length === 0 && h("p", { class: "note" }, "The document has not been edited.");
  // The list remains if the changes of one period cannot be read.
  const details = selected ? await changesOf(at, address, selected).catch((error) => {
    if (!(error.status > 401)) throw error;
    return h("p", { class: "error", role: "alert" }, error.message);
  }) : h("p", { class: "empty" }, "Select a period to see its changes.");
  return h("div", { class: "operations history" },
    h("div", null, h("ol", { class: "log", "aria-label": "Editing periods, newest first" }, periods.map(line)), end), h("div", null, details));
}
