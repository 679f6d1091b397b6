// The document in Thalweg: a tree, strings behind handles, a matrix, a directory, a map, and a tree for the form.

import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import {
    InsecureTokenProvider,
    SchemaFactory,
    SharedDirectory,
    SharedMap,
    SharedMatrix,
    SharedString,
    SharedTree,
    ThalwegClient,
    TreeViewConfiguration,
    type Container,
    type Handle,
} from "thalweg/full";
import {
    isId,
    isText,
    textOf,
    wordsOf,
    type Content,
    type Entries,
    type Path,
    type Product,
    type Replica,
} from "./model.js";
import { Network, startService } from "./service.js";

const LIMIT_MILLIS = 120_000;

const SCHEMA = {
    initialObjects: {
        pages: SharedTree,
        grid: SharedMatrix,
        folders: SharedDirectory,
        notes: SharedMap,
        form: SharedTree,
    },
};
const factory = new SchemaFactory("late");
class Detail extends factory.object("Detail", { id: factory.identifier, note: factory.string }) {}
class Pages extends factory.arrayRecursive("Pages", [() => Page]) {}
class Page extends factory.objectRecursive("Page", {
    id: factory.identifier,
    title: factory.string,
    text: factory.handle,
    detail: factory.optional(Detail),
    pages: Pages,
}) {}
const PAGES = new TreeViewConfiguration({ schema: Pages });
const FORM = new TreeViewConfiguration({ schema: factory.map("Form", factory.string) });

type Opened = Container<typeof SCHEMA>;
type Folder = Pick<
    SharedDirectory,
    "entries" | "subdirectories" | "getSubDirectory" | "createSubDirectory" | "deleteSubDirectory" | "set" | "clear"
>;

/** Returns the indexes of some ids. An id that an undo and a restore have both brought back gets a suffix. */
function indexes(ids: readonly string[]): Map<string, number> {
    const found = new Map<string, number>();
    for (const [index, id] of ids.entries()) {
        let key = id;
        while (found.has(key)) {
            key += "+";
        }
        found.set(key, index);
    }
    return found;
}

const mapValues = <T>(entries: Iterable<readonly [string, T]>, convert: (value: T) => Content): Entries =>
    Object.fromEntries([...entries].map(([key, value]) => [key, convert(value)]));

class Document implements Replica {
    readonly #container: Opened;
    readonly #parts: Opened["initialObjects"];

    constructor(container: Opened) {
        this.#container = container;
        this.#parts = container.initialObjects;
    }

    read(): Entries {
        const { grid, folders, notes } = this.#parts;
        const columns = this.#lines("columns");
        const cells = (row: number) =>
            Object.fromEntries(
                [...columns]
                    .map(([id, column]) => [id, grid.getCell(row, column) as string])
                    .filter(([, value]) => value),
            );
        return {
            pages: this.#readPages(this.#list(["pages"])),
            grid: { columns: mapValues(columns, () => ({})), rows: mapValues(this.#lines("rows"), cells) },
            folders: this.#readFolder(folders),
            notes: mapValues(notes.entries(), (value) => (typeof value === "string" ? value : this.#words(value))),
            form: mapValues(this.#form.entries(), (value) => value),
        };
    }

    set(path: Path, content: Content): void {
        const key = path.at(-1)!;
        const parent = path.slice(0, -1);
        this.#container.edit(() => {
            switch (path[0]) {
                case "pages":
                    return this.#setInTree(parent, key, content);
                case "grid":
                    return this.#setInGrid(path, content);
                case "folders":
                    return void (isId(key)
                        ? this.#folder(parent).createSubDirectory(key)
                        : this.#folder(parent).set(key, content as string));
                case "notes":
                    return this.#parts.notes.set(key, isText(content) ? this.#newText(content) : (content as string));
                default:
                    return void this.#form.set(key, content as string);
            }
        });
    }

    remove(path: Path): void {
        const key = path.at(-1)!;
        const parent = path.slice(0, -1);
        switch (path[0]) {
            case "pages":
                return this.#list(parent).removeAt(this.#index(path));
            case "grid":
                return this.#parts.grid[path[1] === "rows" ? "removeRows" : "removeCols"](
                    this.#lines(path[1]!).get(key)!,
                    1,
                );
            case "folders":
                return void this.#folder(parent).deleteSubDirectory(key);
            default:
                return void this.#parts.notes.delete(key);
        }
    }

    clear(path: Path): void {
        (path[0] === "notes" ? this.#parts.notes : this.#folder(path)).clear();
    }

    append(path: Path, word: string): void {
        const text = this.#text(
            path[0] === "notes" ? this.#parts.notes.get(path[1]!) : this.#page(path.slice(0, -1)).text,
        );
        text.insertText(text.getLength(), textOf([word]));
    }

    enter(field: string, value: string): void {
        // A form of thalweg/forms does the same. Earlier releases lack the hook.
        const mark = Reflect.get(this.#form, Symbol.for("thalweg.formWrite")) as
            | ((marked: boolean) => boolean)
            | undefined;
        mark?.call(this.#form, true);
        this.#form.set(field, value);
        mark?.call(this.#form, false);
    }

    move(path: Path, list: Path): void {
        this.#list(list).moveToEnd(this.#index(path), this.#list(path.slice(0, -1)));
    }

    undo(): void {
        this.#container.undo();
    }

    redo(): void {
        this.#container.redo();
    }

    get #form() {
        return this.#parts.form.viewWith(FORM).root;
    }

    #text(handle: unknown): SharedString {
        return (this.#container.resolve(handle as Handle) as unknown as { object: SharedString }).object;
    }

    #words(handle: unknown): string[] {
        return wordsOf(this.#text(handle).getText());
    }

    #newText(words: readonly string[]): Handle {
        const text = this.#container.create(SharedString);
        text.insertText(0, textOf(words));
        return text.handle;
    }

    #list(path: Path): Pages {
        return path.length === 1 ? this.#parts.pages.viewWith(PAGES).root : this.#page(path.slice(0, -1)).pages;
    }

    #index(path: Path): number {
        return indexes(this.#list(path.slice(0, -1)).map(({ id }) => id)).get(path.at(-1)!)!;
    }

    #page(path: Path): Page {
        return this.#list(path.slice(0, -1))[this.#index(path)]!;
    }

    #readPages(pages: Pages): Entries {
        return mapValues(indexes(pages.map(({ id }) => id)), (index) => {
            const { title, text, detail, pages: below } = pages[index]!;
            return {
                title,
                text: this.#words(text),
                ...(detail && { detail: { id: detail.id, note: detail.note } }),
                pages: this.#readPages(below),
            };
        });
    }

    #setInTree(parent: Path, key: string, content: Content): void {
        if (isId(key)) {
            const { title, text } = content as { title: string; text: string[] };
            this.#list(parent).insertAtEnd(
                new Page({ id: key, title, text: this.#newText(text), pages: new Pages([]) }),
            );
        } else if (key === "detail") {
            this.#page(parent).detail = new Detail(content as { id: string; note: string });
        } else if (key === "note") {
            this.#page(parent.slice(0, -1)).detail!.note = content as string;
        } else {
            this.#page(parent).title = content as string;
        }
    }

    /* The first row and the first column have the ids. */
    #lines(axis: string): Map<string, number> {
        const { grid } = this.#parts;
        const ids = Array.from({ length: axis === "rows" ? grid.rowCount : grid.colCount }, (_, index) =>
            String(axis === "rows" ? grid.getCell(index, 0) : grid.getCell(0, index)),
        );
        return new Map([...indexes(ids)].filter(([id]) => isId(id)));
    }

    #setInGrid([, axis, id, column]: Path, content: Content): void {
        const { grid } = this.#parts;
        if (column) {
            grid.setCell(this.#lines("rows").get(id!)!, this.#lines("columns").get(column)!, content as string);
        } else if (axis === "rows") {
            grid.insertRows(grid.rowCount, 1);
            grid.setCell(grid.rowCount - 1, 0, id!);
        } else {
            grid.insertCols(grid.colCount, 1);
            grid.setCell(0, grid.colCount - 1, id!);
        }
    }

    #folder(path: Path): Folder {
        return path.slice(1).reduce<Folder>((folder, name) => folder.getSubDirectory(name)!, this.#parts.folders);
    }

    #readFolder(folder: Folder): Entries {
        const below = [...folder.subdirectories()].map((name) => [
            name,
            this.#readFolder(folder.getSubDirectory(name)!),
        ]);
        return Object.fromEntries([...folder.entries(), ...below]);
    }
}

function fill(document: Document, path: Path, content: Entries): void {
    for (const [key, each] of Object.entries(content)) {
        if (isId(key) || path[0] === "notes") {
            document.set([...path, key], each);
        } else {
            fill(document, [...path, key], each as Entries);
        }
    }
}

async function until(condition: () => boolean): Promise<void> {
    const end = performance.now() + LIMIT_MILLIS;
    do {
        await sleep(1);
        if (performance.now() > end) {
            throw new Error(`the edits were not decided within ${LIMIT_MILLIS} ms`);
        }
    } while (!condition());
}

const url = await startService();

function join(name: string) {
    const network = new Network();
    return {
        network,
        client: new ThalwegClient({
            url,
            tokenProvider: new InsecureTokenProvider("12345", { id: name }),
            webSocket: network.webSocket,
        }),
    };
}

export const open: Product = async (count, content) => {
    const id = randomUUID();
    const keeper = join("Keeper").client;
    const saved = await keeper.open(id, SCHEMA, {
        initialize({ pages, grid, form }) {
            pages.viewWith(PAGES).initialize(new Pages([]));
            form.viewWith(FORM).initialize(new Map());
            grid.insertRows(0, 1);
            grid.insertCols(0, 1);
        },
    });
    fill(new Document(saved), [], content);
    await saved.synced();
    const users = await Promise.all(
        Array.from({ length: count }, async (_, index) => {
            const { network, client } = join(`User ${index}`);
            const container = await client.open(id, SCHEMA, { undoAll: true });
            const user = { network, container, documents: [] as Entries[], late: 0, removal: false };
            container.onRejectedEdit(({ code, edits }) => {
                user.late += code?.startsWith("late-")
                    ? edits.filter(({ reason }) => reason.startsWith("Another user")).length
                    : 0;
                user.removal ||= code === "late-removal";
            });
            container.onReturnedWork(({ document }) => user.documents.push(new Document(document).read()));
            await container.connected();
            return user;
        }),
    );
    await until(() => users.every(({ container }) => container.sequenceNumber === saved.sequenceNumber));
    users.forEach(({ network }) => network.pause());
    return {
        users: users.map(({ container }) => new Document(container)),
        read: () => new Document(saved).read(),
        disconnect: (index) => users[index]!.container.disconnect(),
        async synchronize(index) {
            const user = users[index]!;
            const { network, container } = user;
            network.resume();
            container.connect();
            const isSettled = () =>
                container.connectionState === "connected" &&
                !container.dirty &&
                container.sequenceNumber === saved.sequenceNumber;
            await until(isSettled);
            // Returned work comes in a later turn.
            await until(isSettled);
            network.pause();
            const { documents, late, removal } = user;
            Object.assign(user, { documents: [], late: 0, removal: false });
            return { documents, late, removal };
        },
        savePoint() {
            const point = saved.sequenceNumber;
            return async () => {
                const { sequenceNumber } = await keeper.restore(id, point);
                await until(() => saved.sequenceNumber >= sequenceNumber);
            };
        },
        close: async () =>
            void (await Promise.all([saved, ...users.map(({ container }) => container)].map((each) => each.close()))),
    };
};
