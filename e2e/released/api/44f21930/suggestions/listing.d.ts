import { type Span } from "../internal/blocks.js";
import type { Attributes, CollaborativeText, JsonValue } from "../thalweg-local.js";
import { type Mark } from "./tags.js";
/** How many characters of a block are listed with a change of its format. */
export declare const MAX_BLOCK_TEXT = 100;
/** A suggestion at one moment. It is the same object until the suggestion changes. */
export interface Suggestion {
    readonly id: string;
    readonly author: {
        readonly id: string;
        readonly name: string;
    };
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
/** Returns the words after a position if a span that ends there starts a block, and has a suggested format. */
export declare function blockTextOf(text: CollaborativeText, end: number, span: Span, marks: readonly Mark[]): string | undefined;
/** Tells whether a block ends in a range of the text. */
type EndsBlock = (from: number, to: number) => boolean;
/** Describes a suggestion by its runs, which are in the order of the text. */
export declare function suggestionOf(id: string, runs: readonly Listed[], endsBlock: EndsBlock): Suggestion;
export {};
