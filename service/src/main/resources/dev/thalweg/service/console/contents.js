/* The contents of a document as rows of a path and a value, and the difference between two states. */
import { get } from "./api.js";
import { button, commonEnds, count, folded, h, number, valueText } from "./dom.js";

/* How many values, and rows and columns of a matrix, are shown at first and added on request. */
const PAGE = { values: 500, rows: 100, columns: 50 };
const LIVE_MILLIS = 1000;
const MARK_MILLIS = 2500;
/* The characters of a changed value that are shown, and those around the change. */
const MAX_CHANGE = 2000;
const CONTEXT = 80;

const lastPart = ({ type }) => type.slice(type.lastIndexOf("/") + 1);
const kind = (object) => ({ mergeTree: "string", sharedmatrix: "matrix", "or-map-tally": "counter map" })[lastPart(object)] ?? lastPart(object);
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

const isMatrix = (object) => object.known && kind(object) === "matrix" && object.value !== undefined;

/* A matrix is stored as its size, and a list of the cells that have a value. */
const matrixRows = ({ rowCount, colCount, cells }) => [[["rows"], rowCount], [["columns"], colCount],
  ...cells.map(([row, column, value]) => [[`row ${row}`, `column ${column}`], value])];

function rowsOf(object) {
  if (object.start !== undefined) return isText(object) ? [[[], object.start]] : [];
  return isMatrix(object) ? matrixRows(object.value) : [...leaves(object.value, [], object.known && kind(object) === "directory")];
}

const textOf = (value, ofText) => (ofText && typeof value === "string" ? value : value?.type === "__fluid_handle__" ? `→ ${value.url}` : valueText(value));

const label = (path) => path.length === 0 ? "value" : path.flatMap((name, index) => [index > 0 && h("i", null, " / "), name]);

/** Shows the contents of a document at an address, and marks their changes. */
export async function liveContents(at, address) {
  at.interval = LIVE_MILLIS;
  const { state } = at;
  const whole = state.whole ?? false;
  const known = state.contents?.whole === whole ? state.contents.sequenceNumber : -1;
  const { sequenceNumber, objects, problem } = await get(`${address}?known=${known}&whole=${whole}`, at.signal);
  if (objects) state.contents = { sequenceNumber, whole, problem, ...withRows(objects, known < 0 ? null : state.contents.shown) };
  const { contents } = state;
  return h("div", { class: "objects" }, contents.problem && h("p", { class: "error" }, contents.problem),
    contents.objects.length > 0 ? contents.objects.map((object) => objectPanel(at, object)) : h("p", { class: "empty" }, "The document has no objects."));
}

/*
 * Returns objects with their rows, each with the time of its last change, and those rows by key.
 *
 * @param before those rows of the last state, if there was one
 */
function withRows(objects, before) {
  const shown = new Map();
  return {
    shown,
    objects: objects.map((object) => ({
      ...object,
      rows: rowsOf(object).map(([path, value]) => {
        const key = JSON.stringify([object.path, path]);
        const text = textOf(value, isText(object));
        const old = before?.get(key);
        shown.set(key, old?.text === text ? old : { key, path, text, changed: before ? Date.now() : 0 });
        return shown.get(key);
      }),
    })),
  };
}

/*
 * Returns the items that are shown so far, and a button for the next ones if there are any.
 *
 * @param limits remembers how many are shown, by noun
 * @param noun one of PAGE
 */
function page(at, limits, noun, items) {
  const limit = limits[noun] ?? PAGE[noun];
  return [items.slice(0, limit), items.length > limit && h("p", { key: noun, class: "actions remark" }, button(`More ${noun}`, () => {
    limits[noun] = limit + PAGE[noun];
    at.refresh();
  }), h("span", { class: "note" }, `${number(items.length - limit)} more`))];
}

const mark = (row) => (row && Date.now() - row.changed < MARK_MILLIS ? "changed" : null);

/* A large matrix can be almost empty, so it has only the rows and columns with values. */
function matrixTable(at, limits, { name, path, value: { rowCount, colCount, cells } }) {
  const indices = (noun, size, place) => (size <= PAGE[noun] ? [...Array(size).keys()] : [...new Set(cells.map((cell) => cell[place]))].sort((one, other) => one - other));
  const [allRows, allColumns] = [indices("rows", rowCount, 0), indices("columns", colCount, 1)];
  const [[rows, moreRows], [columns, moreColumns]] = [page(at, limits, "rows", allRows), page(at, limits, "columns", allColumns)];
  const cell = (row, column) => {
    const found = at.state.contents.shown.get(JSON.stringify([path, [`row ${row}`, `column ${column}`]]));
    return h("td", { key: column, class: mark(found) }, found?.text);
  };
  return [h("p", { class: "note remark" }, `${count(rowCount, "row")} and ${count(colCount, "column")}.`,
    (allRows.length < rowCount || allColumns.length < colCount) && " Empty ones are left out."),
  rows.length > 0 && columns.length > 0 && h("div", { class: "cells", tabindex: "0", role: "region", "aria-label": `Cells of ${name}` }, h("table", null,
    h("thead", null, h("tr", null, h("td"), columns.map((column) => h("th", { key: column, scope: "col" }, column)))),
    h("tbody", null, rows.map((row) => h("tr", { key: row }, h("th", { scope: "row" }, row), columns.map((column) => cell(row, column))))))),
  moreRows, moreColumns];
}

/* Shows the formatting and the intervals of a string, if it has any. */
function formatting({ state }) {
  const formatted = state && (state.segments.some((segment) => typeof segment !== "string") || Object.keys(state.intervals).length > 0);
  return formatted && h("details", { class: "remark" }, h("summary", { class: "note" }, "Formatting, markers and intervals"),
    h("pre", { class: "code", tabindex: "0" }, JSON.stringify(state, null, 2)));
}

function valueList(at, limits, object) {
  const [rows, more] = page(at, limits, "values", object.rows);
  if (rows.length === 0 || (isText(object) && rows[0].text === "")) return object.start === undefined && h("p", { class: "empty" }, "Empty");
  const text = isText(object);
  const single = !text && rows.length === 1 && rows[0].path.length === 0 && object.known && rows[0].text.length < 20;
  const line = (row) => h("div", { key: row.key, class: text ? null : mark(row), "data-key": row.path.join("/") },
    h("dt", null, label(row.path)), h("dd", { tabindex: text || row.text.length > 200 ? "0" : null }, row.text));
  return [h("dl", { class: single ? "single" : null }, rows.map(line)), more];
}

function objectPanel(at, object) {
  const limits = (at.state[`limits of ${object.path}`] ??= {});
  return h("article", { key: object.path, class: `object${isText(object) ? " text" : isMatrix(object) ? " matrix" : ""}`, "data-object": object.name },
    h("header", null, h("h2", null, object.name), h("span", { class: "note" }, kind(object))),
    object.known ? null : h("p", { class: "note remark" }, "Thalweg does not know this type. These are the files of its last summary."),
    (isMatrix(object) ? matrixTable : valueList)(at, limits, object),
    isText(object) && formatting(object),
    object.start !== undefined && h("p", { class: "actions remark" }, button("Show all", () => {
      at.state.whole = true;
      at.refresh();
    }), h("span", { class: "note" }, `It has ${number(object.length)} characters.`)));
}

/* The order of the members of an object is no part of a state. */
const canonical = (value) => JSON.stringify(value, (name, part) => (part === null || typeof part !== "object" || Array.isArray(part) ? part
  : Object.fromEntries(Object.entries(part).sort(([one], [other]) => (one < other ? -1 : 1)))));

/* Returns the differences of one object, which may be missing in either state. */
function objectChanges(from, to) {
  const { name } = to ?? from;
  const [before, after] = [from, to].map((object) => new Map((object ? rowsOf(object) : []).map(([path, value]) => [JSON.stringify(path), value])));
  const changes = [...new Set([...before.keys(), ...after.keys()])].filter((key) => canonical(before.get(key)) !== canonical(after.get(key)))
    .map((key) => ({ name, ofText: isText(to ?? from), path: JSON.parse(key), old: before.get(key), now: after.get(key) }));
  // An empty list or object that has got members was not removed.
  const parents = new Set(changes.flatMap(({ path }) => path.map((part, index) => JSON.stringify(path.slice(0, index)))));
  const shown = changes.filter(({ path, old, now }) => !(typeof (old ?? now) === "object" && parents.has(JSON.stringify(path))));
  if (shown.length > 0) return shown;
  const [old, now] = [from, to].map((object) => object && canonical(object.state ?? object.value));
  return old === now ? [] : [{ name, ofText: true, path: [from && to ? "formatting or structure" : "empty"], old, now }];
}

/* Shows two values as removed and inserted. Of long ones, only the part that differs is marked, with some text around it. */
function excerpts(old, now, ofText) {
  const texts = [old, now].map((value) => (value === undefined ? "" : textOf(value, ofText)));
  const [start, end] = texts.some((text) => text.length > 2 * CONTEXT) ? commonEnds(...texts) : [0, 0];
  return texts.map((text, index) => {
    const part = text.slice(start, text.length - end);
    const cut = part.length - MAX_CHANGE;
    return [start > CONTEXT && "…", text.slice(Math.max(0, start - CONTEXT), start),
      part !== "" && h(index === 0 ? "del" : "ins", null, cut > 0 ? [part.slice(0, MAX_CHANGE / 2), folded(part.slice(MAX_CHANGE / 2, -MAX_CHANGE / 2)), part.slice(-MAX_CHANGE / 2)] : part),
      text.slice(text.length - end, text.length - end + CONTEXT), end > CONTEXT && "…"];
  });
}

function changeRow({ name, ofText, path, old, now }) {
  const [before, after] = excerpts(old, now, ofText);
  return h("tr", { "data-change": old === undefined ? "added" : now === undefined ? "removed" : "changed" },
    h("th", { scope: "row" }, name, path.length > 0 && h("code", null, label(path))),
    h("td", { "data-label": "Before" }, old === undefined ? h("span", { class: "note" }, "–") : before),
    h("td", { "data-label": "After" }, now === undefined ? h("span", { class: "note" }, "removed") : after));
}

/** Returns the values that differ between two states, for `differenceTable`. */
export function difference(from, to) {
  const [before, after] = [from, to].map(({ objects }) => new Map(objects.map((object) => [object.path, object])));
  const changes = [...new Set([...before.keys(), ...after.keys()])].flatMap((path) => objectChanges(before.get(path), after.get(path)));
  // The files of an unknown type lack the operations since the summary.
  const partial = new Set([...from.objects, ...to.objects].filter(({ known, start }) => !known || start !== undefined).map(({ name }) => name));
  return { changes, partial, range: `From #${from.sequenceNumber} to #${to.sequenceNumber}: `, limits: {} };
}

/** Shows them. */
export function differenceTable(at, { changes, partial, range, limits }) {
  const [shown, more] = page(at, limits, "values", changes);
  const outcome = changes.length > 0 ? `${number(changes.length)} ${changes.length === 1 ? "value differs" : "values differ"}.`
    : partial.size > 0 ? "No difference was found." : "Both states are equal.";
  return h("div", null, h("p", { class: "note" }, range, h("span", null, outcome),
    partial.size > 0 && ` These objects cannot be compared in full: ${[...partial].join(", ")}.`),
  changes.length > 0 && h("table", { class: "ledger difference", "aria-label": "Differences" },
    h("thead", null, h("tr", null, ["Value", "Before", "After"].map((title) => h("th", { scope: "col" }, title)))),
    h("tbody", null, shown.map(changeRow))), more);
}
