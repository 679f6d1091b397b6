/* The contents of a document as rows of a path and a value, and the difference between two states. */
import { get } from "./api.js";
import { commonEnds, h, number } from "./dom.js";

const MAX_ROWS = 500;
const LIVE_MILLIS = 1000;
const MARK_MILLIS = 2500;
/* The characters of a changed value that are shown, and those around the change. */
const MAX_CHANGE = 2000;
const CONTEXT = 80;

const lastPart = ({ type }) => type.slice(type.lastIndexOf("/") + 1);
const kind = (object) => ({ mergeTree: "string", "or-map-tally": "counter map" })[lastPart(object)] ?? lastPart(object);
const isText = (object) => kind(object) === "text" || kind(object) === "string";

/* Yields each value with its path. Directories are stored with their keys and subdirectories apart. */
function* leaves(value, path, directory) {
  if (directory) {
    if (Object.keys(value.storage).length > 0) yield* leaves(value.storage, path);
    for (const [name, folder] of Object.entries(value.subdirectories)) yield* leaves(folder, [...path, name], true);
  } else if (value?.type === "__fluid_handle__") {
    yield [path, `→ ${value.url}`];
  } else if (value !== null && typeof value === "object" && Object.keys(value).length > 0) {
    for (const [name, part] of Object.entries(value)) yield* leaves(part, [...path, name]);
  } else if (path.length > 0 || typeof value !== "object") {
    yield [path, value];
  }
}

const rowsOf = (object) => object.start !== undefined ? [[[], object.start]]
  : [...leaves(object.value, [], object.known && kind(object) === "directory")];

const textOf = (value) => (typeof value === "string" ? value : JSON.stringify(value));

const label = (path) => path.length === 0 ? "value" : path.flatMap((name, index) => [index > 0 && h("i", null, " / "), name]);

/** Shows the contents of a document at an address, and marks their changes. */
export async function liveContents(at, address) {
  at.interval = LIVE_MILLIS;
  const { state } = at;
  const { sequenceNumber, objects, problem } = await get(`${address}?known=${state.contents?.sequenceNumber ?? -1}`, at.signal);
  if (objects) state.contents = { sequenceNumber, problem, ...withRows(objects, state.contents?.shown) };
  const { contents } = state;
  return h("div", { class: "objects" }, contents.problem && h("p", { class: "error" }, contents.problem),
    contents.objects.length > 0 ? contents.objects.map(objectPanel) : h("p", { class: "empty" }, "The document has no objects."));
}

/*
 * Returns objects with their first rows, each with the time of its last change, and those rows by key.
 *
 * @param before those rows of the last state, if there was one
 */
function withRows(objects, before) {
  const shown = new Map();
  return {
    shown,
    objects: objects.map((object) => {
      const all = rowsOf(object);
      const rows = all.slice(0, MAX_ROWS).map(([path, value]) => {
        const key = JSON.stringify([object.path, path]);
        const text = textOf(value);
        const old = before?.get(key);
        shown.set(key, old?.text === text ? old : { key, path, text, changed: before ? Date.now() : 0 });
        return shown.get(key);
      });
      return { ...object, rows, omitted: all.length - rows.length };
    }),
  };
}

/* Shows the formatting and the intervals of a string, if it has any. */
function formatting({ state }) {
  const formatted = state && (state.segments.some((segment) => typeof segment !== "string") || Object.keys(state.intervals).length > 0);
  return formatted && h("details", { class: "remark" }, h("summary", { class: "note" }, "Formatting, markers and intervals"),
    h("pre", { class: "code", tabindex: "0" }, JSON.stringify(state, null, 2)));
}

function objectPanel(object) {
  const { rows, omitted } = object;
  const text = isText(object);
  const single = !text && rows.length === 1 && rows[0].path.length === 0 && object.known && rows[0].text.length < 20;
  const line = (row) => h("div", { key: row.key, class: !text && Date.now() - row.changed < MARK_MILLIS ? "changed" : null, "data-key": row.path.join("/") },
    h("dt", null, label(row.path)), h("dd", { tabindex: text || row.text.length > 200 ? "0" : null }, row.text));
  return h("article", { key: object.path, class: `object${text ? " text" : ""}`, "data-object": object.name },
    h("header", null, h("h2", null, object.name), h("span", { class: "note" }, kind(object))),
    object.known ? null : h("p", { class: "note remark" }, "Thalweg does not know this type. These are the files of its last summary."),
    rows.length === 0 || object.value === "" ? h("p", { class: "empty" }, "Empty") : h("dl", { class: single ? "single" : null }, rows.map(line)),
    text && formatting(object),
    omitted > 0 && h("p", { class: "note remark" }, `${number(omitted)} more values`),
    object.start !== undefined && h("p", { class: "note remark" }, `The beginning of ${number(object.length)} characters. Use the command 'export' for all.`));
}

/* The order of the members of an object is no part of a state. */
const canonical = (value) => JSON.stringify(value, (name, part) => (part === null || typeof part !== "object" || Array.isArray(part) ? part
  : Object.fromEntries(Object.entries(part).sort(([one], [other]) => (one < other ? -1 : 1)))));

/* Returns the differences of one object, which may be missing in either state. */
function objectChanges(from, to) {
  const { name } = to ?? from;
  const [before, after] = [from, to].map((object) => new Map((object ? rowsOf(object) : []).map(([path, value]) => [JSON.stringify(path), value])));
  const changes = [...new Set([...before.keys(), ...after.keys()])].filter((key) => canonical(before.get(key)) !== canonical(after.get(key)))
    .map((key) => ({ name, path: JSON.parse(key), old: before.get(key), now: after.get(key) }));
  // An empty list or object that has got members was not removed.
  const parents = new Set(changes.flatMap(({ path }) => path.map((part, index) => JSON.stringify(path.slice(0, index)))));
  const shown = changes.filter(({ path, old, now }) => !(typeof (old ?? now) === "object" && parents.has(JSON.stringify(path))));
  if (shown.length > 0) return shown;
  const [old, now] = [from, to].map((object) => object && canonical(object.state ?? object.value));
  return old === now ? [] : [{ name, path: [from && to ? "formatting or structure" : "empty"], old, now }];
}

/* Shows two values as removed and inserted. Of long ones, only the part that differs is marked, with some text around it. */
function excerpts(old, now) {
  const quoted = old !== undefined && now !== undefined && typeof old !== typeof now;
  const texts = [old, now].map((value) => (value === undefined ? "" : quoted ? JSON.stringify(value) : textOf(value)));
  const [start, end] = texts.some((text) => text.length > 2 * CONTEXT) ? commonEnds(...texts) : [0, 0];
  return texts.map((text, index) => {
    const part = text.slice(start, text.length - end);
    const cut = part.length - MAX_CHANGE;
    return [start > CONTEXT && "…", text.slice(Math.max(0, start - CONTEXT), start),
      part !== "" && h(index === 0 ? "del" : "ins", null, cut > 0 ? `${part.slice(0, MAX_CHANGE / 2)} [${number(cut)} more characters] ${part.slice(-MAX_CHANGE / 2)}` : part),
      text.slice(text.length - end, text.length - end + CONTEXT), end > CONTEXT && "…"];
  });
}

function changeRow({ name, path, old, now }) {
  const [before, after] = excerpts(old, now);
  return h("tr", { "data-change": old === undefined ? "added" : now === undefined ? "removed" : "changed" },
    h("th", { scope: "row" }, name, path.length > 0 && h("code", null, label(path))),
    h("td", { "data-label": "Before" }, old === undefined ? h("span", { class: "note" }, "–") : before),
    h("td", { "data-label": "After" }, now === undefined ? h("span", { class: "note" }, "removed") : after));
}

/** Returns a table of the values that differ between two states. */
export function difference(from, to) {
  const [before, after] = [from, to].map(({ objects }) => new Map(objects.map((object) => [object.path, object])));
  const changes = [...new Set([...before.keys(), ...after.keys()])].flatMap((path) => objectChanges(before.get(path), after.get(path)));
  // The files of an unknown type lack the operations since the summary.
  const partial = new Set([...from.objects, ...to.objects].filter(({ known, start }) => !known || start !== undefined).map(({ name }) => name));
  const outcome = changes.length > 0 ? `${number(changes.length)} ${changes.length === 1 ? "value differs" : "values differ"}.`
    : partial.size > 0 ? "No difference was found." : "Both states are equal.";
  return h("div", null, h("p", { class: "note" }, `From #${from.sequenceNumber} to #${to.sequenceNumber}: `, h("span", null, outcome),
    partial.size > 0 && ` These objects cannot be compared in full: ${[...partial].join(", ")}.`),
  changes.length > 0 && h("table", { class: "ledger difference", "aria-label": "Differences" },
    h("thead", null, h("tr", null, ["Value", "Before", "After"].map((title) => h("th", { scope: "col" }, title)))),
    h("tbody", null, changes.slice(0, MAX_ROWS).map(changeRow))),
  changes.length > MAX_ROWS && h("p", { class: "note" }, `${number(changes.length - MAX_ROWS)} more differences`));
}
