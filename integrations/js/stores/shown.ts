// What forms and threads share with the elements for the status and the history, so that a page shows each problem once.

import type { Field } from "../forms/field/field.js";
import type { Format, Problem } from "../forms/options.js";
import type { Pending } from "../forms/saving/pending.js";
import { settleEdits } from "../internal/hooks.js";
import { getOrAdd } from "../internal/maps.js";
import type { RejectedEdit, ReturnedWork, UnsentEdit } from "../thalweg.js";
import type { Kept } from "./kept.js";
import type { Unsubscribe } from "./store.js";

/** How a control shows a rejected edit. */
export interface Shown {
    /** Whether it also shows what the user has entered, and not only the reason. */
    readonly withWork: boolean;
    /** Returns whether the user has corrected or discarded that since, so that its returned work is obsolete. */
    readonly settled?: () => boolean;
}

/** A row that the user has removed with a button of a form. */
export interface RemovedRow {
    readonly values: object;
    /** It is missing when the row was brought back. */
    readonly undo: (() => void) | undefined;
    readonly dismiss: () => void;
}

/** A value that a script has set without an event. It is no longer marked as not saved if it arrives, for example from a hook. */
export interface Mark {
    readonly marked: boolean;
}

/**
 * What has become of a rejection. The user is not told of a `corrected` one, whose value they have replaced meanwhile. They have already
 * seen a `repeated` one, whose value a form has sent again by itself.
 */
export type Outcome = "shown" | "corrected" | "repeated";

/** Work that is in no field of a form, and that an invalid linked row keeps from being saved: a new row, or the words in an editor. */
export interface WaitingWork {
    /** The element at which the form says so. */
    readonly control: Element;
    /** What the user gets back if it cannot be saved. */
    readonly value: Kept;
    /** Whether the page shows the text of that value. */
    readonly isShown?: boolean;
    /** Writes or drops it, and returns whether it was written. */
    end(writes: boolean): boolean;
}

/** What editors, the status and waiting requests need from the forms of a document. */
export interface Forms {
    readonly invalidRow: {
        /** Call it when the value of some waiting work has changed. */
        update(work: WaitingWork): void;
        /** Ends the wait. With `return`, the user gets the value back. */
        end(work: WaitingWork, how: "write" | "discard" | "return"): void;
    };
    /** `isRestoring` tells that the device may have values of an earlier page that the forms have not taken over yet. */
    readonly unsaved: { readonly isRestoring: boolean; readonly waiting: ReadonlySet<Kept> };
    readonly outcomes: { on(listener: (outcome: Outcome) => void): Unsubscribe };
    /** `isDue` tells that a form will repeat rejected values when the service has decided on the pending edits. */
    readonly repetition: { readonly isDue: boolean };
    readonly scripts: {
        readonly marked: readonly Mark[];
        /** Counts the values that scripts have set since the last look as unsaved. */
        check(): void;
    };
    /** The bound ones. */
    readonly fields: ReadonlySet<Field>;
    readonly pending: Pending;
    /** Shows the returned values in a form unless the page has a status. */
    showReturnedSoon(): void;
    /**
     * Writes the values that the user is typing. Returns false if one cannot be written, or was rejected before the user could see that.
     * The marked values of scripts do not count. The parameters are those of the request.
     */
    finishTyping(source?: Element, target?: Element): boolean;
    /** Returns the text of the option `describe`. */
    describe(problem: Problem): string | undefined;
}

const MAX_EDITS = 1000;

/* A new data structure gets its id only as returned work. */
const keyOf = ({ id, path, operation }: UnsentEdit) => (operation === null ? path : id);

class Displays {
    /** By the keys of rejected edits. */
    readonly edits = new Map<unknown, Shown>();
    /** How many elements `thalweg-status` show the problems that belong to no control. */
    statuses = 0;
    /** The fields and records that cannot show a value, because another release of the application stores it. */
    readonly otherFormats = new Set<object>();
    /** Called when the controls of a field have got its stored value, with their text. */
    onShown:
        | ((
              field: object,
              text: string,
              slot: { readonly format?: Format | undefined; readonly get: () => unknown },
          ) => void)
        | undefined;
    /** By the ids of texts. Each makes an editor keep the words that a rejection has just taken back, if it can. */
    readonly editors = new Map<string, () => WaitingWork | undefined>();
    forms: Forms | undefined;
    /** Oldest first. */
    readonly removedRows = new Set<RemovedRow>();
}

const displays = new WeakMap<object, Displays>();

export function displaysOf(document: object): Displays {
    return getOrAdd(displays, document, () => new Displays());
}

/** Keeps `thalweg-status` from repeating a rejection. Call it in a listener of `onRejectedEdit`. */
export function markShown(
    document: object,
    { edits }: Pick<RejectedEdit, "edits">,
    shown: Shown = { withWork: true },
): void {
    const marks = displaysOf(document).edits;
    for (const key of edits.map(keyOf)) {
        marks.set(key, marks.get(key)?.withWork ? marks.get(key)! : shown);
        if (marks.size > MAX_EDITS) {
            marks.delete(marks.keys().next().value!);
        }
    }
}

/** Returns how a control shows an edit, if one does. */
export const markOf = (document: object, edit: UnsentEdit): Shown | undefined =>
    displaysOf(document).edits.get(keyOf(edit));

/** Takes the edits out of returned work that the user has corrected or discarded in their controls. They would otherwise return after each reload. */
export function settleShown(document: object, all: readonly ReturnedWork[]): void {
    const settled = all
        .flatMap(({ items }) => items)
        .flatMap(({ edits }) => edits)
        .filter((edit) => {
            const mark = markOf(document, edit);
            return mark?.withWork && mark.settled?.();
        });
    if (settled.length > 0) {
        settleEdits(document, settled);
    }
}

/** Counts a `thalweg-status` until the returned function is called. */
export function addStatus(document: object): Unsubscribe {
    const add = (count: number) => {
        displaysOf(document).statuses += count;
        displaysOf(document).forms?.showReturnedSoon();
    };
    add(1);
    return () => add(-1);
}
