// Decides which notices a user gets about a document.

import type { Problem } from "../../forms/options.js";
import { getOrAdd } from "../../internal/maps.js";
import { originOf } from "../../internal/origin.js";
import { INVALID_ROW, LATE_WRITE, violationsOf } from "../../internal/rejections.js";
import { hasStore } from "../../stores/kept.js";
import { outdatedForms } from "../../stores/outdated.js";
import { addStatus, displaysOf, markOf, settleShown } from "../../stores/shown.js";
import type { Status } from "../../stores/status.js";
import { all, type Unsubscribe } from "../../stores/store.js";
import type { ReturnedValue } from "../../stores/typed.js";
import { pageChanged, workOf } from "../../stores/work.js";
import type { Container, RejectedEdit, ReturnedWork } from "../../thalweg.js";
import { controlsOf } from "../fields.js";
import type { Messages } from "../messages/index.js";
import { linkReason, plainReason, reasonKeyOf } from "../reasons.js";
import { inWords } from "../values.js";
import { unsavedWords } from "./forms.js";
import { isQuestion, itemNotices, type Explain } from "./items.js";
import type { Notice } from "./notices.js";
import type { StatusProperties } from "./types.js";
import { wordsOf, type Work } from "./words.js";

/* The service accepts most deferred edits at the next attempt. */
const REPORTED_ATTEMPTS = 3;
/* Pages may be deployed before their backend. After this time, the backend may as well have been rolled back. */
const DEPLOYMENT_MILLIS = 60_000;
/* The work of a rejection is listed when the service has decided on the later edits, too. That seldom takes longer. */
const LISTING_MILLIS = 1_500;

/* These outlast an element. */
const problems = new WeakMap<Container, Problems>();

export function problemsOf(container: Container): Problems {
    return getOrAdd(problems, container, () => new Problems(container));
}

/** Returns why a document was closed or cannot be opened, if the user's login or access is the cause. */
export function closingText(
    { status, key, sentence = "" }: Omit<NonNullable<Status["closed"]>, "reason">,
    texts: Messages,
): string | undefined {
    // The starter words this for users if a linked row is missing or unreadable.
    if (status === 403 && key?.startsWith("link")) {
        return linkReason({ reason: sentence, key }, texts) ?? `${sentence}.`;
    }
    // Deleting a document also revokes its tokens, so the status does not tell which has happened.
    return status === 403 || status === 404
        ? texts.reasonNoAccess
        : status !== 401
          ? undefined
          : key === "reasonOtherUser"
            ? texts.reasonOtherUser
            : texts.reasonSignedOut;
}

/** Returns the notice for a document that an error has closed. A local-first one has no container. */
export function closedNotice(
    { closed, dirty, connectionState }: Status,
    texts: Messages,
    container?: Container,
): (Notice & { readonly kept: boolean }) | false {
    const status = closed?.status ?? 0;
    if (connectionState !== "closed" || (status < 400 && !dirty)) {
        return false;
    }
    const kept = dirty && status === 401 && container !== undefined && workOf(container).storeWorks;
    const [labelled, others] = container && !kept ? unsavedWords(container, texts) : [[], []];
    return {
        key: "closed",
        title: texts.noticeClosed,
        text:
            ((closed && closingText(closed, texts)) ?? texts.reasonReload) +
            (kept ? ` ${texts.noticeKept}` : labelled.length > 0 ? ` ${texts.formReturned}` : ""),
        words: [...labelled, ...others],
        reload: status !== 403 && status !== 404,
        kept,
    };
}

/** Returns the notice for work or a connection that waits because a quota is used up. */
export function quotaNotice({ full, deferred, unsaved }: Status, texts: Messages): Notice | false {
    const storageFull = `${texts.reasonStorageFull} ${texts.noticeFreeSpace}`;
    if (full?.discardUploads && full.quota === "storage" && !deferred) {
        // With its own key, a confirmation for the files never becomes one for an edit.
        const text = `${storageFull} ${texts.noticeAwaitingSpace} ${texts.noticeDiscardFiles}`;
        return { key: "files", title: texts.noticeFilesWaiting, text, words: [], discard: full.discardUploads };
    }
    return (
        full?.waiting === true && {
            key: "quota",
            title: unsaved ? texts.noticeWaiting : texts.statusOffline,
            text:
                {
                    storage: storageFull,
                    documents: texts.reasonDocumentsFull,
                    connections: texts.reasonConnectionsFull,
                }[full.quota] +
                (unsaved ? ` ${full.quota === "storage" ? texts.noticeAwaitingSpace : texts.noticeRetrying}` : ""),
            words: [],
            discard: deferred?.discard,
        }
    );
}

/** The rejections and the returned work of a container. */
class Problems {
    #arrived: RejectedEdit[] = [];
    /* The rejections that no control shows and whose work is not listed yet, and whether they have waited for it long enough. */
    readonly #rejected = new Map<RejectedEdit, boolean>();
    #isFormChanged = false;
    /* It runs while the user is offered a repetition, which any edit can make impossible. */
    #stopFollowing: Unsubscribe | undefined;
    #work: readonly ReturnedWork[] = [];
    /* The pending edits while the user may not edit, and so cannot add any. */
    #blocked: Work | undefined;
    #uploadDismissed = false;
    #suspended = false;
    /* It runs while the edits wait for a later release of the backend. */
    #releaseTimer: ReturnType<typeof setTimeout> | undefined;
    #isReleaseOverdue = false;

    constructor(private readonly container: Container) {}

    subscribe(changed: () => void): Unsubscribe {
        const { container } = this;
        return all(
            addStatus(container),
            container.onRejectedEdit((rejected) => {
                this.#arrived.push(rejected);
                this.#isFormChanged ||= rejected.key === "reasonFormChanged";
                changed();
            }),
            container.on("reconnectScheduled", ({ key }) => {
                this.#suspended = key === "reasonSuspended";
                changed();
            }),
            container.watchReturnedWork((work) => {
                this.#work = work;
                changed();
            }),
        );
    }

    /** Records the rejections that have arrived, and deletes the returned work that is obsolete. Call it before `notices`. */
    update({ full, readOnly, dirty, connectionState, deferred }: Status): void {
        const { container } = this;
        this.#uploadDismissed &&= full !== undefined;
        this.#suspended &&= connectionState === "disconnected" || connectionState === "connecting";
        this.#watchRelease(deferred?.key === "reasonEarlierRelease");
        // A draft is read-only while it is being merged.
        this.#blocked =
            readOnly && dirty && connectionState !== "closed" && !("merge" in container)
                ? (this.#blocked ?? { document: container, edits: container.unsentEdits })
                : undefined;
        // A late write is shown as returned work, unless a form takes that over.
        const isUnshown = ({ edits, code }: RejectedEdit) =>
            code !== LATE_WRITE && !edits.some((edit) => markOf(container, edit));
        for (const rejected of this.#arrived.splice(0).filter(isUnshown)) {
            if (reasonKeyOf(rejected)) {
                console.warn(`Thalweg: ${rejected.reason}`);
            }
            // A draft keeps its edits, so no work follows.
            this.#rejected.set(rejected, "merge" in container);
            setTimeout(
                () => this.#rejected.has(rejected) && (this.#rejected.set(rejected, true), pageChanged()),
                LISTING_MILLIS,
            );
        }
        const items = this.#work.flatMap((work) => work.items);
        const listed = new Set(
            this.#rejected.size > 0 ? this.#work.flatMap(({ edits }) => edits.map(({ id }) => id)) : [],
        );
        for (const rejected of this.#rejected.keys()) {
            if ((!container.dirty && !("merge" in container)) || rejected.edits.some(({ id }) => listed.has(id))) {
                this.#rejected.delete(rejected);
            }
        }
        settleShown(container, this.#work);
        if (items.some(isQuestion)) {
            this.#stopFollowing ??= container.on("changed", pageChanged);
        } else {
            this.#stopFollowing?.();
            this.#stopFollowing = undefined;
        }
    }

    #watchRelease(waits: boolean): void {
        if (waits) {
            this.#releaseTimer ??= setTimeout(() => {
                this.#isReleaseOverdue = true;
                pageChanged();
            }, DEPLOYMENT_MILLIS);
        } else {
            clearTimeout(this.#releaseTimer);
            this.#releaseTimer = undefined;
            this.#isReleaseOverdue = false;
        }
    }

    /** Returns the notices without changing anything. */
    notices(status: Status, texts: Messages, describe: StatusProperties["describe"]): (Notice | false)[] {
        const { returnedValues = [], full } = status;
        const explain: Explain = (problem, wording) => {
            const reason =
                wording ??
                (problem.code === INVALID_ROW ? this.#invalidRow(problem, texts) : plainReason(problem, texts));
            const { code, key, arguments: values } = problem;
            return describe?.({ reason, code, ...(key !== undefined && { key, arguments: values }) }) ?? reason;
        };
        return [
            this.#suspended && { key: "suspended", title: texts.statusOffline, text: texts.reasonSuspended, words: [] },
            // A form that is blocked has this notice already.
            !outdatedForms.has(this.container) &&
                this.#needsReload() && {
                    key: "outdated",
                    title: texts.noticeFormChanged,
                    text: texts.reasonFormChanged,
                    words: [],
                    reload: true,
                },
            this.#waiting(status, texts),
            full?.waiting === false &&
                !this.#uploadDismissed && {
                    key: "upload",
                    title: texts.noticeNotUploaded,
                    text: `${texts.reasonStorageFull} ${texts.noticeFreeSpace}`,
                    words: [],
                    dismiss: () => (this.#uploadDismissed = true),
                },
            ...this.#returned(texts, explain),
            ...this.#values(returnedValues, texts),
        ];
    }

    #needsReload(): boolean {
        return displaysOf(this.container).otherFormats.size > 0 || this.#isFormChanged;
    }

    #invalidRow(problem: Problem, texts: Messages): string {
        const violations = violationsOf(problem).map(({ path, reason }) =>
            path === "" ? reason : `${this.#labelOf(path)}: ${reason}`,
        );
        // Only the sentence names an attribute that the form lacks.
        return `${texts.reasonInvalidRow} ${violationsOf(problem).every(({ path }) => path !== "") ? violations.join("; ") : problem.reason}`;
    }

    #labelOf(path: string): string {
        const name = path.replaceAll(/\.\d+(?=\.)/g, "");
        const [controls] = Object.keys(this.container.initialObjects).flatMap((part) =>
            controlsOf(this.container, part, name),
        );
        return (controls && originOf(controls).label) || inWords(name);
    }

    /* Returns one notice for each cause. */
    #values(values: readonly ReturnedValue[], texts: Messages): Notice[] {
        const isLeft = !workOf(this.container).shown;
        const causeOf = ({ awaitsDialog, cause }: ReturnedValue) =>
            isLeft ? "reasonLeft" : awaitsDialog ? "reasonDialogClosed" : (cause ?? "reasonFieldChanged");
        return [...new Set(values.map(causeOf))].map((cause) => {
            const own = values.filter((each) => causeOf(each) === cause);
            return {
                key: `values ${cause}`,
                title: texts.noticeNotSaved,
                text: texts[cause],
                words: own.map(({ name, label, text, words }) => ({
                    label: label ?? inWords(name),
                    text: words ?? text,
                })),
                dismiss: () => own.forEach((value) => value.dismiss()),
            };
        });
    }

    #waiting({ deferred, full, locked }: Status, texts: Messages): Notice | false {
        const { container } = this;
        if (this.#blocked) {
            return {
                key: "blocked",
                title: texts.noticeWaiting,
                text: `${locked ? texts.reasonLocked : texts.reasonForbidden} ${texts.noticeBlocked}`,
                words: wordsOf([this.#blocked]),
                discard: locked || hasStore(container) ? () => container.discardPending() : undefined,
            };
        }
        return (
            deferred !== undefined &&
            !full?.waiting &&
            (deferred.attempts >= REPORTED_ATTEMPTS || this.#isReleaseOverdue) && {
                key: "deferred",
                title: texts.noticeWaiting,
                text: this.#isReleaseOverdue
                    ? texts.reasonEarlierRelease
                    : `${texts.reasonBusy} ${texts.noticeRetrying}`,
                words: this.#isReleaseOverdue ? unsavedWords(container, texts).flat() : [],
                discard: deferred.discard,
            }
        );
    }

    #returned(texts: Messages, explain: Explain): Notice[] {
        const notices = itemNotices(this.container, this.#work, texts, explain);
        const waiting = [...this.#rejected]
            .filter(([, isDue]) => isDue)
            .map(([rejected]) => [rejected, explain(rejected)] as const);
        return [
            ...notices,
            ...[...new Set(waiting.map(([, text]) => text))]
                .filter((text) => !notices.some((each) => each.text === text))
                .map((text) => ({
                    key: `returned ${text}`,
                    title: texts.noticeNotSaved,
                    text,
                    words: [],
                    dismiss: () =>
                        waiting.forEach(([rejected, own]) => own === text && this.#rejected.delete(rejected)),
                })),
        ];
    }
}
