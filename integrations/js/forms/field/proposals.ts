// Checks a value that a comment proposes for a field. Any commenter can store one, so it counts only if the user could enter it.

import type { Proposal } from "../../comments/index.js";
import type { Offer } from "../../internal/adapters.js";
import { sameJson } from "../../internal/json.js";
import { snapshot, withValue, type Slot } from "../model/sources.js";
import { parse, show, type Control, type Parsed } from "../model/values.js";
import type { Field } from "./field.js";
import { wordsOf } from "./origin.js";

const isUsable = (control: Control) => !control.matches(":disabled, [readonly], output");

/* The order of choices and the digits of a time depend on who has stored them. */
const canonical = (value: unknown, { format }: Slot) =>
    Array.isArray(value)
        ? value.map((each) => JSON.stringify(each)).sort()
        : format === "instant" && typeof value === "string"
          ? Date.parse(value)
          : (value ?? null);

function fitsSchema(
    value: unknown,
    { type, elementType, format }: Pick<Slot, "type" | "elementType" | "format">,
): boolean {
    return Array.isArray(value)
        ? (type ?? "array") === "array" && value.every((each) => fitsSchema(each, { type: elementType, format }))
        : value === null ||
              ((type ?? typeof value) === typeof value && (!Array.isArray(format) || format.includes(value)));
}

/** Returns what the controls would store if they showed a value. Copies of them apply their choices and constraints. */
export function enteredIn(controls: readonly Control[], value: unknown, slot: Slot): Parsed | undefined {
    const copies = controls.filter(isUsable).map((control) => control.cloneNode(true) as Control);
    copies.forEach((copy) => copy.querySelectorAll(":disabled").forEach((option) => option.remove()));
    if (copies.length > 0) {
        show(copies, withValue(slot, value));
    }
    const chosen = copies.find((copy) => copy.type !== "radio" || (copy as HTMLInputElement).checked);
    return chosen && parse(copies, chosen, slot);
}

/**
 * Returns undefined if the field cannot take the value.
 *
 * @param controls those of a form, or none if a component shows the field
 * @param enter returns what the user would store by entering a value
 */
export function offerOf(
    field: Field,
    controls: readonly Control[],
    enter: (value: unknown, slot: Slot) => Parsed | undefined,
    { from, to }: Proposal,
    changed: () => void,
): Offer | undefined {
    const slot = field.scope.source.slot(field.name);
    // An object could be a handle, or have values that no control shows.
    if (
        !slot ||
        field.string !== undefined ||
        [from, to].flat().some((each) => typeof each === "object" && each !== null)
    ) {
        return undefined;
    }
    const isAllowed = field.watchOnce(changed) && (controls.some(isUsable) || controls.length === 0);
    const parsed = enter(to, slot);
    const result =
        fitsSchema(to, slot) &&
        parsed &&
        "value" in parsed &&
        sameJson(canonical(parsed.value, slot), canonical(to, slot))
            ? parsed
            : undefined;
    const isStale = !sameJson(snapshot(slot.get()) ?? null, from);
    const obstacle = isStale ? "stale" : !isAllowed ? "blocked" : result ? undefined : "invalid";
    return {
        from: wordsOf(from, controls, slot),
        to: wordsOf(to, controls, slot),
        obstacle,
        apply: () => !obstacle && field.adopt(slot, result!.value),
    };
}
