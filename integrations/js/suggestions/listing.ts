// What the list says about a suggestion. docs/specifications/suggestions.md has the rules.

import { BLOCK_END, LINE_BREAK, MARKER, NO_ATTRIBUTES, type Span } from "../internal/blocks.js";
import { differing, membersOf, sameJson } from "../internal/json.js";
import { combined } from "../internal/parts.js";
import type { Attributes, CollaborativeText, JsonValue } from "../thalweg-local.js";
import { baseAttributes, declined, valueOf, wholeKey, withChanges, withoutTags, type Mark } from "./tags.js";

/** How many characters of a block are listed with a change of its format. */
export const MAX_BLOCK_TEXT = 100;

/** A suggestion at one moment. It is the same object until the suggestion changes. */
export interface Suggestion {
    readonly id: string;
    readonly author: { readonly id: string; readonly name: string };
    /** When it was begun, in milliseconds since 1970, by the clock of the author. */
    readonly time: number;
    /** The plain text that it adds, with a line feed for the end of each block, and between words in different blocks. */
    readonly inserted: string;
    /** The same for what it removes. */
    readonly deleted: string;
    /** The stored attributes that it changes, such as `bold`, `$block` for the type of a block, or `$in` for its list or table. */
    readonly formatted: readonly string[];
    /** All that it adds, in the order of the text. */
    readonly insertedNodes: readonly SuggestedNode[];
    readonly deletedNodes: readonly SuggestedNode[];
    /** Its changes of attributes, in the order of the text. */
    readonly formats: readonly SuggestedFormat[];
}

/** Text with the same marks, an inline object, or the start of a block. Its author has chosen the values, also unsafe URLs. */
export interface SuggestedNode {
    /** Such as `text`, `mention`, `image` or `paragraph`. */
    readonly type: string;
    /** Empty unless the type is `text`. */
    readonly text: string;
    /** Such as `label` of a mention, or `level` of a heading. */
    readonly attributes: Attributes;
    /** Such as `{ bold: true, link: { href: "/a" } }`. */
    readonly marks: Attributes;
    /** The types of the lists, quotes, tables and their parts around a block, outermost first. */
    readonly containers: readonly string[];
}

/** A change of one attribute of adjacent characters, or of one block. */
export interface SuggestedFormat {
    /** As in {@link Suggestion.formatted}. */
    readonly key: string;
    /** Null if there was no value. */
    readonly before: JsonValue;
    readonly after: JsonValue;
    /** The words, or the first 100 characters of the block. */
    readonly text: string;
}

/** Characters with the same attributes. */
export interface Listed {
    readonly from: number;
    readonly span: Span | undefined;
    /** The pending ones. */
    readonly marks: readonly Mark[];
    /** For the start of a block with a suggested format, the result of {@link blockTextOf}. */
    readonly blockText?: string | undefined;
}

const plain = (text: string) => text.replaceAll(MARKER, "").replaceAll(LINE_BREAK, "\n");

/** Returns the words after a position if a span that ends there starts a block, and has a suggested format. */
export function blockTextOf(
    text: CollaborativeText,
    end: number,
    span: Span,
    marks: readonly Mark[],
): string | undefined {
    if (
        !span.insert.endsWith(MARKER) ||
        typeof span.attributes?.$block !== "string" ||
        !marks.some(({ kind }) => kind === "format")
    ) {
        return undefined;
    }
    const following = (text.contents(end, Math.min(text.length, end + MAX_BLOCK_TEXT)) as Span[])
        .map(({ insert }) => insert)
        .join("");
    return plain(following.split(BLOCK_END, 1)[0]!.replace(/[\uD800-\uDBFF]$/, ""));
}

function addNodes(nodes: SuggestedNode[], { insert, attributes = NO_ATTRIBUTES }: Span): void {
    const shown = combined(baseAttributes(attributes));
    const entries = Object.entries(shown);
    const marks = Object.fromEntries(entries.filter(([key]) => !key.startsWith("$")));
    for (const [part] of insert.matchAll(/\uFFFC|[^\uFFFC]+/g)) {
        const last = nodes.at(-1);
        const type = [shown.$block, shown.$embed].find((each) => typeof each === "string");
        if (part !== MARKER && last?.text && sameJson(last.marks, marks)) {
            nodes[nodes.length - 1] = { ...last, text: last.text + plain(part) };
        } else if (part !== MARKER) {
            nodes.push({ type: "text", text: plain(part), attributes: {}, marks, containers: [] });
        } else if (type !== undefined) {
            const own = Object.fromEntries(
                entries.filter(([key]) => key.startsWith("$.")).map(([key, value]) => [key.slice(2), value]),
            );
            const around = (Array.isArray(shown.$in) ? (shown.$in as JsonValue[]) : []).map(
                (entry) => membersOf(entry).type,
            );
            nodes.push({
                type,
                text: "",
                attributes: own,
                marks,
                containers: around.filter((each) => typeof each === "string"),
            });
        }
    }
}

function formatsOf(id: string, runs: readonly Listed[]): SuggestedFormat[] {
    const formats: { key: string; before: JsonValue; after: JsonValue; text: string }[] = [];
    /* For each key, the format that characters at a position can continue. */
    const open = new Map<string, { format: (typeof formats)[number]; end: number }>();
    for (const { from, span, marks, blockText } of runs) {
        const own = marks.filter(({ kind, tag }) => kind === "format" && tag.id === id);
        if (own.length === 0) {
            continue;
        }
        const { insert, attributes = NO_ATTRIBUTES } = span!;
        const old = combined(withoutTags(withChanges(attributes, declined(own))));
        const now = combined(withoutTags(attributes));
        for (const key of differing(old, now).sort()) {
            const before = valueOf(old, key);
            const after = valueOf(now, key);
            const last = open.get(key);
            const continues =
                blockText === undefined &&
                last?.end === from &&
                sameJson([last.format.before, last.format.after], [before, after]);
            const format = continues ? last.format : { key, before, after, text: "" };
            format.text += blockText ?? plain(insert);
            formats.push(...(continues ? [] : [format]));
            open.set(key, { format, end: blockText === undefined ? from + insert.length : -1 });
        }
    }
    return formats;
}

/** Tells whether a block ends in a range of the text. */
type EndsBlock = (from: number, to: number) => boolean;

function nodesOf(runs: readonly Pick<Listed, "from" | "span">[], endsBlock: EndsBlock): SuggestedNode[] {
    const nodes: SuggestedNode[] = [];
    /* The end of the last words, unless a line feed has followed them. */
    let open: number | undefined;
    for (const { from, span } of runs) {
        const words = plain(span!.insert);
        if (open !== undefined && open < from && !words.startsWith(BLOCK_END) && endsBlock(open, from)) {
            addNodes(nodes, { insert: BLOCK_END });
            open = undefined;
        }
        addNodes(nodes, span!);
        if (words !== "") {
            open = words.endsWith(BLOCK_END) ? undefined : from + span!.insert.length;
        }
    }
    return nodes;
}

/** Describes a suggestion by its runs, which are in the order of the text. */
export function suggestionOf(id: string, runs: readonly Listed[], endsBlock: EndsBlock): Suggestion {
    const marks = runs.flatMap((run) =>
        run.marks.filter(({ tag }) => tag.id === id).map((mark) => ({ mark, from: run.from, span: run.span })),
    );
    const nodesWith = (kind: Mark["kind"]) =>
        nodesOf(
            marks.filter(({ mark }) => mark.kind === kind),
            endsBlock,
        );
    const insertedNodes = nodesWith("insertion");
    const deletedNodes = nodesWith("deletion");
    const textOf = (nodes: readonly SuggestedNode[]) => nodes.map(({ text }) => text).join("");
    const keys = marks.flatMap(({ mark: { kind, changed } }) =>
        kind === "format" && wholeKey(changed) === changed ? [changed] : [],
    );
    const { author, name, time } = marks[0]!.mark.tag;
    return {
        id,
        author: { id: author, name },
        time,
        inserted: textOf(insertedNodes),
        deleted: textOf(deletedNodes),
        formatted: [...new Set(keys)].sort(),
        insertedNodes,
        deletedNodes,
        formats: formatsOf(id, runs),
    };
}
