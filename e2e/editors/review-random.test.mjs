// The sessions of review-session.mjs in jsdom.
// usage: [SEED=first] [RUNS=count] [STEPS=count] node --preserve-symlinks review-random.test.mjs
import { test } from "node:test";
import { input } from "./dom.mjs";
import { review } from "./review-session.mjs";

const FIRST = Number(process.env.SEED ?? 1);
const RUNS = Number(process.env.RUNS ?? 5);
const STEPS = Number(process.env.STEPS ?? 40);

for (let seed = FIRST; seed < FIRST + RUNS; seed++) {
    test(`seed ${seed}`, () => review(seed, input, STEPS));
}
