// The command line of the benchmark. TypistsBenchmark.java describes the options.
import { resolve } from "node:path";
import { parseArgs } from "node:util";

const { values } = parseArgs({
    options: {
        plain: { type: "boolean", default: false },
        columns: { type: "string" },
        sizes: { type: "string", default: "5000,200000" },
        users: { type: "string", default: "25,100" },
        // For the process that measures many users in one document.
        crowd: { type: "boolean", default: false },
        documents: { type: "string" },
        rate: { type: "string", default: "5" },
        "warm-up": { type: "string" },
        "no-training": { type: "boolean", default: false },
        seconds: { type: "string", default: "10" },
        "step-seconds": { type: "string", default: "3" },
        java: { type: "string", default: "java" },
        jvm: { type: "string" },
        // For board-client.ts.
        cards: { type: "string", default: "1000,10000" },
        edits: { type: "string" },
        fluid: { type: "boolean", default: false },
        rounds: { type: "string", default: "3" },
        // For first-edit.ts.
        only: { type: "string", default: "" },
        "view-rounds": { type: "string", default: "7" },
        views: { type: "string", default: "1000" },
        // For text-return.ts.
        keys: { type: "string", default: "100+3000,5000+5000" },
        // For contract.ts.
        pages: { type: "string", default: "300" },
        threads: { type: "string", default: "500" },
        // For attachments.ts.
        photos: { type: "string", default: "100" },
        database: { type: "string" },
        bucket: { type: "boolean", default: false },
    },
});

export const settings = {
    plain: values.plain,
    columns: (
        values.columns ??
        (values.plain ? "hocuspocus,compressed,text,cloudflare,deno" : "hocuspocus,compressed,thalweg")
    ).split(","),
    sizes: values.sizes.split(",").map(Number),
    users: values.users.split(",").filter(Boolean).map(Number),
    crowd: values.crowd,
    documents: Number(values.documents ?? (values.plain ? 20 : 5)),
    warmUpSeconds: Number(values["warm-up"] ?? (values.plain ? 15 : 10)),
    training: !values["no-training"],
    seconds: Number(values.seconds),
    stepSeconds: Number(values["step-seconds"]),
    java: values.java,
    jvmOptions: values.jvm?.split(" "),
    cards: values.cards.split(",").filter(Boolean).map(Number),
    edits: (values.edits ?? (values.fluid ? "100" : "1000,10000")).split(",").filter(Boolean).map(Number),
    fluid: values.fluid,
    keys: values.keys.split(","),
    rounds: Number(values.rounds),
    only: new RegExp(values.only),
    viewRounds: Number(values["view-rounds"]),
    views: Number(values.views),
    pages: Number(values.pages),
    threads: Number(values.threads),
    photos: Number(values.photos),
    database: values.database,
    bucket: values.bucket,
};

/** Returns the absolute path of a file of the repository. */
export const repository = (path: string): string => resolve(import.meta.dirname, "../../../..", path);

export const TYPISTS_PER_DOCUMENT = 3;
export const KEYSTROKES_PER_SECOND = Number(values.rate);
export const ROUND_TRIP_MILLIS = 100;
export const P99_LIMIT_MILLIS = 50;
