// Measures how many edits of one map each service acknowledges per second, and prints the table in Markdown.
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { type Command, hocuspocusService, thalwegService, train } from "./columns.ts";
import { percentile, waitFor } from "./load.ts";
import { startService } from "./service.ts";
import { settings } from "./settings.ts";
import { type MapDocument, thalwegMap, yjsMap } from "./writers.ts";

const WRITERS = 8;
const WINDOW = 8;
const VALUE_LENGTH = 100;

const value = (number: number) => String(number).padStart(VALUE_LENGTH, "v");
const whole = (number: number) => Math.round(number).toLocaleString("en-US");

async function measure(title: string, command: Command, create: (port: number) => Promise<MapDocument>): Promise<void> {
    console.error(`${title} …`);
    const service = await startService(command);
    const document = await create(service.port);
    let acknowledged = 0;
    let running = true;
    const keys = Array.from({ length: WRITERS }, (_, index) => `writer ${index}`);
    const sent = keys.map(() => 0);
    const writers = await Promise.all(
        keys.map((key, index) =>
            document.writer(key, () => {
                acknowledged++;
                if (running) write(index);
            }),
        ),
    );
    const write = (index: number): void => writers[index](value(++sent[index]));
    for (let i = 0; i < WINDOW * WRITERS; i++) write(i % WRITERS);
    await sleep(settings.warmUpSeconds * 1000);

    const rates = [];
    const begin = performance.now();
    const serviceBefore = service.cpu();
    const ownBefore = process.cpuUsage();
    for (let round = 0; round < settings.rounds; round++) {
        const start = performance.now();
        const before = acknowledged;
        await sleep(settings.seconds * 1000);
        rates.push(((acknowledged - before) / (performance.now() - start)) * 1000);
    }
    const { user, system } = process.cpuUsage(ownBefore);
    const cores = [service.cpuSince(serviceBefore).all, user + system].map((micros) =>
        (micros / 1000 / (performance.now() - begin)).toFixed(2),
    );

    running = false;
    await waitFor("an acknowledgement", () => acknowledged === sent.reduce((a, b) => a + b));
    assert.deepEqual(await document.finish(keys), sent.map(value));
    await service.stop();
    console.log(
        `| ${title} | ${whole(percentile(rates, 0.5))} | ${whole(Math.min(...rates))}–${whole(Math.max(...rates))} | ${cores.join(" | ")} |`,
    );
}

for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => process.exit(1));
if (settings.training) train();
console.log(
    "| service | edits per second | range | cores: service | cores: load program |\n| --- | --: | --: | --: | --: |",
);
await measure("Hocuspocus 4.11", hocuspocusService(false), yjsMap);
await measure("Thalweg", thalwegService, thalwegMap);
process.exit(0);
