/* The latest operations of a document, and its editing periods with their changes, newest first. */
import { get } from "./api.js";
import { actionButton, button, count, dateText, folded, h, number, table, time, valueText } from "./dom.js";

const PAGE = 100;
const KEPT = 1000;
const LIVE_MILLIS = 1000;
const ROWS = 200;
const MAX_VALUE = 1000;
const TYPES = { join: "joined", leave: "left", noop: "caught up", summarize: "proposed a summary", summaryAck: "summary accepted", summaryNack: "summary rejected", noClient: "the last client left", propose: "proposed a value" };

const fullText = (value) => valueText(value) ?? "";

const short = (value) => {
  const text = fullText(value);
  return text.length > 60 ? `${text.slice(0, 60)}…` : text;
};

/* The delta of a replicated data type repeats the edit. */
function edit({ type, key, value, path, incrementAmount, amount = incrementAmount, delta, ...others }, textOf) {
  const place = path && path !== "/" ? `${path.replace(/^\//, "")}/` : "";
  const written = value?.type === "Plain" ? value.value : value ?? delta?.entries?.[key]?.value?.value;
  if (type === "set" && key !== undefined) return `set ${place}${key} = ${textOf(written)}`;
  if (type === "delete") return `delete ${place}${key}`;
  if (amount !== undefined) return `add ${amount}${key === undefined ? "" : ` to ${key}`}`;
  const members = { type, key, value, ...others };
  return typeof type === "string" && Object.values(members).filter((member) => member !== undefined).length === 1 ? type : textOf(members);
}

/* Returns the parts of the contents of an operation, which can be a batch: an edit with the path of its object, or a text. */
function edits(contents) {
  if (contents?.type === "groupedBatch" && Array.isArray(contents.contents)) return contents.contents.flatMap((each) => edits(each?.contents));
  if (contents?.type !== "component") return [{ text: contents?.type ?? "unknown" }];
  const { address, contents: inner } = contents.contents ?? {};
  return [inner?.type === "op" ? { path: `/${address}/${inner.content?.address}`, contents: inner.content?.contents ?? {} } : { text: `${inner?.type} ${address}` }];
}

const describe = ({ type, contents }, names) => type !== "op" ? TYPES[type] ?? type : contents === undefined ? "large operation"
  : edits(contents).map((part) => part.text ?? `${names.get(part.path) ?? part.path}: ${edit(part.contents, short)}`).join("; ");

/* Returns the names of a document's objects by path. */
const objectNames = (at, address) => at.recent("names", 60, async () =>
  new Map((await get(`${address}/contents`, at.signal)).objects.map(({ path, name }) => [path, name])));

/* Adds the first operations between two sequence numbers to those that are known, and returns the last one's, or null. */
async function readOperations(known, address, after, before, signal, whole = false) {
  const { operations } = await get(`${address}/operations?after=${after}&before=${before}&whole=${whole}`, signal);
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
  const { selected } = log;
  if (selected?.type === "op" && selected.contents === undefined) {
    const whole = new Map();
    await readOperations(whole, address, selected.sequenceNumber - 1, selected.sequenceNumber + 1, at.signal, true);
    selected.contents = whole.get(selected.sequenceNumber)?.contents;
  }

  function line(operation) {
    const { sequenceNumber, user, client, type, time: then, length } = operation;
    return h("li", { key: sequenceNumber, class: type === "op" ? null : "aside", "data-sequence-number": sequenceNumber, title: `${number(length)} characters` },
      h("button", {
        type: "button", "aria-pressed": String(log.selected?.sequenceNumber === sequenceNumber), onclick: () => {
          log.selected = { ...operation };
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

/* The pieces of a text, and descriptions, need no quotation marks. */
function valueIn(tag, value, literal) {
  if (value === undefined) return h("span", { class: "note" }, "–");
  const text = literal && typeof value === "string" ? value : valueText(value);
  return h(tag, null, text.slice(0, MAX_VALUE), text.length > MAX_VALUE && folded(text.slice(MAX_VALUE)));
}

const CHANGE_COLUMNS = [
  { title: "Value", cell: ({ part, path, position }) => [part || "(no part)", h("code", null, `${path.join("/")}${position === undefined ? "" : ` at ${position}`}`)] },
  { title: "Change", cell: ({ kind, user, time: then }) => [kind === "other" ? "edit" : kind, h("small", null, `${userName(user)} · ${time(then)}`)] },
  { title: "Before", cell: ({ before, position }) => valueIn("del", before, position !== undefined) },
  { title: "After", cell: ({ after, operation, position }) => valueIn("ins", operation ?? after, Boolean(operation) || position !== undefined) },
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

function groupBy(items, keyOf) {
  const groups = new Map();
  for (const item of items) {
    const key = keyOf(item);
    if (groups.has(key)) groups.get(key).push(item);
    else groups.set(key, [item]);
  }
  return groups;
}

/* The history has no values for some data types, such as counters. It has one change for each of their operations instead. */
const isUndescribed = ({ kind, structure, listsContent, after }) => kind === "other" && structure !== undefined && !listsContent && after === undefined;

/* Returns the changes of an edit. Those without values learn their place among the changes of their object. */
function numbered({ changes, ...edited }) {
  const all = changes.map((change) => ({ ...change, ...edited }));
  for (const same of groupBy(all.filter(isUndescribed), ({ structure, part, path }) => JSON.stringify([structure, part, path])).values()) {
    same.forEach((change, index) => Object.assign(change, { index, total: same.length }));
  }
  return all;
}

/* Describes those changes by their own operations. It says nothing if it cannot tell which these are. */
async function addOperations(at, address, rows) {
  const known = new Map();
  const wanted = rows.filter(({ index, operation }) => index !== undefined && operation === undefined);
  for (const [sequenceNumber, ofEdit] of groupBy(wanted, (row) => row.sequenceNumber)) {
    if (!known.has(sequenceNumber)) await readOperations(known, address, sequenceNumber - 1, wanted.at(-1).sequenceNumber + 1, at.signal, true);
    const byObject = groupBy(edits(known.get(sequenceNumber)?.contents), ({ path }) => path);
    for (const row of ofEdit) {
      const own = byObject.get(row.structure);
      row.operation = own?.length === row.total ? edit(own[row.index].contents, fullText) : null;
    }
  }
}

/* Shows the changes of a period, which grows while users edit. */
async function changesOf(at, address, period) {
  const changes = await at.cached("changes", periodKey(period), () => ({ rows: [], read: period.from, shown: ROWS }));
  while (changes.read < period.sequenceNumber && changes.rows.length <= changes.shown) {
    const page = await get(`${address}/history/changes?from=${changes.read}&to=${period.sequenceNumber}`, at.signal);
    for (const change of page.edits.flatMap(numbered)) addChange(changes.rows, change);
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
