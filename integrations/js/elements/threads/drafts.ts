// The comments that the user is writing, and those that the service may still reject.

import type { Comments } from "../../comments/index.js";
import { MAX_BODY } from "../../comments/shared.js";
import { markShown } from "../../stores/shown.js";
import { all, type Unsubscribe } from "../../stores/store.js";
import { workOf } from "../../stores/work.js";
import type { Container, RejectedEdit } from "../../thalweg.js";
import type { Messages } from "../messages/index.js";
import { plainReason } from "../reasons.js";
import type { Person } from "../types.js";
import type { Item } from "./items.js";
import { Keeper } from "./keeping.js";
import { containerOf, identityOf, transferred, type Subject } from "./subjects.js";

const MAX_SENT = 100;

export interface Draft {
    /** The key of its item. */
    readonly key: string;
    /** A reply also has one, in case its thread is deleted. */
    subject: Subject;
    /** For a new thread, the subjects among which the user can choose. */
    choices?: readonly Subject[];
    /** Whether the user has chosen who sees it. */
    hasAudience?: boolean;
    /** Whether it was begun while it could not be internal, and the user has not chosen an audience since. */
    needsAudience?: boolean;
    /** Whether the element has opened it after a comment, so that further keys do not reach the card. */
    isFollowUp?: boolean;
    /** The comment that it replaces. */
    readonly commentId?: string | undefined;
    body: string;
    mentions: readonly Person[];
    error?: string | undefined;
    /** Whether the user has sent or cancelled it. */
    ended?: boolean;
    /** Whether an earlier page has left it, and no element has shown it yet. */
    isRestored?: boolean;
}

export const hasWords = ({ body }: Draft): boolean => body.trim() !== "";

/* The drafts whose element has left the page or shows another document. The next element with their comments takes them. */
const waiting = new Map<Draft, string>();
/* What keeps each draft that has words. */
const keptBy = new WeakMap<Draft, Keeper>();

/** Stores the present state of a draft. `discarded` is called if the user discards it elsewhere. */
function keep(draft: Draft, discarded: () => void): void {
    const previous = keptBy.get(draft);
    const keeper = hasWords(draft) && !draft.ended ? Keeper.of(draft.subject.comments) : undefined;
    keeper?.put(draft, () => {
        draft.ended = true;
        waiting.delete(draft);
        keep(draft, discarded);
        discarded();
    });
    if (previous !== keeper) {
        previous?.remove(draft);
    }
    if (keeper) {
        keptBy.set(draft, keeper);
    } else {
        keptBy.delete(draft);
    }
}

export class Drafts {
    /* With the identities of their comments. */
    readonly #open = new Map<Draft, string>();
    /* By their keys in the map of comments. */
    readonly #sent = new Map<string, Draft>();
    readonly #rejections = new Map<Container, Unsubscribe>();
    /* The comments that the element lists, by their identities. */
    #listed = new Map<string, Comments>();

    constructor(private readonly host: { readonly texts: Messages; readonly update: () => void }) {}

    get all(): Draft[] {
        return [...this.#open.keys()];
    }

    add(draft: Draft): Draft {
        this.#open.set(draft, identityOf(draft.subject.comments));
        return draft;
    }

    end(draft: Draft): void {
        draft.ended = true;
        this.#open.delete(draft);
        keep(draft, this.host.update);
    }

    /** Stores the drafts that have words, and counts them as unsaved work. */
    readonly report = (): void => this.all.forEach((draft) => keep(draft, this.host.update));

    /** Counts the documents of some comments as shown, and takes the drafts that earlier pages have left for them. */
    watch(sources: readonly Comments[]): Unsubscribe {
        const load = () =>
            sources.forEach((comments) =>
                Keeper.of(comments).load((draft) => {
                    waiting.set(Object.assign(draft, { isRestored: true }), identityOf(comments));
                    keep(draft, this.host.update);
                    this.host.update();
                }),
            );
        load();
        return all(
            ...[...new Set(sources.map(containerOf))].flatMap((container) => [
                workOf(container).show(),
                ...(container.disposed ? [] : [container.on("connected", load), container.audience.on("*", load)]),
            ]),
        );
    }

    /** Keeps the drafts of these comments, and lets all others wait. */
    follow(sources: readonly Comments[]): void {
        const byIdentity = (this.#listed = new Map(sources.map((comments) => [identityOf(comments), comments])));
        for (const [draft, identity] of [...this.#open, ...waiting]) {
            const comments = sources.find((each) => each === draft.subject.comments) ?? byIdentity.get(identity);
            if (draft.ended || keptBy.get(draft)?.isCleared) {
                waiting.delete(draft);
                this.end(draft);
            } else if (comments) {
                if (comments !== draft.subject.comments) {
                    draft.subject = transferred(draft.subject, comments);
                    draft.choices &&= [draft.subject];
                }
                waiting.delete(draft);
                this.add(draft);
            } else if (this.#open.delete(draft) && hasWords(draft)) {
                waiting.set(draft, identity);
            }
        }
        this.report();
        // The first listener takes the rejections that had none, so there is no listener before a comment is sent.
        const containers = this.#sent.size > 0 ? sources.map(containerOf) : [];
        this.#rejections.forEach(
            (stop, container) => containers.includes(container) || (stop(), this.#rejections.delete(container)),
        );
        containers.forEach(
            (container) =>
                this.#rejections.has(container) ||
                this.#rejections.set(
                    container,
                    container.onRejectedEdit((rejected) => this.#giveBack(container, rejected)),
                ),
        );
    }

    /** Writes a draft and returns the id of its thread, or else sets its error. */
    send(draft: Draft, item: Item): string | undefined {
        const { texts } = this.host;
        const {
            subject: { comments, target, range, quote },
            mentions,
        } = draft;
        // An internal reply to a suggestion or a shared thread is a new thread on the same subject.
        const { thread, suggestion, suggestions }: Partial<Item> =
            comments.internal === item.comments?.internal ? item : {};
        const body = draft.body.trim();
        const place = target ?? range?.();
        draft.error = !comments.canComment
            ? texts.commentNotAllowed
            : draft.needsAudience
              ? texts.chooseAudience
              : body.length > MAX_BODY
                ? texts.commentTooLong(body.length, MAX_BODY)
                : thread || suggestion || place
                  ? undefined
                  : texts.commentSubjectGone;
        if (draft.error !== undefined) {
            return undefined;
        }
        try {
            const edited = thread?.comments.find(({ id }) => id === draft.commentId);
            const id =
                thread?.id ??
                (suggestion
                    ? suggestions!.comment(suggestion.id, comments, body, { mentions })
                    : comments.add(place!, body, { mentions, quote }));
            if (thread && !edited) {
                containerOf(comments).edit(() => {
                    comments.reply(id, body, { mentions });
                    // Other users would overlook a reply among the resolved threads.
                    comments.reopen(id);
                });
            } else if (edited && edited.body !== body) {
                comments.edit(id, edited.id, body, { mentions });
            }
            this.#sent.set(`${id}/${(edited ?? comments.thread(id)!.comments.at(-1)!).id}`, draft);
            if (this.#sent.size > MAX_SENT) {
                this.#sent.delete(this.#sent.keys().next().value!);
            }
            this.end(draft);
            return id;
        } catch (error) {
            console.warn("Thalweg could not save a comment:", error);
            draft.error = texts.commentNotSaved;
            return undefined;
        }
    }

    #giveBack(container: Container, rejected: RejectedEdit): void {
        const { texts } = this.host;
        const written = rejected.edits
            .map(({ operation }) => Object(operation) as { key: string; value?: { value?: { body?: string } } })
            .filter(({ value }) => value?.value?.body !== undefined);
        const returned = written.flatMap(({ key, value }) => {
            const sent = this.#sent.get(key);
            // Nobody would see the box of another text, so the status shows its comment.
            return sent &&
                this.#listed.has(identityOf(sent.subject.comments)) &&
                sent.body.trim() === value!.value!.body &&
                this.#sent.delete(key)
                ? this.add({ ...sent, ended: false, error: `${texts.commentNotSaved} ${plainReason(rejected, texts)}` })
                : [];
        });
        if (returned.length > 0) {
            markShown(container, rejected, {
                withWork: returned.length === written.length,
                settled: () => returned.every(({ ended }) => ended),
            });
            this.host.update();
        }
    }
}
