// What the preview of a revert says about later changes.

import type { LaterChange, RevertPreview } from "../../thalweg.js";
import { nameOf } from "../authors.js";
import { memberOf } from "../values.js";
import { isElement } from "./changes.js";
import type { Names } from "./names.js";

/** Returns one sentence for each later change that stays, and for each that would be lost. */
export function laterWorkOf({ kept, discarded }: RevertPreview, names: Names): string[] {
    const { texts } = names;
    const describe = (sentence: (user: string, field: string, value: string) => string) => ({ user, change }: LaterChange) => {
        const { part, after } = change;
        const path = isElement(change) && (after !== undefined || !change.identifiers) ? change.path.slice(0, -1) : change.path;
        return sentence(nameOf(user, texts), names.field(change, path), names.value(memberOf(after, "text") ?? after, part, path));
    };
    return [...new Set([...kept.map(describe(texts.historyLaterStays)), ...discarded.map(describe(texts.historyLaterGoes))])];
}
