// Local-first documents.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { LoroDoc, UndoManager } from "loro-crdt";
import { openList, openTables, SignedReplica, SigningKey, TextDocument } from "thalweg/local";
import * as Y from "yjs";
import { access, feature, LINE, range, seeded, type Subject } from "./feature.js";

interface Replica extends Subject {
    readonly text: { insert(at: number, text: string): unknown; delete(at: number, length: number): unknown };
    /** Makes edits that are one step of undo. */
    step(edits: () => unknown): void;
    undo(): unknown;
    save(): Uint8Array;
    merge(saved: Uint8Array): unknown;
    read(): string;
}

function thalwegText(saved?: Uint8Array): Replica {
    const text = new TextDocument(randomUUID(), saved);
    return {
        text,
        step(edits) {
            edits();
            text.stopCapturing();
        },
        undo: () => text.undo(),
        save: () => text.encode(),
        merge: (bytes) => text.merge(bytes),
        read: () => text.text,
    };
}

function yjsText(saved?: Uint8Array): Replica {
    const document = new Y.Doc();
    const text = document.getText();
    const merge = (bytes: Uint8Array) => Y.applyUpdate(document, bytes, "remote");
    if (saved) {
        merge(saved);
    }
    const manager = new Y.UndoManager(text, { captureTimeout: 0 });
    return {
        text,
        step: (edits) => document.transact(edits),
        undo: () => manager.undo(),
        save: () => Y.encodeStateAsUpdate(document),
        merge,
        read: () => text.toString(),
    };
}

function loroText(saved?: Uint8Array): Replica {
    const document = saved ? LoroDoc.fromSnapshot(saved) : new LoroDoc();
    const text = document.getText("text");
    const manager = new UndoManager(document, { mergeInterval: 0 });
    return {
        text,
        step(edits) {
            edits();
            document.commit();
        },
        undo: () => manager.undo(),
        save: () => document.export({ mode: "snapshot" }),
        merge: (bytes) => document.import(bytes),
        read: () => text.toString(),
    };
}

const texts = (open: (saved?: Uint8Array) => Replica) => (n: number) => {
    const ada = open();
    ada.step(() => ada.text.insert(0, LINE.repeat(n)));
    const saved = ada.save();
    return { open, ada, bob: open(saved), saved, read: () => ada.read() };
};

function replaceWords({ text, step }: Replica, n: number, column: number, word: string): void {
    step(() =>
        range(n).forEach((line) => {
            text.delete(line * LINE.length + column, word.length);
            text.insert(line * LINE.length + column, word);
        }),
    );
}

async function storedTable() {
    const id = randomUUID();
    const store = mkdtempSync(join(tmpdir(), "breadth-"));
    const open = () => openTables(id, { ...access("ada"), store });
    const { tables, session } = await open();
    return {
        open,
        tables,
        session,
        rows: tables.table("stock"),
        edit(change: () => unknown) {
            change();
            tables.stopCapturing();
            return Promise.all([session.synced(), session.stored()]);
        },
        close: () => session.close().then(() => rmSync(store, { recursive: true })),
    };
}

async function syncedList() {
    const { list, session } = await openList<number>(randomUUID(), access("ada"));
    return {
        list,
        edit(change: () => unknown) {
            change();
            list.stopCapturing();
            return session.synced();
        },
        close: () => session.close(),
    };
}

async function signedTables() {
    const replica = async () => SignedReplica.tables("ledger", { key: await SigningKey.generate() });
    return { ada: await replica(), bob: await replica(), close() {} };
}

export const LOCAL_FIRST = [
    feature("local-first text", 500, { Thalweg: texts(thalwegText), Yjs: texts(yjsText), Loro: texts(loroText) }, [
        { name: "replace a word in each line", run: ({ ada }, n) => replaceWords(ada, n, 5, "diner") },
        { name: "undo the replacements", run: ({ ada }) => ada.undo() },
        {
            run(users, n) {
                replaceWords(users.bob, n, 34, "dusk");
                users.saved = users.bob.save();
            },
        },
        { name: "merge a branch", run: ({ ada, saved }) => ada.merge(saved) },
        { name: "save", run: (users) => void (users.saved = users.ada.save()) },
        { name: "load and read", run: ({ open, saved }) => open(saved).read() },
        { run: ({ ada }, n) => ada.step(() => ada.text.delete(0, n * LINE.length)) },
        { name: "undo the deletion of all", run: ({ ada }) => ada.undo() },
    ]),
    feature("local-first table", 500, { Thalweg: storedTable }, [
        {
            name: "insert, store and send n rows",
            run: ({ edit, rows }, n) =>
                edit(() => range(n).forEach((i) => rows.upsert(`row ${i}`, { name: `Item ${i}`, amount: i }))),
        },
        {
            name: "update each row",
            run: ({ edit, rows }) => edit(() => rows.ids().forEach((id) => rows.update(id, { amount: -1 }))),
        },
        { name: "undo the updates", run: ({ edit, tables }) => edit(() => assert(tables.undo())) },
        { run: ({ session }) => session.close() },
        {
            name: "open from the store",
            async run({ open }, n) {
                const { tables, session } = await open();
                assert.equal(tables.table("stock").entries().length, n);
                await session.close();
            },
        },
    ]),
    feature("local-first list", 500, { Thalweg: syncedList }, [
        {
            name: "append and send n elements",
            run: ({ edit, list }, n) => edit(() => range(n).forEach((i) => list.insert(i, i))),
        },
        {
            name: "move n random elements",
            run({ edit, list }, n) {
                const random = seeded();
                return edit(() => range(n).forEach(() => list.move(random(n), random(n))));
            },
        },
        { name: "undo the moves", run: ({ edit, list }) => edit(() => assert(list.undo())) },
    ]),
    feature("signed table", 50, { Thalweg: signedTables }, [
        {
            name: "sign n edits",
            async run({ ada }, n) {
                for (const i of range(n)) {
                    ada.contents.table("ledger").upsert(`row ${i}`, { amount: i });
                    await ada.itemsSince(ada.heads());
                }
            },
        },
        {
            name: "verify and read them",
            async run({ ada, bob }, n) {
                await bob.deliver(await ada.itemsSince());
                assert.equal(bob.contents.table("ledger").entries().length, n);
            },
        },
    ]),
];
