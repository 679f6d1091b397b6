// Three simulated users edit one page, and the program counts the words that merging loses, doubles or moves.
// tools/bench/README.md has the method.

import { parseArgs } from "node:util";
import type { JSONContent } from "@tiptap/core";
import { clock } from "./environment.js";
import { Words } from "./letters.js";
import { PRODUCTS, type Product } from "./products.js";
import { KINDS, Session, type Finding } from "./session.js";
import { write } from "./writer.js";

const EXCHANGE_MILLIS = 300;
const OFFLINE_ACTIONS = 200;

interface Result {
    readonly typed: number;
    readonly diverged: boolean;
    readonly findings: readonly Finding[];
}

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

function page(words: Words): JSONContent {
    const times = <Item>(length: number, make: () => Item) => Array.from({ length }, make);
    const node = (type: string, content: JSONContent[]) => ({ type, content });
    const block = (count: number, type = "paragraph") =>
        node(type, [{ type: "text", text: times(count, () => words.next()).join("") }]);
    const list = () =>
        node(
            "bulletList",
            times(4, () => node("listItem", [block(5)])),
        );
    const table = () =>
        node(
            "table",
            times(4, () =>
                node(
                    "tableRow",
                    times(3, () => node("tableCell", [block(2)])),
                ),
            ),
        );
    return node("doc", [
        block(3, "heading"),
        ...times(3, () => block(14)),
        list(),
        block(14),
        block(3, "heading"),
        block(14),
        table(),
        block(14),
        list(),
        block(14),
    ]);
}

/** With an even seed, one user is offline for a while, and the session lasts at least until the return. */
async function play(open: Product, seed: number, minutes: number): Promise<Result> {
    const words = new Words();
    const random = generator(seed);
    const session = new Session(await open(page(words), generator(-seed)), words);
    const given = words.count;
    const start = clock.now;
    const writers = session.users.map((user) => ({
        next: start,
        pauses: write(session, user, generator(seed * 1000 + user.index * 77_777)),
    }));
    const earliest = () => writers.reduce((one, other) => (other.next < one.next ? other : one));
    const traveller = seed % 2 === 0 ? session.users[Math.floor(random() * 3)] : undefined;
    const leaves = start + 10_000 + random() * 30_000;
    let away = false;
    let returnsAfter = 0;
    for (let time = start + EXCHANGE_MILLIS; time < start + minutes * 60_000 || away; time += EXCHANGE_MILLIS) {
        for (let writer = earliest(); writer.next < time; writer = earliest()) {
            clock.now = Math.round(writer.next);
            writer.next += writer.pauses.next().value;
            await Promise.resolve();
        }
        clock.now = time;
        const order = session.users
            .map((user) => ({ user, rank: random() }))
            .sort((one, other) => one.rank - other.rank)
            .map(({ user }) => user);
        await session.exchange(away ? order.filter((user) => user !== traveller) : order, false);
        if (traveller && away && traveller.actions >= returnsAfter) {
            away = false;
            session.replicas.setOnline(traveller.index, true);
            await session.exchange(order, true);
        } else if (traveller && returnsAfter === 0 && time > leaves) {
            away = true;
            returnsAfter = traveller.actions + OFFLINE_ACTIONS;
            session.replicas.setOnline(traveller.index, false);
        }
    }
    return { typed: words.count - given, diverged: session.diverged, findings: session.close() };
}

const option = (value: string) => ({ type: "string", default: value }) as const;
const { values } = parseArgs({
    options: { sessions: option("12"), minutes: option("6"), seed: option("1"), products: option("thalweg,yjs") },
});

function positive(name: "sessions" | "minutes" | "seed"): number {
    if (!/^[1-9]\d*$/.test(values[name])) {
        throw new RangeError(`--${name} must be a positive integer, was ${values[name]}`);
    }
    return Number(values[name]);
}

const columns = values.products.split(",").map((name) => {
    const product = PRODUCTS.get(name);
    if (!product) {
        throw new RangeError(`a product must be thalweg or yjs, was ${name}`);
    }
    return { ...product, results: [] as Result[] };
});
for (const { title, open, results } of columns) {
    for (let seed = positive("seed"); results.length < positive("sessions"); seed++) {
        const result = await play(open, seed, positive("minutes"));
        results.push(result);
        console.error(
            `${title}, seed ${seed}: ${KINDS.map((kind) => `${result.findings.filter((each) => each.kind === kind).length} ${kind}`).join("; ")}`,
        );
    }
}

const row = (title: string, count: (result: Result) => number) =>
    console.log(
        `| ${title} | ${columns.map(({ results }) => results.reduce((sum, each) => sum + count(each), 0).toLocaleString("en")).join(" | ")} |`,
    );
console.log(`| | ${columns.map(({ title }) => title).join(" | ")} |\n| --- |${" ---: |".repeat(columns.length)}`);
row("typed words", ({ typed }) => typed);
for (const kind of KINDS) {
    row(kind, ({ findings }) => findings.filter((each) => each.kind === kind).length);
    row(
        "… of these, at a return",
        ({ findings }) => findings.filter((each) => each.kind === kind && each.atReturn).length,
    );
}
row("sessions in which the editors differed", ({ diverged }) => Number(diverged));
// The timers of jsdom would keep the process alive.
process.exit(0);
