import type { Attributes, Edit } from "../thalweg-local.js";
/** The start of a block if it has the attribute `$block`, or an inline object if it has `$embed`. */
export declare const MARKER = "\uFFFC";
export declare const BLOCK_END = "\n";
/** A line break inside a block, also in code. */
export declare const LINE_BREAK = "\u2028";
/** Containers of a block beyond this number are ignored. */
export declare const MAX_DEPTH = 64;
/** The prefix of the key that says that an attribute of a marker is null. As a value, null would remove the key. */
export declare const NULL_PREFIX = "$null.";
export declare const NO_ATTRIBUTES: Attributes;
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
/** Returns the attributes of a block or embed, which its marker has with the prefix `$.`. */
export declare function attrsOf(marker: Attributes): Attributes;
/** Returns the attributes of the start marker of a block. */
export declare function blockMarker(type: string, attrs?: Attributes, containers?: readonly Enclosure[]): Attributes;
/** Returns the attributes of the marker of an inline object. */
export declare function embedMarker(type: string, attrs?: Attributes): Attributes;
/** Returns the containers of a block. Malformed entries and members count as absent. */
export declare function containersOf(marker: Attributes): Enclosure[];
/** Returns the containers of a block that follows another one inside all of its containers. */
export declare function continued(containers: readonly Enclosure[]): Enclosure[];
/** Returns how many of its outermost containers a block shares with the previous one. */
export declare function sharedDepth(previous: readonly Enclosure[], containers: readonly Enclosure[]): number;
/**
 * Divides any text into blocks, whose lengths add up to its length. An empty text has none.
 *
 * @param contents insertions that begin at the start of a block
 * @param previous the containers of the block before them
 */
export declare function readBlocks(contents: readonly Edit[], previous?: readonly Enclosure[]): Block[];
/** Divides a block as if some of its embeds were start markers, and the content after each were outside of any block. */
export declare function dividedAt(block: Block, chosen: (embed: Span) => boolean): Block[];
/** Returns whether a block is an embed at which {@link dividedAt} has divided another. */
export declare const isEmbed: (block: Block | undefined) => boolean;
/** Returns typed or pasted text without U+FFFC, and with U+FFFD for unpaired surrogates, which a text rejects. */
export declare function cleanText(text: string): string;
