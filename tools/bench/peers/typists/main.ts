// Measures each column in a new process, and prints the table in Markdown.
import { fork } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { COLUMNS } from "./columns.ts";
import type { Figures } from "./measure.ts";
import { P99_LIMIT_MILLIS, ROUND_TRIP_MILLIS, settings } from "./settings.ts";

const ROWS: [label: string, figure: (figures: Figures) => number | undefined, decimals?: number][] = [
  ["bytes per keystroke to the service", ({ usual }) => usual.bytesUp],
  ["bytes per keystroke to all clients", ({ usual }) => usual.bytesDown],
  [`opening at ${ROUND_TRIP_MILLIS} ms round trip, ms`, ({ openingMillis }) => openingMillis],
  ["service CPU per edit, µs", ({ usual }) => usual.serviceMicros],
  ["of that, the JVM's compilers", ({ usual }) => usual.compilerMicros],
  ["client CPU per edit, µs", ({ usual }) => usual.clientMicros],
  ["resident memory, MiB", ({ residentMiB }) => residentMiB],
  ["latency p50, ms", ({ usual }) => usual.p50, 1],
  ["latency p99, ms", ({ usual }) => usual.p99, 1],
  [`most typists with a p99 below ${P99_LIMIT_MILLIS} ms`, ({ highest }) => highest?.typists],
  ["at that load: service CPU per edit, µs", ({ highest }) => highest?.serviceMicros],
  ["at that load: cores of the service", ({ highest }) => highest?.serviceCores, 2],
  ["at that load: cores of the load program", ({ highest }) => highest?.clientCores, 2],
];

const unknown = settings.columns.find((name) => !Object.hasOwn(COLUMNS, name));
if (unknown !== undefined) {
  console.error(`There is no column ${unknown}; the columns are ${Object.keys(COLUMNS).join(", ")}.`);
  process.exit(2);
}

const results: (Figures | undefined)[] = [];
for (const name of settings.columns) {
  console.error(`${COLUMNS[name].title} …`);
  // All clients share one heap. With the default size of its young generation, their garbage would cause long pauses.
  const execArgv = [...process.execArgv, "--max-semi-space-size=64"];
  const child = fork(join(import.meta.dirname, "measure.ts"), [...process.argv.slice(2), "--columns", name], {
    execArgv,
    stdio: ["ignore", process.stderr, process.stderr, "ipc"],
  });
  let figures: Figures | undefined;
  child.on("message", (message) => (figures = message as Figures));
  await once(child, "close");
  results.push(figures);
}

const line = (label: string, cells: string[]) => console.log(`| ${[label, ...cells].join(" | ")} |`);
line("", settings.columns.map((name) => COLUMNS[name].title));
line("---", settings.columns.map(() => "--:"));
for (const [label, figure, decimals = 0] of ROWS) {
  const format = new Intl.NumberFormat("en-US", { minimumFractionDigits: decimals, maximumFractionDigits: decimals });
  line(label, results.map((figures) => {
    const value = figures && figure(figures);
    return figures === undefined ? "failed" : value === undefined ? "–" : format.format(value);
  }));
}
process.exitCode = results.includes(undefined) ? 1 : 0;
