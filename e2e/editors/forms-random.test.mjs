// Two users fill in optional objects of a form, undo, go offline and reload. Each value is entered once, and must stay in its author's
// document, control or returned values until somebody replaces it.
// usage: [SEED=first] [RUNS=count] [PATIENCE=milliseconds] node --preserve-symlinks forms-random.test.mjs
import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { setTimeout } from "node:timers/promises";
import { ThalwegClient } from "thalweg/app";
import { generator } from "./documents.mjs";
import { FormUser, INPUTS, LISTS, SELECT, VALUES } from "./form-pages.mjs";
import { seeds } from "./seeds.mjs";

const SEEDS = seeds(4);
const PATIENCE = Number(process.env.PATIENCE ?? 10_000);
const ALL = Symbol();
const NAMES = [...INPUTS, SELECT, ...LISTS];
const ACTIONS = ["type", "mistype", "leave", "pass", "confirm", "escape", "untick", "undo", "redo", "connection", "reload"];

/** Each seed has few fields and actions, so that they meet often. In the first steps, Ada leaves her object incomplete. */
function stepsOf(seed) {
    const next = generator(seed);
    const pick = (list) => list[next(list.length)];
    const names = ["payment.amount", pick(NAMES), pick(NAMES), pick([SELECT, LISTS[0]])];
    const actions = ["enter", "enter", "enter", "undo", ...ACTIONS.filter(() => next(2))];
    return VALUES.map((value, index) => {
        const user = next(2);
        const action = index < 5 ? "enter" : pick(actions);
        const name = pick(index < (user ? 4 : 15) ? names : [...names, "payment.count", "payment.count"]);
        // A field for numbers refuses the letter.
        return action === "mistype" ? [user, "enter", name, INPUTS.includes(name) ? `${value}x` : value] : [user, action, name, value];
    });
}

/** What was entered, and what may have replaced it. */
class Oracle {
    #entries = [];
    #time = 0;
    /* The latest time at which both users had the same edits. */
    #synchronized = 0;

    constructor(users) {
        this.users = users;
    }

    /** Call it before a user enters a value. */
    enter(user, name, value) {
        if (!LISTS.includes(name)) {
            this.discard(user, name);
        }
        this.#entries.push({ author: user, field: name, value, typing: true });
    }

    /** Call it before a user drops what a control shows instead of the stored value. */
    discard(user, name) {
        const dropped = user.shown(name).filter((each) => !user.stored(name).includes(each));
        dropped.forEach((value) => this.remove(value));
    }

    /** Call it before a user removes a value that they see. */
    remove(value) {
        this.#entries.find((entry) => entry.value === value).ended = true;
    }

    /* Whether a write of the field was concurrent with an entry, or later. */
    #isReplaced(entry) {
        return entry.written && !LISTS.includes(entry.field) && this.#entries.some((other) => other !== entry && other.field === entry.field
            && other.written > (other.author === entry.author ? entry.written : entry.synchronized));
    }

    /**
     * Runs an action of a user, and records which values it writes.
     *
     * @param requested the field whose value the user asks to replace; `ALL` for an undo or a redo
     */
    watch(user, action, requested) {
        const before = new Map(NAMES.map((name) => [name, user.stored(name)]));
        action();
        this.#time++;
        for (const entry of this.#entries.filter(({ author }) => author === user)) {
            const { field, value } = entry;
            const [was, is] = [before.get(field), user.stored(field)].map((values) => values.includes(value));
            if (is && !was) {
                const replaces = !LISTS.includes(field) && before.get(field).length > 0;
                assert.ok(!replaces || entry.typing || [field, ALL].includes(requested), `${value} has replaced a value without a request`);
                Object.assign(entry, { written: this.#time, synchronized: this.#synchronized });
            }
            entry.typing &&= user.focused === field && !user.hidden;
            entry.ended ||= was && !is && requested === ALL;
        }
    }

    async check() {
        for (const entry of this.#entries.filter(({ ended }) => !ended)) {
            const { author, field, value } = entry;
            const isKept = () => author.stored(field).includes(value) || author.unsaved && author.shown(field).includes(value) || author.returned.includes(value);
            entry.ended = !isKept() && this.#isReplaced(entry);
            // Returned work arrives when its document has loaded.
            for (const limit = Date.now() + PATIENCE; !entry.ended && !isKept(); await setTimeout()) {
                assert.ok(Date.now() < limit, `${author.name} has lost ${value} of ${field}`);
            }
        }
        for (const user of this.users) {
            for (const name of NAMES) {
                const stored = user.stored(name);
                assert.equal(new Set(stored).size, stored.length, `${user.name} has a value twice in ${name}`);
                assert.ok(user.unsaved || String(user.shown(name)) === String(stored.toSorted()), `${user.name} does not see the saved ${name}`);
            }
        }
        if (this.users.every(({ online }) => online)) {
            assert.deepEqual(...this.users.map((user) => NAMES.map((name) => user.stored(name))));
            this.#synchronized = this.#time;
        }
    }
}

async function act(oracle, user, [, action, name, value]) {
    const [ticked] = user.shown(LISTS[0]);
    const focus = (...control) => oracle.watch(user, () => user.focus(...control));
    const request = (run) => oracle.watch(user, run, name);
    if (["enter", "type", "pass", "confirm", "escape"].includes(action)) {
        focus(name, value);
    }
    switch (action) {
        case "enter":
        case "type":
            oracle.enter(user, name, value);
            request(() => user.enter(name, value));
            return action === "enter" && focus();
        case "leave":
        case "pass":
            return focus();
        case "confirm":
            return request(() => user.press("Enter"));
        case "escape":
            oracle.discard(user, name);
            return user.press("Escape");
        case "untick":
            if (ticked) {
                focus(LISTS[0], ticked);
                oracle.remove(ticked);
                request(() => user.enter(LISTS[0], ticked));
            }
            return undefined;
        case "connection":
            user.online = !user.online;
            return user.online ? user.container.connect() : user.container.disconnect();
        case "reload":
            oracle.watch(user, () => user.hide());
            return user.reload();
        default:
            return oracle.watch(user, () => user.container[action](), ALL);
    }
}

async function play(steps, components) {
    const service = ThalwegClient.inMemory();
    const folder = mkdtempSync(join(tmpdir(), "forms-"));
    const users = ["Ada", "Bob"].map((name, index) => new FormUser(name, service.client(name, { store: join(folder, name) }), components[index]));
    const oracle = new Oracle(users);
    const settle = async () => {
        for (const { container } of users.filter(({ online }) => online)) {
            await container.synced();
        }
        await service.settled();
        await setTimeout();
        await oracle.check();
    };
    try {
        for (const user of users) {
            await user.open();
        }
        await settle();
        for (const step of steps) {
            await act(oracle, users[step[0]], step);
            await settle();
        }
        for (const user of users.filter(({ online }) => !online)) {
            await act(oracle, user, [0, "connection"]);
            await settle();
        }
    } finally {
        await Promise.all(users.map(({ container }) => container.close()));
        service.close();
        FormUser.clearStorage();
        rmSync(folder, { recursive: true, force: true });
    }
}

/** Plays the steps, and reports a failure with as few of them as possible. */
async function hold(steps, components) {
    const failure = (fewer) => play(fewer, components).catch((error) => error);
    let error = await failure(steps);
    for (let index = steps.length - 1; error && index >= 0; index--) {
        const found = await failure(steps.toSpliced(index, 1));
        [steps, error] = found ? [steps.toSpliced(index, 1), found] : [steps, error];
    }
    assert.ok(!error, `${error?.message}; components: ${components}; ${steps.map((step) => step.join(" ")).join("; ")}`);
}

/* What random steps reach only rarely. A step is a user's index, an action, a field and a value. */
const SCRIPTS = {
    "an invalid value is returned when another user writes its field": "0 enter total 100x; 1 enter total 101",
    "a tick that waits through a reload keeps later ticks of others": "0 enter payment.count 100; 1 enter payment.tags 101; 0 enter payment.amount 102; "
        + "1 reload; 0 enter payment.tags 103; 1 enter payment.tags 104",
    "passing a value that waits through a reload keeps a later value": "1 enter payment.note 100; 0 enter payment.count 101; 0 enter payment.amount 102; "
        + "1 reload; 0 enter payment.note 103; 1 pass payment.note",
    "passing a value after a reload keeps the one that it competed with": "1 enter payment.note 100; 0 enter payment.note 101; 0 enter payment.count 102; "
        + "0 enter payment.amount 103; 1 reload; 1 pass payment.note",
};

for (const [name, script] of Object.entries(SCRIPTS)) {
    for (const components of [false, true]) {
        test(`${name}, components: ${components}`, () => play(script.split("; ").map((step) => step.split(" ")), [components, components]));
    }
}

for (const seed of SEEDS) {
    test(`seed ${seed}`, () => hold(stepsOf(seed), [seed % 2 === 1, seed % 4 > 1]));
}
