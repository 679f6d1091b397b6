// The notices about work that no view shows any more, and about a document that cannot be opened.

import { isTemporary, type Wanted } from "../../stores/cache.js";
import type { Kept } from "../../stores/kept.js";
import { outdatedForms } from "../../stores/outdated.js";
import { fullQuota } from "../../stores/quota.js";
import type { DocumentWork } from "../../stores/work.js";
import type { Messages } from "../messages/index.js";
import { inWords } from "../values.js";
import type { Covered, Waiting } from "./documents.js";
import { removalNotices } from "./forms.js";
import type { Notice } from "./notices.js";
import { closedNotice, closingText, problemsOf, quotaNotice } from "./problems.js";
import type { StatusProperties } from "./types.js";
import { wordsOf, type Words } from "./words.js";

/* Stops counting the edits of a closed document, and deletes them from the tab. */
function dismissEdits(work: DocumentWork): void {
    void work.link.close({ discard: true });
    work.dismissed = true;
    work.changed();
}

/** Returns the notices of a document. That of the element also explains why it is closed when no work is affected. */
export function noticesOf(
    { work, status }: Covered,
    isMain: boolean,
    texts: Messages,
    describe: StatusProperties["describe"],
): Notice[] {
    const { container } = work;
    const closed = (isMain || work.has("stranded")) && closedNotice(status, texts, container);
    const hasProblems = isMain || !work.closed || work.has("returned", "file", "values");
    const files = work.items("file").map(({ file }) => ({ text: "", file }));
    const comments = work
        .items("comment")
        .filter(({ lacksThread }) => lacksThread || !work.shown || work.closed || outdatedForms.has(work.link));
    return [
        // Edits that the store keeps are sent after the next login.
        closed && !isMain
            ? { ...closed, reload: false, ...(!closed.kept && { dismiss: () => dismissEdits(work) }) }
            : closed || quotaNotice(status, texts),
        container !== undefined &&
            isMain &&
            !work.closed &&
            outdatedForms.has(container) && {
                key: "outdated",
                title: texts.noticeFormChanged,
                text: container.locked ? texts.reasonLockedForm : texts.reasonFormChanged,
                words: [],
                reload: !container.locked,
            },
        ...(container && hasProblems ? problemsOf(container).notices(status, texts, describe) : []),
        ...(container && !work.closed ? removalNotices(container, texts) : []),
        files.length > 0 && {
            key: "images",
            title: texts.noticeNotUploaded,
            text: texts.noticeAddAgain,
            words: files,
            dismiss: () => work.dismissFiles(),
        },
        comments.length > 0 && {
            key: "comments",
            title: texts.noticeCommentUnsent,
            text: work.shown ? "" : texts.noticeOpenToSend,
            words: comments.map(({ text }) => ({ text })),
            discard: () => comments.forEach(({ discard }) => discard()),
        },
    ].filter((notice) => notice !== false);
}

export function errorText(error: unknown, texts: Messages): string | undefined {
    return closingText({ status: 0, ...(Object(error) as object) }, texts);
}

export const typedWords = (typed: readonly Kept[]): Words[] =>
    typed.map(({ name, label = inWords(name), text, words = text }) => ({ label, text: words }));

/** Returns the notice for work that a closed page has left in the store, and that could not be sent. */
export function waitingNotice(
    { id, error, refused, typed = [], hide, discard, retry }: Waiting,
    texts: Messages,
): Notice {
    const words = [...(refused ? wordsOf([refused]) : []), ...typedWords(typed)];
    const action =
        refused?.edits.length || typed.length > 0 ? { discard } : error && !refused ? { retry } : { dismiss: hide };
    return {
        key: `stored ${id}`,
        title: texts.noticeWaiting,
        text: errorText(error, texts) ?? texts.noticeOpenAgain,
        words,
        ...action,
    };
}

/** Returns the notice for an opening that the hooks do not repeat by themselves, or that a quota keeps from succeeding. */
export function openingNotice({ state, retry }: Wanted, texts: Messages): Notice[] {
    const quota = "error" in state ? fullQuota(state.error) : undefined;
    if (!("error" in state) || (isTemporary(state.error) && !quota)) {
        return [];
    }
    const text = quota
        ? {
              storage: texts.reasonStorageFull,
              documents: texts.reasonDocumentsFull,
              connections: texts.reasonConnectionsFull,
          }[quota]
        : (errorText(state.error, texts) ?? texts.reasonFailed);
    return [{ key: "opening", title: texts.noticeNotOpened, text, words: [], retry }];
}
