// Keeps the selection of a control whose value a script replaces. Browsers put the caret at the end, so the next keys would be appended.

import { isActive } from "../../internal/focus.js";
import { changedWords } from "../model/merge.js";
import { isDate, isTyping } from "../model/values.js";
import { isUnnoticed } from "./attention.js";

type TextElement = HTMLInputElement | HTMLTextAreaElement;

/* After these, the selection is the user's own again. */
const USER_EVENTS = ["keydown", "beforeinput", "pointerdown", "pointerup", "focusout"];

/** Returns where a selection or a caret is after a change of its text. A word that it is partly in counts as selected. */
export function followSelection(before: string, after: string, start: number, end: number): [number, number] {
    const changes = changedWords(before, after);
    const follow = (position: number, side: "start" | "end" | "caret") => {
        let shift = 0;
        for (const { from, to, text } of changes) {
            if (position < from || (position === from && side !== "start")) {
                break;
            }
            if (position < to) {
                const head = before.slice(from, position);
                const tail = before.slice(position, to);
                const caret = text.startsWith(head)
                    ? head.length
                    : text.length - (text.endsWith(tail) ? tail.length : 0);
                return from + shift + { start: 0, end: text.length, caret }[side];
            }
            shift += text.length - (to - from);
        }
        return position + shift;
    };
    const caret = start === before.length ? after.length : follow(start, "caret");
    return start === end ? [caret, caret] : [follow(start, "start"), follow(end, "end")];
}

/** Returns the length of a control's selection. Inputs for numbers and e-mail addresses reveal only the selected text. */
export function selectedIn(control: TextElement): number {
    const { selectionStart: start, selectionEnd: end } = control;
    return start === null ? String(control.ownerDocument.getSelection()).length : end! - start;
}

/* The controls whose next key edits a value that the user may not have seen, each with the time of its arrival. */
const unnoticed = new WeakMap<Element, { readonly time: number; readonly ended: AbortController }>();

/* A user who leaves the control or moves the selection has looked at it. */
function markUnnoticed(control: TextElement): void {
    const stateOf = () => [control.selectionStart, selectedIn(control), control.value].join();
    const state = stateOf();
    const ended = new AbortController();
    const options = { capture: true, signal: ended.signal };
    unnoticed.set(control, { time: performance.now(), ended });
    control.addEventListener("beforeinput", () => stateOf() === state || ended.abort(), options);
    ["focusout", "pointerdown"].forEach((type) => control.addEventListener(type, () => ended.abort(), options));
}

/** Returns whether the latest key has mixed the user's text with a value that had arrived just before it. */
export function hasMixed(control: Element | undefined): boolean {
    const arrival = control && unnoticed.get(control);
    return arrival?.ended.signal.aborted === false && isUnnoticed(arrival.time);
}

/* Ends the wait for a framework that has yet to render a value. */
let endWait: (() => void) | undefined;

/** Runs a function that changes the value of a control, immediately or when its framework renders. */
export function keepingSelection(control: Element | undefined, change: () => void): void {
    if (!control || !isTyping(control) || isDate(control) || !isActive(control)) {
        return change();
    }
    endWait?.();
    const { value, selectionStart: start, selectionEnd: end, selectionDirection, scrollTop } = control;
    // Keys for an empty input are a whole value, but those for an empty textarea must not delete another user's paragraph.
    const isFull = selectedIn(control) >= value.length && (value !== "" || control.localName === "input");
    const ended = new AbortController();
    const restore = () => {
        if (!ended.signal.aborted && control.value !== value && isActive(control)) {
            ended.abort();
            if (isFull) {
                control.select();
            } else if (start !== null) {
                control.setSelectionRange(
                    ...followSelection(value, control.value, start, end!),
                    selectionDirection ?? undefined,
                );
            }
            control.scrollTop = scrollTop;
            unnoticed.get(control)?.ended.abort();
            if (!isFull || control.localName === "textarea") {
                markUnnoticed(control);
            }
        }
    };
    const stop = (endWait = () => {
        restore();
        ended.abort();
    });
    USER_EVENTS.forEach((type) => control.addEventListener(type, stop, { capture: true, signal: ended.signal }));
    change();
    restore();
    if (!ended.signal.aborted) {
        // React and Vue render in a microtask, and Angular before the next frame.
        setTimeout(restore);
        control.ownerDocument.defaultView?.requestAnimationFrame?.(restore);
    }
}
