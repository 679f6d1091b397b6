// Intervals, comments and suggestions on a text with n lines.

import assert from "node:assert/strict";
import { Comments } from "thalweg/comments";
import { SharedMap, SharedString, type Container } from "thalweg/full";
import { Suggestions } from "thalweg/suggestions";
import { feature, LINE, range, withFluid } from "./feature.js";
import { inThalweg, type Content, type Pair } from "./pairs.js";

const SCHEMA = { initialObjects: { text: SharedString, comments: SharedMap } };

/* The numbers tell the lines apart. */
const numbered = (line: number) => `${LINE.trim()} ${100_000 + line}\n`;
const lines = (n: number) => range(n).map(numbered).join("");
const starts = (n: number) => range(n).map((line) => line * numbered(0).length);

function onText<C extends Content>(view: (options: { container: Container<typeof SCHEMA>; text: SharedString }) => C) {
    return {
        Thalweg: (n: number) =>
            inThalweg(SCHEMA, (container) => view({ container, text: container.initialObjects.text }), {
                initialize: ({ text }) => text.insertText(0, lines(n)),
            }),
    };
}

interface Interval {
    readonly id: string;
    readonly start: number;
    readonly end: number;
}

interface Marked extends Content {
    readonly text: { replaceText(from: number, to: number, text: string): unknown };
    add(start: number, end: number): unknown;
    change(interval: Interval): unknown;
    intervals(): readonly Interval[];
}

const marked = (content: Omit<Marked, "read">): Marked => ({
    ...content,
    read: () =>
        content
            .intervals()
            .map(({ start, end }) => [start, end])
            .sort(([a], [b]) => a - b),
});

const MARKED = {
    ...onText(({ text }) => {
        const marks = text.getIntervalCollection("marks");
        return marked({
            text,
            add: (start, end) => marks.add({ start, end }),
            change: ({ id, start, end }) => marks.change(id, { start, end }),
            intervals: () => marks.intervals(),
        });
    }),
    Fluid: withFluid((fluid, n) =>
        fluid.inFluid(
            fluid.SharedString,
            SharedString,
            (text) => {
                const marks = text.getIntervalCollection("marks");
                return marked({
                    text,
                    add: (start, end) => marks.add({ start, end }),
                    change: ({ id, start, end }) => marks.change(id, { start, end }),
                    intervals: () =>
                        [...marks].map((mark) => ({
                            id: mark.getIntervalId(),
                            start: text.localReferencePositionToPosition(mark.start),
                            end: text.localReferencePositionToPosition(mark.end),
                        })),
                });
            },
            { initialize: (text) => text.insertText(0, lines(n)) },
        ),
    ),
};

const replaceWords =
    (n: number) =>
    ({ text }: Pick<Marked, "text">) =>
        starts(n).forEach((at) => text.replaceText(at + 5, at + 10, "diner"));

/** @param length that of each thread's words, which begin with the one that is replaced */
const threads = (name: string, length: number) =>
    feature(
        name,
        200,
        onText((options) => {
            const comments = new Comments(options);
            return {
                text: options.text,
                comments,
                read: () => comments.threads().filter(({ orphaned }) => !orphaned).length,
            };
        }),
        [
            {
                name: "add n threads",
                run: (pair, n) =>
                    pair.edit(({ comments }) =>
                        starts(n).forEach((at) => comments.add({ from: at + 5, to: at + 5 + length }, "Who?")),
                    ),
            },
            { name: "replace a word under each", run: (pair, n) => pair.edit(replaceWords(n)) },
            { name: "undo the replacements", run: (pair) => pair.undo() },
            { name: "open and list", run: async (pair, n) => assert.equal(await pair.open(), n) },
        ],
    );

export const REVIEWS = [
    feature<Pair<Marked>>("intervals", 500, MARKED, [
        { name: "add n", run: (pair, n) => pair.edit(({ add }) => starts(n).forEach((at) => add(at + 5, at + 9))) },
        {
            name: "change each",
            run: (pair) =>
                pair.edit(({ intervals, change }) =>
                    intervals().forEach(({ id, start, end }) => change({ id, start, end: end + 8 })),
                ),
        },
        { name: "replace a word under each", run: (pair, n) => pair.edit(replaceWords(n)) },
    ]),
    threads("comments on phrases", "guest returns the key".length),
    threads("comments on words", "guest".length),
    feature(
        "suggestions",
        50,
        onText((options) => {
            const suggestions = new Suggestions(options);
            return { suggestions, read: () => suggestions.list().length };
        }),
        [
            {
                name: "suggest n replacements",
                run({ mine, received }, n) {
                    starts(n)
                        .toReversed()
                        .forEach((at) =>
                            mine.suggestions.suggest([{ retain: at + 5 }, { delete: 5 }, { insert: "diner" }]),
                        );
                    return received();
                },
            },
            { name: "open and list", run: async (pair, n) => assert.equal(await pair.open(), n) },
            {
                name: "accept all",
                run({ mine, received }, n) {
                    assert.equal(mine.suggestions.acceptAll(), n);
                    return received();
                },
            },
            { name: "undo the decision", run: (pair) => pair.undo() },
        ],
    ),
];
