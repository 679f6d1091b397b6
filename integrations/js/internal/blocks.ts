// Rich text as one flat sequence: a block is a start marker, its content and a line feed.

import type { Attributes, Edit, JsonValue } from "../thalweg-local.js";
import { isObject } from "./json.js";
import { combined } from "./parts.js";

/** The start of a block if it has the attribute `$block`, or an inline object if it has `$embed`. */
export const MARKER = "\uFFFC";
export const BLOCK_END = "\n";
/** A line break inside a block, also in code. */
export const LINE_BREAK = "\u2028";
/** Containers of a block beyond this number are ignored. */
export const MAX_DEPTH = 64;
/** The prefix of the key that says that an attribute of a marker is null. As a value, null would remove the key. */
export const NULL_PREFIX = "$null.";
export const NO_ATTRIBUTES: Attributes = /* @__PURE__ */ Object.freeze({});

/** Characters with the same attributes. */
export interface Span {
    readonly insert: string;
    readonly attributes?: Attributes;
}

/** An entry of `$in`: a list, item, quote, table, row or cell around a block. */
export type Enclosure = {
    readonly type: string;
    /** Of a table, of a row, or of the column of a cell. */
    readonly id?: string;
    /** Whether the container begins here, even if the previous block is in one with the same type and id. */
    readonly first?: true;
    readonly attrs?: Attributes;
};

export interface Block {
    readonly type: string;
    /** Without the prefix `$.`. */
    readonly attrs: Attributes;
    /** Outermost first. */
    readonly containers: readonly Enclosure[];
    /** The attributes of the start marker; undefined for a paragraph of content that is outside of any block. */
    readonly marker: Attributes | undefined;
    /** Without the start marker and the line feed. A span with U+FFFC has no other character. */
    readonly content: readonly Span[];
    /** Whether it ends with a line feed. */
    readonly closed: boolean;
    /** The number of positions, including the start marker and the line feed. */
    readonly length: number;
    /** The attribute whose rules place it, if it lacks a delimiter in or after a table. */
    readonly placedBy?: "$cell" | "$merged" | undefined;
}

type Open = { -readonly [Name in keyof Block]: Block[Name] } & { content: Span[] };

/** Returns the attributes of a block or embed, which its marker has with the prefix `$.`. */
export function attrsOf(marker: Attributes): Attributes {
    const entries = Object.entries(marker);
    // A value counts before a null, because writers that do not know the prefix leave its key in place.
    return Object.fromEntries([
        ...entries
            .filter(([name, value]) => name.startsWith(NULL_PREFIX) && value === true)
            .map(([name]) => [name.slice(NULL_PREFIX.length), null]),
        ...entries.filter(([name]) => name.startsWith("$.")).map(([name, value]) => [name.slice(2), value]),
    ]) as Attributes;
}

function prefixed(attrs: Attributes): Record<string, JsonValue> {
    return Object.fromEntries(
        Object.entries(attrs).map(([name, value]) =>
            value === null ? [NULL_PREFIX + name, true] : [`$.${name}`, value],
        ),
    );
}

/** Returns the attributes of the start marker of a block. */
export function blockMarker(
    type: string,
    attrs: Attributes = NO_ATTRIBUTES,
    containers: readonly Enclosure[] = [],
): Attributes {
    return { $block: type, ...prefixed(attrs), ...(containers.length > 0 && { $in: containers }) };
}

/** Returns the attributes of the marker of an inline object. */
export function embedMarker(type: string, attrs: Attributes = NO_ATTRIBUTES): Attributes {
    return { $embed: type, ...prefixed(attrs) };
}

/** Returns the containers of a block. Malformed entries and members count as absent. */
export function containersOf(marker: Attributes): Enclosure[] {
    const containers: Enclosure[] = [];
    for (const entry of Array.isArray(marker.$in) ? (marker.$in as JsonValue[]) : []) {
        if (isObject(entry) && typeof entry.type === "string" && containers.length < MAX_DEPTH) {
            containers.push({
                type: entry.type,
                ...(typeof entry.id === "string" && { id: entry.id }),
                ...(entry.first === true && { first: true }),
                ...(isObject(entry.attrs) && { attrs: entry.attrs }),
            });
        }
    }
    return containers;
}

/** Returns the containers of a block that follows another one inside all of its containers. */
export function continued(containers: readonly Enclosure[]): Enclosure[] {
    return containers.map(({ type, id, attrs }) => ({
        type,
        ...(id !== undefined && { id }),
        ...(attrs && { attrs }),
    }));
}

/** Returns how many of its outermost containers a block shares with the previous one. */
export function sharedDepth(previous: readonly Enclosure[], containers: readonly Enclosure[]): number {
    const depth = containers.findIndex(
        (entry, i) => entry.first || entry.type !== previous[i]?.type || entry.id !== previous[i].id,
    );
    return depth < 0 ? containers.length : depth;
}

/**
 * Divides any text into blocks, whose lengths add up to its length. An empty text has none.
 *
 * @param contents insertions that begin at the start of a block
 * @param previous the containers of the block before them
 */
export function readBlocks(contents: readonly Edit[], previous: readonly Enclosure[] = []): Block[] {
    const blocks: Open[] = [];
    const start = (marker: Attributes | undefined): Open => {
        const block: Open = {
            type: marker ? (marker.$block as string) : "paragraph",
            attrs: marker ? attrsOf(marker) : NO_ATTRIBUTES,
            containers: marker ? containersOf(combined(marker)) : continued(blocks.at(-1)?.containers ?? previous),
            marker,
            content: [],
            closed: false,
            length: marker ? 1 : 0,
        };
        blocks.push(block);
        return block;
    };
    let open: Open | undefined;
    for (const edit of contents) {
        const { insert = "", attributes } = edit as Partial<Span>;
        for (const part of insert.match(/[\n\uFFFC]|[^\n\uFFFC]+/g) ?? []) {
            if (part === MARKER && typeof attributes?.$block === "string") {
                open = start(attributes);
                continue;
            }
            open ??= start(undefined);
            open.length += part.length;
            if (part === BLOCK_END) {
                open.closed = true;
                open = undefined;
            } else {
                open.content.push(attributes ? { insert: part, attributes } : { insert: part });
            }
        }
    }
    return blocks;
}

/** Divides a block as if some of its embeds were start markers, and the content after each were outside of any block. */
export function dividedAt(block: Block, chosen: (embed: Span) => boolean): Block[] {
    const containers = continued(block.containers);
    const start = (type: string, marker?: Attributes): Open => ({
        type,
        attrs: marker ? attrsOf(marker) : NO_ATTRIBUTES,
        containers,
        marker,
        content: [],
        closed: false,
        length: marker ? 1 : 0,
        placedBy: block.placedBy,
    });
    const parts: Open[] = [{ ...block, content: [], closed: false, length: block.marker ? 1 : 0 }];
    for (const span of block.content) {
        if (chosen(span)) {
            parts.push(start(span.attributes!.$embed as string, span.attributes), start("paragraph"));
        } else {
            parts.at(-1)!.content.push(span);
            parts.at(-1)!.length += span.insert.length;
        }
    }
    const stored = parts.filter(({ length }) => length > 0);
    Object.assign(stored.at(-1)!, { closed: block.closed, length: stored.at(-1)!.length + Number(block.closed) });
    return stored;
}

/** Returns whether a block is an embed at which {@link dividedAt} has divided another. */
export const isEmbed = (block: Block | undefined): boolean =>
    block?.marker !== undefined && typeof block.marker.$block !== "string";

/** Returns typed or pasted text without U+FFFC, and with U+FFFD for unpaired surrogates, which a text rejects. */
export function cleanText(text: string): string {
    return text.replaceAll(MARKER, "").replace(/\p{Surrogate}/gu, "\uFFFD");
}
