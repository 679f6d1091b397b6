// Replaces the reasons that the service and the client write for developers. Those of an application's rules are for users.

import type { Problem } from "../forms/options.js";
import type { Messages } from "./messages/index.js";

export type ReasonKey = Extract<keyof Messages, `reason${string}`>;

const BY_CODE = new Map<unknown, ReasonKey>([
    ["invalid-value", "reasonInvalid"],
    ["unreadable-value", "reasonFailed"],
    ["batch-too-large", "reasonTooLarge"],
    ["suggestion-required", "reasonSuggestOnly"],
    ["suggestion-decided", "reasonDecided"],
    ["discarded", "reasonDiscarded"],
]);

/* Many of these reasons have no code, and a store keeps returned work without its code. */
const BY_TEXT: readonly (readonly [RegExp, ReasonKey])[] = [
    [/^Another user has deleted the place/, "reasonPlaceDeleted"],
    [/^(Another user may have brought|A restore has replaced|The document was edited after the draft)/, "reasonConflict"],
    [/^The (part '.*'|document) is locked$/, "reasonLocked"],
    [/^(You may only suggest changes to the part|A token that may only)/, "reasonSuggestOnly"],
    [/^(You may not edit the (part '|document$)|A token that is limited)/, "reasonForbidden"],
    [/^You may (not .*comments of others|only comment with the id)/, "reasonForbidden"],
    [/^(The comments can only have|A reply must have the quotation)/, "reasonFailed"],
    [/^The suggestion was decided or/, "reasonDecided"],
    [/^The document would be too large:/, "reasonDocumentFull"],
    [/ bytes; its quota is /, "reasonStorageFull"],
    [/^(The batch has more than|(an?|the) .* \d+ (characters|users), the limit is \d+$)/, "reasonTooLarge"],
    [/^[a-z]\S* (must have a value$|cannot be (["[{\d-]|true|false|null))/, "reasonInvalid"],
    [/^(The edit (could not be checked|was made with release)|The document (cannot be read at|was edited during))/, "reasonBusy"],
    [/^(Earlier edits of this user|Refused edits of|Too many large edits|The rest of a batch)/, "reasonBusy"],
    [/^(The service lacks|a part of the message|the (edit|alias|handles?|part|service|stored document) |its (channel|batch) )/, "reasonFailed"],
];

/** Returns the key of the text that replaces a reason, or undefined if a rule has written it. */
export function reasonKeyOf({ reason, code }: Problem): ReasonKey | undefined {
    return BY_CODE.get(code) ?? BY_TEXT.find(([pattern]) => pattern.test(reason))?.[1];
}

/** Returns what a user reads about a rejection. */
export function plainReason(problem: Problem, texts: Messages): string {
    const key = reasonKeyOf(problem);
    return key ? texts[key] : problem.reason;
}
