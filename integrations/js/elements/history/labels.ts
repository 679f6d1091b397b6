// Finds the controls that a page has for a field, a list or a text.

import { getOrAdd } from "../../internal/maps.js";
import { labelOf, originOf } from "../../internal/origin.js";
import type { Container } from "../../thalweg.js";
import { controlsOf } from "../fields.js";
import { memberOf } from "../values.js";

export interface Labelled {
    readonly label: string | undefined;
    /** The controls of all bound forms. */
    readonly controls: readonly Element[];
}

/* A form in a dialog may be bound only while that is open. */
const remembered = new WeakMap<Container, Map<string, Labelled>>();

/* A fieldset that also has other controls is not about the list. */
function listLabel(list: Element): string {
    const table = list.closest("table");
    const group = list.parentElement?.closest("fieldset");
    return (
        labelOf(list) ||
        (table && (labelOf(table) || table.caption?.textContent.trim())) ||
        (group &&
        [...group.querySelectorAll("[name]")].every((each) => list.contains(each) || each.closest("[data-new-row]"))
            ? labelOf(group)
            : "")
    );
}

/**
 * @param name the path of the field without the indexes of rows; empty for a text that is a part
 * @param page has the lists and editors of the document
 */
export function labelled(container: Container, part: string, name: string, page: ParentNode): Labelled {
    const fields = controlsOf(container, part, name);
    const others = () =>
        name
            ? [...page.querySelectorAll("[data-rows]")]
                  .filter((list) => `.${name}`.endsWith(`.${list.getAttribute("data-rows")}`))
                  .map(listLabel)
            : [...page.querySelectorAll("thalweg-editor")]
                  .filter((editor) => memberOf(editor, "container") === container && memberOf(editor, "text") === part)
                  .map(labelOf);
    const label = originOf(fields.find((controls) => originOf(controls).label) ?? []).label ?? others().find(Boolean);
    const known = getOrAdd(remembered, container, () => new Map());
    const key = `${part}/${name}`;
    if (label || (!known.get(key)?.label && fields.length > 0)) {
        known.set(key, { label: label?.replace(/[\s:*]+$/, ""), controls: fields.flat() });
    }
    const found = known.get(key);
    // Any control that is bound now can make the value a secret.
    return { label: found?.label, controls: [...new Set([...fields.flat(), ...(found?.controls ?? [])])] };
}
