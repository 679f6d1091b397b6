// Shows one difference, in a comparison of versions or in the preview of a restore.

import { h } from "../dom.js";
import { isUuid } from "../values.js";
import { isEmpty } from "./changes.js";
import type { Difference } from "./differences.js";
import type { Names } from "./names.js";

/** Returns removed or added words, with a label for screen readers. */
export const marked = (tag: "del" | "ins", text: string, { texts }: Names): Element | false =>
    text !== "" &&
    h(tag, "", {}, h("span", "visually-hidden", {}, `${tag === "del" ? texts.valueRemoved : texts.valueAdded} `), text);

/** @param contentOf returns what is shown for a changed text */
export function itemOf(
    difference: Difference,
    names: Names,
    contentOf: (text: Difference) => (Element | string | false)[],
): Element | false {
    const { kind, change, before, after } = difference;
    const { texts } = names;
    const { part } = change;
    const path = kind === "element" || kind === "move" ? change.path.slice(0, -1) : change.path;
    const words = (value: unknown) =>
        names.value(value, part, path, Infinity) || (kind === "value" || value === undefined ? "" : texts.valueEntry);
    const item = (...content: (Element | string | false)[]) =>
        h(
            "div",
            "difference",
            {},
            h("div", "name", { dir: "auto" }, names.field(change, path)),
            h("div", "", { dir: "auto" }, ...content),
        );
    if (kind === "text") {
        const content = contentOf(difference);
        return content.length > 0 && (names.isSecret(part, path) ? item(texts.valueChanged) : item(...content));
    }
    if (kind === "order" || kind === "move") {
        return item(kind === "move" ? texts.valueMoved(words(after)) : texts.valueReordered);
    }
    // The identifier of a new row means nothing to a user.
    if (
        kind === "value" &&
        isEmpty(before) &&
        (isUuid(String(after)) || change.identifiers?.includes(after as string))
    ) {
        return false;
    }
    const from = words(before);
    const to = words(after);
    return from === to && kind !== "element"
        ? item(texts.valueChanged)
        : item(marked("del", from, names), " ", marked("ins", to, names));
}
