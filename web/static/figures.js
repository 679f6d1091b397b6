// Fills the table of test results from proven.json, which "./dev release" writes: {"numbers": [{"what", "subject",
// "measured", "source", "href", "date"}]}. Subjects of one test with the same result share a row.

// The words for the names that the tests use.
const SUBJECTS = {
  cell: "cells",
  claims: "claims",
  counter: "counters",
  directory: "directories",
  "g-counter": "grow-only counters",
  "g-set": "grow-only sets",
  map: "maps",
  matrix: "matrices",
  matrixPolicies: "large matrices with undo and both conflict policies",
  mixed: "documents with several structures",
  "or-map": "observed-remove maps of counters",
  "or-map-register": "observed-remove maps of values",
  "or-set": "observed-remove sets",
  orderedCollection: "queues",
  pactMap: "pact maps",
  "pn-counter": "positive-negative counters",
  registerCollection: "registers",
  sharedString: "strings",
  sharedStringIntervals: "intervals of strings",
  sharedStringNewSnapshot: "strings in the newer summary format",
  sharedStringObliterate: "strings whose removals include concurrent insertions",
  sharedTree: "trees",
  taskManager: "task managers",
  "two-phase-set": "two-phase sets",
};

function rowsOf(numbers) {
  const rows = new Map();
  for (const { what, subject, measured, source, href } of numbers) {
    const key = JSON.stringify([what, measured, source]);
    const row = rows.get(key) ?? { what, measured, href, subjects: [] };
    rows.set(key, row);
    if (subject) {
      row.subjects.push(SUBJECTS[subject] ?? subject);
    }
  }
  return [...rows.values()];
}

function rowElement({ what, subjects, measured, href }) {
  const row = document.createElement("tr");
  row.insertCell().textContent = subjects.length > 0 ? `${what}: ${subjects.join(", ")}` : what;
  row.insertCell().textContent = subjects.length > 1 ? `${measured} each` : measured;
  const link = document.createElement("a");
  link.textContent = "The test’s code";
  if (/^(https?:|[\w./-]+$)/.test(href ?? "")) {
    link.href = href;
  }
  row.insertCell().append(link);
  return row;
}

const table = document.querySelector("[data-proven]");
const response = await fetch("proven.json");
const { numbers = [] } = response.ok ? await response.json() : {};
const shown = numbers.filter((number) => number.what && number.measured && number.source);
if (shown.length > 0) {
  const dates = shown.map((number) => number.date ?? "").sort();
  table.querySelector("tbody").replaceChildren(...rowsOf(shown).map(rowElement));
  table.querySelector("table").hidden = false;
  Object.assign(table.querySelector("[data-proven-date]"), { className: "note", textContent: `Measured for this release on ${dates.at(-1)}.` });
}
