import { editedBy, type Edited } from "../internal/adapters.js";
import { all, type Unsubscribe } from "../stores/store.js";
import { setAttribute } from "./browser/marks.js";
import type { FormOptions } from "./options.js";

/** Lets users start threads on controls or a row, and marks these with the number of their open threads. */
export function markThreads(
    elements: readonly Element[],
    edited: Edited,
    comments: FormOptions["comments"],
): Unsubscribe {
    const show = (count: number) =>
        elements.forEach((element) => setAttribute(element, "data-thalweg-threads", count > 0 ? String(count) : ""));
    const mark = () => {
        try {
            show(comments!.threads(edited).filter(({ resolved, target }) => target && !resolved).length);
        } catch {
            // A row without an identifier cannot have threads.
            show(0);
        }
    };
    elements.forEach((element) => editedBy.set(element, edited));
    if (comments) {
        mark();
    }
    return all(comments?.on("changed", mark), () => {
        // A framework can begin the next binding of a control before it ends this one.
        for (const element of elements.filter((each) => editedBy.get(each) === edited)) {
            editedBy.delete(element);
            if (comments) {
                element.removeAttribute("data-thalweg-threads");
            }
        }
    });
}
