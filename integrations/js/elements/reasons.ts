// Replaces the reasons that the service and the client write for developers. Those of an application's rules are for users.

import type { Problem } from "../forms/options.js";
import { isTechnical } from "../forms/problems.js";
import { linkReason } from "./link-reasons.js";
import type { Messages } from "./messages/index.js";

export type ReasonKey = Extract<keyof Messages, `reason${string}`>;

/*
 * The sentences of Reasons.java and TokenProblem.java, in which `*` stands for a value and `?` for an optional detail. Codes do
 * not identify them: many have none, a store keeps returned work without its code, and rules can use any code.
 */
const SENTENCES: { readonly [Key in ReasonKey]?: readonly string[] } = {
    reasonPlaceDeleted: ["Another user has deleted the place of this edit"],
    reasonConflict: ["Another user may have brought back the same content as this undo", "A restore has replaced the text around this edit"],
    reasonMisfit: ["An update of the application changed the form *"],
    reasonLocked: ["The part '*' is locked", "The document is locked"],
    reasonSuggestOnly: ["You may only suggest changes to the part '*': *", "A token that may only suggest cannot create data structures"],
    reasonForbidden: ["You may not edit the part '*'", "You may not edit the document", "A token that is limited to parts cannot *",
        "You may not edit or delete the comments of others", "You may not delete a thread that has comments of others",
        "You may not move the comments of others to other words", "* with the id '*' and the name '*' of your token",
        "Must provide an authorization token", "Missing scopes in token claims", "Token missing required scope?",
        "DocumentId and/or TenantId in token claims do not match requested resource"],
    // The second one is the refusal of a token provider.
    reasonNoAccess: ["Access was revoked", "no access: *"],
    reasonOtherUser: ["*Another user has logged in"],
    reasonDecided: ["The suggestion was decided or changed in the meantime"],
    reasonDocumentFull: ["The document would be too large: it would need about *, the limit is *"],
    reasonStorageFull: ["*The tenant '*' has stored * bytes; its quota is *"],
    reasonDocumentsFull: ["*The tenant '*' has stored * documents; its quota is *"],
    reasonConnectionsFull: ["*Too many connections: the limit is *"],
    reasonSuspended: ["*Your organization is suspended"],
    reasonTooLarge: ["The batch has more than * characters, the limit is *", "a comment has * characters, the limit is *",
        "a comment mentions * users, the limit is *"],
    reasonBusy: ["The edit could not be checked", "The edit could not be checked within * ms", "The edit was made with release *, is updated",
        "The document cannot be read at the moment", "The document was edited during its migration", "Earlier edits of this user are still being checked",
        "Refused edits of this document have taken more than *", "Too many large edits are being received",
        "The rest of a batch did not arrive within * ms", "Another client has removed or brought back content meanwhile"],
    reasonFailed: ["The service lacks the bytes of the attachment", "* of type * cannot be read here?", "a part of the message cannot be read here",
        "the edit cannot be checked: *", "the alias * does not add a part", "the handle * refers to nothing that can be read here",
        "the handles that lead to * form paths of more than * steps", "the edit changes the list of the document's parts",
        "the part * must be of type *, was *", "* is *, which the type cannot read: *", "the service refused it: *",
        "The comments can only have comments and resolutions", "A reply must have the quotation of its thread"],
};

const PATTERNS = Object.entries(SENTENCES).map(([key, sentences]): [RegExp, ReasonKey] =>
    [new RegExp(`^(${sentences.join("|").replaceAll("?", "(: *)?").replaceAll("*", ".*")})$`, "s"), key as ReasonKey]);
// Without its code, the check of types is recognized by a part with a path, and by details in parentheses.
PATTERNS.push([/^[\w-]+\.\S+ (must have a value|cannot be .+ \(.+\))$/s, "reasonInvalid"]);

/** Returns a reason without the words that a call such as `synced` or `restore` puts before it. */
export const bareReason = (message: string): string => message.replace(/^(the edit was rejected|\w+ \S+ gave \d+): /, "");

/** Returns whether an omission of a restore is that of comments. */
export const isAboutComments = (omission: string): boolean => omission.endsWith(": comments, which stay as they are");

/** Returns the key of the text that replaces a reason, or undefined if a rule has written it. */
export function reasonKeyOf({ reason, code }: Problem): ReasonKey | undefined {
    if (code === "invalid-value" && isTechnical({ reason, code })) {
        return "reasonInvalid";
    }
    const key = PATTERNS.find(([pattern]) => pattern.test(reason))?.[1];
    // A discarded edit has the reason for which it was deferred.
    return key && code === "discarded" ? "reasonDiscarded" : key;
}

/** Returns what a user reads about a rejection. */
export function plainReason(problem: Problem, texts: Messages): string {
    const key = reasonKeyOf(problem);
    return key ? texts[key] : linkReason(problem.reason, texts) ?? problem.reason;
}
