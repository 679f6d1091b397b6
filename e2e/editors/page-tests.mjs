// Replicas of both kinds of text for the pages that test the bindings of CodeMirror and Quill.
import * as app from "thalweg/app";
import * as local from "thalweg/local";
// It contains the service in memory, which a bundle cannot load on demand.
import "thalweg/testing";

const SCHEMA = { initialObjects: { text: app.SharedString } };

/** Returns the options of a binding for a user of a running service. */
export async function connect(kind, url, id, name) {
    const user = { name };
    if (kind === "local") {
        const { text, session } = await local.openText(id, { url, tokenProvider: new local.InsecureTokenProvider("12345", name) });
        return { text, session, user };
    }
    const container = await new app.ThalwegClient({ url, tokenProvider: new app.InsecureTokenProvider("12345", name) }).open(id, SCHEMA);
    return { text: container.initialObjects.text, container, user };
}

/** Returns replicas that exchange edits only in `exchange(one, other)` and `settle()`. */
export async function replicas(kind, count) {
    const names = ["ada", "bob", "cy"].slice(0, count);
    if (kind === "local") {
        const texts = names.map((name) => new local.TextDocument(name));
        const send = (from, to) => to.merge(from.encodeSince(to.versionVector()));
        return {
            texts,
            exchange: async (one, other) => send(texts[one], texts[other]),
            settle: async () => texts.forEach((from) => texts.forEach((to) => from !== to && send(from, to))),
            close() {},
        };
    }
    const service = app.ThalwegClient.inMemory();
    const clients = names.map((name) => service.client(name));
    const containers = [];
    for (const client of clients) {
        containers.push(await client.open("text", SCHEMA));
    }
    const texts = containers.map(({ initialObjects }) => initialObjects.text);
    const deliver = async (...some) => {
        some.forEach((client) => service.resume(client));
        await service.settled();
        service.pause();
    };
    await deliver();
    return { texts, containers, exchange: (one, other) => deliver(clients[one], clients[other]), settle: () => deliver(...clients), close: () => service.close() };
}

/** Returns the options of a binding whose right to write a test can change. */
export function withRights(text) {
    const listeners = [];
    const onReadOnlyChanged = (listener) => (listeners.push(listener), () => {});
    const options = { text, session: { presence: () => ({}), on: () => () => {}, onReadOnlyChanged } };
    return [options, (readOnly) => {
        options.readOnly = readOnly;
        listeners.forEach((listener) => listener(readOnly));
    }];
}

export function plain(text) {
    return text.collaborative().contents().map(({ insert }) => insert).join("");
}

export function insertBefore(text, word, insert) {
    text.collaborative().apply([{ retain: plain(text).indexOf(word) }, { insert }]);
}

/** Lets the second replica type some letters x before a word, and the first one receive them all in one call. */
export async function receiveTyping({ texts, settle }, word, count) {
    await settle();
    const release = texts[0].collaborative().holdRemote();
    for (let i = 0; i < count; i++) {
        insertBefore(texts[1], word, "x");
        await new Promise((resolve) => setTimeout(resolve));
    }
    await settle();
    release();
}

/**
 * Lets the first replica put "!" before a word offline, miss some letters x before another one, and return. Each change takes it
 * a millisecond, so that it catches up in short tasks.
 */
export async function returnFromOffline({ texts, containers, settle }, ownWord, word, count) {
    await settle();
    containers[0].disconnect();
    insertBefore(texts[0], ownWord, "!");
    for (let i = 0; i < count; i++) {
        insertBefore(texts[1], word, "x");
        await settle();
    }
    let changes = 0;
    const stop = texts[0].collaborative().on("changed", () => {
        changes++;
        for (const end = performance.now() + 1; performance.now() < end;);
    });
    containers[0].connect();
    while (plain(texts[0]) !== plain(texts[1])) {
        await new Promise((resolve) => setTimeout(resolve));
        await settle();
    }
    stop();
    same(changes, count, "missed changes");
}

/** Returns a function that returns in how many tasks a text has changed since. */
export function countTasks(text) {
    let [tasks, counted] = [0, false];
    text.collaborative().on("changed", () => {
        tasks += Number(!counted);
        counted = true;
        queueMicrotask(() => (counted = false));
    });
    return () => tasks;
}

/** Returns a function that returns how many changes this replica has made since. */
export function countWrites(text, isIgnored = () => false) {
    let writes = 0;
    text.collaborative().on("changed", (event) => (writes += Number(event.local && !isIgnored(event))));
    return () => writes;
}

/**
 * The same for concurrent undo. A SharedString itself removes the copy of an undo if another user has deleted that text
 * first. That deletion has no origin, whereas the edits of bindings have one.
 */
export function countWritesWithoutRepairs(text) {
    return countWrites(text, ({ origin, edits }) => "getIntervalCollection" in text && !origin
        && edits.every((edit) => "delete" in edit || "retain" in edit && !edit.attributes));
}

/** Returns a seeded generator of integers below a limit. */
export function randomOf(seed) {
    let state = Math.imul(seed + 1, 0x9e3779b1);
    const below = (limit) => {
        state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
        return Math.floor((state / 2 ** 32) * limit);
    };
    return Object.assign(below, { pick: (values) => values[below(values.length)] });
}

function canonical(value) {
    return JSON.stringify(value, (_, each) => (each && typeof each === "object" && !Array.isArray(each)
        ? Object.fromEntries(Object.entries(each).sort(([one], [other]) => (one < other ? -1 : 1))) : each));
}

export function same(actual, expected, what = "value") {
    if (canonical(actual) !== canonical(expected)) {
        throw new Error(`${what}:\n  expected ${canonical(expected)}\n  but was  ${canonical(actual)}`);
    }
}

/** Runs each test with new replicas, and returns the failures. */
export async function runAll(kind, count, tests) {
    const failures = [];
    for (const [name, test] of Object.entries(tests)) {
        const group = await replicas(kind, count);
        try {
            await test(group, kind);
        } catch (error) {
            failures.push(`${name}: ${error.stack}`);
        } finally {
            group.close();
            document.body.replaceChildren();
        }
    }
    return failures;
}

/** Runs a test for each of some seeds. */
export function runSeeds(kind, seeds, test) {
    return runAll(kind, 3, Object.fromEntries(Array.from({ length: seeds }, (_, seed) => [`seed ${seed}`, (group) => test(group, randomOf(seed))])));
}
