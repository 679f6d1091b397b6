// Two users of one document, in Thalweg and in Yjs. Ada edits, and each step ends when Bob has received everything.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { setImmediate as nextTurn } from "node:timers/promises";
import {
    ThalwegClient,
    type ClientOptions,
    type Container,
    type ContainerSchema,
    type OpenOptions,
} from "thalweg/full";
import * as Y from "yjs";
import { access, type Subject } from "./feature.js";
import { logOf, settled, until, withoutUpload } from "./service.js";

/** One user's view of the data. */
export interface Content {
    read(): unknown;
}

export type Change<C> = (content: C) => unknown;

export interface Pair<C extends Content> extends Subject {
    /** Ada's view. */
    readonly mine: C;
    /** Ends when Bob has received Ada's edits. */
    received(): unknown;
    /** Makes one edit, which is one step of undo. */
    edit(change: Change<C>): unknown;
    undo?(): unknown;
    /** Lets Ada make separate edits offline while Bob makes others. */
    diverge(hers: readonly Change<C>[], his: readonly Change<C>[]): unknown;
    reconnect(): unknown;
    /** Waits until both users have confirmed all edits, and prepares a summary. */
    settle(): unknown;
    /** Writes a summary, up to its upload. */
    summarize?(): unknown;
    upload?(): unknown;
    /** Opens the document as a new user, and reads it. */
    open(): unknown;
}

interface Options<S extends ContainerSchema> extends Pick<OpenOptions<S>, "initialize"> {
    readonly bobsClient?: Partial<ClientOptions>;
}

export async function inThalweg<S extends ContainerSchema, C extends Content>(
    schema: S,
    view: (container: Container<S>) => C,
    { bobsClient, ...options }: Options<S> = {},
) {
    const id = randomUUID();
    const opened: Container<S>[] = [];
    async function open(user: string, settings?: Partial<ClientOptions>): Promise<Container<S>> {
        const container = await new ThalwegClient({ ...access(user), ...settings }).open(id, schema, options);
        opened.push(container);
        await container.connected();
        return container;
    }
    const ada = await open("ada");
    const bob = await open("bob", bobsClient);
    const mine = view(ada);
    const theirs = view(bob);
    let summarizer: Container<S>;
    let upload: () => Promise<unknown>;
    async function received(): Promise<void> {
        await ada.synced();
        await until(() => bob.sequenceNumber >= ada.sequenceNumber);
    }
    async function make(container: Container<S>, content: C, changes: readonly Change<C>[]): Promise<void> {
        for (const change of changes) {
            container.edit(() => void change(content));
            await nextTurn();
        }
    }
    async function openSummarizer(): Promise<void> {
        summarizer = await open("summarizer", { mode: "summarizer" });
        assert(!(await logOf(id)()).summarized, "the service has written a summary, which leaves nothing to time");
    }
    return {
        id,
        ada,
        mine,
        received,
        openSummarizer,
        read: () => theirs.read(),
        edit(change: Change<C>) {
            ada.edit(() => void change(mine));
            return received();
        },
        /** Ends when Ada has received the edit. */
        async editAsBob(change: Change<C>) {
            bob.edit(() => void change(theirs));
            await bob.synced();
            await until(() => ada.sequenceNumber >= bob.sequenceNumber);
        },
        undo() {
            if (!ada.undo()) {
                throw new Error("nothing was undone");
            }
            return received();
        },
        async diverge(hers: readonly Change<C>[], his: readonly Change<C>[]) {
            ada.disconnect();
            await make(ada, mine, hers);
            await make(bob, theirs, his);
            await bob.synced();
        },
        reconnect() {
            ada.connect();
            return received();
        },
        settle: () => settled(id).then(openSummarizer),
        summarize: async () => void (upload = await withoutUpload(() => summarizer.summarize())),
        upload: () => upload(),
        open: async () => view(await open("cy")).read(),
        close: () => Promise.all(opened.map((container) => container.close())),
    };
}

export function inYjs<T extends ConstructorParameters<typeof Y.UndoManager>[0], C extends Content>(
    root: (document: Y.Doc) => T,
    view: (root: T) => C,
): Pair<C> {
    const ada = new Y.Doc();
    const bob = new Y.Doc();
    const mine = view(root(ada));
    const theirs = view(root(bob));
    const manager = new Y.UndoManager(root(ada), { captureTimeout: 0 });
    const send = (update: Uint8Array) => Y.applyUpdate(bob, update);
    const pull = (target: Y.Doc, source: Y.Doc) =>
        Y.applyUpdate(target, Y.encodeStateAsUpdate(source, Y.encodeStateVector(target)), source);
    let summary: Uint8Array;
    ada.on("update", send);
    return {
        mine,
        received() {},
        read: () => theirs.read(),
        edit: (change) => ada.transact(() => change(mine)),
        undo: () => manager.undo(),
        diverge(hers, his) {
            ada.off("update", send);
            hers.forEach((change) => ada.transact(() => change(mine)));
            his.forEach((change) => bob.transact(() => change(theirs)));
        },
        reconnect() {
            pull(ada, bob);
            pull(bob, ada);
            ada.on("update", send);
        },
        settle() {},
        summarize: () => void (summary = Y.encodeStateAsUpdate(ada)),
        open() {
            const document = new Y.Doc();
            Y.applyUpdate(document, summary);
            return view(root(document)).read();
        },
    };
}
