// What thalweg-history says about its requests.

import type { Labelled } from "../../internal/reasons.js";
import type { RestorePreview, RestoreResult, ThalwegError } from "../../thalweg.js";
import type { Messages } from "../messages/index.js";
import { linkReason, reasonKeyOf } from "../reasons.js";
import type { Names } from "./names.js";

/** Returns what a user reads about a failed request, and logs what a developer needs. */
export function failureOf(error: unknown, texts: Messages): string {
    console.warn("Thalweg:", error);
    const { status = -1, sentence = "", retryable, ...labels } = error as Partial<ThalwegError & Labelled>;
    const problem = { ...labels, reason: sentence };
    const key = reasonKeyOf(problem);
    // Such a refusal has the text of a link, a rule, a hook or a constraint.
    if (!key && status === 403 && sentence) {
        return linkReason(problem, texts) ?? sentence;
    }
    return key
        ? texts[key]
        : ({
              0: texts.reasonOffline,
              401: texts.reasonSignedOut,
              410: texts.historyGone,
              413: texts.reasonTooLarge,
              503: texts.historyUncertain,
              507: texts.reasonStorageFull,
              // The refusal of a token provider is final, and the page of a proxy is not.
              403: retryable ? texts.reasonFailed : texts.reasonNoAccess,
          }[status] ?? texts.reasonFailed);
}

/** The names of what a restore leaves out. */
interface Omitted {
    readonly kept: string;
    readonly lost: string;
    readonly inexact: string;
    readonly comments: boolean;
}

/* See "Restore of a linked document" in docs/specifications/history.md. */
function omittedIn(
    { omissions = [] }: RestoreResult | RestorePreview,
    names: Names,
    recalculated: readonly string[] = [],
): Omitted {
    const kept = new Set<string>();
    const lost = new Set<string>();
    const inexact = new Set<string>();
    let comments = false;
    omissions.forEach(({ key, arguments: [part = "", field, row] }) => {
        const name = names.column(part, field?.split(".") ?? []);
        const title = row && names.value(JSON.parse(row), part, []);
        if (key === "historyCommentsStay") {
            comments = true;
        } else if (key === "historyKept" || key === "historyRowStays") {
            kept.add(key === "historyRowStays" && title ? `${title} (${name})` : name);
        } else if (key === "historyRowGone") {
            lost.add(`${title || names.texts.valueEntry} (${name})`);
        } else if (key === "historyNotReturned") {
            lost.add(title ? names.texts.valueField(names.label(part, field!.split(".")), title) : name);
        } else if (key !== "historyLater") {
            // The preview of a revert names those with their authors.
            inexact.add(name);
        }
    });
    recalculated.forEach((name) => kept.delete(name));
    return { kept: [...kept].join(", "), lost: [...lost].join(", "), inexact: [...inexact].join(", "), comments };
}

/** Returns what a user reads below the changes of a preview. */
export function forecastOf(preview: RestorePreview, names: Names): string {
    const { texts } = names;
    const recalculated = preview.recalculated?.map((field) => names.named(field)) ?? [];
    const { kept, lost, inexact } = omittedIn(preview, names, recalculated);
    return [
        preview.changes.length === 0 && texts.historyNoEffect,
        kept && texts.historyStays(kept),
        recalculated.length > 0 && texts.historyRecalculated(recalculated.join(", ")),
        lost && texts.historyLost(lost),
        inexact && texts.historyInexact(inexact),
    ]
        .filter(Boolean)
        .join(" ");
}

/**
 * Returns what a user reads about a restore, and logs the reasons of its omissions for developers.
 *
 * @param single whether it was a revert
 */
export function resultOf(result: RestoreResult, names: Names, single: boolean): string {
    const { texts } = names;
    const { kept, lost, inexact, comments } = omittedIn(result, names);
    const [whole, partial] = single
        ? [texts.historyReverted, texts.historyPartlyReverted]
        : [texts.historyRestored, texts.historyPartlyRestored];
    result.omitted
        .filter((_, i) => result.omissions?.[i]?.key !== "historyCommentsStay")
        .forEach((line) => console.warn(`Thalweg: not restored: ${line}`));
    return [
        result.unchanged
            ? texts.historyNotRestored
            : kept || lost || (single && result.omitted.length > 0)
              ? partial
              : whole,
        kept && texts.historyKept(kept),
        lost && texts.historyLost(lost),
        comments && texts.historyCommentsStay,
        inexact && texts.historyOmitted(inexact),
    ]
        .filter(Boolean)
        .join(" ");
}
