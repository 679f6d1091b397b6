// The document in Yjs.

import * as Y from "yjs";
import { at, isText, textOf, wordsOf, type Content, type Entries, type Path, type Product } from "./model.js";
import { sessionOf, valueKeys, withShownCells, type Peer } from "./peers.js";

const read = (value: unknown): Content =>
    value instanceof Y.Text
        ? wordsOf(value.toString())
        : value instanceof Y.Map
          ? Object.fromEntries([...value.entries()].map(([key, each]) => [key, read(each)]))
          : (value as string);

const create = (content: Content): unknown =>
    typeof content === "string"
        ? content
        : isText(content)
          ? new Y.Text(textOf(content))
          : new Y.Map(Object.entries(content).map(([key, each]) => [key, create(each)]));

class Document implements Peer {
    readonly #doc = new Y.Doc();
    readonly #root = this.#doc.getMap("root");
    readonly #steps = new Y.UndoManager(this.#root, { captureTimeout: 0 });

    constructor(id: number) {
        this.#doc.clientID = id;
    }

    read(): Entries {
        return withShownCells(read(this.#root) as Entries);
    }

    set(path: Path, content: Content): void {
        this.#map(path.slice(0, -1)).set(path.at(-1)!, create(content));
    }

    remove(path: Path): void {
        this.#map(path.slice(0, -1)).delete(path.at(-1)!);
    }

    clear(path: Path): void {
        this.#doc.transact(() => valueKeys(at(this.read(), path)).forEach((key) => this.remove([...path, key])));
    }

    append(path: Path, word: string): void {
        const text = this.#map(path.slice(0, -1)).get(path.at(-1)!) as Y.Text;
        text.insert(text.length, textOf([word]));
    }

    enter(field: string, value: string): void {
        this.set(["form", field], value);
    }

    undo(): void {
        this.#steps.undo();
    }

    redo(): void {
        this.#steps.redo();
    }

    pull(other: Document): void {
        Y.applyUpdate(this.#doc, Y.encodeStateAsUpdate(other.#doc, Y.encodeStateVector(this.#doc)), "remote");
    }

    #map(path: Path): Y.Map<unknown> {
        return path.reduce((map, key) => map.get(key) as Y.Map<unknown>, this.#root);
    }
}

export const open: Product = (count, content, random) => {
    const hub = new Document(1);
    Object.entries(content).forEach(([part, each]) => hub.set([part], each));
    const users = Array.from({ length: count }, () => new Document(2 + Math.floor(random() * 1e9)));
    users.forEach((user) => user.pull(hub));
    return Promise.resolve(sessionOf(hub, users));
};
