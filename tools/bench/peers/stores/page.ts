// What StoresBenchmark.java runs in a browser. Each function is called in a page of its own.
import type * as Thalweg from "thalweg/full";
import { fetchUpdates, IndexeddbPersistence, storeState } from "y-indexeddb";
import * as Y from "yjs";

type Product = "thalweg" | "yjs";
type Shape = "map" | "text";

/** A document of either product. */
interface Document {
    /** Writes the entry or line with a number. */
    write(index: number): void;
    /** Makes a small edit. */
    type(index: number): void;
    /** The number of entries or characters. */
    size(): number;
    /** Runs a transaction. */
    edit(edits: () => void): void;
    /** Resolves when all edits are stored. */
    settle(): Promise<unknown>;
    disconnect(): void;
    close(): Promise<unknown>;
}

const ENTRIES = 10_000;
const TRANSACTION = 500;
const MODULE = "/module/thalweg-full.js";
const thalweg = (await import(MODULE)) as typeof Thalweg;

/** Returns 90 characters that differ for each number. */
function line(index: number): string {
    return (
        Array.from({ length: 9 }, (_, word) =>
            Math.abs(Math.sin(9 * index + word + 1))
                .toFixed(7)
                .slice(0, 9),
        ).join(" ") + "\n"
    );
}

async function openThalweg(shape: Shape, name: string, stored: boolean): Promise<Document> {
    const tokenProvider = new thalweg.InsecureTokenProvider("12345", "Ada");
    const client = new thalweg.ThalwegClient({ url: location.origin, tokenProvider, summaries: false });
    const schema = { initialObjects: { map: thalweg.SharedMap, text: thalweg.SharedString } };
    const document = await client.open(name, schema, { store: stored ? name : undefined });
    const { map, text } = document.initialObjects;
    return {
        write: (index) =>
            shape === "map"
                ? map.set(`entry${index}`, line(index))
                : text.insertText(text.getLength(), `${1e9 + index}${line(index)}`),
        type: (index) => (shape === "map" ? map.set(`entry${index}`, index) : text.insertText(index, "x")),
        size: () => (shape === "map" ? map.size : text.getText().length),
        edit: (edits) => document.edit(edits),
        settle: async () => {
            await (document.connectionState === "disconnected" ? undefined : document.synced());
            await (stored ? document.stored() : undefined);
        },
        disconnect: () => document.disconnect(),
        close: () => document.close(),
    };
}

async function openYjs(shape: Shape, name: string, stored: boolean): Promise<Document> {
    const document = new Y.Doc();
    const persistence = stored ? new IndexeddbPersistence(name, document) : undefined;
    await persistence?.whenSynced;
    const map = document.getMap("map");
    const text = document.getText("text");
    return {
        write: (index) =>
            shape === "map"
                ? map.set(`entry${index}`, line(index))
                : text.insert(text.length, `${1e9 + index}${line(index)}`),
        type: (index) => (shape === "map" ? map.set(`entry${index}`, index) : text.insert(index, "x")),
        size: () => (shape === "map" ? map.size : text.toJSON().length),
        edit: (edits) => document.transact(edits),
        settle: async () => {
            if (persistence) {
                // Compacts the database, and waits for that with a read.
                await storeState(persistence);
                await pause(200);
                await fetchUpdates(persistence);
            }
        },
        disconnect: () => {},
        close: async () => persistence?.destroy(),
    };
}

const open = (product: Product, shape: Shape, name: string, stored: boolean) =>
    product === "thalweg" ? openThalweg(shape, name, stored) : openYjs(shape, name, stored);
const pause = (millis: number) => new Promise((done) => setTimeout(done, millis));
let current: Document | undefined;

Object.assign(globalThis, {
    /** Writes a document of 1 MB into a store, and returns its size. */
    async fill(product: Product, shape: Shape, name: string): Promise<number> {
        const document = await open(product, shape, name, true);
        for (let first = 0; first < ENTRIES; first += TRANSACTION) {
            document.edit(() => {
                for (let index = first; index < first + TRANSACTION; index++) {
                    document.write(index);
                }
            });
            await pause(0);
        }
        await document.settle();
        await pause(1_500);
        await document.close();
        return document.size();
    },

    /** Opens and reads a stored document. Returns the milliseconds and its size. */
    async load(product: Product, shape: Shape, name: string): Promise<number[]> {
        const start = performance.now();
        const document = await open(product, shape, name, true);
        const size = document.size();
        const millis = performance.now() - start;
        document.disconnect();
        await document.close();
        return [millis, size];
    },

    /** Opens the document that `type` edits. */
    async prepare(product: Product, name: string, stored: boolean, connected: boolean): Promise<void> {
        current = await open(product, "text", name, stored);
        current.type(0);
        await current.settle();
        if (!connected) {
            current.disconnect();
        }
    },

    /** Inserts characters, each in a task of its own. */
    async type(count: number, pauseMillis: number): Promise<void> {
        for (let index = 0; index < count; index++) {
            current?.type(index);
            await pause(pauseMillis);
        }
        await pause(300);
    },
});
