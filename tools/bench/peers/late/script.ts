// The random edits of one user. Each takes the same random numbers in all products.

import { at, isId, isObject, isText, type Entries, type Path, type Replica } from "./model.js";
import type { Edit } from "./oracle.js";

/** Makes an edit and describes it, or returns undefined if the document has nothing to which it applies. */
type Action = (replica: Replica, document: Entries, choices: Choices) => Edit | undefined;

export interface Choices {
    first<T>(options: readonly T[]): T | undefined;
    second<T>(options: readonly T[]): T | undefined;
    name(prefix: "id" | "v" | "w"): string;
}

export const FIELDS = ["credit", "name", "phone"];
const KEYS = ["a", "b", "c"];
const PLAIN: Edit = { plain: true };
const OTHER: Edit = { plain: false };

const idsIn = (entries: Entries) => Object.keys(entries).filter(isId).sort();

const pagesIn = (document: Entries, list: Path = ["pages"]): Path[] =>
    idsIn(at(document, list)).flatMap((id) => [[...list, id], ...pagesIn(document, [...list, id, "pages"])]);

const listsIn = (document: Entries): Path[] => [["pages"], ...pagesIn(document).map((page) => [...page, "pages"])];

const foldersIn = (document: Entries, folder: Path = ["folders"]): Path[] => [
    folder,
    ...idsIn(at(document, folder)).flatMap((id) => foldersIn(document, [...folder, id])),
];

const linesIn = (document: Entries, axis: string): Path[] =>
    idsIn(at(document, ["grid", axis])).map((id) => ["grid", axis, id]);

export const newPage = (name: Choices["name"]): Entries => ({ title: name("v"), text: [name("w")], pages: {} });

/** Returns an action that edits one of some paths. */
const on =
    (
        paths: (document: Entries) => Path[],
        edit: (replica: Replica, path: Path, choices: Choices, document: Entries) => Edit | undefined,
    ): Action =>
    (replica, document, choices) => {
        const path = choices.first(paths(document));
        return path && edit(replica, path, choices, document);
    };

const write = (replica: Replica, path: Path, { name }: Choices) => (replica.set(path, name("v")), PLAIN);

const type = (replica: Replica, path: Path, { name }: Choices) => (replica.append(path, name("w")), OTHER);

const remove = (replica: Replica, path: Path) => (replica.remove(path), { plain: false, target: path.at(-1)! });

const add = (content: (choices: Choices) => Entries) => (replica: Replica, path: Path, choices: Choices) => (
    replica.set([...path, choices.name("id")], content(choices)),
    OTHER
);

const inPages =
    (...keys: string[]) =>
    (document: Entries) =>
        pagesIn(document).map((page) => [...page, ...keys]);

const notes = () => KEYS.map((key) => ["notes", key]);

/** A write of a note replaces a plain value, or removes a text. */
const ofNote = (path: Path): Edit => ({ plain: true, target: `/${path.join("/")}` });

/** The actions, with their weights. */
export const ACTIONS: Record<string, readonly [number, Action]> = {
    "add a page": [
        4,
        on(
            listsIn,
            add(({ name }) => newPage(name)),
        ),
    ],
    "rename a page": [3, on(inPages("title"), write)],
    "type in a page": [4, on(inPages("text"), type)],
    "remove a page": [2, on(pagesIn, remove)],
    "move a page": [
        3,
        on(pagesIn, (replica, page, { second }, document) => {
            const list = second(listsIn(document).filter((each) => !each.includes(page.at(-1)!)))!;
            return replica.move && (replica.move(page, list), OTHER);
        }),
    ],
    "replace a detail": [
        1,
        on(inPages("detail"), (replica, path, { name }) => {
            replica.set(path, { id: name("id"), note: name("v") });
            return { plain: false, target: path.slice(-2).join("/") };
        }),
    ],
    "edit a detail": [
        2,
        on(
            (document) =>
                inPages("detail")(document)
                    .filter((path) => isObject(at(document, path)))
                    .map((path) => [...path, "note"]),
            write,
        ),
    ],
    "add a line": [
        2,
        on(
            () => [
                ["grid", "rows"],
                ["grid", "columns"],
            ],
            add(() => ({})),
        ),
    ],
    "remove a line": [1, on((document) => [...linesIn(document, "rows"), ...linesIn(document, "columns")], remove)],
    "write a cell": [
        4,
        on(
            (document) => linesIn(document, "rows"),
            (replica, row, choices, document) => {
                const column = choices.second(linesIn(document, "columns"));
                return column && write(replica, [...row, column.at(-1)!], choices);
            },
        ),
    ],
    "add a folder": [
        2,
        on(
            foldersIn,
            add(() => ({})),
        ),
    ],
    "remove a folder": [1, on((document) => foldersIn(document).slice(1), remove)],
    "write in a folder": [
        4,
        on(foldersIn, (replica, folder, choices) => write(replica, [...folder, choices.second(KEYS)!], choices)),
    ],
    "clear": [
        1,
        on(
            (document) => [["notes"], ...foldersIn(document)],
            (replica, path) => {
                replica.clear(path);
                return { plain: false, target: path.length > 1 ? path.at(-1)! : `/${path[0]}` };
            },
        ),
    ],
    "write a note": [1, on(notes, (replica, path, choices) => (write(replica, path, choices), ofNote(path)))],
    "begin a text": [2, on(notes, (replica, path, { name }) => (replica.set(path, [name("w")]), ofNote(path)))],
    "type in a text": [3, on((document) => notes().filter((path) => isText(at(document, path))), type)],
    "delete a note": [
        1,
        on(
            (document) => notes().filter((path) => at(document, path) !== undefined),
            (replica, path) => (replica.remove(path), ofNote(path)),
        ),
    ],
    "enter a value": [3, (replica, _document, { first, name }) => (replica.enter(first(FIELDS)!, name("v")), OTHER)],
    "undo": [3, (replica) => (replica.undo(), PLAIN)],
    "redo": [1, (replica) => (replica.redo(), PLAIN)],
};
