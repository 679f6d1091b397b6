// The sessions of review-session.mjs in jsdom.
// usage: [SEED=first] [RUNS=count] [STEPS=count] node --preserve-symlinks review-random.test.mjs
import { test } from "node:test";
import { input } from "./dom.mjs";
import { review } from "./review-session.mjs";
import { seeds } from "./seeds.mjs";

const SEEDS = seeds(1);
const STEPS = Number(process.env.STEPS ?? 40);

for (const seed of SEEDS) {
    test(`seed ${seed}`, () => review(seed, input, STEPS));
}
