// Replaces the reasons that the service and the client write for developers. Those of an application's rules are for users.

import { hasGivenLanguage } from "../internal/language.js";
import { identify, type Labelled } from "../internal/reasons.js";
import type { Messages } from "./messages/index.js";
import * as links from "./messages/links.js";
import * as status from "./messages/status.js";

export type ReasonKey = Extract<keyof Messages, `reason${string}`>;

/** Returns the key of the text that replaces a reason in every language, or undefined if a rule or a link has written it. */
export function reasonKeyOf(problem: Labelled): ReasonKey | undefined {
    const key = identify(problem)?.key;
    // A later backend can have further keys.
    return key?.startsWith("reason") && Object.hasOwn(status.en, key) ? (key as ReasonKey) : undefined;
}

/**
 * Returns the page's own text for a reason of a link, if it has one. In English, the link's sentence is more exact. A page that has not
 * told its backend a language keeps that, too.
 */
export function linkReason(problem: Labelled, texts: Messages): string | undefined {
    const found = identify(problem);
    const key = found?.key as keyof typeof links.en;
    if (!found || !Object.hasOwn(links.en, key) || !hasGivenLanguage() || texts[key] === links.en[key]) {
        return undefined;
    }
    const text: string | ((...values: string[]) => string) = texts[key];
    return typeof text === "string" ? text : text(...found.arguments);
}

/** Returns what a user reads about a rejection. */
export function plainReason(problem: Labelled, texts: Messages): string {
    const key = reasonKeyOf(problem);
    return key ? texts[key] : (linkReason(problem, texts) ?? problem.reason);
}
