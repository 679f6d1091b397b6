// Finds the labels of controls, for forms and for the elements that name their fields.

import type { Kept } from "../stores/kept.js";
import { isSecret } from "./secrets.js";

/** Returns the text of a label, which can contain its control. */
export function wordsIn(node: Node | null | undefined): string {
    return node?.nodeType === 3
        ? node.textContent!
        : node?.nodeType === 1 &&
            !(node as Element).matches(
                "select, textarea, output, button, [aria-hidden=true], [data-error-for], [data-editor-for]",
            )
          ? Array.from(node.childNodes, wordsIn).join("")
          : "";
}

export function labelOf(element: Element): string {
    const references = element
        .getAttribute("aria-labelledby")
        ?.split(/\s+/)
        .map((id) => wordsIn(element.ownerDocument.getElementById(id)));
    const { labels, id } = element as HTMLInputElement;
    // A control that has left the page has no labels, although they have left with it.
    const removed = () =>
        [...(element.getRootNode() as ParentNode).querySelectorAll("label")].find((each) =>
            each.htmlFor ? each.htmlFor === id : each.contains(element),
        );
    const text =
        references?.join(" ").trim() ||
        element.getAttribute("aria-label") ||
        wordsIn(
            labels?.[0] ??
                (labels && !element.isConnected ? removed() : undefined) ??
                element.querySelector(":scope > legend"),
        );
    return text.replace(/\s+/g, " ").trim();
}

/** Returns the text of the option, radio button or checkbox with a value. */
export function choiceIn(controls: readonly Element[], value: string): string | undefined {
    const choice = controls
        .flatMap((control) =>
            control.matches("[type=radio], [type=checkbox]") ? [control] : [...control.querySelectorAll("option")],
        )
        .find((each) => (each as HTMLOptionElement).value === value);
    return choice && (labelOf(choice) || choice.textContent.trim());
}

/** Returns the label of a field's controls, and whether their text is a secret. Several choices have the label of their group. */
export function originOf(controls: readonly Element[]): Pick<Kept, "label" | "secret"> {
    const [first] = controls;
    const isGroup = first?.matches("[type=radio]") || (controls.length > 1 && first?.matches("[type=checkbox]"));
    const labelled = isGroup ? first?.closest("fieldset, [role=group], [role=radiogroup]") : first;
    return { label: (labelled && labelOf(labelled)) || undefined, secret: controls.some(isSecret) };
}
