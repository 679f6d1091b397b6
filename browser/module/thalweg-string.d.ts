/** Text in service documents. Programs import these names from `thalweg/app` or `thalweg/full`. */
import { SharedObject, type JsonValue } from "./thalweg.js";
import type { CollaborativeText } from "./thalweg-text.js";

/** The properties of characters, markers or intervals. Where they are changed, null deletes one. */
export type PropertySet = { readonly [name: string]: JsonValue };

/** Text with the same properties throughout, or a marker: one position that is not text. */
export type Segment =
    | { readonly text: string; readonly props: PropertySet }
    | { readonly refType: number; readonly props: PropertySet };

/** A change of a string. In a list, the positions of each refer to the result of those before it. */
export type StringEdit =
    | { readonly type: "insert"; readonly position: number; readonly segment: Segment }
    | { readonly type: "remove"; readonly start: number; readonly end: number }
    | { readonly type: "annotate"; readonly start: number; readonly end: number; readonly props: PropertySet };

/** A side of the character at a position. A number means `before` it. */
export type SequencePlace = number | { readonly pos: number; readonly side: "before" | "after" };

/**
 * A feature that is always read, but written only on request. Fluid's clients close the document when they receive an
 * operation whose option they have not enabled. Their options are:
 *
 * - for `obliterate`: `mergeTreeEnableObliterate` and `mergeTreeEnableObliterateReconnect`
 * - for `sidedObliterate`: also `mergeTreeEnableSidedObliterate`
 * - for `annotateAdjust`: `mergeTreeEnableAnnotateAdjust`
 * - for `intervalStickiness`: `intervalStickinessEnabled`
 */
export type WriteOption = "obliterate" | "sidedObliterate" | "annotateAdjust" | "intervalStickiness";

export interface StringEvents {
    /** The content has changed by one operation or its rollback. */
    sequenceDelta: { edits: readonly StringEdit[]; local: boolean };
    /** An interval was added (no `previous`), changed or deleted (no `interval`). Moving with the text causes no event. */
    intervalChanged: { label: string; previous?: SequenceInterval; interval?: SequenceInterval; local: boolean };
}

/**
 * A collaborative text with properties, markers and intervals. Compatible with Fluid's SharedString.
 *
 * Positions count UTF-16 code units, and a marker counts as one. A range is from `start` to before `end`. Of concurrent
 * insertions at one place, the later in the total order comes first. Removals and annotations affect only what their author
 * saw. An invalid edit throws, and nothing is changed or sent.
 */
export class SharedString extends SharedObject<StringEvents> {
    private constructor();
    static type(): string;
    /**
     * Enables a write option for the strings of all documents that are opened from now on.
     *
     * @param option `snapshotV1` selects version 1 of Fluid's summary format
     */
    static enableByDefault(option: WriteOption | "snapshotV1"): void;
    /** Enables a write option for this string in this client. */
    enable(option: WriteOption): void;
    /** Returns this string with the interface that editors use, always the same object. */
    collaborative(): CollaborativeText;
    /** Returns the number of positions, including markers. */
    getLength(): number;
    /** Returns the text without markers. */
    getText(start?: number, end?: number): string;
    /** Returns the text and the markers with their properties. */
    getSegments(start?: number, end?: number): Segment[];
    getPropertiesAtPosition(position: number): PropertySet;
    /** Returns the position of the marker whose property `markerId` has this value. */
    getMarkerPosition(markerId: string): number | undefined;
    /** Returns whether this client has inserted the character or marker at a position and it is not acknowledged. */
    isPending(position: number): boolean;
    insertText(position: number, text: string, props?: PropertySet): void;
    /** @param refType Fluid's reference type: 0 for a simple marker, 1 for a tile */
    insertMarker(position: number, refType: number, props?: PropertySet): void;
    /** Removes text and markers. What others insert there concurrently stays. */
    removeText(start: number, end: number): void;
    replaceText(start: number, end: number, text: string, props?: PropertySet): void;
    /** Sets properties in a range. `markerId` cannot be set this way. */
    annotateRange(start: number, end: number, props: PropertySet): void;
    /** Adds to numeric properties, so that concurrent adjustments add up. Needs the option `annotateAdjust`. */
    annotateAdjustRange(
        start: number,
        end: number,
        adjust: { readonly [name: string]: { readonly delta: number; readonly min?: number; readonly max?: number } },
    ): void;
    /**
     * Removes a range together with what others insert inside it concurrently. Needs the option `obliterate`, or
     * `sidedObliterate` for places with sides.
     *
     * With a service that does not defer, such as Fluid's, wait until it is saved before you edit the string again. If others
     * insert into the range and remove that text meanwhile, the next edits can affect other characters, or fail on all clients.
     */
    obliterateRange(start: SequencePlace, end: SequencePlace): void;
    /** Returns the intervals with a label. There are none until one is added. */
    getIntervalCollection(label: string): IntervalCollection;
    /** Returns the labels of the collections that have intervals, in ascending order. */
    getIntervalCollectionLabels(): string[];
}

/** An interval at one moment. `start` and `end` are the positions of its first and last character, or -1 if no text is left. */
export interface SequenceInterval {
    readonly id: string;
    readonly start: number;
    readonly startSide: "before" | "after";
    readonly end: number;
    readonly endSide: "before" | "after";
    readonly props: PropertySet;
}

/**
 * Ranges of a {@link SharedString} that all clients see and that follow its edits. `thalweg/comments` uses them. Each end is on a
 * character, and moves to the next one when that is removed. The side `after` needs the option `intervalStickiness`.
 */
export class IntervalCollection {
    private constructor();
    /** Returns all intervals, ordered by their start, their end and their id. */
    intervals(): SequenceInterval[];
    getIntervalById(id: string): SequenceInterval | undefined;
    /** Adds an interval. Its id is generated, unless `props` has it as `intervalId`. */
    add(interval: {
        readonly start: SequencePlace;
        readonly end: SequencePlace;
        readonly props?: PropertySet;
    }): SequenceInterval;
    /**
     * Moves an interval, sets properties of it, or both.
     *
     * @returns the interval, or undefined if it does not exist
     */
    change(
        id: string,
        changes:
            | { readonly start: SequencePlace; readonly end: SequencePlace; readonly props?: PropertySet }
            | { readonly props: PropertySet },
    ): SequenceInterval | undefined;
    /** @returns whether the interval existed */
    removeIntervalById(id: string): boolean;
}

declare module "./thalweg.js" {
    interface UndoRedoStackManager {
        /** Starts recording the edits that this client makes to a string and its intervals. */
        track(structure: SharedString): () => void;
    }
}
