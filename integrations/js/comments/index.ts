// Threads of comments on a SharedString, or on fields and rows. The editors and React have subpaths of their own, because they are optional.

import { randomId } from "../internal/hash.js";
import { asWriteAbout, hideFromEditors } from "../internal/hooks.js";
import { keepRaw } from "../internal/proxies.js";
import type { JsonValue, SharedMap } from "../thalweg.js";
import type { SharedString } from "../thalweg-string.js";
import { Anchors, type CommentedContainer } from "./anchors.js";
import type { TextRange } from "./characters.js";
import { mentionsOf, storedMentions } from "./mentions.js";
import { addersOf, anchorsOf, authorIn, internalsOf, invalid, MAX_BODY, MAX_QUOTE, sharedOf } from "./shared.js";
import { compareIds, firstOf, Store, TARGETS, type Quotation, type StoredThread } from "./store.js";
import { remainingSurroundings, surroundingsAt, wholeCharacters } from "./surroundings.js";
import { parse, pathOf, Targets, type Targeted } from "./targets.js";

export type { CommentedContainer, TextRange };

export interface Author {
    /** The id of the user in the access token. */
    readonly id: string;
    readonly name: string;
}

export interface Comment {
    readonly id: string;
    readonly author: Author;
    /** Plain text. */
    readonly body: string;
    /** In milliseconds since 1970, by the clock of the author. */
    readonly created: number;
    readonly edited: number | undefined;
    /** The users whom it mentions; missing if there are none. */
    readonly mentions?: readonly Author[];
}

/** What a thread is about in place of words. `{}` is the whole document. */
export interface Target {
    /** A node of a tree that is an initial object, or an initial object such as a map. With `part`, the identifier of a node. */
    readonly node?: object | string;
    /** A field or key of the node, like the name of a control in a form. */
    readonly field?: string;
    /** The name of an initial object, unless `node` is an object. */
    readonly part?: string;
}

/** A target as it is stored. Each member can be empty. */
export interface ThreadTarget extends Target {
    readonly part: string;
    /** The identifier of the nearest node that has one. */
    readonly node: string;
    /** The stored keys below that node or the part, with points between them. */
    readonly field: string;
}

export interface CommentOptions {
    /** Of these users, the comment mentions those whose `@name` is in its body, even if several have the same name: at most 50. */
    readonly mentions?: readonly Author[] | undefined;
}

export interface ThreadOptions extends CommentOptions {
    /** For a target, a label of at most 1,000 characters, which is still shown when its row is gone. By default the field. */
    readonly quote?: string | undefined;
}

/** A new value for a field. Both are stored values, with null for none. Any commenter can have written them. */
export interface Proposal {
    readonly from: JsonValue;
    readonly to: JsonValue;
    /** The same for the values that one author has proposed together. */
    readonly group?: string;
}

/** A thread at one moment. It is the same object until the thread changes. */
export interface Thread {
    readonly id: string;
    /** The words when the thread was added: at most 1,000 characters, with line feeds between blocks. For a target, its label. */
    readonly quote: string;
    /** Missing if the thread is about words. */
    readonly target?: ThreadTarget;
    /** What the first comment proposes for the target; missing if nothing. */
    readonly proposal?: Proposal;
    /** Whether the words are gone from the text, or the row from its tree. They can come back, for example by undo. */
    readonly orphaned: boolean;
    readonly resolved: { readonly author: Author; readonly time: number } | undefined;
    /** The first comment and the replies. There is at least one. */
    readonly comments: readonly Comment[];
}

export interface CommentsOptions {
    readonly container: CommentedContainer;
    /** An initial object, or a string behind a handle. One of another document gets no anchors. Leave it out for the threads that have targets. */
    readonly text?: SharedString;
    /** The author of new comments. By default the user of the access token, whose name also replaces an outdated one. */
    readonly user?: Author | undefined;
    /** The initial object that has the threads of all texts, a `SharedMap`. By default `comments`. */
    readonly part?: string | undefined;
}

const refused = (message: string) => Object.assign(new Error(message), { code: "state" });

const documents = new WeakMap<SharedMap, { readonly store: Store; readonly texts: Map<string, Anchors | Targets> }>();
const snapshots = new WeakMap<StoredThread, Thread>();

/* The anchors live as long as the document, so that they also remember words that are cut in one editor and pasted in the next. */
function open(options: CommentsOptions): Anchors | Targets {
    const { container, text, part = "comments" } = options;
    const map = (container?.initialObjects as Record<string, SharedMap | undefined> | undefined)?.[part];
    if (typeof map?.entries !== "function" || typeof map.clear !== "function") {
        throw invalid(`container must have a SharedMap as its initial object "${part}"`);
    }
    if ("text" in options && typeof text?.getIntervalCollection !== "function") {
        throw invalid(`text must be a SharedString, was ${String(text)}`);
    }
    const { store, texts } = documents.get(map) ?? {
        store: new Store(map),
        texts: new Map<string, Anchors | Targets>(),
    };
    const anchors =
        texts.get(text?.handle.url ?? TARGETS) ??
        (text ? new Anchors(container, part, store, text) : new Targets(container, part, store));
    // Others have been notified of a comment, so the keys of an editor must not take it back.
    hideFromEditors(map);
    documents.set(map, { store, texts: texts.set(anchors.url, anchors) });
    return anchors;
}

function requireBody(body: string): string {
    if (typeof body !== "string" || body.trim() === "") {
        throw invalid(`the body of a comment must be a string that is not blank, was ${JSON.stringify(body)}`);
    }
    if (body.length > MAX_BODY) {
        throw invalid(`the body of a comment must have at most ${MAX_BODY} characters, had ${body.length}`);
    }
    return body;
}

/**
 * The threads on one text, or without a text those on all targets. It needs no editor, and need not be closed.
 *
 * Changes throw an error with the code `state` unless {@link canComment}, or if the thread or comment does not exist. They do
 * not check who has written a comment: that is up to a rule in the service.
 *
 * A thread follows its words:
 *
 * - It includes text that is typed or replaced inside them, also concurrently. Text that is typed before or after them
 *   stays outside.
 * - If some of them are deleted, or cut and pasted, it stays on the rest. If they are copied, it stays on the original.
 * - If all of them are deleted or replaced, or only one character is left, it is `orphaned`, and keeps its `quote`. It
 *   is on them again if the deletion is undone, or if they are typed again at their place.
 * - It moves with them if they are cut and pasted, or dragged with their paragraph, even if it was added concurrently.
 *   Words of one character do not take their thread along.
 * - After a restore, it is on the words that it had in that version.
 *
 * A page follows the edits of all users and programs, from the first `new Comments` for a text until the document is
 * closed.
 */
export class Comments {
    readonly #anchors: Anchors | Targets;
    readonly #given: Author | undefined;
    #threads: readonly Thread[] = [];
    #version = -1;

    static {
        keepRaw(this);
    }

    constructor(options: CommentsOptions) {
        const { user } = options;
        if (user !== undefined && (typeof user?.id !== "string" || user.id === "" || typeof user.name !== "string")) {
            throw invalid(`user must have the strings id and name, was ${JSON.stringify(user)}`);
        }
        this.#given = user && { id: user.id, name: user.name };
        this.#anchors = open(options);
        const anchors = this.#anchors;
        internalsOf.set(this, { anchors, user: () => this.#user });
        if (anchors instanceof Anchors) {
            anchorsOf.set(this, anchors);
            addersOf.set(this, (...given) => this.#addToWords(anchors, ...given));
        }
    }

    get #user(): Author | undefined {
        return authorIn(this.#anchors.container, this.#given);
    }

    /** Whether the threads are in an internal document, which only staff see. */
    get internal(): boolean {
        return sharedOf.has(this.#anchors.container);
    }

    /** Whether there is a user, and the document accepts changes of the comments from this client. */
    get canComment(): boolean {
        return this.#user !== undefined && this.#anchors.writable;
    }

    /** Returns all threads in the order of the text, or the oldest first. It is the same array until one of them changes. */
    threads(): readonly Thread[];
    /** Returns the threads of a target and of its fields, the oldest first. Those of the rows in it are not included. */
    threads(target: Target): readonly Thread[];
    threads(target?: Target): readonly Thread[] {
        const anchors = this.#anchors;
        if (target !== undefined && anchors instanceof Targets) {
            return this.#oldestFirst(anchors.resolve(target).flatMap((stored) => anchors.all(stored)));
        }
        // This also reads the latest changes.
        anchors.get("");
        if (this.#version !== anchors.version) {
            const threads =
                anchors instanceof Targets
                    ? this.#oldestFirst(anchors.all())
                    : anchors
                          .all()
                          .toSorted(
                              (one, other) =>
                                  one.from - other.from || one.to - other.to || compareIds(one.id, other.id),
                          )
                          .flatMap((anchor) => this.#snapshot(anchor) ?? []);
            const isSame =
                threads.length === this.#threads.length && threads.every((thread, i) => thread === this.#threads[i]);
            this.#threads = isSame ? this.#threads : threads;
            this.#version = this.#anchors.version;
        }
        return this.#threads;
    }

    #oldestFirst(threads: readonly Targeted[]): Thread[] {
        return threads
            .flatMap((each) => this.#snapshot(each) ?? [])
            .sort(
                (one, other) => one.comments[0]!.created - other.comments[0]!.created || compareIds(one.id, other.id),
            );
    }

    thread(id: string): Thread | undefined {
        const anchor = this.#anchors.get(id);
        return anchor && this.#snapshot(anchor);
    }

    /**
     * Returns the present positions of the words of a thread in the text, or undefined if they are gone.
     *
     * `toTextPosition` and `toEditorPosition` of `thalweg/prosemirror` and `thalweg/tiptap` convert between these positions and those
     * of an editor.
     */
    range(threadId: string): TextRange | undefined {
        return this.#anchors instanceof Anchors
            ? this.#anchors.get(threadId)?.words(this.#anchors.characters)
            : undefined;
    }

    /**
     * Adds a listener for changes of {@link threads} and {@link canComment}. It is called in a microtask, and not for edits
     * that only shift the words.
     *
     * @returns a function that removes the listener
     */
    on(event: "changed", listener: () => void): () => void {
        if (event !== "changed") {
            throw invalid(`event must be "changed", was ${String(event)}`);
        }
        return this.#anchors.listen(() => listener());
    }

    /**
     * Adds a thread, and returns its id.
     *
     * @param subject positions of the text, with more than the ends of blocks between them. Without a text, a target
     * @param body at most 10,000 characters
     */
    add(subject: TextRange | Target, body: string, options: ThreadOptions = {}): string {
        const anchors = this.#anchors;
        if (anchors instanceof Anchors) {
            if ("node" in subject) {
                throw invalid("threads on targets need an instance of Comments without the option text");
            }
            return this.#addToWords(anchors, subject as TextRange, body, "", options);
        }
        const target = anchors.resolve(subject as Target)[0]!;
        const { quote = target.field } = options;
        if (typeof quote !== "string" || quote.length > MAX_QUOTE) {
            throw invalid(
                `quote must be a string of at most ${MAX_QUOTE} characters, was ${typeof quote === "string" ? `${quote.length} long` : String(quote)}`,
            );
        }
        const id = randomId();
        this.#addComment(id, { text: pathOf(target), quote }, 0, body, options);
        return id;
    }

    #addToWords(
        anchors: Anchors,
        range: TextRange,
        body: string,
        prefix: string,
        options: CommentOptions,
        suggestion?: JsonValue,
    ): string {
        const { characters, container, url } = anchors;
        const { from, to } = range;
        if (!Number.isInteger(from) || !Number.isInteger(to) || from < 0 || from > to || to > characters.length) {
            throw invalid(`the range must be ascending and from 0 to ${characters.length}, was ${from} to ${to}`);
        }
        const words = characters.trim(range);
        const quote = wholeCharacters(characters, words.from, Math.min(words.to, words.from + MAX_QUOTE));
        if (quote === "") {
            throw invalid(`the range from ${from} to ${to} has no words`);
        }
        const around = quote.length === words.to - words.from ? surroundingsAt(characters, words) : undefined;
        const quotation = { text: url, quote, ...(around && { around }) };
        const id = prefix + randomId();
        this.#author();
        storedMentions(requireBody(body), options.mentions);
        container.edit(() => {
            anchors.add(id, quotation, words);
            this.#addComment(id, { ...quotation, ...(suggestion && { suggestion }) }, 0, body, options);
        });
        return id;
    }

    /** Adds a comment to a thread, and returns its id. A resolved thread stays resolved. */
    reply(threadId: string, body: string, options: CommentOptions = {}): string {
        const thread = this.#stored(threadId);
        const { text, quote } = firstOf(thread);
        const around = this.#surroundings(firstOf(thread));
        return this.#addComment(
            threadId,
            { text, quote, ...(around && { around }) },
            thread.comments.at(-1)![1].order + 1,
            body,
            options,
        );
    }

    /**
     * Replaces a body. Without the option `mentions`, the comment keeps those whose names the new body has.
     *
     * Of concurrent edits of a comment, the last wins.
     */
    edit(threadId: string, commentId: string, body: string, options: CommentOptions = {}): void {
        const [, stored] = this.#comment(threadId, commentId);
        const { mentions: _mentions, ...comment } = stored;
        const { around: _around, before: _before, after: _after, ...rest } = comment;
        const kept = this.#surroundings(comment) ? comment : rest;
        this.#anchors.store.map.set(`${threadId}/${commentId}`, {
            ...kept,
            body: requireBody(body),
            edited: Date.now(),
            ...storedMentions(body, options.mentions ?? mentionsOf(stored)),
        });
    }

    #surroundings(quotation: Quotation): Quotation["around"] {
        return this.#anchors instanceof Anchors
            ? remainingSurroundings(this.#anchors.characters, quotation)
            : undefined;
    }

    /** Deletes one comment, or without `commentId` all of a thread. A thread ends with its last comment. A concurrent reply stays. */
    delete(threadId: string, commentId?: string): void {
        const { comments } = this.#stored(threadId);
        const deleted = commentId === undefined ? comments : [this.#comment(threadId, commentId)];
        const {
            container,
            store: { map },
        } = this.#anchors;
        container.edit(() => {
            deleted.forEach(([id]) => map.delete(`${threadId}/${id}`));
            if (deleted.length === comments.length) {
                if (map.has(threadId)) {
                    map.delete(threadId);
                }
                anchorsOf.get(this)?.remove(threadId);
            }
        });
    }

    /** Marks a thread as done. Editors no longer highlight it, but its anchor still follows the words. */
    resolve(threadId: string): void {
        if (!this.#stored(threadId).resolved) {
            this.#anchors.store.map.set(threadId, { ...this.#author(), time: Date.now() });
        }
    }

    reopen(threadId: string): void {
        if (this.#stored(threadId).resolved) {
            this.#anchors.store.map.delete(threadId);
        }
    }

    #author(): { author: string; name: string } {
        if (!this.#user || !this.canComment) {
            throw refused(
                this.#user
                    ? `this client may not edit "${this.#anchors.part}", or the document is closed`
                    : "comments need the option user, or a token with a user",
            );
        }
        return { author: this.#user.id, name: this.#user.name };
    }

    #addComment(
        threadId: string,
        quotation: Quotation,
        order: number,
        body: string,
        { mentions }: CommentOptions,
    ): string {
        const id = randomId();
        const { map } = this.#anchors.store;
        const comment = {
            ...this.#author(),
            body: requireBody(body),
            created: Date.now(),
            order,
            ...quotation,
            ...storedMentions(body, mentions),
        };
        const [node, text] = quotation.text.startsWith(TARGETS)
            ? [parse(quotation.text)?.node ?? "", ""]
            : ["", quotation.text];
        asWriteAbout(map, node, text, () => map.set(`${threadId}/${id}`, comment));
        return id;
    }

    /* Returns a thread that is about to be changed. */
    #stored(threadId: string): StoredThread {
        this.#author();
        const thread = this.#anchors.store.thread(this.#anchors.url, threadId);
        if (!thread) {
            throw refused(
                `the ${this.#anchors instanceof Anchors ? "text has" : "targets have"} no thread ${threadId}`,
            );
        }
        return thread;
    }

    #comment(threadId: string, commentId: string): StoredThread["comments"][number] {
        const found = this.#stored(threadId).comments.find(([id]) => id === commentId);
        if (!found) {
            throw refused(`thread ${threadId} has no comment ${commentId}`);
        }
        return found;
    }

    #snapshot({ id, gone, target }: Pick<Targeted, "id" | "gone"> & Partial<Targeted>): Thread | undefined {
        const stored = this.#anchors.store.thread(this.#anchors.url, id);
        if (stored && snapshots.get(stored)?.orphaned !== gone) {
            const { resolved } = stored;
            const { from, to, group } = firstOf(stored).proposal ?? {};
            snapshots.set(stored, {
                id,
                quote: firstOf(stored).quote.replaceAll(/\n+/g, "\n"),
                ...(target && { target }),
                ...(target &&
                    from !== undefined &&
                    to !== undefined && { proposal: { from, to, ...(typeof group === "string" && { group }) } }),
                orphaned: gone,
                resolved: resolved && { author: { id: resolved.author, name: resolved.name }, time: resolved.time },
                comments: stored.comments.map(([commentId, comment]) => {
                    const { author, name, body, created, edited } = comment;
                    const mentions = mentionsOf(comment);
                    return {
                        id: commentId,
                        author: { id: author, name },
                        body,
                        created,
                        edited,
                        ...(mentions.length > 0 && { mentions }),
                    };
                }),
            });
        }
        return stored && snapshots.get(stored);
    }
}
