// Lets a request wait until the service has the page's edits, because the backend would otherwise act on the earlier values.

import type { Problem } from "../forms/options.js";
import { askToSend, type SendingQuestion } from "../internal/sending.js";
import { onFailedEdit } from "./outdated.js";
import { displaysOf, type Mark } from "./shown.js";
import { all, type Unsubscribe } from "./store.js";
import type { DocumentWork } from "./work.js";

const QUESTION_DELAY_MILLIS = 3000;

/** Whether requests wait for a document. Nothing but a merge sends the edits of a draft, and no backend rejects local-first ones. */
export const isAwaited = ({ container, isDraft, closed }: DocumentWork): boolean =>
    container !== undefined && !isDraft && !closed && container.attachState !== "detached";

/** What waits for the edits. */
export interface Request {
    /** A later request with the same key replaces this one, so that a double click sends once. */
    readonly key: object;
    /** The element that makes it. */
    readonly source?: Element | undefined;
    /** The element that its response replaces, if it only reads. New rows and values that wait for Save count only inside that. */
    readonly target?: Element | undefined;
    /** A link acts on no values. So it waits only for edits, and leaves the question about other unsaved work to the browser. */
    readonly isLink?: boolean;
}

const isSending = (work: DocumentWork) =>
    work.sending || (!work.closed && displaysOf(work.link).forms?.repetition.isDue === true);

/** One wait, which all requests share that are made before its end. */
class Wait {
    readonly #ended = new AbortController();
    readonly #requests = new Map<object, (send: boolean) => void>();
    /* With the number of files that each had failed to add before. */
    readonly #documents = new Map<DocumentWork, number>();
    readonly #marks: Mark[] = [];
    /** Whether the user has ended it, and sends without the edits. */
    overruled = false;
    /** Whether all requests are links. */
    isLink = true;
    #failed = false;
    #question: SendingQuestion | undefined;

    constructor(watch: (listener: () => void) => Unsubscribe) {
        const timer = setTimeout(() => this.#ask(), QUESTION_DELAY_MILLIS);
        this.#untilEnd(() => clearTimeout(timer));
        // A rejection is reported after its document has ceased to be dirty, and a button with data-set then makes its edit.
        this.#untilEnd(watch(() => setTimeout(() => this.#check())));
        // A page that Back restores must not send anything.
        document.defaultView!.addEventListener("pagehide", () => this.#end(false), this.#ended);
        document.defaultView!.addEventListener("popstate", () => this.#question && this.#end(false), this.#ended);
    }

    get ended(): boolean {
        return this.#ended.signal.aborted;
    }

    /** @param failed whether the user has made a change that cannot be saved */
    add(
        { key, isLink = false }: Request,
        documents: readonly DocumentWork[],
        failed: boolean,
        marks: readonly Mark[],
    ): Promise<boolean> {
        this.isLink &&= isLink;
        documents.forEach((work) => this.#follow(work));
        this.#marks.push(...marks);
        if (failed) {
            this.#fail();
        } else if (this.#isMarked) {
            this.#ask();
        }
        this.#requests.get(key)?.(false);
        return new Promise((resolve) => this.#requests.set(key, resolve));
    }

    get #isSending(): boolean {
        return [...this.#documents.keys()].some(isSending);
    }

    /* Whether only the values of scripts stop the requests. */
    get #isMarked(): boolean {
        return this.#marks.some(({ marked }) => marked) && !this.#isSending;
    }

    #untilEnd(stop: Unsubscribe): void {
        this.#ended.signal.addEventListener("abort", stop);
    }

    #follow(work: DocumentWork): void {
        const container = work.container!;
        if (!this.#documents.has(work)) {
            // Forms learn of a rejection first. Without them, it has no outcome.
            let isHarmless = false;
            const stopOutcomes = displaysOf(container).forms?.outcomes.on(
                (outcome) => (isHarmless = outcome !== "shown"),
            );
            // A new listener first gets the earlier rejections that no other has received.
            this.#untilEnd(
                all(
                    stopOutcomes,
                    onFailedEdit(container, () => {
                        if (this.#documents.has(work) && !isHarmless) {
                            this.#fail();
                        }
                        isHarmless = false;
                    }),
                ),
            );
            this.#documents.set(work, work.items("file").length);
        }
        // This sends the keys that wait for the end of a typing interval.
        container.synced(this.#ended).catch(() => {});
    }

    #check(): void {
        const documents = [...this.#documents];
        if (documents.some(([work, files]) => (work.closed && work.link.dirty) || work.items("file").length > files)) {
            this.#fail();
        } else if (this.#isMarked) {
            // The value of a hook follows the edit that has caused it, so the question does not come early.
            if (this.#question) {
                this.#ask();
            }
        } else if (!this.#failed && !this.#isSending) {
            this.#end(true);
        }
    }

    #fail(): void {
        this.#failed = true;
        this.#ask();
    }

    #ask(): void {
        if (!this.ended) {
            // A document that the page has left stays open for a while, but has no forms any more.
            const describe = (problem: Problem) =>
                [...this.#documents.keys()].map(({ link }) => displaysOf(link).forms?.describe(problem)).find(Boolean);
            this.#question ??= askToSend(describe, (send) => {
                this.overruled ||= send;
                this.#end(send);
            });
            this.#question.show(this.#failed || this.#isMarked, this.isLink);
        }
    }

    #end(send: boolean): void {
        if (!this.ended) {
            this.#ended.abort();
            this.#question?.close();
            this.#requests.forEach((resolve) => resolve(send));
        }
    }
}

let current: Wait | undefined;

/** Whether a request is waiting, and would be lost with the page. */
export const isRequestWaiting = (): boolean => current?.ended === false;

/** Whether one of them is more than a link. */
export const isSubmissionWaiting = (): boolean => isRequestWaiting() && !current!.isLink;

/** Whether the user has ended the latest wait by sending anyway. */
export const isSentAnyway = (): boolean => current?.overruled === true;

/**
 * Writes the values that the user is typing, and waits for the edits of some documents. See `awaitEdits`.
 *
 * @param watch adds a listener for changes of their work
 */
export function waitFor(
    request: Request,
    works: readonly DocumentWork[],
    watch: (listener: () => void) => Unsubscribe,
): Promise<boolean> | undefined {
    const documents = works.filter(isAwaited);
    const failed =
        documents.filter(({ link }) => displaysOf(link).forms?.finishTyping(request.source, request.target) === false)
            .length > 0 && !request.isLink;
    const marks = request.isLink ? [] : documents.flatMap(({ link }) => displaysOf(link).forms?.scripts.marked ?? []);
    if (!isRequestWaiting()) {
        if (!failed && marks.length === 0 && !documents.some(isSending)) {
            return undefined;
        }
        current = new Wait(watch);
    }
    return current!.add(request, documents, failed, marks);
}
