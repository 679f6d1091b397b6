// The links in the list of thalweg-inbox.

import { avatar } from "../elements/avatar.js";
import { h, icon } from "../elements/dom.js";
import type { InboxMessages } from "../elements/messages/inbox.js";
import type { Messages } from "../elements/messages/index.js";
import { BUBBLE, CHECK, PENCIL } from "../elements/threads/icons.js";
import { relativeTime } from "../elements/time.js";
import type { Entry } from "./routes.js";

export type Texts = Messages & InboxMessages;

function headline({ reason, name }: Entry, texts: Texts): string {
    // A name from right to left must not reorder the sentence.
    const isolated = name && `\u2068${name}\u2069`;
    const texted: Record<string, string> = {
        mention: texts.inboxMention(isolated), reply: texts.inboxReply(isolated), resolved: texts.inboxResolved(isolated),
        suggestion: texts.inboxSuggestion, decision: texts.inboxDecision,
    };
    return texted[reason] ?? texts.inboxComment(isolated);
}

export function entryLink(entry: Entry, texts: Texts, language: string): HTMLAnchorElement {
    const { ids, reason, internal, title, url, name, excerpt, time } = entry;
    const isUnread = ids.length > 0;
    return h("a", "entry", { "href": url, "data-thalweg-unread": isUnread, "data-internal": internal },
        name ? avatar({ id: "", name }) : h("span", "avatar symbol", {}, icon(reason === "suggestion" ? PENCIL : reason === "decision" ? CHECK : BUBBLE)),
        h("span", "entry-text", {},
            isUnread && h("span", "visually-hidden", {}, `${texts.inboxUnread}: `),
            h("span", "headline", {}, headline(entry, texts)),
            excerpt !== "" && h("span", "excerpt", {}, h("bdi", "", {}, excerpt)),
            h("span", "entry-place", {}, internal && h("span", "tag", {}, texts.internalThread), h("bdi", "muted", {}, title), relativeTime(time, language))));
}
