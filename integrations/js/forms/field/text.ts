// Lets several users type in one input or textarea.

import { cleanText } from "../../internal/blocks.js";
import { consumed, transformPosition } from "../../internal/edits.js";
import { isActive } from "../../internal/focus.js";
import { TextBinding } from "../../internal/text-binding.js";
import { UndoSteps } from "../../internal/undo.js";
import type { Edit } from "../../thalweg-local.js";
import type { SharedString } from "../../thalweg-string.js";
import { directionOf } from "../browser/undo.js";
import { changeValues, isUpdating } from "../browser/widgets.js";
import { changedWords, mergeWords } from "../model/merge.js";

type TextElement = HTMLInputElement | HTMLTextAreaElement;

/** Whether a control has a caret, and keeps any text as it is. Inputs for e-mail addresses and URLs trim their values. */
export function isTextControl(control: Element): boolean {
    return ["textarea", "text", "search", "tel"].includes((control as TextElement).type);
}

const isLowSurrogate = (text: string, index: number) => (text.charCodeAt(index) & 0xfc00) === 0xdc00;

/** Returns how many characters two texts share at each end. Where that is ambiguous, the change ends at the caret. */
function commonEnds(before: string, after: string, caret: number): { start: number; end: number } {
    const shorter = Math.min(before.length, after.length);
    let start = 0;
    let end = 0;
    const extendEnd = (limit: number) => {
        while (end < limit && before[before.length - 1 - end] === after[after.length - 1 - end]) {
            end++;
        }
    };
    extendEnd(Math.min(shorter, after.length - caret));
    while (start < shorter - end && before[start] === after[start]) {
        start++;
    }
    extendEnd(shorter - start);
    return {
        start: start > 0 && isLowSurrogate(before, start) ? start - 1 : start,
        end: end > 0 && isLowSurrogate(before, before.length - end) ? end - 1 : end,
    };
}

/** A control that shows a `SharedString`. */
export class TextControl {
    readonly #binding: TextBinding;
    readonly #closed = new AbortController();
    /* The value of the control before the user's latest input. */
    #shown = "";

    /* The text with the user's pending edits and their caret, as it was before a rejection has taken these back. */
    #latest = { text: "", caret: 0 };
    /* While the user's words wait in the control: the stored text that they are based on, and whether another user has edited that. */
    #held: { base: string | undefined; isOvertaken: boolean } | undefined;

    /**
     * @param edit runs an edit of the user, and returns whether it has succeeded
     * @param typedOn is called for each input while the words wait
     */
    constructor(
        private readonly control: TextElement,
        readonly text: SharedString,
        private readonly edit: (edit: () => void) => boolean,
        typedOn: () => void,
    ) {
        this.#binding = new TextBinding(
            text,
            {
                dom: control,
                changed: (changes) => this.#held || changeValues([control], () => this.#show(changes)),
                selection: () => ({ anchor: control.selectionStart ?? 0, head: control.selectionEnd ?? 0 }),
                select: (position) => control.setSelectionRange(position, position),
            },
            (collaborative, own) => new UndoSteps(collaborative, [own]),
        );
        this.#load();
        // The text can have the pending edits of an earlier page.
        this.#follow(false);
        const element: HTMLElement = control;
        const { signal } = this.#closed;
        element.addEventListener("input", () => isUpdating(control) || (this.#held ? typedOn() : this.#write()), {
            signal,
        });
        signal.addEventListener(
            "abort",
            this.#binding.text.on("changed", ({ local }) => this.#follow(local)),
        );
        // The browser's own undo would also take back what others have typed.
        for (const type of ["beforeinput", "keydown"] as const) {
            element.addEventListener(type, (event) => this.#revert(event), { signal, capture: true });
        }
    }

    /* Controls drop carriage returns, and inputs also line feeds. With a stand-in for each, positions stay the same. */
    #visible(text: string): string {
        const shown = text.replaceAll("\r", "\u200B");
        return this.control.type === "textarea" ? shown : shown.replaceAll("\n", "\u21B5");
    }

    get #stored(): string {
        return this.#visible(this.text.getText());
    }

    /* A rejection is a local change, and is reported in the same turn. */
    #follow(local: boolean): void {
        const note = () => this.#held ?? (this.#latest = { text: this.#stored, caret: this.control.selectionEnd ?? 0 });
        if (!this.#held) {
            return void (local ? queueMicrotask(note) : note());
        }
        if (local) {
            this.#held.base = this.#held.isOvertaken ? undefined : this.#stored;
        } else {
            this.#held.isOvertaken = true;
        }
    }

    /** Puts the text with rejected words into the control, by default with those of this turn. Nothing is written until `release`. */
    hold(text = this.#latest.text): void {
        if (!this.#held) {
            this.#held = { base: this.#stored, isOvertaken: false };
            this.#keepingCaret(this.#latest.caret, () =>
                changeValues([this.control], () => (this.control.value = this.#visible(text))),
            );
        }
    }

    /** Writes the words that have waited, and returns whether they fit the stored text. Without `writes`, it drops them. */
    release(writes: boolean): boolean {
        const { control } = this;
        const base = this.#held?.base;
        const stored = this.#stored;
        const merged = writes && base !== undefined ? mergeWords(base, control.value, stored, true) : undefined;
        let position = 0;
        const edits = changedWords(stored, merged ?? stored).flatMap(({ from, to, text }): Edit[] => {
            const retain = from - position;
            position = to;
            return [
                { retain },
                ...(text ? [{ insert: cleanText(text) }] : []),
                ...(to > from ? [{ delete: to - from }] : []),
            ];
        });
        this.#held = undefined;
        let isWritten = merged !== undefined;
        this.#keepingCaret(control.selectionEnd ?? 0, () => {
            this.#load();
            isWritten &&= edits.length === 0 || this.edit(() => this.#binding.apply(edits));
            this.#load();
        });
        return isWritten;
    }

    #keepingCaret(caret: number, change: () => void): void {
        change();
        // Safari gives the focus to a control whose selection is set.
        if (this.control.matches(":focus")) {
            this.control.setSelectionRange(caret, caret);
        }
    }

    #load(): void {
        this.#shown = this.#visible(
            this.#binding
                .load()
                .map((edit) => ("insert" in edit ? edit.insert : ""))
                .join(""),
        );
        if (this.control.value !== this.#shown) {
            changeValues([this.control], () => (this.control.value = this.#shown));
        }
    }

    /* Each change of a control costs as much as its whole text, so a batch is one change. */
    #show(changes: readonly (readonly Edit[])[]): void {
        const { control } = this;
        const { value: before, selectionDirection, scrollTop, scrollLeft } = control;
        let {
            value,
            selectionStart: start,
            selectionEnd: end,
        } = control as TextElement & { selectionStart: number; selectionEnd: number };
        for (const edits of changes) {
            let position = 0;
            value =
                edits
                    .map((edit) => {
                        const passed = value.slice(position, (position += consumed(edit)));
                        return "retain" in edit ? passed : "insert" in edit ? this.#visible(edit.insert) : "";
                    })
                    .join("") + value.slice(position);
            start = transformPosition(start, edits, start < end);
            end = transformPosition(end, edits, false);
        }
        const common = commonEnds(before, value, value.length);
        control.setRangeText(
            value.slice(common.start, value.length - common.end),
            common.start,
            before.length - common.end,
        );
        this.#shown = control.value;
        // Safari gives the focus to a control whose selection is set.
        if (control.matches(":focus")) {
            control.setSelectionRange(start, end, selectionDirection ?? undefined);
        }
        Object.assign(control, { scrollTop, scrollLeft });
    }

    #write(): void {
        const { value, selectionEnd } = this.control;
        const { start, end } = commonEnds(this.#shown, value, selectionEnd ?? value.length);
        const typed = value.slice(start, value.length - end);
        const insert = cleanText(typed);
        const deleted = this.#shown.length - start - end;
        if (insert !== typed) {
            this.control.setRangeText(insert, start, start + typed.length, "end");
        }
        this.#shown = this.control.value;
        const edits: Edit[] = [
            { retain: start },
            ...(insert ? [{ insert }] : []),
            ...(deleted > 0 ? [{ delete: deleted }] : []),
        ];
        if (edits.length > 1 && !this.edit(() => this.#binding.apply(edits))) {
            this.#load();
        }
    }

    /** Replaces the text as the user would, and returns whether that has succeeded. */
    replace(text: string): boolean {
        changeValues([this.control], () => (this.control.value = text));
        this.#write();
        return this.control.value === text;
    }

    #revert(event: KeyboardEvent | InputEvent): void {
        const direction = directionOf(event);
        if (direction && !this.#held) {
            event.preventDefault();
            // Chromium sends the undo of another control here if the latest typing was in this one.
            if (event.type === "keydown" || isActive(this.control)) {
                this.edit(() => this.#binding[direction]());
            }
        }
    }

    close(): void {
        this.#closed.abort();
        this.#binding.destroy();
    }
}
