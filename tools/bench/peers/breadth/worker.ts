// Runs one feature with one product, in a process that has run nothing else, and reports to main.ts.

import type { Subject } from "./feature.js";
import { FEATURES } from "./features.js";

export interface Task {
    readonly feature: string;
    readonly product: string;
    readonly rounds: number;
    /** The number of steps whose contents are read. */
    readonly compared: number;
    /** The number of steps that are timed. */
    readonly timed: number;
}

/** The milliseconds of each step in one run. */
export type Times = readonly number[];

export interface Result {
    readonly first: Times;
    readonly usual: readonly Times[];
    readonly large: readonly Times[];
    /** The indexes of the steps that the product lacks. */
    readonly lacking: ReadonlySet<number>;
    /** The contents after each step that the product has made. */
    readonly contents: ReadonlyMap<number, unknown>;
}

/** The index of the step that begins in a timed run, -1 when other work begins, or the result. */
export type Report = number | Result;

const task: Task = JSON.parse(process.argv[5]);
const { size, products, steps } = FEATURES.find(({ name }) => name === task.feature)!;

const report = (message: Report) => new Promise((sent) => process.send!(message, sent));

function mainThreadMillis(): number {
    // Linux updates a running thread's time when the process asks for its own usage, and otherwise only at each tick.
    process.cpuUsage();
    const { user, system } = process.threadCpuUsage();
    return (user + system) / 1000;
}

/*
 * The subject of the latest run, which stays in memory like an application's open document. When the last object of a shape is
 * collected, V8 discards the code that it has optimized for it.
 */
const latest: Subject[] = [];
const lacking = new Set<number>();

/** Runs some steps once. Reading the contents changes caches, so the times of a run that reads them are of no use. */
async function run(n: number, count: number, contents?: Map<number, unknown>): Promise<Times> {
    const subject = await products[task.product](n);
    const times = [];
    for (const [index, step] of steps.slice(0, count).entries()) {
        await report(contents ? -1 : index);
        const lacks = step.needs !== undefined && !(step.needs in subject);
        const start = mainThreadMillis();
        await (lacks ? step.instead : step.run)?.(subject, n);
        times.push(mainThreadMillis() - start);
        if (lacks) {
            lacking.add(index);
        }
        if (!lacks || step.instead) {
            contents?.set(index, subject.read?.());
        }
    }
    await report(-1);
    await subject.close?.();
    latest[0] = subject;
    return times;
}

const first = await run(10 * size, task.timed);
const contents = new Map<number, unknown>();
await run(size, task.compared, contents);
const usual = [];
const large = [];
for (let round = 0; round < task.rounds; round++) {
    large.push(await run(10 * size, task.timed));
    usual.push(await run(size, task.timed));
}
await report({ first, usual, large, lacking, contents });
process.exit();
