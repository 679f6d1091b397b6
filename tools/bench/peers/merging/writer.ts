// What a simulated user does. A step gets three random numbers, and yields the milliseconds between its keys and clicks.

import { TextSelection } from "@tiptap/pm/state";
import { blocksOf, WORD_LENGTH, type Block } from "./letters.js";
import type { Session, User } from "./session.js";

type Pauses = Generator<number, void>;
type Filter = (block: Block) => boolean;
type Step = (writer: Writer, a: number, b: number, c: number) => Pauses | void;

const among = <Item>(items: readonly Item[], chance: number) => items[Math.floor(chance * items.length)]!;
const inCell: Filter = ({ cell }) => cell !== undefined;
const isFilled: Filter = ({ letters }) => letters.length > 0;

/** Returns the positions between the words of a block, and at its ends. */
const gaps = ({ node, position }: Block) =>
    [...new Set([0, ...[...node.textContent.matchAll(/ /g)].map(({ index }) => index + 1), node.content.size])].map(
        (offset) => position + 1 + offset,
    );

class Writer {
    constructor(
        readonly session: Session,
        readonly user: User,
        readonly editor = user.editor,
    ) {}

    /** Returns the matching blocks, or else all. */
    blocks(filter: Filter = () => true): Block[] {
        const all = blocksOf(this.editor.state.doc);
        return all.some(filter) ? all.filter(filter) : all;
    }

    here(): Block {
        return (
            this.blocks().find(({ position }) => position + 1 === this.editor.state.selection.$head.start()) ??
            this.blocks(isFilled)[0]!
        );
    }

    select(anchor: number, head = anchor): void {
        const { view, state } = this.editor;
        view.dispatch(state.tr.setSelection(TextSelection.create(state.doc, anchor, head)));
    }

    /** Most carets go to the end of a block. */
    click(a: number, b: number, filter?: Filter): void {
        const all = gaps(among(this.blocks(filter), a));
        this.select(b < 0.6 ? all.at(-1)! : among(all, (b - 0.6) / 0.4));
    }

    goTo(filter: Filter, a: number, b: number): void {
        if (!filter(this.here())) {
            this.click(a, b, filter);
        }
    }

    selectWords(a: number, b: number): void {
        const all = gaps(this.here());
        const first = Math.floor(a * (all.length - 1));
        this.select(all[first]!, all[Math.min(all.length - 1, first + 1 + Math.floor(b * 5))]);
    }

    run(command: (editor: User["editor"]) => unknown, kind?: "cut" | "paste" | "undo"): void {
        this.session.command(this.user, () => command(this.editor), kind);
    }

    press(key: string): void {
        this.run(({ view }) =>
            view.someProp("handleKeyDown", (handle) => handle(view, new KeyboardEvent("keydown", { key }))),
        );
    }

    *backspace(keys: number): Pauses {
        for (let i = 0; i < keys; i++) {
            const { $head, empty } = this.editor.state.selection;
            if (!empty || $head.parentOffset === 0) {
                this.press("Backspace");
            } else {
                this.run(({ view, state }) => view.dispatch(state.tr.delete($head.pos - 1, $head.pos)));
            }
            yield 120;
        }
    }
}

function* type(writer: Writer, a: number): Pauses {
    for (let words = 1 + Math.floor(a * (inCell(writer.here()) ? 4 : 10)); words > 0; words--) {
        for (const letter of writer.session.words.next()) {
            writer.session.type(writer.user, letter);
            yield 200;
        }
        writer.user.actions++;
    }
}

function* join(writer: Writer): Pauses {
    writer.select(gaps(writer.here())[0]!);
    yield 400;
    yield* writer.backspace(1);
}

function* deleteWords(writer: Writer, a: number, b: number): Pauses {
    writer.selectWords(a, b);
    yield 500;
    writer.run(({ view, state }) => view.dispatch(state.tr.deleteSelection()));
}

/* Deletes a whole line, or from the middle of one block to the middle of the next. */
function* deleteBlocks(writer: Writer, a: number, b: number, c: number): Pauses {
    const all = writer.blocks();
    const first = among(
        all.filter((block) => !inCell(block)),
        a,
    );
    const next = all[all.indexOf(first) + 1];
    const last = next && !inCell(next) ? next : first;
    writer.select(among(gaps(first), b < 0.6 ? 0 : c), among(gaps(last), b < 0.6 && last !== first ? 0 : c));
    yield 500;
    if (!writer.editor.state.selection.empty) {
        writer.press("Backspace");
    }
}

function* bold(writer: Writer, a: number, b: number): Pauses {
    writer.selectWords(a, b);
    yield 500;
    writer.run(({ commands }) => commands.toggleBold());
    writer.select(gaps(writer.here()).at(-1)!);
}

const format = (filter: Filter, millis: number, command: (editor: User["editor"], chance: number) => boolean): Step =>
    function* (writer, a, b, c) {
        writer.goTo(filter, a, b);
        yield millis;
        writer.run((editor) => command(editor, c));
    };

function* cutAndPaste(writer: Writer, a: number, b: number, c: number): Pauses {
    if (c < 0.7) {
        writer.selectWords(a, b);
    } else {
        writer.select(gaps(writer.here())[0]!, gaps(writer.here()).at(-1));
    }
    yield 500;
    const { doc, selection } = writer.editor.state;
    const slice = doc.slice(selection.from, selection.to);
    writer.run(({ view, state }) => view.dispatch(state.tr.deleteSelection().setMeta("uiEvent", "cut")), "cut");
    yield 1500;
    writer.click((a + c) % 1, b);
    yield 400;
    writer.run(
        ({ view, state }) => view.dispatch(state.tr.replaceSelection(slice).setMeta("uiEvent", "paste")),
        "paste",
    );
}

const extendTable = (command: "addRowAfter" | "addColumnAfter"): Step =>
    function* (writer, a, b) {
        writer.goTo(inCell, a, b);
        yield 1200;
        writer.run(({ commands }) => commands[command]());
        const { position } = writer.here();
        const empty = writer
            .blocks((block) => inCell(block) && !isFilled(block))
            .find((block) => block.position > position);
        if (empty) {
            writer.select(empty.position + 1);
        }
    };

const reduceTable = (command: "deleteRow" | "deleteColumn") =>
    format(inCell, 1200, ({ state, commands }) => {
        const table = state.selection.$head.node(1);
        return (
            table.type.name === "table" &&
            (command === "deleteRow" ? table : table.firstChild!).childCount > 2 &&
            commands[command]()
        );
    });

function* undo(writer: Writer, a: number): Pauses {
    for (let times = a < 0.7 ? 1 : 2; times > 0; times--) {
        writer.run(() => writer.session.replicas.undo(writer.user.index), "undo");
        yield 300;
    }
}

/** How many of 200 steps are of each kind. The rates are guesses. */
const RATES: readonly (readonly [number, Step])[] = [
    [80, type],
    [34, (writer, a, b) => writer.click(a, b)],
    [22, (writer) => writer.press("Enter")],
    [16, (writer, a) => writer.backspace((WORD_LENGTH + 1) * (a < 0.7 ? 1 : 2))],
    [5, join],
    [5, deleteWords],
    [3, deleteBlocks],
    [5, bold],
    [
        2,
        format(
            ({ parent }) => parent.type.name === "doc",
            800,
            ({ commands }) => commands.toggleHeading({ level: 2 }),
        ),
    ],
    [
        2,
        format(
            (block) => !inCell(block),
            800,
            ({ commands }) => commands.toggleBulletList(),
        ),
    ],
    [
        6,
        format(
            ({ parent }) => parent.type.name === "listItem",
            500,
            ({ commands }, c) => commands[c < 0.65 ? "sinkListItem" : "liftListItem"]("listItem"),
        ),
    ],
    [5, cutAndPaste],
    [3, extendTable("addRowAfter")],
    [1, extendTable("addColumnAfter")],
    [2, reduceTable("deleteRow")],
    [1, reduceTable("deleteColumn")],
    [8, undo],
];
const STEPS = RATES.flatMap(([count, step]) => Array<Step>(count).fill(step));

/** Edits without end. */
export function* write(session: Session, user: User, random: () => number): Generator<number, never> {
    const writer = new Writer(session, user);
    writer.click(random(), random());
    for (;;) {
        const step = among(STEPS, random());
        const a = random();
        const b = random();
        const c = random();
        const pause = random();
        yield 400 - 1500 * Math.log(1 - pause);
        yield* (step(writer, a, b, c) as Pauses | undefined) ?? [];
        user.actions += step === type ? 0 : 1;
    }
}
