// Replaces the reasons that the service and the client write for developers. Those of an application's rules are for users.

import type { Problem } from "../forms/options.js";
import { hasGivenLanguage } from "../internal/language.js";
import { identify } from "../internal/reasons.js";
import { isTechnical } from "../internal/rejections.js";
import type { Messages } from "./messages/index.js";
import * as links from "./messages/links.js";
import * as status from "./messages/status.js";

export type ReasonKey = Extract<keyof Messages, `reason${string}`>;

/** Returns a reason without the words that a call such as `synced` or `restore` puts before it. */
export const bareReason = (message: string): string => message.replace(/^(the edit was rejected|\w+ \S+ gave \d+): /, "");

/** Returns whether an omission of a restore is that of comments. */
export const isAboutComments = (omission: string): boolean => identify({ reason: omission })?.key === "historyCommentsStay";

/** Returns the key of the text that replaces a reason in every language, or undefined if a rule or a link has written it. */
export function reasonKeyOf(problem: Problem): ReasonKey | undefined {
    if (problem.code === "invalid-value" && isTechnical(problem)) {
        return "reasonInvalid";
    }
    const key = identify(problem)?.key;
    // A later backend can have further keys.
    if (key === undefined || !key.startsWith("reason") || !Object.hasOwn(status.en, key)) {
        return undefined;
    }
    // A discarded edit has the reason for which it was deferred.
    return problem.code === "discarded" ? "reasonDiscarded" : key as ReasonKey;
}

/**
 * Returns the page's own text for a reason of a link, if it has one. In English, the link's sentence is more exact. A page that has not
 * told its backend a language keeps that, too.
 */
export function linkReason(problem: Problem, texts: Messages): string | undefined {
    const found = identify(problem);
    const key = found?.key as keyof typeof links.en;
    if (!found || !Object.hasOwn(links.en, key) || !hasGivenLanguage() || texts[key] === links.en[key]) {
        return undefined;
    }
    const text: string | ((...values: string[]) => string) = texts[key];
    return typeof text === "string" ? text : text(...found.arguments);
}

/** Returns what a user reads about a rejection. */
export function plainReason(problem: Problem, texts: Messages): string {
    const key = reasonKeyOf(problem);
    return key ? texts[key] : linkReason(problem, texts) ?? problem.reason;
}
