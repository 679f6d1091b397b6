// The links in the list of thalweg-inbox.

import { avatar } from "../elements/avatar.js";
import { h, icon } from "../elements/dom.js";
import type { InboxMessages } from "../elements/messages/inbox.js";
import type { Messages } from "../elements/messages/index.js";
import { BUBBLE, CHECK, PENCIL } from "../elements/threads/icons.js";
import { relativeTime } from "../elements/time.js";
import type { Entry } from "./routes.js";

export type Texts = Messages & InboxMessages;

export const BELL = "M8 1.8a4 4 0 0 0-4 4V9l-1.5 2.7h11L12 9V5.8a4 4 0 0 0-4-4zM6.5 13.6a1.7 1.7 0 0 0 3 0";
const SYMBOLS: Record<string, string> = { suggestion: PENCIL, decision: CHECK, notice: BELL };

function headline({ reason, name, excerpt }: Entry, texts: Texts): string {
    // A name from right to left must not reorder the sentence.
    const isolated = name && `\u2068${name}\u2069`;
    const texted: Record<string, string> = {
        mention: texts.inboxMention(isolated),
        reply: texts.inboxReply(isolated),
        resolved: texts.inboxResolved(isolated),
        suggestion: texts.inboxSuggestion,
        decision: texts.inboxDecision,
        notice: `\u2068${excerpt}\u2069`,
    };
    return texted[reason] ?? texts.inboxComment(isolated);
}

export function entryLink(entry: Entry, texts: Texts, language: string): HTMLAnchorElement {
    const { ids, reason, internal, title, url, name, excerpt, time } = entry;
    const isUnread = ids.length > 0;
    return h(
        "a",
        "entry",
        { "href": url, "data-thalweg-unread": isUnread, "data-internal": internal },
        name ? avatar({ id: "", name }) : h("span", "avatar symbol", {}, icon(SYMBOLS[reason] ?? BUBBLE)),
        h(
            "span",
            "entry-text",
            {},
            isUnread && h("span", "visually-hidden", {}, `${texts.inboxUnread}: `),
            h("span", "headline", {}, headline(entry, texts)),
            excerpt !== "" && reason !== "notice" && h("span", "excerpt", {}, h("bdi", "", {}, excerpt)),
            h(
                "span",
                "entry-place",
                {},
                internal && h("span", "tag", {}, texts.internalThread),
                h("bdi", "muted", {}, title),
                relativeTime(time, language),
            ),
        ),
    );
}
