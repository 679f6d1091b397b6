// One visit of a board, in a process of its own. It gets its task from board-client.ts, and reports the figures.
import assert from "node:assert/strict";
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { type Board, fluidBoards, thalwegBoards, yjsBoards } from "./boards.ts";
import { generator, word } from "./prose.ts";
import { traffic } from "./proxy.ts";

export interface Task {
    readonly step: "create" | "open" | "return";
    readonly client: "thalweg" | "yjs" | "fluid";
    /** Whether Yjs returns without the second copy of its offline edits. */
    readonly sendsOnce: boolean;
    readonly port: number;
    readonly id?: string;
    /** The number of cards, or that of each user's edits for a return. */
    readonly size: number;
    /** The board that is opened first, so that the code is loaded. */
    readonly first?: string;
}

const [task] = (await once(process, "message")) as [Task];
const boards = await { thalweg: thalwegBoards, yjs: yjsBoards, fluid: fluidBoards }[task.client](task.sendsOnce);

const millis = ({ user, system }: NodeJS.CpuUsage) => (user + system) / 1000;
const processMillis = () => millis(process.cpuUsage());
const threadMillis = () => millis((process as unknown as { threadCpuUsage(): NodeJS.CpuUsage }).threadCpuUsage());
const ignore = () => {};
const indexes = (count: number) => Array.from({ length: count }, (_, index) => index);

async function reachableMB(): Promise<number> {
    for (let i = 0; i < 2; i++) {
        globalThis.gc!();
        await sleep(20);
    }
    const { heapUsed, external } = process.memoryUsage();
    return (heapUsed + external) / 1e6;
}

function descriptions(count: number): string[] {
    const random = generator(31337);
    return indexes(count).map(() =>
        indexes(40)
            .map(() => word(random))
            .join(" "),
    );
}

async function open() {
    const first = await boards.open(task.port, task.first!, "Ada");
    await first.synced();
    first.description(0, ignore);
    await first.close();
    const memory = await reachableMB();
    const bytes = traffic().down;
    const start = processMillis();
    const board = await boards.open(task.port, task.id!, "Ada");
    await board.synced();
    board.listen(ignore);
    for (let index = 0; index < task.size; index++) assert.equal(board.title(index), `Card ${index}`);
    const opened = {
        millis: processMillis() - start,
        kB: (traffic().down - bytes) / 1000,
        MB: (await reachableMB()) - memory,
    };
    const reading = processMillis();
    let characters = 0;
    for (let index = 0; index < task.size; index++) characters += board.description(index, ignore).length;
    const all = { allMillis: opened.millis + processMillis() - reading, allMB: (await reachableMB()) - memory };
    assert.equal(characters, descriptions(task.size).join("").length);
    await board.close();
    return { ...opened, ...all };
}

function edit(board: Board, random: () => number, number: number): void {
    const any = () => Math.floor(random() * board.length());
    if (number % 5 === 0) board.insert(any(), `New ${number}`);
    else if (number % 5 === 1) board.move(any(), any());
    else board.setTitle(any(), word(random));
}

async function comeBack() {
    const ada = await boards.open(task.port, task.id!, "Ada");
    const bob = await boards.open(task.port, task.id!, "Bob");
    await Promise.all([ada.synced(), bob.synced()]);
    ada.listen(ignore);
    ada.disconnect();
    await sleep(100);
    const random = generator(4711);
    for (const number of indexes(task.size)) {
        edit(ada, random, number);
        if (ada.endBatch) await ada.endBatch();
    }
    for (const number of indexes(task.size)) {
        edit(bob, random, number);
        if (bob.endBatch) await bob.endBatch();
        if (number % 50 === 49) await bob.synced();
    }
    await bob.synced();
    await bob.close();
    await reachableMB();

    let longest = 0;
    let last = threadMillis();
    const tick = () => {
        const now = threadMillis();
        longest = Math.max(longest, now - last);
        last = now;
    };
    const timer = setInterval(tick, 2);
    const bytes = traffic();
    const start = processMillis();
    await ada.reconnect();
    tick();
    clearInterval(timer);
    const { up, down } = traffic();
    const figures = {
        millis: processMillis() - start,
        longest,
        sent: (up - bytes.up) / 1000,
        kB: (down - bytes.down) / 1000,
    };

    const reader = await boards.open(task.port, task.id!, "Eve");
    const titles = (board: Board) =>
        indexes(board.length())
            .map((index) => board.title(index))
            .join();
    assert.ok(titles(ada) === titles(reader), "the boards differ");
    await Promise.all([ada.close(), reader.close()]);
    return figures;
}

const create = () => boards.create(task.port, descriptions(task.size));
process.send!(await { create, open, return: comeBack }[task.step](), () => process.exit(0));
