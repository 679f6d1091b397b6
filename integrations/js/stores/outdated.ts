// What a page knows about a form that a deployment has changed. The status reports it, and is loaded apart.

import type { Container, RejectedEdit, UnsentEdit } from "../thalweg.js";
import { markOf } from "./shown.js";
import { addListener, all, type Unsubscribe } from "./store.js";
import { workOf } from "./work.js";

const MISFIT = "An update of the application changed the form before this could be saved.";

type Listener = (rejected: RejectedEdit) => void;

/** The containers whose form belongs to another release of the application than the page. */
export const outdatedForms = new WeakSet<object>();

const misfits = new WeakMap<Container, readonly UnsentEdit[]>();
const watched = new WeakMap<Container, Set<Listener>>();

/* A view upgrades an older schema before it writes, which is no work of the user. */
const isUpgrade = ({ operation }: UnsentEdit) => (operation as { changeset?: object[] } | null)?.changeset?.every((change) => "schema" in change) === true;

/** Returns the edits that the client has given up because they do not fit the changed form, until the user dismisses them. */
export const misfitsOf = (container: Container): readonly UnsentEdit[] => misfits.get(container) ?? [];

export function dismissMisfits(container: Container): void {
    misfits.delete(container);
    workOf(container).set(misfits, undefined);
}

/** Counts such edits as the work of a container, unless it has a store, which returns them. The only listener of `onUnsentEdit` stays the page's. */
export function watchMisfits(container: Container): Set<Listener> {
    const listeners = watched.get(container) ?? new Set();
    let known = 0;
    const read = () => {
        const added = container.unsentEdits.filter(({ code }) => code !== "pending").slice(known);
        const edits = added.filter((edit) => !isUpgrade(edit));
        known += added.length;
        if (edits.length > 0) {
            listeners.forEach((listener) => listener({ reason: MISFIT, key: "reasonMisfit", edits }));
            misfits.set(container, [...misfitsOf(container), ...edits.filter((edit) => !markOf(container, edit)?.withWork)]);
            // Like the edits of a replaced container, they can only be copied.
            const shown = misfitsOf(container).map((edit) => ({ ...edit, reason: MISFIT }));
            workOf(container).set(misfits, shown.length > 0 ? { kind: "replaced", edits: shown } : undefined);
        }
    };
    if (!watched.has(container) && !workOf(container).hasStore) {
        watched.set(container, listeners);
        (["connected", "saved"] as const).forEach((event) => container.on(event, () => queueMicrotask(read)));
    }
    return listeners;
}

/** Like `onRejectedEdit`, but also for such edits. */
export function onFailedEdit(container: Container, listener: Listener): Unsubscribe {
    return all(addListener(watchMisfits(container), listener), container.onRejectedEdit(listener));
}
