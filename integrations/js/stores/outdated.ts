// What thalweg-document knows about a form that a deployment has changed. The status reports it, and is loaded apart.

import type { Container, UnsentEdit } from "../thalweg.js";
import { workOf } from "./work.js";

/* The reason of the other members of `unsentEdits`: Container.java. */
const PENDING = "not acknowledged";

/** The containers whose form belongs to another release of the application than the page. */
export const outdatedForms = new WeakSet<object>();

const misfits = new WeakMap<Container, readonly UnsentEdit[]>();

/* A view upgrades an older schema before it writes, which is no work of the user. */
const isUpgrade = ({ operation }: UnsentEdit) => (operation as { changeset?: object[] } | null)?.changeset?.every((change) => "schema" in change) === true;

/** Returns the edits that the client has given up because they do not fit the changed form, until the user dismisses them. */
export const misfitsOf = (container: Container): readonly UnsentEdit[] => misfits.get(container) ?? [];

export function dismissMisfits(container: Container): void {
    misfits.delete(container);
    workOf(container).set(misfits, undefined);
}

/** Counts such edits as the work of a container without a store. The only listener of `onUnsentEdit` stays the page's. */
export function watchMisfits(container: Container): void {
    let known = 0;
    const read = () => {
        const added = container.unsentEdits.filter(({ reason }) => reason !== PENDING).slice(known);
        known += added.length;
        if (!added.every(isUpgrade)) {
            misfits.set(container, [...misfitsOf(container), ...added.filter((edit) => !isUpgrade(edit))]);
            // Like the edits of a replaced container, they can only be copied.
            workOf(container).set(misfits, { kind: "replaced" });
        }
    };
    (["connected", "saved"] as const).forEach((event) => container.on(event, () => queueMicrotask(read)));
}
