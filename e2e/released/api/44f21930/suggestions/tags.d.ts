import type { Attributes, Edit, JsonValue } from "../thalweg-local.js";
export declare const INSERTION = "$insertion";
export declare const DELETION = "$deletion:";
export declare const FORMAT = "$format:";
export declare const DECIDED = "$decided";
export type Tag = {
    readonly id: string;
    readonly author: string;
    readonly name: string;
    readonly time: number;
};
/** What one attribute of a character suggests. */
export interface Mark {
    readonly kind: "insertion" | "deletion" | "format";
    /** The attribute with the tag. */
    readonly key: string;
    readonly tag: Tag;
    /** False for a format whose attribute has been changed again. */
    readonly pending: boolean;
    /** For a format, the attribute that it has changed, and its previous value. */
    readonly changed: string;
    readonly before: JsonValue;
}
export declare const isFormattable: (key: string) => boolean;
/** Returns an attribute, or null. Other clients choose the names. */
export declare const valueOf: (attributes: Attributes, key: string) => JsonValue;
/** Returns the valid tags of a character, also those of formats that are no longer pending. */
export declare function marksOf(attributes?: Attributes): Mark[];
export declare const pendingFormats: (attributes: Attributes) => Mark[];
/** Returns the attribute that a key is a part of, or else the key itself. */
export declare function wholeKey(key: string): string;
/** Returns attributes after some changes, in which null removes one. */
export declare function withChanges(attributes: Attributes, changes: Attributes): Attributes;
export declare function withoutTags(attributes?: Attributes): Attributes;
/** Returns the changes that decline some formats. */
export declare function declined(formats: readonly Mark[]): Attributes;
/** Returns the attributes of a character without suggested changes and tags. */
export declare const baseAttributes: (stored: Attributes) => Attributes;
/** Returns the contents of a text with all its suggestions declined. Use it to export or search a text. */
export declare function baseOf(contents: readonly Edit[]): Edit[];
/** Returns the contents that a text would have if all its suggestions were accepted. */
export declare function acceptedOf(contents: readonly Edit[]): Edit[];
