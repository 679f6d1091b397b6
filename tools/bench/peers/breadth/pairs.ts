// Two users of one document, in Thalweg and in Yjs. Ada edits, and each step ends when Bob has received everything.

import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { ThalwegClient, type ClientOptions, type Container, type ContainerSchema, type OpenOptions } from "thalweg/full";
import * as Y from "yjs";
import { access, type Subject } from "./feature.js";

/** One user's view of the data. */
export interface Content {
    read(): unknown;
}

export interface Pair<C extends Content> extends Subject {
    /** Makes one edit, which is one step of undo. */
    edit(change: (content: C) => unknown): unknown;
    undo(): unknown;
    /** Lets Ada edit offline while Bob edits, and then reconnects her. */
    editApart(hers: (content: C) => unknown, his: (content: C) => unknown): unknown;
    prepareSummary(): unknown;
    summarize(): unknown;
    /** Opens the document as a new user, and reads it. */
    open(): unknown;
}

export async function inThalweg<S extends ContainerSchema, C extends Content>(schema: S, view: (container: Container<S>) => C, options?: OpenOptions<S>) {
    const id = randomUUID();
    const opened: Container<S>[] = [];
    async function open(user: string, mode?: ClientOptions["mode"]): Promise<Container<S>> {
        const container = await new ThalwegClient({ ...access(user), mode }).open(id, schema, options);
        opened.push(container);
        await container.connected();
        return container;
    }
    const [ada, bob] = [await open("ada"), await open("bob")];
    const [mine, theirs] = [view(ada), view(bob)];
    let summarizer: Container<S>;
    async function received(): Promise<void> {
        await ada.synced();
        while (bob.sequenceNumber < ada.sequenceNumber) {
            await sleep(2);
        }
    }
    return {
        ada,
        mine,
        received,
        read: () => theirs.read(),
        edit(change: (content: C) => unknown) {
            ada.edit(() => void change(mine));
            return received();
        },
        /** Ends when Ada has received the edit. */
        async editAsBob(change: (content: C) => unknown) {
            bob.edit(() => void change(theirs));
            await bob.synced();
            while (ada.sequenceNumber < bob.sequenceNumber) {
                await sleep(2);
            }
        },
        undo() {
            if (!ada.undo()) {
                throw new Error("nothing was undone");
            }
            return received();
        },
        async editApart(hers: (content: C) => unknown, his: (content: C) => unknown) {
            ada.disconnect();
            ada.edit(() => void hers(mine));
            bob.edit(() => void his(theirs));
            await bob.synced();
            ada.connect();
            await received();
        },
        prepareSummary: async () => void (summarizer = await open("summarizer", "summarizer")),
        summarize: () => summarizer.summarize(),
        open: async () => view(await open("cy")).read(),
        close: () => Promise.all(opened.map((container) => container.close())),
    };
}

export function inYjs<T extends ConstructorParameters<typeof Y.UndoManager>[0], C extends Content>(root: (document: Y.Doc) => T, view: (root: T) => C): Pair<C> {
    const [ada, bob] = [new Y.Doc(), new Y.Doc()];
    const [mine, theirs] = [view(root(ada)), view(root(bob))];
    const manager = new Y.UndoManager(root(ada), { captureTimeout: 0 });
    const send = (update: Uint8Array) => Y.applyUpdate(bob, update);
    const pull = (target: Y.Doc, source: Y.Doc) => Y.applyUpdate(target, Y.encodeStateAsUpdate(source, Y.encodeStateVector(target)), source);
    let summary: Uint8Array;
    ada.on("update", send);
    return {
        read: () => theirs.read(),
        edit: (change) => ada.transact(() => change(mine)),
        undo: () => manager.undo(),
        editApart(hers, his) {
            ada.off("update", send);
            ada.transact(() => hers(mine));
            bob.transact(() => his(theirs));
            pull(ada, bob);
            pull(bob, ada);
            ada.on("update", send);
        },
        prepareSummary() {},
        summarize: () => void (summary = Y.encodeStateAsUpdate(ada)),
        open() {
            const document = new Y.Doc();
            Y.applyUpdate(document, summary);
            return view(root(document)).read();
        },
    };
}
