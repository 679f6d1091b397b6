// What a page knows about a form that a deployment has changed. The status reports it, and is loaded apart.

import type { Container, RejectedEdit, UnsentEdit } from "../thalweg.js";
import { addListener, all, type Unsubscribe } from "./store.js";
import { workOf } from "./work.js";

const MISFIT = "An update of the application changed the form before this could be saved.";

type Listener = (rejected: RejectedEdit) => void;

/** The containers whose form belongs to another release of the application than the page. */
export const outdatedForms = new WeakSet<object>();

const watched = new WeakMap<Container, Set<Listener>>();

/* A view upgrades an older schema before it writes, which is no work of the user. */
const isUpgrade = ({ operation }: UnsentEdit) =>
    (operation as { changeset?: object[] } | null)?.changeset?.every((change) => "schema" in change) === true;

/* Reports the edits that do not fit the changed form, unless there is a store. The only listener of `onUnsentEdit` stays the page's. */
function watchMisfits(container: Container): Set<Listener> {
    const listeners = watched.get(container) ?? new Set();
    const misfits = () => container.unsentEdits.filter(({ code }) => code !== "pending");
    if (!watched.has(container) && !workOf(container).hasStore) {
        let known = misfits().length;
        const read = () => {
            const added = misfits().slice(known);
            const edits = added.filter((edit) => !isUpgrade(edit));
            known += added.length;
            if (edits.length > 0) {
                listeners.forEach((listener) => listener({ reason: MISFIT, key: "reasonMisfit", edits }));
            }
        };
        watched.set(container, listeners);
        (["connected", "saved"] as const).forEach((event) => container.on(event, () => queueMicrotask(read)));
    }
    return listeners;
}

/** Like `onRejectedEdit`, but also for such edits. */
export function onFailedEdit(container: Container, listener: Listener): Unsubscribe {
    return all(addListener(watchMisfits(container), listener), container.onRejectedEdit(listener));
}
