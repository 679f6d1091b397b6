// Measures what a client needs to open a board and to return to one from offline, and prints the tables in Markdown.
import { fork } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import type { Task } from "./board-visit.ts";
import { hocuspocusService, thalwegService } from "./columns.ts";
import { startService } from "./service.ts";
import { settings } from "./settings.ts";

type Figures = Record<string, number>;

const OFFLINE_CARDS = 200;
const BYTES = ["kB", "sent"];

const plain = await startService(hocuspocusService(false));
const compressed = await startService(hocuspocusService(true));
const thalweg = await startService(thalwegService);

type Product = Pick<Task, "client" | "sendsOnce" | "port"> & { readonly title: string };

const YJS: Product[] = [
    { title: "Yjs", client: "yjs", sendsOnce: true, port: plain.port },
    { title: "Yjs, compressed", client: "yjs", sendsOnce: true, port: compressed.port },
];
const YJS_TWICE = YJS.map((product) => ({
    ...product,
    title: `${product.title}, with the second copy`,
    sendsOnce: false,
}));
const THALWEG: Product = { title: "Thalweg", client: "thalweg", sendsOnce: true, port: thalweg.port };
const FLUID: Product = { ...THALWEG, title: "Fluid", client: "fluid" };

async function visit<R = Figures>(task: Task): Promise<R> {
    const child = fork(join(import.meta.dirname, "board-visit.ts"), {
        execArgv: [...process.execArgv, "--expose-gc"],
        stdio: ["ignore", process.stderr, process.stderr, "ipc"],
    });
    let result: R | undefined;
    child.on("message", (message) => (result = message as R)).send(task);
    await once(child, "close");
    if (result === undefined) throw new Error(`this visit has failed: ${JSON.stringify(task)}`);
    return result;
}

const create = (product: Product, size: number) => visit<string>({ ...product, step: "create", size });
const number = (value: number) => value.toLocaleString("en-US", { maximumFractionDigits: value < 100 ? 1 : 0 });
const ratio = (value: number) => value.toPrecision(2);

const LABELS: Record<string, string> = {
    millis: "CPU, ms",
    longest: "longest task, ms",
    kB: "received, kB",
    sent: "sent, kB",
    MB: "memory, MB",
    allMillis: "CPU with all descriptions read, ms",
    allMB: "memory with all descriptions read, MB",
};

/**
 * Prints the medians of a workload. The products take turns, so that a slow phase of the machine affects all of them.
 *
 * @param products {@link YJS} first, and Thalweg last
 * @param prepare returns a function that measures one round
 */
async function printTable(
    workload: string,
    products: Product[],
    prepare: (product: Product) => Promise<() => Promise<Figures>>,
): Promise<void> {
    console.error(`${workload} …`);
    const columns: { measure: () => Promise<Figures>; rounds: Figures[] }[] = [];
    for (const product of products) columns.push({ measure: await prepare(product), rounds: [] });
    for (let round = 0; round < settings.rounds; round++) {
        for (const { measure, rounds } of columns) rounds.push(await measure());
    }
    console.log(
        `| ${workload} | ${products.map(({ title }) => title).join(" | ")} | times Yjs | times compressed Yjs |`,
    );
    console.log(`| --- |${" --: |".repeat(products.length + 2)}`);
    for (const name of Object.keys(columns[0].rounds[0])) {
        const values = columns.map(
            ({ rounds }) => rounds.map((figures) => figures[name]).toSorted((a, b) => a - b)[rounds.length >> 1],
        );
        const ours = values.at(-1)!;
        // Thalweg always compresses, so its bytes are only compared with compressed ones.
        const ratios = [BYTES.includes(name) ? "–" : ratio(ours / values[0]), ratio(ours / values[1])];
        console.log(`| ${[LABELS[name], ...values.map(number), ...ratios].join(" | ")} |`);
    }
    console.log();
}

for (const size of settings.fluid ? [] : settings.cards) {
    await printTable(`opening ${number(size)} cards`, [...YJS, THALWEG], async (product) => {
        const first = await create(product, 10);
        const id = await create(product, size);
        return () => visit({ ...product, step: "open", id, size, first });
    });
}
for (const size of settings.edits) {
    await printTable(
        `${number(size)} offline and ${number(size)} remote edits`,
        [...YJS, ...(settings.fluid ? [FLUID] : YJS_TWICE), THALWEG],
        async (product) => async () =>
            visit({ ...product, step: "return", id: await create(product, OFFLINE_CARDS), size }),
    );
}
await Promise.all([plain.stop(), compressed.stop(), thalweg.stop()]);
