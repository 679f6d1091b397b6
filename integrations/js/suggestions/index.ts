// Suggested changes of a SharedString. The editors and the frameworks have subpaths of their own, because they are optional.

import type { TextRange } from "../comments/characters.js";
import type { Author, CommentOptions, Comments, Thread } from "../comments/index.js";
import { authorIn } from "../comments/shared.js";
import type { Span } from "../internal/blocks.js";
import { permits } from "../internal/hooks.js";
import { keepRaw } from "../internal/proxies.js";
import { suggesters, type Adopted, type Suggester, type Translation } from "../internal/suggested.js";
import { all } from "../stores/store.js";
import type { CollaborativeText, Edit } from "../thalweg-local.js";
import type { SharedString } from "../thalweg-string.js";
import { CounterOffers } from "./counter-offers.js";
import { extendedOffer, isCounterOffer } from "./countering.js";
import { decide, type Decision } from "./decisions.js";
import { deletedOffer, direct } from "./direct.js";
import { History } from "./history.js";
import type { SuggestedFormat, SuggestedNode, Suggestion } from "./listing.js";
import { Runs } from "./runs.js";
import { identitiesOf, runsOf } from "./shared.js";
import { isFormattable } from "./tags.js";
import { startThread, threadOf } from "./threads.js";
import { translate, translateReversal } from "./translate.js";
import { requirePending, writeReversal, writeSuggested } from "./writing.js";

export { acceptedOf, baseOf } from "./tags.js";
export type { Author, SuggestedFormat, SuggestedNode, Suggestion, TextRange };

/** What suggestions need of a service document. */
export interface SuggestedContainer {
    readonly initialObjects: object;
    readonly disposed: boolean;
    readonly user?: { readonly [name: string]: unknown };
    canEdit(part: string): boolean;
    canSuggest(part: string): boolean;
    edit(edits: () => void): void;
    onReadOnlyChanged(listener: () => void): () => void;
    on(event: "connected" | "closed", listener: () => void): () => void;
}

export interface SuggestionsOptions {
    readonly container: SuggestedContainer;
    /** An initial object, or a string behind a handle. */
    readonly text: SharedString;
    /** The author of new suggestions. By default the user of the access token, whose name also replaces an outdated one. */
    readonly user?: Author | undefined;
    /** The initial object whose rights apply. By default the string itself, or each part whose handles lead to it. */
    readonly part?: string | undefined;
    /**
     * Whether a writer who types in, over or deletes the words that another author has suggested makes a counter-offer, although
     * `suggesting` is false. By default, new words join that suggestion, and so have its author. It needs a user. Moved text keeps
     * its suggestions, and a deletion that also covers other text or the end of a block stays a direct edit.
     *
     * Typing in suggested rows, and pressing Enter in suggested words, also make counter-offers. Changes of formats and levels, and new
     * words after a suggestion, stay direct edits. A digit after an offered number replaces that number with the longer one, also while
     * `suggesting` is true.
     */
    readonly counterOffers?: boolean | undefined;
}

export interface DecisionOptions {
    /**
     * Whether to decide only on the given suggestions. By default, accepting a counter-offer also accepts what it builds on, and a
     * declined replacement passes to its counter-offers.
     *
     * For example, accept the correction of a word alone to leave the suggested clause around it pending. The corrected word then
     * remains even if the clause is declined later.
     */
    readonly alone?: boolean | undefined;
}

const invalid = (message: string) => Object.assign(new TypeError(message), { code: "argument" });
const refused = (message: string) => Object.assign(new Error(message), { code: "state" });

/* The runs live as long as their text, and are shared, so that objects of the class need not be closed. */
const texts = new WeakMap<SharedString, Runs>();

/**
 * The suggestions of one text, and whether this user's editors make some. It needs no editor, and need not be closed.
 *
 * Changes that the user may not make throw an error with the code `state`.
 *
 * Each decision is one edit, which can be undone; a redo decides again. The author of a suggestion can undo it until it is decided.
 */
export class Suggestions {
    readonly #container: SuggestedContainer;
    readonly #string: SharedString;
    readonly #text: CollaborativeText;
    readonly #given: Author | undefined;
    readonly #part: string | undefined;
    readonly #runs: Runs;
    readonly #editors: Suggester["editors"] = new Set();
    readonly #switched = new Set<() => void>();
    readonly #counters: boolean;
    #suggesting = false;
    /* The latest counter-offer that a direct edit has made, and the stored form of that edit. */
    #counterOffer: { readonly id: string; readonly stored: readonly Edit[] } | undefined;
    /* Suggested words that the latest direct edits have deleted, without inserting others yet. */
    #deletedOffer: Span | undefined;

    static {
        keepRaw(this);
    }

    constructor({ container, text, user, part, counterOffers = false }: SuggestionsOptions) {
        if (typeof container?.canEdit !== "function") {
            throw invalid(`container must be a service document, was ${String(container)}`);
        }
        if (typeof text?.getIntervalCollection !== "function") {
            throw invalid(`text must be a SharedString, was ${String(text)}`);
        }
        if (user !== undefined && (typeof user?.id !== "string" || user.id === "" || typeof user.name !== "string")) {
            throw invalid(`user must have the strings id and name, was ${JSON.stringify(user)}`);
        }
        if (part !== undefined && !Object.hasOwn(container.initialObjects, part)) {
            throw invalid(`part must be an initial object of the option container, was ${part}`);
        }
        if (typeof counterOffers !== "boolean") {
            throw invalid(`counterOffers must be a boolean, was ${JSON.stringify(counterOffers)}`);
        }
        this.#counters = counterOffers;
        this.#container = container;
        this.#string = text;
        this.#text = text.collaborative();
        this.#given = user && { id: user.id, name: user.name };
        this.#part = part ?? Object.entries(container.initialObjects).find(([, object]) => object === text)?.[0];
        this.#runs = texts.get(text) ?? new Runs(this.#text);
        texts.set(text, this.#runs);
        runsOf.set(this, this.#runs);
        // All strings behind the handles of a part have its name.
        const isInitial = Object.values(container.initialObjects).includes(text);
        identitiesOf.set(this, () =>
            "id" in container && container.id && this.#user
                ? [this.#user.id, container.id, isInitial ? this.#part : text.handle.url]
                : undefined,
        );
        suggesters.set(this, {
            text: this.#text,
            string: text,
            part: this.#part,
            writable: () => (this.#suggesting ? this.canSuggest : this.canEdit || this.canSuggest),
            suggesting: () => this.suggesting,
            sizeOf: (id) => this.#runs.sizeOf(id),
            translate: (edits, moved, recomposes) =>
                this.suggesting
                    ? this.#suggested(edits, this.#user!)
                    : this.#runs.isEmpty
                      ? { stored: edits, correction: [] }
                      : this.#direct(edits, moved, recomposes),
            write: (stored, origin) =>
                this.suggesting || stored === this.#counterOffer?.stored
                    ? this.#writeSuggested(stored, origin)
                    : this.#text.apply(stored, { origin }),
            undoManager: () => this.#history(),
            editors: this.#editors,
        });
    }

    #direct(edits: readonly Edit[], moved: boolean, recomposes: boolean): Translation {
        const plain = direct(this.#text, edits, moved, recomposes, this.#deletedOffer);
        this.#deletedOffer = edits.some((edit) => "insert" in edit)
            ? undefined
            : (deletedOffer(this.#text, edits) ?? this.#deletedOffer);
        const user = this.#counters && !moved && !suggesters.get(this)!.cutting ? this.#user : undefined;
        return user && isCounterOffer(this.#text, edits, plain.stored, user.id, this.#counterOffer?.id)
            ? (this.#counterOffer = this.#suggested(edits, user))
            : plain;
    }

    #suggested(edits: readonly Edit[], user: Author): Translation & { readonly id: string } {
        return (
            (this.#counters ? extendedOffer(this.#text, edits, user) : undefined) ?? translate(this.#text, edits, user)
        );
    }

    get #user(): Author | undefined {
        return authorIn(this.#container, this.#given);
    }

    #may(right: "canEdit" | "canSuggest"): boolean {
        return (
            !this.#container.disposed &&
            !this.#text.readOnly &&
            (this.#part === undefined
                ? permits(this.#container, this.#string, right === "canSuggest")
                : this.#container[right](this.#part))
        );
    }

    /** Whether this client may change the text directly, and accept and decline all suggestions. */
    get canEdit(): boolean {
        return this.#may("canEdit");
    }

    /** Whether there is a user, and the document accepts suggestions from this client. */
    get canSuggest(): boolean {
        return this.#user !== undefined && (this.canEdit || this.#may("canSuggest"));
    }

    /**
     * Returns whether a suggestion is pending, and the user may decline it: with {@link canEdit}, or as its author unless a counter-offer
     * relies on its deletion.
     */
    canDecline(id: string): boolean {
        const author = this.#runs.authorOf(id);
        return (
            author !== undefined &&
            (this.canEdit || (this.canSuggest && author === this.#user!.id && !this.#isCountered(id)))
        );
    }

    /* Without the deletion of this replacement, a counter-offer of another user would add its words to the original ones. */
    #isCountered(id: string): boolean {
        const successors = new CounterOffers(this.#runs.around(id)).successors(new Set([id]));
        return successors.get(id)?.some(({ author }) => author !== this.#user!.id) === true;
    }

    /**
     * Whether the edits in editors with these suggestions are only suggested. It is always true for a user who may only suggest.
     *
     * While it is true, Backspace and Delete skip struck text, and act on the text beyond it. While it is false, the direct edits of a
     * writer affect pending suggestions as follows:
     *
     * - Text that is typed in or over a suggested insertion, or that continues its last word, is accepted or declined with it. So is
     *   text that is typed right after the new words of a replacement were deleted, and text in any cell of a suggested row or
     *   column. The option `counterOffers` changes this.
     * - If the writer types in a cell whose deletion is suggested, the cell stays even if the deletion is accepted.
     * - If the writer moves text into a suggested cell, the cell stays even if the suggestion is declined.
     * - Text keeps its suggestions if it is dragged, or cut and pasted in the same tab.
     * - A copy, and the result of an input rule, leave out struck words. Cut text counts as a copy if it is pasted a second time, in
     *   another tab, or after a reload.
     */
    get suggesting(): boolean {
        return this.#suggesting || (!this.canEdit && this.canSuggest);
    }

    set suggesting(suggesting: boolean) {
        if (typeof suggesting !== "boolean") {
            throw invalid(`suggesting must be a boolean, was ${String(suggesting)}`);
        }
        if (suggesting && !this.#user) {
            throw refused("suggesting needs the option user, or a token with a user");
        }
        if (suggesting !== this.#suggesting) {
            this.#suggesting = suggesting;
            this.#counterOffer = this.#deletedOffer = undefined;
            // One undo must not revert both a suggestion and a direct edit.
            this.#editors.forEach((record) => record());
            this.#switched.forEach((listener) => listener());
        }
    }

    /** Returns the pending suggestions in the order of the text. It is the same array until one of them changes. */
    list(): readonly Suggestion[] {
        return this.#runs.list();
    }

    /** Returns the present positions in the text from the first character of a suggestion to after its last, if it is pending. */
    range(id: string): TextRange | undefined {
        return this.#runs.range(id);
    }

    /**
     * Adds a listener for changes of {@link list}, {@link suggesting}, {@link canSuggest} and {@link canEdit}. It is called in a
     * microtask, and not for edits that only shift the suggestions.
     *
     * @returns a function that removes the listener
     */
    on(event: "changed", listener: () => void): () => void {
        if (event !== "changed") {
            throw invalid(`event must be "changed", was ${String(event)}`);
        }
        const read = () => [this.list(), this.suggesting, this.canSuggest, this.canEdit];
        let reported = read();
        let scheduled = false;
        let open = true;
        const check = () => {
            scheduled = false;
            const previous = reported;
            if (open && (reported = read()).some((value, i) => value !== previous[i])) {
                listener();
            }
        };
        const schedule = () => {
            if (!scheduled) {
                scheduled = true;
                queueMicrotask(check);
            }
        };
        const container = this.#container;
        this.#switched.add(schedule);
        return all(
            this.#runs.listen(schedule),
            container.onReadOnlyChanged(schedule),
            container.on("connected", schedule),
            container.on("closed", schedule),
            () => {
                open = false;
                this.#switched.delete(schedule);
            },
        );
    }

    /**
     * Suggests edits without an editor, whatever {@link suggesting} is. Next to an earlier suggestion of the user, they become
     * a part of that.
     *
     * @param edits as for `CollaborativeText.apply`. Positions include suggested and struck text
     * @returns the id of the suggestion
     */
    suggest(edits: readonly Edit[]): string {
        if (!this.canSuggest) {
            throw refused(
                this.#user
                    ? "this client may not suggest changes of the text, or the document is closed"
                    : "suggesting needs the option user, or a token with a user",
            );
        }
        const key = edits
            .flatMap((edit) => Object.keys("attributes" in edit ? (edit.attributes ?? {}) : {}))
            .find((each) => !isFormattable(each));
        if (key !== undefined) {
            throw invalid(`the attribute ${JSON.stringify(key)} cannot be suggested`);
        }
        const { id, stored } = translate(this.#text, edits, this.#user!);
        this.#adopt({
            edits: stored,
            write: (origin) => this.#container.edit(() => this.#writeSuggested(stored, origin)),
        });
        return id;
    }

    /**
     * Accepts suggestions in one edit, which needs {@link canEdit}. The service rejects it if another decision on one of them
     * comes first.
     *
     * @returns how many of them were still pending
     */
    accept(ids: string | readonly string[], options?: DecisionOptions): number {
        return this.#decide(ids, true, options?.alone);
    }

    /** Returns the ids of the other suggestions that {@link accept} accepts with this one, because it changes what they insert. */
    acceptedWith(id: string): string[] {
        const found = new Set([id]);
        // The loop also visits what it adds.
        for (const each of found) {
            new CounterOffers(this.#runs.around(each)).withOffers(new Set([each])).forEach((offer) => found.add(offer));
        }
        return [...found].slice(1);
    }

    /** Declines suggestions, like {@link accept}. Users who may only suggest can decline their own, as {@link canDecline} says. */
    decline(ids: string | readonly string[], options?: DecisionOptions): number {
        return this.#decide(ids, false, options?.alone);
    }

    acceptAll(): number {
        return this.accept(this.list().map(({ id }) => id));
    }

    declineAll(): number {
        return this.decline(this.list().map(({ id }) => id));
    }

    #decide(given: string | readonly string[], accept: boolean, alone = false): number {
        const ids = typeof given === "string" ? [given] : given;
        if (!Array.isArray(ids) || ids.some((id) => typeof id !== "string")) {
            throw invalid(`ids must be a string or an array of strings, was ${JSON.stringify(given)}`);
        }
        if (typeof alone !== "boolean") {
            throw invalid(`alone must be a boolean, was ${JSON.stringify(alone)}`);
        }
        if (!this.canEdit && (accept || !this.canSuggest)) {
            throw refused(
                `this client may not ${accept ? "accept" : "decline"} suggestions, or the document is closed`,
            );
        }
        const chosen = new Set(ids);
        // A user who may only suggest cannot write the tags of others.
        const decideNow = () => decide(this.#text.contents(), chosen, accept, alone || !this.canEdit);
        const decision = decideNow();
        const { marks } = decision;
        const foreign = this.canEdit ? undefined : marks.find(({ tag }) => tag.author !== this.#user!.id);
        if (foreign) {
            throw refused(
                `this client may decline only its own suggestions, but ${foreign.tag.id} is by ${foreign.tag.author}`,
            );
        }
        const countered = this.canEdit ? undefined : ids.find((id) => this.#isCountered(id));
        if (countered) {
            throw refused(`this client may not decline ${countered}, because it has a counter-offer`);
        }
        if (marks.length > 0) {
            this.#adopt(this.#stepOf(decision, decideNow));
        }
        return new Set(marks.filter(({ pending }) => pending).map(({ tag }) => tag.id)).size;
    }

    /* A redo decides again, because the suggestions may have changed since the undo. */
    #stepOf({ steps }: Decision, decideNow: () => Decision): Adopted {
        const unwritten = [steps];
        const passes = () => unwritten.pop() ?? decideNow().steps;
        return {
            edits: steps.at(-1)!,
            decideAgain: () => this.#stepOf(decideNow(), decideNow),
            write: (origin) => {
                // This internal option of JsCollaborativeText replaces the edits.
                const options = { origin, "thalweg.passes": passes };
                this.#container.edit(() => this.#text.apply([], options));
            },
        };
    }

    /* The editor that was opened last can undo the step. */
    #adopt(step: Adopted): void {
        const record = [...this.#editors].at(-1) ?? (() => step.write(undefined));
        record(step);
    }

    #writeSuggested(stored: readonly Edit[], origin: unknown): void {
        writeSuggested(
            {
                text: this.#text,
                author: this.#user!,
                canEdit: this.canEdit,
                endBatch: () => this.#container.edit(() => {}),
            },
            stored,
            origin,
        );
    }

    /* A user who may decide also takes a decision back directly. */
    #history(): History {
        const text = this.#text;
        return new History(text, {
            canChange: (id) => this.#runs.authorOf(id) !== undefined && !this.#isCountered(id),
            translate: (edits, isDecision) =>
                isDecision && this.canEdit
                    ? { stored: edits, correction: [] }
                    : translateReversal(text, edits, this.#user!, this.canEdit),
            write: (stored, isDecision, origin) =>
                this.#container.edit(() => {
                    if (isDecision && this.canEdit) {
                        requirePending(text, stored, origin, ({ pending }) => pending);
                        text.apply(stored, { origin });
                    } else {
                        writeReversal(text, this.#user!.id, stored, origin);
                    }
                }),
        });
    }

    /**
     * Starts the thread of a pending suggestion, or replies to it. The thread is an ordinary one, and stays after the decision.
     *
     * @param comments those of the same text
     * @returns the id of the thread
     */
    comment(id: string, comments: Comments, body: string, options: CommentOptions = {}): string {
        const thread = this.thread(id, comments);
        if (thread) {
            comments.reply(thread.id, body, options);
            return thread.id;
        }
        const range = this.range(id);
        if (!range) {
            throw refused(`the text has no suggestion ${id}`);
        }
        return startThread(
            comments,
            this.list().find((each) => each.id === id)!,
            range,
            body,
            options,
        );
    }

    /** Returns the thread that {@link comment} has started. If two users have done so at the same time, it is one of both. */
    thread(id: string, comments: Comments): Thread | undefined {
        return threadOf(comments, this.#string, id);
    }
}
