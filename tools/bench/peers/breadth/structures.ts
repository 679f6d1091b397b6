// The data structures of service documents.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { ConsensusQueue, duplicate, SchemaFactory, SharedCounterMap, SharedDirectory, SharedMap, SharedMatrix, SharedOrSet, SharedRegisterMap,
    SharedString, SharedTree, ThalwegClient, TreeViewConfiguration, type Structure } from "thalweg/full";
import * as Y from "yjs";
import { access, feature, LINE, range, seeded, type Step } from "./feature.js";
import { inThalweg, inYjs, type Content, type Pair } from "./pairs.js";

const COLUMNS = 10;

function withPart<T, C extends Content>(type: Structure<T>, view: (part: T) => C, initialize?: (part: T) => void) {
    const schema = { initialObjects: { part: type } };
    return () => inThalweg(schema, ({ initialObjects }) => view(initialObjects.part as T), { initialize: ({ part }) => initialize?.(part as T) });
}

const undo = (name: string): Step<Pair<Content>> => ({ name, run: (pair) => pair.undo() });

const SUMMARY: Step<Pair<Content>>[] = [
    { run: (pair) => pair.prepareSummary() },
    { name: "summarize", run: (pair) => pair.summarize() },
    { name: "open and read", run: (pair) => pair.open() },
];

interface Keys {
    keys(): Iterable<string>;
    get(key: string): unknown;
    set(key: string, value: number): unknown;
}

const keyed = (map: Keys, remove: (key: string) => unknown) => ({
    set: (key: string, value: number) => map.set(key, value),
    remove,
    read: () => new Map([...map.keys()].map((key) => [key, map.get(key)])),
});

const mapFeature = (name: string, Thalweg: () => Promise<Pair<ReturnType<typeof keyed>>>) => feature<Pair<ReturnType<typeof keyed>>>(name, 1000, {
    Thalweg,
    Yjs: () => inYjs((document) => document.getMap<number>(), (map) => keyed(map, (key) => map.delete(key))),
}, [
    { name: "set n keys", run: (pair, n) => pair.edit((map) => range(n).forEach((i) => map.set(`key ${i}`, i))) },
    ...SUMMARY,
    { name: "delete each key", run: (pair, n) => pair.edit((map) => range(n).forEach((i) => map.remove(`key ${i}`))) },
    undo("undo the deletions"),
]);

interface Text extends Content {
    insert(at: number, text: string): void;
    replace(at: number, length: number, text: string): void;
}

const STRINGS = {
    Thalweg: withPart(SharedString, (string): Text => ({
        insert: (at, text) => string.insertText(at, text),
        replace: (at, length, text) => string.replaceText(at, at + length, text),
        read: () => string.getText(),
    })),
    Yjs: () => inYjs((document) => document.getText(), (string): Text => ({
        insert: (at, text) => string.insert(at, text),
        replace(at, length, text) {
            string.delete(at, length);
            string.insert(at, text);
        },
        read: () => string.toString(),
    })),
};

const replaceWords = (n: number, column: number, word: string) => (text: Text) =>
    range(n).forEach((line) => text.replace(line * LINE.length + column, word.length, word));

function editAtRandom(text: Text, n: number): void {
    const random = seeded();
    text.insert(0, LINE);
    // Each replacement adds four characters.
    range(n).forEach((i) => text.replace(random(LINE.length + 4 * i), 1, "word "));
}

interface Grid extends Content {
    paste(rows: number): void;
    removeRows(count: number): void;
}

const cells = (row: number) => range(COLUMNS).map((column) => row * COLUMNS + column);

interface Board extends Content {
    append(title: string, hours: number): void;
    setAll(fields: { title: string } | { hours: number }): void;
    removeAt(index: number): void;
}

const factory = new SchemaFactory("breadth");
class Card extends factory.object("Card", { title: factory.string, hours: factory.number }) {}
const CARDS = new TreeViewConfiguration({ schema: factory.array("Cards", Card) });

const treeBoard = withPart(SharedTree, (tree) => {
    const cards = tree.viewWith(CARDS).root;
    return {
        cards,
        append: (title: string, hours: number) => cards.insertAtEnd({ title, hours }),
        setAll: (fields: object) => cards.forEach((card) => Object.assign(card, fields)),
        removeAt: (index: number) => cards.removeAt(index),
        read: () => cards.map(({ title, hours }) => ({ title, hours })),
    };
}, (tree) => tree.viewWith(CARDS).initialize([]));

const appendCards = (n: number) => (board: Board) => range(n).forEach((i) => board.append(`Card ${i}`, i));
const removeHalf = (n: number) => (board: Board) => range(n / 2).forEach((i) => board.removeAt(i));

const NEW_MAP = { initialObjects: { prices: SharedMap } };

export const STRUCTURES = [
    mapFeature("map", withPart(SharedMap, (map) => keyed(map, (key) => map.delete(key)))),
    mapFeature("directory", withPart(SharedDirectory, (map) => keyed(map, (key) => map.delete(key)))),
    mapFeature("register map", withPart(SharedRegisterMap, (map) => keyed(map, (key) => map.remove(key)))),
    feature("new map", 2000, { Thalweg: () => ({ id: randomUUID(), client: new ThalwegClient(access("ada")), close() {} }) }, [
        {
            name: "create with n keys",
            async run({ id, client }, n) {
                const container = await client.open(id, NEW_MAP, { initialize: ({ prices }) => range(n).forEach((i) => prices.set(`key ${i}`, { price: i })) });
                await container.close();
            },
        },
        { name: "duplicate", run: ({ id, client }) => duplicate(client, id, NEW_MAP) },
    ]),
    feature("counter map", 500, { Thalweg: withPart(SharedCounterMap, (map) => ({ map, read: () => map.size })) }, [
        { name: "increment n keys", run: (pair, n) => pair.edit(({ map }) => range(n).forEach((i) => map.increment(`key ${i}`, 1))) },
        { name: "reset each key", run: (pair) => pair.edit(({ map }) => map.keys().forEach((key) => map.reset(key))) },
    ]),
    feature("set", 500, { Thalweg: withPart(SharedOrSet, (set) => ({ set, read: () => set.elements() })) }, [
        { name: "add n elements", run: (pair, n) => pair.edit(({ set }) => range(n).forEach((i) => set.add(`tag ${i}`))) },
        { name: "remove each element", run: (pair) => pair.edit(({ set }) => set.elements().forEach((element) => set.remove(element))) },
    ]),
    feature("queue", 200, { Thalweg: withPart(ConsensusQueue, (queue) => ({ queue, read: () => queue.size })) }, [
        { name: "add n items", run: ({ mine, received }, n) => Promise.all(range(n).map((i) => mine.queue.add(i))).then(received) },
        {
            name: "acquire and complete each",
            run: ({ mine, received }, n) => Promise.all(range(n).map(async () => {
                const outcome = await mine.queue.acquire();
                assert(outcome.status === "acquired");
                await outcome.acquisition.complete();
            })).then(received),
        },
    ]),
    feature<Pair<Text>>("string", 500, STRINGS, [
        { name: "paste n lines", run: (pair, n) => pair.edit((text) => text.insert(0, LINE.repeat(n))) },
        { name: "replace a word in each line", run: (pair, n) => pair.edit(replaceWords(n, 5, "diner")) },
        undo("undo the replacements"),
        { name: "two users replace words apart", run: (pair, n) => pair.editApart(replaceWords(n, 23, "map"), replaceWords(n, 34, "dusk")) },
    ]),
    feature<Pair<Text>>("much-edited string", 1000, STRINGS, [
        { name: "edit at n random places", run: (pair, n) => pair.edit((text) => editAtRandom(text, n)) },
        ...SUMMARY,
    ]),
    feature<Pair<Grid>>("matrix", 200, {
        Thalweg: withPart(SharedMatrix, (matrix): Grid => ({
            paste(rows) {
                matrix.insertCols(0, COLUMNS);
                matrix.insertRows(0, rows);
                matrix.setCells(0, 0, COLUMNS, range(rows).flatMap(cells));
            },
            removeRows: (count) => matrix.removeRows(0, count),
            read: () => range(matrix.rowCount).map((row) => range(COLUMNS).map((column) => matrix.getCell(row, column))),
        })),
        Yjs: () => inYjs((document) => document.getArray<Y.Map<number>>(), (list): Grid => ({
            paste: (rows) => list.push(range(rows).map((row) => new Y.Map(cells(row).map((value, column) => [`${column}`, value])))),
            removeRows: (count) => list.delete(0, count),
            read: () => list.map((row) => range(COLUMNS).map((column) => row.get(`${column}`))),
        })),
    }, [
        { name: "paste n rows of ten cells", run: (pair, n) => pair.edit((grid) => grid.paste(n)) },
        ...SUMMARY,
        { name: "remove all rows", run: (pair, n) => pair.edit((grid) => grid.removeRows(n)) },
        undo("undo the removal"),
    ]),
    feature<Pair<Board>>("tree", 300, {
        Thalweg: treeBoard,
        Yjs: () => inYjs((document) => document.getArray<Y.Map<unknown>>(), (cards): Board => ({
            append: (title, hours) => cards.insert(cards.length, [new Y.Map(Object.entries({ title, hours }))]),
            setAll: (fields) => cards.forEach((card) => Object.entries(fields).forEach(([field, value]) => card.set(field, value))),
            removeAt: (index) => cards.delete(index),
            read: () => cards.toJSON(),
        })),
    }, [
        { name: "append n cards", run: (pair, n) => pair.edit(appendCards(n)) },
        { name: "set a field of each card", run: (pair) => pair.edit((board) => board.setAll({ hours: -1 })) },
        undo("undo the fields"),
        ...SUMMARY,
        { name: "two users set fields apart", run: (pair) => pair.editApart((board) => board.setAll({ hours: 0 }), (board) => board.setAll({ title: "Done" })) },
        { name: "remove every second card", run: (pair, n) => pair.edit(removeHalf(n)) },
    ]),
    feature("late edit", 300, { Thalweg: treeBoard }, [
        { run: (pair, n) => pair.edit(appendCards(n)) },
        {
            name: "return n / 2 removals",
            async run({ ada, mine, editApart }, n) {
                ada.onRejectedEdit(() => {});
                await assert.rejects(editApart(removeHalf(n), ({ cards }) => void (cards[n - 2].title = "Keep")));
                assert.equal(mine.cards.length, n);
            },
        },
    ]),
];
