// Each row has the ids of its template, and the browser resolves an id to its first element in the page. Renaming them would break the
// page's scripts and styles, so labels get their controls here.

import { elementId } from "../../internal/hash.js";
import { wordsIn } from "../../internal/origin.js";
import type { Form } from "../form.js";

/* A click on one of these inside a label does not activate its control. */
const INTERACTIVE = "a[href], button, details, input, select, textarea";
/* The attributes that have ids without a number sign. */
const REFERENCES =
    /^(aria-(controls|describedby|details|errormessage|labelledby|owns)|commandfor|form|headers|list|popovertarget)$/;

const controls = new WeakMap<Element, HTMLElement>();
const warned = new Set<string>();

function activate(event: Event): void {
    const label = event.currentTarget as HTMLLabelElement;
    const control = controls.get(label)!;
    if (
        control.id === label.htmlFor &&
        control !== label.control &&
        !event.defaultPrevented &&
        !label.contains((event.target as Element).closest(INTERACTIVE))
    ) {
        event.preventDefault();
        control.focus();
        control.click();
    }
}

/** Makes the labels of a form activate and name its own controls, for the ids that rows may repeat. */
export function linkLabels(form: Form, isRepeated: (id: string) => unknown): void {
    const all = form.own<HTMLLabelElement>("label[for]").filter(({ htmlFor }) => isRepeated(htmlFor));
    for (const control of all.length > 0 ? form.own<HTMLElement>("[id]").filter((each) => "labels" in each) : []) {
        const labels = all.filter(({ htmlFor }) => htmlFor === control.id);
        for (const label of labels) {
            controls.set(label, control);
            label.addEventListener("click", activate);
        }
        if (labels.length > 0 && !control.matches("[aria-label], [aria-labelledby]")) {
            // A label's own id is repeated, too.
            if (labels.some(({ id }) => id)) {
                control.setAttribute("aria-label", labels.map(wordsIn).join(" ").trim());
            } else {
                control.setAttribute("aria-labelledby", labels.map((label) => (label.id = elementId())).join(" "));
            }
        }
    }
}

/** Tells the developer about the other references in a row that lead out of it. A script may still make its ids unique in this turn. */
export function warnOfReferences(row: Element): void {
    setTimeout(() => {
        const elements = [row, ...row.querySelectorAll("*")];
        for (const { id } of elements.filter((each) => each.id && row.isConnected && !warned.has(each.id))) {
            const reference =
                !row.contains((row.getRootNode() as Document).getElementById(id)) &&
                elements
                    .flatMap((each) =>
                        each.getAttributeNames().map((name) => ({ name, value: each.getAttribute(name)! })),
                    )
                    .find(
                        ({ name, value }) =>
                            value === `#${id}` || (REFERENCES.test(name) && value.split(/\s+/).includes(id)),
                    );
            if (reference) {
                warned.add(id);
                console.warn(
                    `Thalweg: each row repeats the id "${id}", so ${reference.name}="${reference.value}" refers to the first row. ` +
                        "Only labels refer to their own.",
                );
            }
        }
    });
}
