// The data structures of service documents.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import {
    ConsensusQueue,
    duplicate,
    SchemaFactory,
    SharedCounterMap,
    SharedDirectory,
    SharedMap,
    SharedMatrix,
    SharedOrSet,
    SharedRegisterMap,
    SharedString,
    SharedTree,
    ThalwegClient,
    TreeViewConfiguration,
    type ClientOptions,
    type Structure,
} from "thalweg/full";
import { WebSocket } from "ws";
import * as Y from "yjs";
import { access, feature, LINE, range, seeded, withFluid, type Feature, type Step, type Subject } from "./feature.js";
import { inThalweg, inYjs, type Change, type Content, type Pair } from "./pairs.js";
import { logOf } from "./service.js";

const COLUMNS = 10;

function withPart<T, C extends Content>(
    type: Structure<T>,
    view: (part: T) => C,
    initialize?: (part: T) => void,
    bobsClient?: Partial<ClientOptions>,
) {
    const schema = { initialObjects: { part: type } };
    return () =>
        inThalweg(schema, ({ initialObjects }) => view(initialObjects.part as T), {
            initialize: ({ part }) => initialize?.(part as T),
            bobsClient,
        });
}

/** @param inverse has the same effect, for a product without undo */
const undo = <C extends Content>(name: string, inverse?: (n: number) => Change<C>): Step<Pair<C>> => ({
    name,
    needs: "undo",
    run: (pair) => pair.undo!(),
    instead: inverse && ((pair, n) => pair.edit(inverse(n))),
});

async function editApart<C extends Content>(pair: Pair<C>, hers: Change<C>, his: Change<C>): Promise<void> {
    await pair.diverge([hers], [his]);
    await pair.reconnect();
}

const SUMMARY: Step<Pair<Content>>[] = [
    { run: (pair) => pair.settle() },
    { name: "summarize", needs: "summarize", run: (pair) => pair.summarize!() },
    { run: (pair) => pair.upload?.() },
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

const deleting = (map: Keys & { delete(key: string): unknown }) => keyed(map, (key) => map.delete(key));

type KeyedPair = Pair<ReturnType<typeof keyed>>;

const mapFeature = (name: string, products: Feature<KeyedPair>["products"]) =>
    feature<KeyedPair>(
        name,
        1000,
        {
            ...products,
            Yjs: () => inYjs((document: Y.Doc) => document.getMap<number>(), deleting),
        },
        [
            {
                name: "set n keys",
                run: (pair, n) => pair.edit((map) => range(n).forEach((i) => map.set(`key ${i}`, i))),
            },
            ...SUMMARY,
            {
                name: "delete each key",
                run: (pair, n) => pair.edit((map) => range(n).forEach((i) => map.remove(`key ${i}`))),
            },
            undo("undo the deletions"),
        ],
    );

interface Text extends Content {
    insert(at: number, text: string): void;
    replace(at: number, length: number, text: string): void;
}

const textOf = (string: {
    getText(): string;
    insertText(at: number, text: string): unknown;
    replaceText(from: number, to: number, text: string): unknown;
}): Text => ({
    insert: (at, text) => string.insertText(at, text),
    replace: (at, length, text) => string.replaceText(at, at + length, text),
    read: () => string.getText(),
});

const STRINGS = {
    Thalweg: withPart(SharedString, textOf),
    Fluid: withFluid((fluid) => fluid.inFluid(fluid.SharedString, SharedString, textOf)),
    Yjs: () =>
        inYjs(
            (document) => document.getText(),
            (string): Text => ({
                insert: (at, text) => string.insert(at, text),
                replace(at, length, text) {
                    string.delete(at, length);
                    string.insert(at, text);
                },
                read: () => string.toString(),
            }),
        ),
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

interface Matrix {
    readonly rowCount: number;
    insertCols(at: number, count: number): unknown;
    insertRows(at: number, count: number): unknown;
    setCells(row: number, column: number, width: number, values: number[]): unknown;
    removeRows(at: number, count: number): unknown;
    getCell(row: number, column: number): unknown;
}

const gridOf = (matrix: Matrix): Grid => ({
    paste(rows) {
        matrix.insertCols(0, COLUMNS);
        matrix.insertRows(0, rows);
        matrix.setCells(0, 0, COLUMNS, range(rows).flatMap(cells));
    },
    removeRows: (count) => matrix.removeRows(0, count),
    read: () => range(matrix.rowCount).map((row) => range(COLUMNS).map((column) => matrix.getCell(row, column))),
});

interface Queue extends Content {
    add(item: number): Promise<unknown>;
    /** Acquires an item, and completes it. */
    work(): Promise<unknown>;
}

interface Fields {
    title: string;
    hours: number;
}

interface Board extends Content {
    insert(index: number, cards: Fields[]): void;
    append(card: Fields): void;
    set(index: number, fields: Partial<Fields>): void;
    setAll(fields: (index: number) => Partial<Fields>): void;
    removeAt(index: number): void;
    size(): number;
    read(): Fields[];
}

interface Cards extends Pick<readonly Fields[], number | "length" | "forEach" | "map"> {
    insertAt(index: number, ...cards: Fields[]): void;
    insertAtEnd(card: Fields): void;
    removeAt(index: number): void;
}

const boardOf = (cards: Cards): Board => ({
    insert: (index, added) => cards.insertAt(index, ...added),
    append: (added) => cards.insertAtEnd(added),
    set: (index, fields) => Object.assign(cards[index], fields),
    setAll: (fields) => cards.forEach((each, index) => Object.assign(each, fields(index))),
    removeAt: (index) => cards.removeAt(index),
    size: () => cards.length,
    read: () => cards.map(({ title, hours }) => ({ title, hours })),
});

const factory = new SchemaFactory("breadth");
class Card extends factory.object("Card", { title: factory.string, hours: factory.number }) {}
const CARDS = new TreeViewConfiguration({ schema: factory.array("Cards", Card) });

const treeBoard = (bobsClient?: Partial<ClientOptions>) =>
    withPart(
        SharedTree,
        (tree) => boardOf(tree.viewWith(CARDS).root),
        (tree) => tree.viewWith(CARDS).initialize([]),
        bobsClient,
    );

const BOARDS = {
    Thalweg: treeBoard(),
    Fluid: withFluid((fluid) =>
        fluid.inFluid(
            fluid.SharedTree,
            SharedTree,
            (tree) => {
                const cards = tree.viewWith(fluid.CARDS).root;
                return { ...boardOf(cards), cards };
            },
            {
                initialize(tree) {
                    const view = tree.viewWith(fluid.CARDS);
                    view.initialize([]);
                    // A tree of Fluid has one view at a time.
                    view.dispose();
                },
                transact: ({ cards }, edit) => fluid.Tree.runTransaction(cards, edit),
            },
        ),
    ),
    Yjs: () =>
        inYjs(
            (document) => document.getArray<Y.Map<unknown>>(),
            (cards): Board => {
                const mapOf = (fields: Fields) => new Y.Map(Object.entries(fields));
                const assign = (map: Y.Map<unknown>, fields: object) =>
                    Object.entries(fields).forEach(([field, value]) => map.set(field, value));
                return {
                    insert: (index, added) => cards.insert(index, added.map(mapOf)),
                    append: (added) => cards.insert(cards.length, [mapOf(added)]),
                    set: (index, fields) => assign(cards.get(index), fields),
                    setAll: (fields) => cards.forEach((each, index) => assign(each, fields(index))),
                    removeAt: (index) => cards.delete(index),
                    size: () => cards.length,
                    read: () => cards.toJSON(),
                };
            },
        ),
};

/* Each product has its own order for cards that two users have inserted at one place. */
const inAnyOrder =
    (open: (n: number) => Pair<Board> | Promise<Pair<Board>>) =>
    async (n: number): Promise<Pair<Board>> => {
        const pair = await open(n);
        return {
            ...pair,
            read: () => (pair.read!() as Fields[]).map(({ title, hours }) => `${title}: ${hours}`).sort(),
        };
    };

const card = (i: number) => ({ title: `Card ${i}`, hours: i });
const appendCards = (n: number) => (board: Board) => range(n).forEach((i) => board.append(card(i)));
const removeHalf = (n: number) => (board: Board) => range(n / 2).forEach((i) => board.removeAt(i));

/** Returns n edits at scattered places, of which every fifth inserts a card. */
const scattered = (n: number, offset: number, fields: (i: number) => Partial<Fields>) =>
    range(n).map((i) => (board: Board) => {
        const index = (i * 7919 + offset) % board.size();
        return i % 5 === 0 ? board.insert(index, [card(i + offset)]) : board.set(index, fields(i));
    });

/** The socket of a client that never confirms what it has received. Its document stays unsettled, however slow the machine is. */
class Unconfirming extends WebSocket {
    override send(data: unknown): void {
        if (!String(data).includes('"noop"')) {
            super.send(data);
        }
    }
}

interface NewMap extends Subject {
    create(fill: (map: { set(key: string, value: { price: number }): unknown }) => void): Promise<void>;
    duplicate?(): unknown;
}

function newMap(): NewMap {
    const id = randomUUID();
    const client = new ThalwegClient(access("ada"));
    const schema = { initialObjects: { prices: SharedMap } };
    return {
        async create(fill) {
            const container = await client.open(id, schema, { initialize: ({ prices }) => fill(prices) });
            await container.close();
        },
        duplicate: () => duplicate(client, id, schema),
    };
}

const newFluidMap = withFluid((fluid): NewMap => {
    const client = fluid.client("ada");
    return {
        async create(fill) {
            const { container } = await client.createContainer({ initialObjects: { prices: fluid.SharedMap } }, "2");
            fill(container.initialObjects.prices);
            await container.attach();
            container.dispose();
        },
    };
});

export const STRUCTURES = [
    mapFeature("map", {
        Thalweg: withPart(SharedMap, deleting),
        Fluid: withFluid((fluid) => fluid.inFluid(fluid.SharedMap, SharedMap, deleting)),
    }),
    mapFeature("directory", {
        Thalweg: withPart(SharedDirectory, deleting),
        Fluid: withFluid((fluid) => fluid.inFluid(fluid.SharedDirectory, SharedDirectory, deleting)),
    }),
    mapFeature("register map", { Thalweg: withPart(SharedRegisterMap, (map) => keyed(map, (key) => map.remove(key))) }),
    feature("new map", 2000, { Thalweg: newMap, Fluid: newFluidMap }, [
        {
            name: "create with n keys",
            run: (map, n) => map.create((prices) => range(n).forEach((i) => prices.set(`key ${i}`, { price: i }))),
        },
        { name: "duplicate", needs: "duplicate", run: (map) => map.duplicate!() },
    ]),
    feature("counter map", 500, { Thalweg: withPart(SharedCounterMap, (map) => ({ map, read: () => map.size })) }, [
        {
            name: "increment n keys",
            run: (pair, n) => pair.edit(({ map }) => range(n).forEach((i) => map.increment(`key ${i}`, 1))),
        },
        { name: "reset each key", run: (pair) => pair.edit(({ map }) => map.keys().forEach((key) => map.reset(key))) },
    ]),
    feature("set", 500, { Thalweg: withPart(SharedOrSet, (set) => ({ set, read: () => set.elements() })) }, [
        {
            name: "add n elements",
            run: (pair, n) => pair.edit(({ set }) => range(n).forEach((i) => set.add(`tag ${i}`))),
        },
        {
            name: "remove each element",
            run: (pair) => pair.edit(({ set }) => set.elements().forEach((element) => set.remove(element))),
        },
    ]),
    feature<Pair<Queue>>(
        "queue",
        200,
        {
            Thalweg: withPart(ConsensusQueue, (queue): Queue => ({
                add: (item) => queue.add(item),
                async work() {
                    const outcome = await queue.acquire();
                    assert(outcome.status === "acquired");
                    await outcome.acquisition.complete();
                },
                read: () => queue.size,
            })),
            Fluid: withFluid((fluid) =>
                fluid.inFluid(fluid.ConsensusQueue, ConsensusQueue, (queue): Queue => {
                    // Fluid's queue does not tell its size.
                    let size = 0;
                    queue.on("add", () => size++).on("acquire", () => size--);
                    return {
                        add: (item) => queue.add(item),
                        work: async () => assert(await queue.acquire(async () => fluid.ConsensusResult.Complete)),
                        read: () => size,
                    };
                }),
            ),
        },
        [
            {
                name: "add n items",
                run: ({ mine, received }, n) => Promise.all(range(n).map((i) => mine.add(i))).then(received),
            },
            {
                name: "acquire and complete each",
                run: ({ mine, received }, n) => Promise.all(range(n).map(() => mine.work())).then(received),
            },
        ],
    ),
    feature<Pair<Text>>("string", 500, STRINGS, [
        { name: "paste n lines", run: (pair, n) => pair.edit((text) => text.insert(0, LINE.repeat(n))) },
        { name: "replace a word in each line", run: (pair, n) => pair.edit(replaceWords(n, 5, "diner")) },
        undo("undo the replacements", (n) => replaceWords(n, 5, "guest")),
        {
            name: "two users replace words apart",
            run: (pair, n) => editApart(pair, replaceWords(n, 23, "map"), replaceWords(n, 34, "dusk")),
        },
    ]),
    feature<Pair<Text>>("much-edited string", 1000, STRINGS, [
        { name: "edit at n random places", run: (pair, n) => pair.edit((text) => editAtRandom(text, n)) },
        ...SUMMARY,
    ]),
    feature<Pair<Grid>>(
        "matrix",
        200,
        {
            Thalweg: withPart(SharedMatrix, gridOf),
            Fluid: withFluid((fluid) => fluid.inFluid(fluid.SharedMatrix, SharedMatrix, gridOf)),
            Yjs: () =>
                inYjs(
                    (document) => document.getArray<Y.Map<number>>(),
                    (list): Grid => ({
                        paste: (rows) =>
                            list.push(
                                range(rows).map(
                                    (row) => new Y.Map(cells(row).map((value, column) => [`${column}`, value])),
                                ),
                            ),
                        removeRows: (count) => list.delete(0, count),
                        read: () => list.map((row) => range(COLUMNS).map((column) => row.get(`${column}`))),
                    }),
                ),
        },
        [
            { name: "paste n rows of ten cells", run: (pair, n) => pair.edit((grid) => grid.paste(n)) },
            ...SUMMARY,
            { name: "remove all rows", run: (pair, n) => pair.edit((grid) => grid.removeRows(n)) },
            undo("undo the removal"),
        ],
    ),
    feature<Pair<Board>>("tree", 300, BOARDS, [
        { name: "append n cards", run: (pair, n) => pair.edit(appendCards(n)) },
        { name: "set a field of each card", run: (pair) => pair.edit((board) => board.setAll(() => ({ hours: -1 }))) },
        undo("undo the fields", () => (board) => board.setAll((hours) => ({ hours }))),
        ...SUMMARY,
        {
            name: "two users set fields apart",
            run: (pair) =>
                editApart(
                    pair,
                    (board) => board.setAll(() => ({ hours: 0 })),
                    (board) => board.setAll(() => ({ title: "Done" })),
                ),
        },
        { name: "remove every second card", run: (pair, n) => pair.edit(removeHalf(n)) },
    ]),
    feature("unsettled tree", 300, { Thalweg: treeBoard({ webSocket: Unconfirming }) }, [
        {
            async run({ edit, openSummarizer }, n) {
                await edit(appendCards(n));
                await edit((board) => board.setAll(() => ({ hours: -1 })));
                await openSummarizer();
            },
        },
        { name: "summarize", run: (pair) => pair.summarize() },
        {
            async run({ id, upload }) {
                await upload();
                assert(!(await logOf(id)()).settled, "the document has settled");
            },
        },
    ]),
    feature(
        "board",
        100,
        { Thalweg: inAnyOrder(BOARDS.Thalweg), Fluid: inAnyOrder(BOARDS.Fluid), Yjs: inAnyOrder(BOARDS.Yjs) },
        [
            { run: (pair, n) => pair.edit((board) => board.insert(0, range(n).map(card))) },
            {
                run: (pair, n) =>
                    pair.diverge(
                        scattered(n, 0, (i) => ({ title: `Word ${i}` })),
                        scattered(n, 13, (hours) => ({ hours })),
                    ),
            },
            { name: "return with n separate edits", run: (pair) => pair.reconnect() },
        ],
    ),
    feature("late edit", 300, { Thalweg: treeBoard() }, [
        { run: (pair, n) => pair.edit(appendCards(n)) },
        {
            name: "return n / 2 removals",
            async run(pair, n) {
                pair.ada.onRejectedEdit(() => {});
                await assert.rejects(
                    editApart(pair, removeHalf(n), (board: Board) => board.set(n - 2, { title: "Keep" })),
                );
                assert.equal(pair.mine.size(), n);
            },
        },
    ]),
];
