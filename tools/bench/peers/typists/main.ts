// Measures each column in a new process, and prints the tables in Markdown.
import { fork } from "node:child_process";
import { once } from "node:events";
import { cpSync } from "node:fs";
import { join } from "node:path";
import { COLUMNS, train } from "./columns.ts";
import type { Figures } from "./measure.ts";
import type { CrowdFigures, RichFigures } from "./rich.ts";
import { P99_LIMIT_MILLIS, repository, ROUND_TRIP_MILLIS, settings } from "./settings.ts";

type Row<F> = [label: string, figure: (figures: F) => number | undefined, decimals?: number];

const RICH_TITLES: Record<string, string> = {
    hocuspocus: "Hocuspocus 4.11",
    compressed: "Hocuspocus, compressed",
    thalweg: "Thalweg",
};

const RICH_ROWS: Row<RichFigures>[] = [
    ["bytes per keystroke on the wire", ({ bytesUp, bytesDown }) => bytesUp + bytesDown],
    ["of that, to the service", ({ bytesUp }) => bytesUp],
    ["bytes per keystroke stored", ({ storedBytes }) => storedBytes],
    ["bytes to open", ({ openingBytes }) => openingBytes],
    [`opening at ${ROUND_TRIP_MILLIS} ms round trip, ms`, ({ openingMillis }) => openingMillis],
    ["service CPU per keystroke, µs", ({ serviceMicros }) => serviceMicros],
    ["of that, the JVM's compilers", ({ compilerMicros }) => compilerMicros],
    ["CPU of the three clients per keystroke, µs", ({ clientMicros }) => clientMicros],
    ["resident memory of the service, MiB", ({ residentMiB }) => residentMiB],
];

const PLAIN_ROWS: Row<Figures>[] = [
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

/** Runs a program with the options of this one and some others. Returns what it reports, or nothing if it fails. */
async function measure<F>(program: string, title: string, ...options: string[]): Promise<[title: string, figures?: F]> {
    console.error(`${title} …`);
    // All clients share one heap. With the default size of its young generation, their garbage would cause long pauses.
    const execArgv = [...process.execArgv, "--max-semi-space-size=64"];
    const child = fork(join(import.meta.dirname, program), [...process.argv.slice(2), ...options], {
        execArgv,
        stdio: ["ignore", process.stderr, process.stderr, "ipc"],
    });
    let figures: F | undefined;
    child.on("message", (message) => (figures = message as F));
    await once(child, "close");
    if (figures === undefined) process.exitCode = 1;
    else
        console.error(
            `  ${JSON.stringify(figures, (_, value) => (typeof value === "number" ? Math.round(value) : value))}`,
        );
    return [title, figures];
}

function print<F>(corner: string, rows: Row<F>[], columns: [title: string, figures?: F][]): void {
    const line = (label: string, cells: string[]) => console.log(`| ${[label, ...cells].join(" | ")} |`);
    line(
        corner,
        columns.map(([title]) => title),
    );
    line(
        "---",
        columns.map(() => "--:"),
    );
    for (const [label, figure, decimals = 0] of rows) {
        const format = new Intl.NumberFormat("en-US", {
            minimumFractionDigits: decimals,
            maximumFractionDigits: decimals,
        });
        line(
            label,
            columns.map(([, figures]) => {
                const value = figures && figure(figures);
                return figures === undefined ? "failed" : value === undefined ? "–" : format.format(value);
            }),
        );
    }
    console.log();
}

async function plain(): Promise<void> {
    const columns = [];
    for (const name of settings.columns)
        columns.push(await measure<Figures>("measure.ts", COLUMNS[name].title, "--columns", name));
    print("", PLAIN_ROWS, columns);
}

async function rich(): Promise<void> {
    // From here, the binding finds the same ProseMirror as Tiptap.
    cpSync(repository("web/target/module"), join(import.meta.dirname, "node_modules/thalweg"), { recursive: true });
    const columns: [string, RichFigures?][] = [];
    const crowds: [string, CrowdFigures?][] = [];
    for (const size of settings.sizes) {
        for (const name of settings.columns) {
            columns.push(
                await measure(
                    "rich.ts",
                    `${size / 1000} kB, ${RICH_TITLES[name]}`,
                    "--columns",
                    name,
                    "--sizes",
                    String(size),
                ),
            );
        }
    }
    print("", RICH_ROWS, columns);
    if (settings.users.length === 0) return;
    for (const name of settings.columns)
        crowds.push(await measure("rich.ts", RICH_TITLES[name], "--columns", name, "--crowd"));
    const rows = settings.users.map((users, index): Row<CrowdFigures> => [
        `${users} users, of whom three type`,
        (figures) => figures[index],
    ]);
    print("bytes per keystroke on the wire", rows, crowds);
}

const known = Object.keys(settings.plain ? COLUMNS : RICH_TITLES);
const unknown = settings.columns.find((name) => !known.includes(name));
if (unknown !== undefined) {
    console.error(`There is no column ${unknown}; the columns are ${known.join(", ")}.`);
    process.exit(2);
}
if (settings.training) train();
await (settings.plain ? plain() : rich());
