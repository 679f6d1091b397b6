// The document in Loro. The pages are in its movable tree.

import { LoroDoc, LoroMap, LoroText, UndoManager, type LoroTreeNode } from "loro-crdt";
import { at, isId, isText, textOf, wordsOf, type Content, type Entries, type Path, type Product } from "./model.js";
import { sessionOf, valueKeys, withShownCells, type Peer } from "./peers.js";

const read = (value: unknown): Content =>
    value instanceof LoroText
        ? wordsOf(value.toString())
        : value instanceof LoroMap
          ? Object.fromEntries(value.keys().map((key) => [key, read(value.get(key))]))
          : (value as string);

const idOf = (node: LoroTreeNode) => String(node.data.get("page"));

function put(map: LoroMap, key: string, content: Content): void {
    if (typeof content === "string") {
        map.set(key, content);
    } else if (isText(content)) {
        map.setContainer(key, new LoroText()).insert(0, textOf(content));
    } else {
        const inner = map.setContainer(key, new LoroMap());
        Object.entries(content).forEach(([name, each]) => put(inner, name, each));
    }
}

function readPages(nodes: readonly LoroTreeNode[]): Entries {
    return Object.fromEntries(
        nodes.map((node) => {
            const fields = Object.entries(read(node.data) as Entries).filter(([key]) => key !== "page");
            return [idOf(node), { ...Object.fromEntries(fields), pages: readPages(node.children() ?? []) }];
        }),
    );
}

class Document implements Peer {
    readonly #doc = new LoroDoc();
    readonly #tree = this.#doc.getTree("pages");
    readonly #root = this.#doc.getMap("root");
    readonly #steps: UndoManager;

    constructor(id: number) {
        this.#doc.setPeerId(id);
        this.#steps = new UndoManager(this.#doc, { mergeInterval: 0 });
    }

    read(): Entries {
        // The simulation reads after each edit, which makes that one step.
        this.#doc.commit();
        return withShownCells({ pages: readPages(this.#tree.roots()), ...(read(this.#root) as Entries) });
    }

    set(path: Path, content: Content): void {
        const key = path.at(-1)!;
        if (path[0] === "pages" && isId(key)) {
            const { data } = this.#tree.createNode(this.#node(path.slice(0, -1))?.id);
            const { title, text } = content as Entries;
            Object.entries({ page: key, title: title!, text: text! }).forEach(([name, each]) => put(data, name, each));
        } else {
            put(this.#map(path.slice(0, -1)), key, content);
        }
    }

    remove(path: Path): void {
        if (path[0] === "pages") {
            this.#tree.delete(this.#node(path)!.id);
        } else {
            this.#map(path.slice(0, -1)).delete(path.at(-1)!);
        }
    }

    clear(path: Path): void {
        valueKeys(at(this.read(), path)).forEach((key) => this.remove([...path, key]));
    }

    append(path: Path, word: string): void {
        const text = this.#map(path.slice(0, -1)).get(path.at(-1)!) as LoroText;
        text.insert(text.length, textOf([word]));
    }

    enter(field: string, value: string): void {
        this.set(["form", field], value);
    }

    move(path: Path, list: Path): void {
        this.#tree.move(this.#node(path)!.id, this.#node(list)?.id);
    }

    undo(): void {
        this.#steps.undo();
    }

    redo(): void {
        this.#steps.redo();
    }

    pull(other: Document): void {
        this.#doc.import(other.#doc.export({ mode: "update", from: this.#doc.oplogVersion() }));
    }

    /* Returns the last page on a path. */
    #node(path: Path): LoroTreeNode | undefined {
        let node: LoroTreeNode | undefined;
        for (const id of path.filter(isId)) {
            node = (node ? node.children()! : this.#tree.roots()).findLast((each) => idOf(each) === id);
        }
        return node;
    }

    #map(path: Path): LoroMap {
        const [top, keys] =
            path[0] === "pages"
                ? [this.#node(path)!.data, path.slice(path.findLastIndex(isId) + 1)]
                : [this.#root, path];
        return keys.reduce<LoroMap>((map, key) => map.get(key) as LoroMap, top);
    }
}

export const open: Product = (count, { pages, ...others }, random) => {
    const hub = new Document(1);
    Object.entries(pages as Entries).forEach(([id, page]) => hub.set(["pages", id], page));
    Object.entries(others).forEach(([part, each]) => hub.set([part], each));
    const users = Array.from({ length: count }, () => new Document(2 + Math.floor(random() * 1e9)));
    users.forEach((user) => user.pull(hub));
    return Promise.resolve(sessionOf(hub, users));
};
