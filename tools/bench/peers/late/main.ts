// Three users edit nested data apart from each other, and the program counts the values that their edits destroy.
// tools/bench/README.md has the method.

import { parseArgs } from "node:util";
import type { Entries, Product } from "./model.js";
import { Oracle, STRUCTURES } from "./oracle.js";
import { ACTIONS, FIELDS, newPage, type Choices } from "./script.js";

const USERS = 3;
/** The index of the job, which reads before each write of the form's row. */
const JOB = USERS;
const STEPS = 120;
const AT_ONCE = 8;

const PRODUCTS = new Map<string, { title: string; load: () => Promise<Product> }>([
    ["thalweg", { title: "Thalweg", load: async () => (await import("./thalweg.js")).open }],
    ["yjs", { title: "Yjs", load: async () => (await import("./yjs.js")).open }],
    ["loro", { title: "Loro", load: async () => (await import("./loro.js")).open }],
]);

const option = (value: string) => ({ type: "string", default: value }) as const;
const { values } = parseArgs({
    options: {
        sessions: option("100"),
        seed: option("1"),
        products: option("thalweg,yjs,loro"),
        trace: { type: "boolean" },
    },
});
const trace = (step: string, source: { read(): Entries }) =>
    values.trace && console.error(`${step}: ${JSON.stringify(source.read())}`);

/** Returns the generator Mulberry32, for numbers from 0 to 1. */
function generator(seed: number): () => number {
    let state = seed;
    return () => {
        state = (state + 0x6d2b79f5) | 0;
        let bits = Math.imul(state ^ (state >>> 15), state | 1);
        bits ^= bits + Math.imul(bits ^ (bits >>> 7), bits | 61);
        return ((bits ^ (bits >>> 14)) >>> 0) / 2 ** 32;
    };
}

function firstContent(name: Choices["name"]): Entries {
    const some = (content: () => Entries) => Object.fromEntries([1, 2, 3].map(() => [name("id"), content()]));
    return {
        pages: some(() => newPage(name)),
        grid: { columns: some(() => ({})), rows: some(() => ({})) },
        folders: some(() => ({})),
        notes: { a: [name("w")] },
        form: {},
    };
}

async function play(open: Product, seed: number) {
    const random = generator(seed);
    const fresh = new Set<string>();
    let names = 0;
    const name = (prefix: string) => [...fresh.add(`${prefix}${String(++names).padStart(4, "0")}`)].at(-1)!;
    const session = await open(USERS + 1, firstContent(name), generator(-seed));
    const oracle = new Oracle(USERS + 1, session.read());
    const weighted = Object.entries(ACTIONS).flatMap(([title, [weight, action]]) =>
        Array.from({ length: weight }, () => ({ title, action })),
    );
    const result = { oracle, edits: 0, late: 0 };
    const points: (() => Promise<void>)[] = [];

    async function synchronize(user: number): Promise<void> {
        const returned = await session.synchronize(user);
        result.late += returned.late;
        oracle.synchronized(user, session.read(), returned);
        trace(`${user} synchronizes, with ${returned.late} late`, session);
    }

    function edit(user: number, { title, action }: (typeof weighted)[number], choices: Choices): void {
        const replica = session.users[user]!;
        const before = replica.read();
        fresh.clear();
        const made = action(replica, before, choices);
        if (made) {
            result.edits++;
            oracle.edited(user, before, replica.read(), made, (each) => fresh.has(each));
            trace(`${user}: ${title} ${made.target ?? ""} ${[...fresh].join(" ")}`, replica);
        }
    }

    for (let step = 0; step < STEPS; step++) {
        const picker =
            (number: number) =>
            <T>(options: readonly T[]) =>
                options[Math.floor(number * options.length)];
        const user = Math.floor(random() * USERS);
        const kind = random();
        const action = picker(random())(weighted)!;
        const choices = { first: picker(random()), second: picker(random()), name };
        if (kind < 0.15) {
            await synchronize(user);
        } else if (kind < 0.22) {
            session.disconnect(user);
            oracle.disconnected(user);
        } else if (kind < 0.25) {
            await synchronize(JOB);
            edit(
                JOB,
                {
                    title: "job",
                    action: (job) => (job.set(["form", choices.first(FIELDS)!], name("v")), { plain: true }),
                },
                choices,
            );
            await synchronize(JOB);
        } else if (kind < 0.27) {
            points.push(...(session.savePoint ? [session.savePoint()] : []));
        } else if (kind < 0.28) {
            await choices.first(points)?.();
            oracle.restored(session.read());
            trace("restore", session);
        } else {
            edit(user, action, choices);
        }
        // A turn of the event loop ends a batch.
        await new Promise((resolve) => setImmediate(resolve));
    }
    for (let user = 0; user < USERS; user++) {
        await synchronize(user);
    }
    await session.close();
    return result;
}

function positive(name: "sessions" | "seed"): number {
    if (!/^[1-9]\d*$/.test(values[name])) {
        throw new RangeError(`--${name} must be a positive integer, was ${values[name]}`);
    }
    return Number(values[name]);
}

type Result = Awaited<ReturnType<typeof play>>;

const columns = values.products.split(",").map((name) => {
    const product = PRODUCTS.get(name);
    if (!product) {
        throw new RangeError(`a product must be thalweg, yjs or loro, was ${name}`);
    }
    return { ...product, results: [] as Result[] };
});
for (const { title, load, results } of columns) {
    const open = await load();
    const seeds = Array.from({ length: positive("sessions") }, (_, index) => positive("seed") + index).values();
    // A session mostly waits for its service.
    await Promise.all(
        Array.from({ length: AT_ONCE }, async () => {
            for (const seed of seeds) {
                const result = await play(open, seed);
                results.push(result);
                if (title === "Thalweg" && result.oracle.destroyed.size > 0) {
                    console.error(`${title}, seed ${seed}: ${[...result.oracle.destroyed.keys()].join(" ")}`);
                }
            }
        }),
    );
}

const row = (title: string, count: (result: Result) => number) =>
    console.log(
        `| ${title} | ${columns.map(({ results }) => results.reduce((sum, each) => sum + count(each), 0).toLocaleString("en")).join(" | ")} |`,
    );
console.log(`| | ${columns.map(({ title }) => title).join(" | ")} |\n| --- |${" ---: |".repeat(columns.length)}`);
row("edits", ({ edits }) => edits);
row("written values", ({ oracle }) => oracle.written);
row("destroyed", ({ oracle }) => oracle.destroyed.size);
for (const structure of STRUCTURES) {
    row(
        `… in ${structure}`,
        ({ oracle }) => [...oracle.destroyed.values()].filter((each) => each === structure).length,
    );
}
row("edits that were returned as late", ({ late }) => late);
row("values that went back to their authors", ({ oracle }) => oracle.handedBack);
row("unseen values that a repeated removal took", ({ oracle }) => oracle.overruled);
// The service would keep the process alive.
process.exit(0);
