// Describes the controls that an unwritten value comes from.

import type { Kept } from "./kept.js";
import { isSecret } from "./secrets.js";
import { withValue, type Slot } from "./sources.js";
import { textOf, type Control } from "./values.js";

/** Returns the text of a label, which can contain its control. */
export function wordsIn(node: Node | null | undefined): string {
    return node?.nodeType === 3 ? node.textContent!
        : node?.nodeType === 1 && !(node as Element).matches("select, textarea, output, button, [aria-hidden=true], [data-error-for], [data-editor-for]")
            ? Array.from(node.childNodes, wordsIn).join("") : "";
}

export function labelOf(element: Element): string {
    const references = element.getAttribute("aria-labelledby")?.split(/\s+/).map((id) => wordsIn(element.ownerDocument.getElementById(id)));
    const text = references?.join(" ").trim() || element.getAttribute("aria-label")
        || wordsIn((element as HTMLInputElement).labels?.[0] ?? element.querySelector(":scope > legend"));
    return text.replace(/\s+/g, " ").trim();
}

/** Returns a value as its controls show it, for example the label of an option. */
export function wordsOf(value: unknown, controls: readonly Control[], slot: Slot): string | boolean {
    if (Array.isArray(value)) {
        return value.map((each) => wordsOf(each, controls, slot)).join(", ");
    }
    const choice = controls.flatMap((control): Element[] => (control.matches("[type=radio], [type=checkbox]") ? [control] : [...control.querySelectorAll("option")]))
        .find((each) => (each as Control).value === String(value));
    return typeof value === "boolean" ? value : choice && (labelOf(choice) || choice.textContent!.trim()) || textOf(controls[0], withValue(slot, value));
}

/** Returns the label of a field's controls, and whether their text is a secret. Several choices have the label of their group. */
export function originOf(controls: readonly Element[]): Pick<Kept, "label" | "secret"> {
    const [first] = controls;
    const isGroup = first?.matches("[type=radio]") || controls.length > 1 && first?.matches("[type=checkbox]");
    const labelled = isGroup ? first?.closest("fieldset, [role=group], [role=radiogroup]") : first;
    return { label: labelled && labelOf(labelled) || undefined, secret: controls.some(isSecret) };
}
