// The notices about work that no view shows any more, and about a document that cannot be opened.

import { isTemporary, type Wanted } from "../../stores/cache.js";
import { fullQuota } from "../../stores/quota.js";
import type { Messages } from "../messages/index.js";
import type { Covered } from "./documents.js";
import type { Notice } from "./notices.js";
import { closedNotice, closingText, problemsOf, quotaNotice } from "./problems.js";
import type { StatusProperties } from "./types.js";

/** Returns the notices of a document. That of the element also explains why it is closed when no work is affected. */
export function noticesOf({ work, status }: Covered, isMain: boolean, texts: Messages, describe: StatusProperties["describe"]): Notice[] {
    const { container } = work;
    const closed = (isMain || work.stranded) && closedNotice(status, texts, container);
    const hasProblems = isMain || !work.closed || work.returned || work.items("values").some(({ exist }) => exist());
    const files = work.items("file").map(({ file }) => ({ text: "", file }));
    const comments = work.shown ? [] : work.items("comment");
    return [
        // Edits that the store keeps are sent after the next login.
        closed && !isMain ? { ...closed, reload: false, ...!closed.kept && { dismiss: () => work.dismissEdits() } } : closed || quotaNotice(status, texts),
        ...container && hasProblems ? problemsOf(container).notices(status, texts, describe) : [],
        files.length > 0 && { key: "images", title: texts.noticeNotUploaded, text: texts.noticeAddAgain, words: files, dismiss: () => work.dismiss("file") },
        comments.length > 0 && {
            key: "comments",
            title: texts.noticeCommentUnsent,
            text: texts.noticeOpenToSend,
            words: comments.map(({ text }) => ({ text })),
            discard: () => comments.forEach(({ discard }) => discard()),
        },
    ].filter((notice) => notice !== false);
}

/** Returns the notice for an opening that the hooks do not repeat by themselves, or that a quota keeps from succeeding. */
export function openingNotice({ state, retry }: Wanted, texts: Messages): Notice[] {
    const quota = "error" in state ? fullQuota(state.error) : undefined;
    if (!("error" in state) || isTemporary(state.error) && !quota) {
        return [];
    }
    const { status, message } = Object(state.error) as { status?: number; message?: unknown };
    const text = quota ? { storage: texts.reasonStorageFull, documents: texts.reasonDocumentsFull, connections: texts.reasonConnectionsFull }[quota]
        : closingText({ status: status ?? 0, reason: String(message) }, texts) ?? texts.reasonFailed;
    return [{ key: "opening", title: texts.noticeNotOpened, text, words: [], retry }];
}
