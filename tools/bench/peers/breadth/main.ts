// Times the steps of all features, and prints a line for each step and product: the product, the feature, the step, the usual
// size, and an outcome. After "timed" follow the warm milliseconds at that size and at ten times that size, and those of the
// first run. After "stopped" follows the limit, and after "unreached" nothing. tools/bench/breadth.md has the method.

import assert from "node:assert/strict";
import { fork } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import type { Feature } from "./feature.js";
import { FEATURES } from "./features.js";
import type { Report, Result, Task, Times } from "./worker.js";

const PEER_LIMIT_MILLIS = 30_000;

const service = process.argv.slice(2, 5);
const rounds = Number(process.argv[5]);
const wanted = new RegExp(process.argv[6]);

/** Runs a task in a new process, and returns its result, or the index of the step in which a peer was stopped. */
async function attempt(task: Task): Promise<Result | number> {
    const worker = fork(new URL("worker.js", import.meta.url), [...service, JSON.stringify(task)], {
        stdio: ["ignore", process.stderr, process.stderr, "ipc"],
        serialization: "advanced",
    });
    // A step can block its thread, so only another process can stop it.
    const mainThreadMillis = () => parseInt(readFileSync(`/proc/${worker.pid}/schedstat`, "latin1")) / 1e6;
    let outcome: Result | number | undefined;
    let watch: NodeJS.Timeout | undefined;
    worker.on("message", (report: Report) => {
        clearInterval(watch);
        if (typeof report !== "number") {
            outcome = report;
        } else if (report >= 0 && task.product !== "Thalweg" && worker.exitCode === null && !worker.killed) {
            const start = mainThreadMillis();
            watch = setInterval(() => {
                if (mainThreadMillis() - start > PEER_LIMIT_MILLIS) {
                    outcome = report;
                    worker.kill("SIGKILL");
                }
            }, 250);
        }
    });
    worker.on("exit", () => clearInterval(watch));
    const [status, signal] = await once(worker, "close");
    assert(outcome !== undefined, `${task.feature}: the process of ${task.product} has ended with ${signal ?? status}`);
    return outcome;
}

/** Prints the lines of one product, and returns its contents. */
async function measure({ name, size, steps }: Feature, product: string): Promise<Result["contents"]> {
    let timed = steps.length;
    let result;
    // The steps before a stopped one still need their warm runs.
    while (
        typeof (result = await attempt({ feature: name, product, rounds, compared: steps.length, timed })) === "number"
    ) {
        timed = result;
    }
    for (const [index, step] of steps.entries()) {
        const print = (...outcome: unknown[]) => console.log([product, name, step.name, size, ...outcome].join("\t"));
        const least = (runs: readonly Times[]) => Math.min(...runs.map((times) => times[index]));
        if (!step.name || result.lacking.has(index)) {
            continue;
        }
        if (index < timed) {
            print("timed", least(result.usual), least(result.large), result.first[index]);
        } else if (index === timed) {
            print("stopped", PEER_LIMIT_MILLIS);
        } else {
            print("unreached");
        }
    }
    return result.contents;
}

for (const feature of FEATURES) {
    const last = (api: string) =>
        feature.steps.findLastIndex(({ name }) => name && wanted.test(`${api}: ${feature.name}: ${name}`));
    // The rows of Java have the same peers.
    const steps = feature.steps.slice(0, Math.max(last("npm"), last("Java")) + 1);
    const products = Object.keys(feature.products).filter(
        (product) => steps.length > 0 && (product !== "Thalweg" || last("npm") >= 0),
    );
    const expected = new Map<number, unknown>();
    for (const product of products) {
        for (const [index, contents] of await measure({ ...feature, steps }, product)) {
            if (expected.has(index)) {
                assert.deepEqual(
                    contents,
                    expected.get(index),
                    `${feature.name}: after step ${index + 1}, the contents in ${product} differ from those in ${products[0]}`,
                );
            }
            expected.set(index, contents);
        }
    }
}
process.exit();
