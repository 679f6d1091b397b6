// What the preview of a revert says about later changes.

import type { RevertPreview } from "../../thalweg.js";
import { nameOf } from "../authors.js";
import { memberOf } from "../values.js";
import { isElement } from "./changes.js";
import type { Names } from "./names.js";

/** Returns one sentence for each later change that stays, and for each that would be lost. */
export function laterWorkOf({ kept, discarded }: RevertPreview, names: Names): string[] {
    const { texts } = names;
    return [
        ...new Set(
            [...kept, ...discarded].map(({ user, change }, i) => {
                const { part, after } = change;
                const path =
                    isElement(change) && (after !== undefined || !change.identifiers)
                        ? change.path.slice(0, -1)
                        : change.path;
                const value = names.value(memberOf(after, "text") ?? after, part, path);
                return (i < kept.length ? texts.historyLaterStays : texts.historyLaterGoes)(
                    nameOf(user, texts),
                    names.field(change, path) + (value && ` (${value})`),
                );
            }),
        ),
    ];
}
