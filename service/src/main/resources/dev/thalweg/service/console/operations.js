/* The latest operations of a document, and its editing periods with their changes, newest first. */
import { get, poll } from "./api.js";
import { dateText, h, number, table, time } from "./dom.js";

const KEPT = 200;
const ROWS = 200;
const MAX_VALUE = 1000;
const TYPES = { join: "joined", leave: "left", noop: "caught up", summarize: "proposed a summary", summaryAck: "summary accepted", summaryNack: "summary rejected", noClient: "the last client left", propose: "proposed a value" };

const short = (value) => {
  const text = typeof value === "string" ? value : JSON.stringify(value) ?? "";
  return text.length > 60 ? `${text.slice(0, 60)}…` : text;
};

function edit({ type, key, value, path, incrementAmount, ...others }) {
  const place = path && path !== "/" ? `${path.replace(/^\//, "")}/` : "";
  if (type === "set") return `set ${place}${key} = ${short(value?.type === "Plain" ? value.value : value)}`;
  if (type === "delete") return `delete ${place}${key}`;
  if (type === "increment") return `add ${incrementAmount}`;
  return type && Object.keys(others).length === 0 ? type : short({ type, ...(key === undefined ? {} : { key }), ...others });
}

/* Returns the edits in the contents of an operation, which can be a batch. */
function edits(contents, names) {
  if (contents?.type === "groupedBatch") return contents.contents.flatMap((each) => edits(each.contents, names));
  if (contents?.type !== "component") return [contents?.type ?? "unknown"];
  const { address, contents: inner } = contents.contents;
  if (inner.type !== "op") return [`${inner.type} ${address}`];
  const path = `/${address}/${inner.content.address}`;
  return [`${names.get(path) ?? path}: ${edit(inner.content.contents ?? {})}`];
}

const describe = ({ type, contents }, names) => type !== "op" ? TYPES[type] ?? type
  : contents === undefined ? "large operation" : edits(contents, names).join("; ");

export async function operationsTab(at, address, objects) {
  const names = new Map(objects.map(({ path, name }) => [path, name]));
  const details = h("pre", { class: "code", tabindex: "0", "aria-label": "Selected operation" }, "Select an operation to see its JSON.");
  const log = h("ol", { class: "log", "aria-label": "Operations, newest first" });
  let last = null;

  function line(operation) {
    const { sequenceNumber, user, client, type, time: then, length } = operation;
    const button = h("button", {
      type: "button", "aria-pressed": "false", onclick: () => {
        for (const other of log.querySelectorAll("[aria-pressed=true]")) other.setAttribute("aria-pressed", "false");
        button.setAttribute("aria-pressed", "true");
        details.textContent = JSON.stringify(operation, null, 2);
      },
    }, h("b", null, `#${String(sequenceNumber).padStart(2, "0")}`), h("span", null, describe(operation, names)),
    h("small", null, `${user || client?.slice(0, 8) || "service"} · ${time(then)}`));
    return h("li", { class: type === "op" ? null : "aside", "data-sequence-number": sequenceNumber, title: `${number(length)} characters` }, button);
  }

  async function update() {
    const { operations } = await get(`${address}/operations${last === null ? "" : `?after=${last}`}`, at.signal);
    if (operations.length === 0) return false;
    last = operations.at(-1).sequenceNumber;
    log.prepend(...operations.reverse().map(line));
    while (log.children.length > KEPT) log.lastChild.remove();
    return true;
  }
  await poll(at.signal, 1000, update, at.report);
  return h("div", { class: "operations" }, log, details);
}

const userName = ({ id, name }) => name || id || "unknown";

function valueIn(tag, value) {
  if (value === undefined) return h("span", { class: "note" }, "–");
  const text = typeof value === "string" ? value : JSON.stringify(value);
  return h(tag, null, text.length > MAX_VALUE ? `${text.slice(0, MAX_VALUE)}… (${number(text.length)} characters)` : text);
}

const CHANGE_COLUMNS = [
  { title: "Value", cell: ({ part, path, position }) => [part || "(no part)", h("code", null, `${path.join("/")}${position === undefined ? "" : ` at ${position}`}`)] },
  { title: "Change", cell: ({ kind }) => kind },
  { title: "Before", cell: ({ before }) => valueIn("del", before) },
  { title: "After", cell: ({ after }) => valueIn("ins", after) },
  { title: "User", cell: ({ user, time: then }) => `${userName(user)} · ${time(then)}` },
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

/* Returns an element that shows the result of a function, and a button that calls it again while it says there is more. */
function paged(more, load) {
  const content = h("div");
  const error = h("p", { class: "error", role: "alert" });
  const button = h("button", { type: "button", hidden: true, onclick: next }, more);
  async function next() {
    button.disabled = true;
    error.textContent = "";
    try {
      button.hidden = !await load(content);
    } catch (failure) {
      error.textContent = failure.message;
      button.hidden = failure.status >= 400 && failure.status < 500;
    }
    button.disabled = false;
  }
  return { element: h("div", null, content, h("p", { class: "actions" }, button), error), loaded: next() };
}

function changesOf(at, address, { from, sequenceNumber }) {
  const rows = [];
  let next = from < sequenceNumber ? from : undefined;
  let shown = 0;
  return paged("More changes", async (content) => {
    if (next !== undefined && rows.length <= shown + ROWS) {
      const page = await get(`${address}/changes?from=${next}&to=${sequenceNumber}`, at.signal);
      for (const { changes, user, time: then } of page.edits) changes.forEach((change) => addChange(rows, { ...change, user, time: then }));
      next = page.next;
    }
    shown = Math.min(shown + ROWS, rows.length);
    content.className = "difference";
    content.replaceChildren(table("Changes", CHANGE_COLUMNS, rows.slice(0, shown), "No changes are stored for this entry."));
    return shown < rows.length || next !== undefined;
  }).element;
}

export async function historyTab(at, address) {
  const details = h("div", { "aria-live": "polite" }, h("p", { class: "empty" }, "Select a period to see its changes."));
  const log = h("ol", { class: "log", "aria-label": "Editing periods, newest first" });
  let before;

  function line(period) {
    const { sequenceNumber, users, versions, restore, time: then } = period;
    const button = h("button", {
      type: "button", "aria-pressed": "false", onclick: () => {
        log.querySelector("[aria-pressed=true]")?.setAttribute("aria-pressed", "false");
        button.setAttribute("aria-pressed", "true");
        details.replaceChildren(changesOf(at, address, period));
      },
    }, h("b", null, `#${sequenceNumber}`),
    h("span", null, versions.map(({ name, user }) => h("strong", { title: `Saved by ${userName(user)}` }, name)),
      `${restore ? "restored by " : sequenceNumber === 0 && users.length > 0 ? "created by " : ""}${users.map(userName).join(", ")}`), h("small", null, dateText(then)));
    return h("li", { "data-sequence-number": sequenceNumber }, button);
  }

  const periods = paged("Earlier periods", async (content) => {
    const page = await get(`${address}${before === undefined ? "" : `?before=${before}`}`, at.signal);
    log.append(...page.periods.map(line));
    before = page.next;
    const end = before !== undefined ? null : page.oldest > 0 ? `Retention has deleted the edits up to #${page.oldest}.`
      : log.children.length === 0 ? "The document has not been edited." : null;
    content.replaceChildren(log, end ? h("p", { class: "note" }, end) : "");
    return before !== undefined;
  });
  await periods.loaded;
  return h("div", { class: "operations history" }, periods.element, details);
}
