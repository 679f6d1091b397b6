// The command line of the benchmark. TypistsBenchmark.java describes the options.
import { resolve } from "node:path";
import { parseArgs } from "node:util";

const { values } = parseArgs({
  options: {
    columns: { type: "string", default: "hocuspocus,text,map,cloudflare,deno" },
    documents: { type: "string", default: "20" },
    "warm-up": { type: "string", default: "15" },
    seconds: { type: "string", default: "10" },
    "step-seconds": { type: "string", default: "3" },
    java: { type: "string", default: "java" },
    jvm: { type: "string" },
  },
});

export const settings = {
  columns: values.columns.split(","),
  documents: Number(values.documents),
  warmUpSeconds: Number(values["warm-up"]),
  seconds: Number(values.seconds),
  stepSeconds: Number(values["step-seconds"]),
  java: values.java,
  jvmOptions: values.jvm?.split(" "),
};

/** Returns the absolute path of a file of the repository. */
export const repository = (path: string): string => resolve(import.meta.dirname, "../../../..", path);

export const TYPISTS_PER_DOCUMENT = 3;
export const KEYSTROKES_PER_SECOND = 5;
export const ROUND_TRIP_MILLIS = 100;
export const P99_LIMIT_MILLIS = 50;
