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

/**
 * Many of these reasons have no code, and a store keeps returned work without its code. Each of these sentences must match a
 * whole reason, and `*` stands for any text. A test checks that the Java sources still have them.
 */
export const SENTENCES: { readonly [Key in ReasonKey]?: readonly string[] } = {
    reasonPlaceDeleted: ["Another user has deleted the place of this edit"],
    reasonConflict: ["Another user may have brought back the same content*", "A restore has replaced the text around this edit"],
    reasonLocked: ["The part '*' is locked", "The document is locked"],
    reasonSuggestOnly: ["You may only suggest changes to the part '*", "A token that may only suggest*"],
    reasonForbidden: ["You may not edit the part '*", "You may not edit the document", "A token that is limited to parts*",
        "You may not *comments of others*", "You may only comment with*' of your token"],
    reasonDecided: ["The suggestion was decided or changed in the meantime"],
    reasonDocumentFull: ["The document would be too large: it would need*"],
    reasonStorageFull: ["* bytes; its quota is *"],
    reasonSuspended: ["*Your organization is suspended"],
    reasonTooLarge: ["The batch has more than * characters, the limit is *", "a comment* the limit is *"],
    reasonBusy: ["The edit could not be checked*", "The edit was made with release *", "The document cannot be read at the moment",
        "The document was edited during its migration", "Earlier edits of this user are still being checked", "Refused edits of this document*",
        "Too many large edits are being received", "The rest of a batch did not arrive*"],
    reasonFailed: ["The service lacks the bytes of the attachment", "* cannot be read here", "the edit cannot be checked: *",
        "the alias * does not add a part", "the handle * refers to nothing*", "the handles that lead to * form paths*",
        "the edit changes the list of the document's parts", "the part * must be of type *", "the service refused it: *",
        "The comments can only have comments and resolutions", "A reply must have the quotation of its thread"],
};

const BY_TEXT = Object.entries(SENTENCES).map(([key, sentences]): [RegExp, ReasonKey] =>
    [new RegExp(`^(${sentences.join("|").replaceAll("*", ".*")})$`, "s"), key as ReasonKey]);
// The check of types names a part and a path, and gives details in parentheses.
BY_TEXT.push([/^[\w-]+\.\S+ (must have a value|cannot be .+ \(.+\))$/s, "reasonInvalid"]);

/** Returns the key of the text that replaces a reason, or undefined if a rule has written it. */
export function reasonKeyOf({ reason, code }: Problem): ReasonKey | undefined {
    return BY_CODE.get(code) ?? BY_TEXT.find(([pattern]) => pattern.test(reason))?.[1];
}

/** Returns what a user reads about a rejection. */
export function plainReason(problem: Problem, texts: Messages): string {
    const key = reasonKeyOf(problem);
    return key ? texts[key] : problem.reason;
}
