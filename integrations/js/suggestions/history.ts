// The undo steps of an editor while it suggests. The undo of the text cannot be used: it would change the base directly if a
// suggestion has been accepted, or if the step was a direct edit.
//
// An undo withdraws the suggestions of its step, and suggests reverting its direct edits. It is refused if one of these
// suggestions has been decided or withdrawn, has lost characters of the step, or has a successor by another author.

import { NO_ATTRIBUTES, type Span } from "../internal/blocks.js";
import { consumed, transformEdits } from "../internal/edits.js";
import { sameJson } from "../internal/json.js";
import type { Adopted, SuggestingUndo, Translation } from "../internal/suggested.js";
import type { Attributes, CollaborativeText, Edit } from "../thalweg-local.js";
import { isStruck, markOfKind } from "./inherited.js";
import { DELETION, marksOf, valueOf, withChanges, type Mark } from "./tags.js";

const MAX_STEPS = 100;

/** An edit that reverts another one. */
export type Reversal =
    /** `inserted` has the characters if it withdraws their insertion. */
    | { readonly delete: number; readonly inserted?: Span | undefined }
    /** `struck` has the characters if it withdraws their deletion, and `declined` if it would after the undo of a decline. */
    | {
          readonly retain: number;
          readonly attributes?: Attributes;
          readonly struck?: Span | undefined;
          readonly declined?: Span | undefined;
      }
    /** An empty one with `lost` stands for struck or inserted characters that have been removed since. */
    | {
          readonly insert: string;
          readonly attributes?: Attributes;
          readonly lost?: Span;
          readonly wasInserted?: boolean;
      };

interface Step {
    /** They apply to the text after all later steps have been reverted. */
    edits: Reversal[];
    /** The suggestions that it has begun or continued. */
    readonly ids: Set<string>;
    readonly decideAgain: Adopted["decideAgain"];
}

const sizeOf = (edit: Reversal) => ("insert" in edit ? edit.insert.length : consumed(edit));
const isPlain = (edit: Reversal): edit is { retain: number } =>
    "retain" in edit && !edit.declined && Object.keys(edit.attributes ?? {}).length === 0;

/** Passes edits, and divides them where necessary. An endless retain follows the last one. */
class Reader {
    #index = 0;
    #used = 0;

    constructor(private readonly edits: readonly Reversal[]) {}

    get done(): boolean {
        return this.#index >= this.edits.length;
    }

    get next(): Reversal {
        return this.edits[this.#index] ?? { retain: Infinity };
    }

    get rest(): number {
        return sizeOf(this.next) - this.#used;
    }

    take(length = this.rest): Reversal {
        const edit = this.next;
        const from = this.#used;
        this.#used += length;
        if (this.rest === 0) {
            this.#index = this.#index + 1;
            this.#used = 0;
        }
        if (from === 0 && length === sizeOf(edit)) {
            return edit;
        }
        const cut = <Text extends Span>(span: Text) => ({ ...span, insert: span.insert.slice(from, from + length) });
        return "insert" in edit
            ? cut(edit)
            : "delete" in edit
              ? { delete: length, inserted: edit.inserted && cut(edit.inserted) }
              : {
                    ...edit,
                    retain: length,
                    struck: edit.struck && cut(edit.struck),
                    declined: edit.declined && cut(edit.declined),
                };
    }
}

function append(edits: Reversal[], edit: Reversal): void {
    const last = edits.at(-1);
    if (last && isPlain(last) && isPlain(edit)) {
        edits[edits.length - 1] = { retain: last.retain + edit.retain };
    } else if (
        last &&
        "delete" in last &&
        "delete" in edit &&
        sameJson(last.inserted?.attributes ?? null, edit.inserted?.attributes ?? null)
    ) {
        const inserted = last.inserted && { ...last.inserted, insert: last.inserted.insert + edit.inserted!.insert };
        edits[edits.length - 1] = { delete: last.delete + edit.delete, inserted };
    } else {
        edits.push(isPlain(edit) ? { retain: edit.retain } : edit);
    }
}

/** Returns edits with the effect of some and then of others. */
function compose(first: readonly Reversal[], second: readonly Reversal[]): Reversal[] {
    const result = [] as Reversal[];
    const one = new Reader(first);
    const other = new Reader(second);
    while (!one.done || !other.done) {
        if ("insert" in other.next) {
            append(result, other.take());
        } else if ("delete" in one.next || "lost" in one.next) {
            append(result, one.take());
        } else {
            const length = Math.min(one.rest, other.rest);
            const earlier = one.take(length);
            const later = other.take(length);
            if ("retain" in later && "insert" in earlier) {
                append(result, {
                    insert: earlier.insert,
                    attributes: withChanges(earlier.attributes ?? {}, later.attributes ?? {}),
                });
            } else if ("retain" in later && "retain" in earlier) {
                const struck = later.struck ?? earlier.struck;
                const declined = later.declined ?? earlier.declined;
                append(result, {
                    retain: length,
                    attributes: { ...earlier.attributes, ...later.attributes },
                    struck,
                    declined,
                });
            } else if ("retain" in earlier) {
                append(result, later);
            }
        }
    }
    return result;
}

/* Returns the tag that a step has written, which is the last one, if other attributes have it, too. */
function sharedMark(
    kind: Mark["kind"],
    written: Attributes | undefined,
    other: Attributes | undefined,
): Mark | undefined {
    const mark = marksOf(written).findLast((each) => each.kind === kind);
    return mark && marksOf(other).find(({ key, tag }) => key === mark.key && tag.id === mark.tag.id);
}

/* Returns the tag of lost characters if an insertion has them with it, as when a decision or their deletion is undone. */
function returningMark(edit: Reversal, inserted: Span): Mark | undefined {
    return "lost" in edit && edit.lost && inserted.insert.includes(edit.lost.insert)
        ? sharedMark(edit.wasInserted ? "insertion" : "deletion", edit.lost.attributes, inserted.attributes)
        : undefined;
}

/** Returns edits as they apply after a change that stays, and that change without the tags and characters that these edits withdraw. */
function after(edits: readonly Reversal[], change: readonly Edit[]): [Reversal[], Edit[]] {
    const result = [] as Reversal[];
    const rest = [] as Edit[];
    const own = new Reader(edits);
    const other = new Reader(change);
    const pass = (length?: number) => rest[rest.push(other.take(length)) - 1]!;
    while (!own.done) {
        if ("insert" in other.next && !("lost" in own.next)) {
            append(result, { retain: sizeOf(pass()) });
        } else if ("insert" in other.next) {
            const coming = other.next.insert.slice(other.next.insert.length - other.rest);
            const mark = returningMark(own.next, { ...other.next, insert: coming });
            const { lost } = own.next as { lost: Span };
            if (!mark || !coming.startsWith(lost.insert)) {
                append(result, { retain: sizeOf(pass(mark && coming.indexOf(lost.insert))) });
                continue;
            }
            const span = other.take(lost.insert.length) as Span;
            const removal = { [mark.key]: null };
            own.take();
            if (mark.kind === "insertion") {
                append(result, { delete: span.insert.length, inserted: span });
            } else {
                append(result, { retain: span.insert.length, attributes: removal, struck: span });
                rest.push({ ...span, attributes: withChanges(span.attributes!, removal) });
            }
        } else if ("insert" in own.next) {
            append(result, own.take());
        } else {
            const length = Math.min(own.rest, other.rest);
            const edit = own.take(length);
            const changed = other.done ? other.take(length) : pass(length);
            if ("retain" in changed && "retain" in edit && !isPlain(edit as Reversal)) {
                const kept = Object.entries(edit.attributes ?? {}).filter(
                    ([key]) => !Object.hasOwn(changed.attributes ?? {}, key),
                );
                const span = edit.struck ?? edit.declined;
                const back = sharedMark("deletion", span?.attributes, changed.attributes);
                const attributes = Object.fromEntries(back ? [...kept, [back.key, null]] : kept) as Attributes;
                const withdraws = Object.keys(attributes).some((key) => key.startsWith(DELETION));
                append(result, { retain: length, attributes, ...(withdraws ? { struck: span } : { declined: span }) });
            } else if ("retain" in changed) {
                append(result, edit);
            } else if ("retain" in edit && edit.struck) {
                append(result, { insert: "", lost: edit.struck });
            } else if ("delete" in edit && edit.inserted) {
                append(result, { insert: "", lost: edit.inserted, wasInserted: true });
            }
        }
    }
    while (!other.done) {
        pass();
    }
    return [result, rest];
}

/** Returns what reverts edits that the text does not have yet. */
function inverseOf(text: CollaborativeText, edits: readonly Edit[]): Reversal[] {
    const result: Reversal[] = [];
    let position = 0;
    for (const edit of edits) {
        const from = position;
        position += consumed(edit);
        if ("insert" in edit || isPlain(edit)) {
            append(
                result,
                !("insert" in edit)
                    ? { retain: position - from }
                    : { delete: edit.insert.length, inserted: markOfKind(edit.attributes, "insertion") && edit },
            );
            continue;
        }
        for (const { insert, attributes = NO_ATTRIBUTES } of text.contents(from, position) as Span[]) {
            const changes = "delete" in edit ? undefined : (edit as { attributes: Attributes }).attributes;
            const previous = Object.keys(changes ?? {})
                .map((key) => [key, valueOf(attributes, key)] as const)
                .filter(([key, value]) => !sameJson(value, changes![key]));
            const strikes = isStruck(changes) && !markOfKind(attributes, "insertion");
            append(
                result,
                !changes
                    ? { insert, attributes }
                    : {
                          retain: insert.length,
                          attributes: Object.fromEntries(previous),
                          struck: strikes ? { insert, attributes: withChanges(attributes, changes) } : undefined,
                      },
            );
        }
    }
    return result;
}

function follow(steps: readonly Step[], change: readonly Edit[]): void {
    let edits = change;
    for (let i = steps.length - 1; i >= 0; i--) {
        const step = steps[i]!;
        const [followed, rest] = after(step.edits, edits);
        [step.edits, edits] = [followed, transformEdits(rest, step.edits, true)];
    }
}

const idsIn = (edits: readonly Edit[]): string[] =>
    edits.flatMap((edit) => marksOf("attributes" in edit ? edit.attributes : undefined)).map(({ tag }) => tag.id);

/** How steps are reverted. */
export interface Reverter {
    /** Returns whether the user may still withdraw or change their part of a suggestion. */
    canChange(id: string): boolean;
    translate(edits: readonly Edit[], isDecision: boolean): Translation;
    write(stored: readonly Edit[], isDecision: boolean, origin: unknown): void;
}

export class History implements SuggestingUndo {
    readonly #undo: Step[] = [];
    readonly #redo: Step[] = [];
    #capturing = false;

    constructor(
        private readonly text: CollaborativeText,
        private readonly reverter: Reverter,
    ) {}

    record(stored: readonly Edit[], decideAgain?: Adopted["decideAgain"]): void {
        const edits = inverseOf(this.text, stored);
        if (edits.every(isPlain)) {
            return;
        }
        const last = this.#capturing ? this.#undo.at(-1) : undefined;
        if (last) {
            last.edits = compose(edits, last.edits);
            idsIn(stored).forEach((id) => last.ids.add(id));
        } else {
            this.#undo.splice(0, this.#undo.push({ edits, ids: new Set(idsIn(stored)), decideAgain }) - MAX_STEPS);
        }
        this.#redo.length = 0;
        this.#capturing = true;
        if (last?.edits.every(isPlain)) {
            // The user has deleted all that they have typed in this step.
            this.#undo.pop();
            this.#capturing = false;
        }
    }

    follow(edits: readonly Edit[]): void {
        follow(this.#undo, edits);
        follow(this.#redo, edits);
    }

    stopCapturing(): void {
        this.#capturing = false;
    }

    clear(): void {
        this.#undo.length = this.#redo.length = 0;
    }

    canRevert(again: boolean): boolean {
        return (again ? this.#redo : this.#undo).length > 0;
    }

    revert(again: boolean, origin: unknown): boolean {
        const [from, to] = again ? [this.#redo, this.#undo] : [this.#undo, this.#redo];
        this.#capturing = false;
        const step = from.pop();
        if (!step) {
            return false;
        }
        const { ids, decideAgain } = step;
        const edits = step.edits.filter((edit) => !("lost" in edit));
        const isRefused =
            !decideAgain && (edits.length < step.edits.length || ![...ids].every((id) => this.reverter.canChange(id)));
        const decision = again ? decideAgain?.() : undefined;
        // The remaining steps expect the text to have these edits.
        const { stored, correction } =
            isRefused || (again && decideAgain)
                ? {
                      stored: decision?.edits ?? [],
                      correction: compose(inverseOf(this.text, edits), decision?.edits ?? []),
                  }
                : this.reverter.translate(edits, decideAgain !== undefined);
        follow(from, correction);
        const inverse = inverseOf(this.text, stored);
        if (inverse.every(isPlain)) {
            return false;
        }
        to.push({ edits: inverse, ids: new Set(idsIn(stored)), decideAgain });
        if (decision) {
            decision.write(origin);
        } else {
            this.reverter.write(stored, decideAgain !== undefined, origin);
        }
        return true;
    }
}
