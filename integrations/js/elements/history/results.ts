// What thalweg-history says about its requests.

import { isTechnical } from "../../forms/problems.js";
import type { RestoreResult, ThalwegError } from "../../thalweg.js";
import { linkReason } from "../link-reasons.js";
import type { Messages } from "../messages/index.js";
import { bareReason, isAboutComments, reasonKeyOf } from "../reasons.js";
import type { Names } from "./names.js";

/* See "Restore of a linked document" in docs/specifications/history.md. */
const KEPT = /^(.*?): the (?:field (.+?)|linked text), which /;
const PROVIDER = /^tokenProvider: /;
/* The body of a response, as from a proxy, or a stored value. */
const DATA = /\{\s*"|^\s*</;

/** Returns what a user reads about a failed request, and logs what a developer needs. */
export function failureOf(error: unknown, texts: Messages): string {
    console.warn("Thalweg:", error);
    const { status = -1, message = "" } = error as Partial<ThalwegError>;
    const reason = bareReason(message);
    const key = reasonKeyOf({ reason: reason.replace(PROVIDER, "") });
    if (!key && status === 403) {
        // The starter words this for users if a linked row is missing or unreadable.
        const words = PROVIDER.test(reason) ? /This record .+/.exec(reason)?.[0] : reason;
        return words === undefined ? texts.reasonNoAccess
            : isTechnical({ reason, code: "invalid-value" }) ? texts.reasonInvalid
                // Any other refusal has the text of a rule, a hook or a constraint.
                : DATA.test(words) ? texts.reasonFailed : linkReason(words, texts) ?? words;
    }
    return key ? texts[key] : {
        0: texts.reasonOffline, 401: texts.reasonSignedOut, 410: texts.historyGone, 413: texts.reasonTooLarge,
        503: texts.historyUncertain, 507: texts.reasonStorageFull,
    }[status] ?? texts.reasonFailed;
}

/** Returns what a user reads about a restore. Each omission begins with the name of its part, and its reason is for developers. */
export function resultOf({ omitted, unchanged }: RestoreResult, names: Names): string {
    const { texts } = names;
    const [kept, inexact] = [new Set<string>(), new Set<string>()];
    for (const line of omitted.filter((each) => !isAboutComments(each))) {
        console.warn(`Thalweg: not restored: ${line}`);
        const [, part, field] = KEPT.exec(line) ?? [];
        (part === undefined ? inexact : kept).add(names.column(part ?? line.split(/: | at \//)[0]!, field?.split(".") ?? []));
    }
    return [
        unchanged ? texts.historyNotRestored : kept.size > 0 ? texts.historyPartlyRestored : texts.historyRestored,
        kept.size > 0 && texts.historyKept([...kept].join(", ")),
        omitted.some(isAboutComments) && texts.historyCommentsStay,
        inexact.size > 0 && texts.historyOmitted([...inexact].join(", ")),
    ].filter(Boolean).join(" ");
}
