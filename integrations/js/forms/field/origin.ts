// Describes the controls that an unwritten value comes from.

import { choiceIn, originOf } from "../../internal/origin.js";
import type { Kept } from "../../stores/kept.js";
import { withValue, type Slot } from "../model/sources.js";
import { textOf, type Control } from "../model/values.js";

/** Returns a value as its controls show it, for example the label of an option. */
export function wordsOf(value: unknown, controls: readonly Control[], slot: Slot): string | boolean {
    if (Array.isArray(value)) {
        return value.map((each) => wordsOf(each, controls, slot)).join(", ");
    }
    return typeof value === "boolean"
        ? value
        : choiceIn(controls, String(value)) || textOf(controls[0], withValue(slot, value));
}

/** Describes the text of some controls, in which each chosen value has a line. */
export function keptOf(name: string, text: string, controls: readonly Element[]): Kept {
    const words = text.split("\n").map((value) => choiceIn(controls, value));
    return { name, text, ...originOf(controls), words: words.every(Boolean) ? words.join(", ") : undefined };
}
