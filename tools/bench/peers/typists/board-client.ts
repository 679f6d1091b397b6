// Measures what a client needs to open a board and to return to one from offline, and prints the tables in Markdown.
import { fork } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import type { Task } from "./board-visit.ts";
import { type Command, hocuspocusService, thalwegService } from "./columns.ts";
import { startService } from "./service.ts";
import { settings } from "./settings.ts";

type Figures = Record<string, number>;

const OFFLINE_CARDS = 200;
const BYTES = ["kB", "sent"];

const PRODUCTS: { title: string; thalweg: boolean; command: Command }[] = [
  { title: "Yjs", thalweg: false, command: hocuspocusService(false) },
  { title: "Yjs, compressed", thalweg: false, command: hocuspocusService(true) },
  { title: "Thalweg", thalweg: true, command: thalwegService },
];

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

/** Returns the median of each figure. */
async function medians(measure: () => Promise<Figures>): Promise<Figures> {
  const rounds: Figures[] = [];
  for (let round = 0; round < settings.rounds; round++) rounds.push(await measure());
  const median = (name: string) => rounds.map((figures) => figures[name]).toSorted((a, b) => a - b)[rounds.length >> 1];
  return Object.fromEntries(Object.keys(rounds[0]).map((name) => [name, median(name)]));
}

const number = (value: number) => value.toLocaleString("en-US", { maximumFractionDigits: value < 100 ? 1 : 0 });
const ratio = (value: number) => value.toPrecision(2);

/** The figures of each workload, for each product. */
const results = new Map<string, Figures[]>();
const add = (workload: string, figures: Figures) => results.set(workload, [...results.get(workload) ?? [], figures]);

for (const { title, thalweg, command } of PRODUCTS) {
  console.error(`${title} …`);
  const service = await startService(command);
  const at = { thalweg, port: service.port };
  const create = (size: number) => visit<string>({ ...at, step: "create", size });
  const first = await create(10);
  for (const size of settings.cards) {
    const id = await create(size);
    add(`opening ${number(size)} cards`, await medians(() => visit({ ...at, step: "open", id, size, first })));
  }
  for (const size of settings.edits) {
    add(`${number(size)} offline and ${number(size)} remote edits`,
      await medians(async () => visit({ ...at, step: "return", id: await create(OFFLINE_CARDS), size })));
  }
  await service.stop();
}

const LABELS: Record<string, string> = {
  millis: "CPU, ms",
  longest: "longest task, ms",
  kB: "received, kB",
  sent: "sent, kB",
  MB: "memory, MB",
  allMillis: "CPU with all descriptions read, ms",
  allMB: "memory with all descriptions read, MB",
};

console.log(`| workload | figure | ${PRODUCTS.map(({ title }) => title).join(" | ")} | times Yjs | times compressed Yjs |`);
console.log(`| --- | --- |${" --: |".repeat(PRODUCTS.length + 2)}`);
for (const [workload, products] of results) {
  for (const name of Object.keys(products[0])) {
    const values = products.map((figures) => figures[name]);
    const [plain, compressed, thalweg] = values;
    // Thalweg always compresses, so its bytes are only compared with compressed ones.
    const ratios = [BYTES.includes(name) ? "–" : ratio(thalweg / plain), ratio(thalweg / compressed)];
    console.log(`| ${[workload, LABELS[name], ...values.map(number), ...ratios].join(" | ")} |`);
  }
}
