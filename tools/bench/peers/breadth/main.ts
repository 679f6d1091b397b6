// Times the steps of all features, and prints a line for each step and product: the product, the feature, the step, the usual
// size, and the milliseconds at that size and at ten times that size. tools/bench/breadth.md has the method.

import assert from "node:assert/strict";
import type { Feature, Subject } from "./feature.js";
import { FORMS } from "./forms.js";
import { LOCAL_FIRST } from "./local-first.js";
import { REVIEWS } from "./reviews.js";
import { STRUCTURES } from "./structures.js";

const rounds = Number(process.argv[5]);
const wanted = new RegExp(process.argv[6]);

function cpuMillis(): number {
    const { user, system } = process.cpuUsage();
    return (user + system) / 1000;
}

/*
 * The subject of the latest run. When the last object of a shape is collected, V8 discards the code that it has optimized
 * for it. A step of a few milliseconds would then pay for the compiler, and only at the larger size.
 */
const latest: Subject[] = [];

/** Runs the steps once, and returns the time of each. Adds the contents after each step to a list, if there is one. */
async function run({ products, steps }: Feature, product: string, size: number, contents?: unknown[]): Promise<number[]> {
    const subject = await products[product](size);
    const times = [];
    globalThis.gc!();
    for (const step of steps) {
        const start = cpuMillis();
        await step.run(subject, size);
        times.push(cpuMillis() - start);
        contents?.push(subject.read?.());
    }
    await subject.close?.();
    latest[0] = subject;
    return times;
}

async function measure(feature: Feature, products: readonly string[]): Promise<void> {
    const { name, size, steps } = feature;
    let expected: unknown[] | undefined;
    for (const product of products) {
        // This run also warms up.
        const contents: unknown[] = [];
        await run(feature, product, size, contents);
        assert.deepEqual(contents, expected ??= contents, `${name}: the contents in ${product} differ from those in ${products[0]}`);
        const usual: number[][] = [];
        const large: number[][] = [];
        for (let round = 0; round < rounds; round++) {
            large.push(await run(feature, product, 10 * size));
            usual.push(await run(feature, product, size));
        }
        for (const [index, step] of steps.entries()) {
            const least = (runs: number[][]) => Math.min(...runs.map((times) => times[index]));
            if (step.name) {
                console.log([product, name, step.name, size, least(usual), least(large)].join("\t"));
            }
        }
    }
}

for (const feature of [...STRUCTURES, ...REVIEWS, ...LOCAL_FIRST, ...FORMS]) {
    const last = (api: string) => feature.steps.findLastIndex(({ name }) => name && wanted.test(`${api}: ${feature.name}: ${name}`));
    // The rows of Java have the same peers.
    const steps = feature.steps.slice(0, Math.max(last("npm"), last("Java")) + 1);
    if (steps.length > 0) {
        await measure({ ...feature, steps }, Object.keys(feature.products).filter((product) => product !== "Thalweg" || last("npm") >= 0));
    }
}
process.exit();
