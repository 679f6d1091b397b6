// When the boxes for comments open and close, and which one follows a comment that was sent.

import type { Comment, Comments } from "../../comments/index.js";
import { anchorsOf } from "../../comments/shared.js";
import { randomId } from "../../internal/hash.js";
import { same } from "../../stores/store.js";
import { wordsOfThread } from "../../suggestions/threads.js";
import { followAvailability } from "./audience.js";
import { hasWords, type Draft, type Drafts } from "./drafts.js";
import { hasId, itemsOf, type Item } from "./items.js";
import type { Places } from "./places.js";
import type { ItemSelection } from "./selection.js";
import { forAudience, holdTarget, holdWords, type Subject } from "./subjects.js";
import type { ThreadsProperties } from "./types.js";

type Host = Pick<ThreadsProperties, "target">;

/** Returns the subjects on which the user may start a thread. */
export function allowedChoices(choices: readonly Subject[], sources: readonly Comments[]): readonly Subject[] {
    const possible = choices.filter(({ comments }) => comments.canComment);
    // Choosing another subject must not change who sees the thread.
    return sources.some(({ internal }) => internal) && possible[0]
        ? forAudience(possible, possible[0].comments.internal, sources)
        : possible;
}

export class Writing {
    readonly #element: Host;
    readonly #places: Places;
    readonly #drafts: Drafts;
    readonly #selection: ItemSelection;
    readonly #focus: (draft: Draft) => void;
    /* The keys of the items of the latest update. A draft with another key has no thread in the list. */
    #listed = new Set<string>();

    /** @param focus gives the focus to the box of a draft after the next update */
    constructor(
        element: Host,
        places: Places,
        drafts: Drafts,
        selection: ItemSelection,
        focus: (draft: Draft) => void,
    ) {
        this.#element = element;
        this.#places = places;
        this.#drafts = drafts;
        this.#selection = selection;
        this.#focus = focus;
    }

    /** Adapts the drafts to the items of an update. */
    follow(items: ReadonlyMap<string, Item>): void {
        const { sources, lacksInternal } = this.#places;
        this.#listed = new Set(items.keys());
        this.#drafts.follow(sources);
        this.#offerTarget();
        this.#drafts.all.forEach((draft) => followAvailability(draft, lacksInternal, sources));
        this.#drafts.report();
        this.#closeFollowUps(items);
        // In a long document, the user would not find the comment that they were writing before a reload.
        for (const draft of this.#drafts.all.filter(({ isRestored }) => isRestored)) {
            draft.isRestored = false;
            this.#selection.offer(items.get(draft.key), draft.key);
        }
    }

    dropEmpty(): void {
        this.#drafts.all.filter((draft) => !hasWords(draft)).forEach((draft) => this.#drafts.end(draft));
    }

    /* A box that the user has not asked for keeps no item in the list, and gives way to a comment that the service has returned. */
    #closeFollowUps(items: ReadonlyMap<string, Item>): void {
        const drafts = this.#drafts.all;
        for (const draft of drafts.filter((each) => each.isFollowUp && !hasWords(each))) {
            const { key, subject } = draft;
            if (
                key !== this.#selection.key ||
                !items.has(key) ||
                items.get(key)!.resolved ||
                !subject.comments.canComment ||
                drafts.some((each) => each !== draft && each.key === key)
            ) {
                this.#drafts.end(draft);
            }
        }
    }

    #newThread(choices: readonly Subject[]): Draft {
        return this.#drafts.add({ key: randomId(), subject: choices[0]!, choices, body: "", mentions: [] });
    }

    /* A target always has a draft. One with words stays with its target when the property changes. */
    #offerTarget(): void {
        const { target } = this.#element;
        const comments = this.#places.ofTargets;
        const subject =
            target && comments?.canComment
                ? holdTarget(comments, target, target.quote ?? target.field ?? "")
                : undefined;
        const isOffered = ({ choices, subject: its }: Draft) => choices && same(its.target, subject?.target);
        const isOutdated = (draft: Draft) =>
            !hasWords(draft) &&
            !this.#listed.has(draft.key) &&
            !(
                isOffered(draft) &&
                draft.subject.quote === subject?.quote &&
                (draft.hasAudience || draft.subject.comments === comments) &&
                !this.#drafts.all.some((other) => isOffered(other) && hasWords(other))
            );
        if (target) {
            this.#drafts.all.filter(isOutdated).forEach((draft) => this.#drafts.end(draft));
        }
        if (subject && !this.#drafts.all.some(isOffered)) {
            this.#newThread([subject]);
        }
    }

    /** Opens the box for a new thread. A draft whose words were deleted moves to the new subject. */
    start(choices: readonly Subject[]): void {
        this.dropEmpty();
        const lost = this.#drafts.all.find(
            ({ key, subject }) =>
                !subject.target &&
                !subject.range?.() &&
                (choices[0]!.comments.internal || !subject.comments.internal) &&
                !this.#listed.has(key),
        );
        const draft = lost
            ? Object.assign(lost, { subject: choices[0], choices, error: undefined })
            : this.#newThread(choices);
        this.#selection.select(undefined, draft.key);
        this.#focus(draft);
    }

    /** Opens the box for a reply, or for editing a comment. */
    write(item: Item, comment: Comment | undefined, isFollowUp = false): void {
        // A reply that the user has begun keeps its words and its audience.
        const begun =
            !comment && this.#drafts.all.find(({ key, commentId }) => key === item.key && commentId === undefined);
        this.#selection.select(item);
        if (begun) {
            this.#focus(Object.assign(begun, { isFollowUp: false }));
            return;
        }
        const comments = item.comments!;
        const quote = item.thread?.quote ?? "";
        const target = item.thread?.target;
        const range = item.suggestion
            ? wordsOfThread(anchorsOf.get(comments)!.characters, item.range()!)
            : item.range();
        const subject = target
            ? { comments, quote, target, element: this.#places.elementOf(item) }
            : (holdWords(comments, range) ?? { comments, quote });
        this.dropEmpty();
        this.#focus(
            this.#drafts.add({
                key: item.key,
                subject,
                isFollowUp,
                commentId: comment?.id,
                body: comment?.body ?? "",
                mentions: comment?.mentions ?? [],
            }),
        );
    }

    send(item: Item, draft: Draft): void {
        const id = this.#drafts.send(draft, item);
        if (id === undefined) {
            return;
        }
        // A user who expects Enter to begin a line goes on typing, so the focus stays in a box.
        const { sources, suggestions } = this.#places;
        const sent = [...itemsOf(sources, this.#element.target ? [] : suggestions, undefined).values()].find((each) =>
            hasId(each, id),
        )!;
        if (this.#element.target && draft.choices) {
            this.#selection.select(sent);
            this.#offerTarget();
            this.#focus(this.#drafts.all.findLast(({ choices }) => choices) ?? draft);
        } else {
            this.write(sent, undefined, true);
        }
    }
}
