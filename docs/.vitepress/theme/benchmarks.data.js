import { readFile } from "node:fs/promises";

/*
 * The charts by name. table is the name and index of a table in the benchmarks. rows and values select rows by their label and
 * columns by their heading. A table with one row per product instead of one column has the product in the column `product`.
 */
const CHARTS = {
  "service-throughput": {
    title: "Throughput",
    unit: "operations per second",
    better: "More",
    table: ["service", 0],
    product: /^service$/,
    values: /^ops\/s$/,
  },
  "service-latency": {
    title: "Latency, 99th percentile",
    unit: "milliseconds",
    better: "Less",
    table: ["service", 0],
    product: /^service$/,
    values: /^p99 ms$/,
  },
  structures: {
    title: "Edits of data structures",
    unit: "microseconds per edit",
    better: "Less",
    table: ["structures", 0],
    values: /µs each/,
  },
  string: { title: "SharedString", unit: "milliseconds", better: "Less", table: ["string", 0], values: /, ms$/ },
  catchup: {
    title: "Loading a document",
    unit: "milliseconds",
    better: "Less",
    table: ["catchup", 0],
    product: /^client$/,
    values: /^median ms$/,
  },
  typing: {
    title: "Typing a text of 260,000 edits, storing and loading it",
    unit: "milliseconds",
    better: "Less",
    table: ["peers-typing", 0],
    rows: /, ms$/,
  },
  merging: { title: "Loading a history", unit: "milliseconds", better: "Less", table: ["peers-merging", 0] },
  listening: { title: "Receiving an edit", unit: "microseconds", better: "Less", table: ["peers-listening", 0] },
  memory: {
    title: "Memory of a document",
    unit: "bytes per character",
    better: "Less",
    table: ["peers-memory", 0],
    rows: /bytes a character/,
  },
  scripts: { title: "crdt-benchmarks", unit: "milliseconds", better: "Less", table: ["peers-scripts", 0] },
  lattices: {
    title: "Operations of CRDTs",
    unit: "microseconds",
    better: "Less",
    table: ["lattices", 0],
    values: /µs$/,
  },
  "lattices-size": {
    title: "Size of CRDTs when sent",
    unit: "bytes",
    better: "Less",
    table: ["lattices", 1],
    values: /bytes$/,
  },
};

const cellsOf = (line) => line.split("|").slice(1, -1).map((cell) => cell.trim());

function tableOf(markdown, [name, index]) {
  const section = markdown.split(`<!-- ${name}:begin -->`)[1]?.split(`<!-- ${name}:end -->`)[0] ?? "";
  const lines = (section.match(/(?:^\|.*\n)+/gm) ?? [])[index]?.trim().split("\n");
  if (!lines) {
    throw new Error(`The pages in tools/bench have no table ${index} between the marks of ${name}`);
  }
  const [heading, , ...rows] = lines.map(cellsOf);
  return { heading, rows };
}

/* Cells have a median, and sometimes the best value and a size after it. */
function measured(name, cell) {
  const text = cell.split(/[ /[]/)[0];
  const value = Number(text.replaceAll(",", ""));
  return value > 0 ? [{ name, value, text }] : [];
}

/* Headings and cells call Thalweg "ours", and headings end with a unit. */
const productOf = (text) => text
  .replace(/^(?:thalweg|ours)\b,?/, (own) => (own.endsWith(",") ? "Thalweg," : "Thalweg"))
  .replace(/, (?:µs|ms|bytes)\b.*/, "")
  .replace(/’s\b|'s\b/, "");

const withoutUnit = (label) => label.replace(/, (?:µs a message|ms|bytes a character)$/, "");

function chartOf(markdown, { title, unit, better, table, product, rows = /./, values = /^(?!.*\btimes\b)/ }) {
  const { heading, rows: all } = tableOf(markdown, table);
  const productColumn = product ? heading.findIndex((text) => product.test(text)) : -1;
  const valueColumns = heading.flatMap((text, index) => (index > 0 && values.test(text) ? [index] : []));
  if ((product && productColumn < 0) || valueColumns.length === 0) {
    throw new Error(`The columns of the chart "${title}" are not in its table: ${heading.join(" | ")}`);
  }
  const groups = new Map();
  for (const row of all.filter(([label]) => rows.test(label))) {
    // Some tables have two columns of labels.
    const labels = product ? row.slice(0, 1) : row.slice(0, valueColumns[0]);
    const label = withoutUnit(labels.join(": "));
    const shown = valueColumns.flatMap((index) =>
      measured(productOf(product ? row[productColumn] : heading[index]), row[index]));
    groups.set(label, [...(groups.get(label) ?? []), ...shown]);
  }
  const exponents = [...groups.values()].flat().map(({ value }) => Math.log10(value));
  const [first, last] = [Math.floor(Math.min(...exponents)), Math.ceil(Math.max(...exponents))];
  return {
    title,
    unit,
    better,
    groups: [...groups].map(([label, shown]) => ({ label, values: shown })),
    ticks: Array.from({ length: last - first + 1 }, (_, index) => Number(`1e${first + index}`)),
  };
}

export default {
  watch: ["../../../tools/bench/README.md", "../../../tools/bench/more.md"],
  async load(files) {
    const markdown = (await Promise.all(files.map((file) => readFile(file, "utf8")))).join("\n");
    return Object.fromEntries(Object.entries(CHARTS).map(([name, chart]) => [name, chartOf(markdown, chart)]));
  },
};
