// Performs the workloads of ./dev bench structures with Thalweg's structures, compiled to JavaScript.
//
//   node --expose-gc bench.mjs MODULE OPERATIONS HISTORY
//
// For each line, the name of a workload, it performs one round and prints the duration in ms and the final state as
// JSON. For the line "release", it prints the bytes of memory that the rounds so far have kept.

import { readFileSync } from "node:fs";
import { createInterface } from "node:readline";
import { pathToFileURL } from "node:url";

const [module, operations, typed] = process.argv.slice(2);
const { history, prepare, play, end, release } = await import(pathToFileURL(module));
history(readFileSync(typed, "utf8"));

function used() {
  for (let i = 0; i < 4; i++) globalThis.gc();
  const { heapUsed, external } = process.memoryUsage();
  return heapUsed + external;
}

for await (const name of createInterface({ input: process.stdin })) {
  if (name === "release") {
    const before = used();
    release();
    console.log(JSON.stringify({ bytes: before - used() }));
    continue;
  }
  prepare(name, Number(operations));
  const start = performance.now();
  play();
  console.log(JSON.stringify({ millis: performance.now() - start, end: end() }));
}
