// Threads of comments on a SharedString. The editors and React have subpaths of their own, because they are optional.

import { randomId } from "../internal/hash.js";
import { keepRaw } from "../internal/proxies.js";
import type { SharedMap } from "../thalweg.js";
import type { SharedString } from "../thalweg-string.js";
import { Anchors, type CommentedContainer } from "./anchors.js";
import type { TextRange } from "./characters.js";
import type { Anchor } from "./following.js";
import { addersOf, anchorsOf, authorIn } from "./shared.js";
import { compareIds, firstOf, Store, type Quotation, type StoredThread } from "./store.js";
import { remainingSurroundings, surroundingsAt, wholeCharacters } from "./surroundings.js";

export type { CommentedContainer, TextRange };

const MAX_BODY = 10_000;
const MAX_QUOTE = 1000;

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
}

/** A thread at one moment. It is the same object until the thread changes. */
export interface Thread {
    readonly id: string;
    /** The words when the thread was added: at most 1,000 characters, with line feeds between blocks. */
    readonly quote: string;
    /** Whether the words are gone from the text. They can come back, for example by undo. */
    readonly orphaned: boolean;
    readonly resolved: { readonly author: Author; readonly time: number } | undefined;
    /** The first comment and the replies. There is at least one. */
    readonly comments: readonly Comment[];
}

export interface CommentsOptions {
    readonly container: CommentedContainer;
    /** An initial object, or a string behind a handle. */
    readonly text: SharedString;
    /** The author of new comments. By default the user of the access token, whose name also replaces an outdated one. */
    readonly user?: Author | undefined;
    /** The initial object that has the threads of all texts, a `SharedMap`. By default `comments`. */
    readonly part?: string | undefined;
}

const invalid = (message: string) => Object.assign(new TypeError(message), { code: "argument" });
const refused = (message: string) => Object.assign(new Error(message), { code: "state" });

const documents = new WeakMap<SharedMap, { readonly store: Store; readonly texts: Map<string, Anchors> }>();
const snapshots = new WeakMap<StoredThread, Thread>();

/* The anchors live as long as the document, so that they also remember words that are cut in one editor and pasted in the next. */
function open({ container, text, part = "comments" }: CommentsOptions): Anchors {
    const map = (container?.initialObjects as Record<string, SharedMap | undefined> | undefined)?.[part];
    if (typeof map?.entries !== "function" || typeof map.clear !== "function") {
        throw invalid(`container must have a SharedMap as its initial object "${part}"`);
    }
    if (typeof text?.getIntervalCollection !== "function") {
        throw invalid(`text must be a SharedString, was ${String(text)}`);
    }
    const { store, texts } = documents.get(map) ?? { store: new Store(map), texts: new Map<string, Anchors>() };
    const anchors = texts.get(text.handle.url) ?? new Anchors(container, part, store, text);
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
 * The threads on one text. It needs no editor, and need not be closed.
 *
 * Changes throw an error with the code `state` unless {@link canComment}, or if the thread or comment does not exist. They do
 * not check who has written a comment: that is up to a rule in the service.
 */
export class Comments {
    readonly #anchors: Anchors;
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
        anchorsOf.set(this, this.#anchors);
        addersOf.set(this, (range, body, prefix) => this.#add(range, body, prefix));
    }

    get #user(): Author | undefined {
        return authorIn(this.#anchors.container, this.#given);
    }

    /** Whether there is a user, and the document accepts changes of the comments from this client. */
    get canComment(): boolean {
        return this.#user !== undefined && this.#anchors.writable;
    }

    /** Returns all threads in the order of the text. It is the same array until one of them changes. */
    threads(): readonly Thread[] {
        const all = this.#anchors.all();
        if (this.#version !== this.#anchors.version) {
            const threads = all.toSorted((one, other) => one.from - other.from || one.to - other.to || compareIds(one.id, other.id))
                .flatMap((anchor) => this.#snapshot(anchor) ?? []);
            const isSame = threads.length === this.#threads.length && threads.every((thread, i) => thread === this.#threads[i]);
            this.#threads = isSame ? this.#threads : threads;
            this.#version = this.#anchors.version;
        }
        return this.#threads;
    }

    thread(id: string): Thread | undefined {
        const anchor = this.#anchors.get(id);
        return anchor && this.#snapshot(anchor);
    }

    /** Returns the present positions of the words of a thread in the text, or undefined if they are gone. */
    range(threadId: string): TextRange | undefined {
        return this.#anchors.get(threadId)?.words(this.#anchors.characters);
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
     * @param range positions of the text. It must have more than the ends of blocks
     * @param body at most 10,000 characters
     */
    add(range: TextRange, body: string): string {
        return this.#add(range, body, "");
    }

    #add(range: TextRange, body: string, prefix: string): string {
        const { characters, container, url } = this.#anchors;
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
        requireBody(body);
        container.edit(() => {
            this.#anchors.add(id, quotation, words);
            this.#addComment(id, quotation, 0, body);
        });
        return id;
    }

    /** Adds a comment to a thread, and returns its id. A resolved thread stays resolved. */
    reply(threadId: string, body: string): string {
        const thread = this.#stored(threadId);
        const { text, quote } = firstOf(thread);
        const around = remainingSurroundings(this.#anchors.characters, firstOf(thread));
        return this.#addComment(threadId, { text, quote, ...(around && { around }) }, thread.comments.at(-1)![1].order + 1, body);
    }

    edit(threadId: string, commentId: string, body: string): void {
        const [, comment] = this.#comment(threadId, commentId);
        const { around: _around, before: _before, after: _after, ...rest } = comment;
        const kept = remainingSurroundings(this.#anchors.characters, comment) ? comment : rest;
        this.#anchors.store.map.set(`${threadId}/${commentId}`, { ...kept, body: requireBody(body), edited: Date.now() });
    }

    /** Deletes one comment, or without `commentId` all of a thread. A thread ends with its last comment. */
    delete(threadId: string, commentId?: string): void {
        const { comments } = this.#stored(threadId);
        const deleted = commentId === undefined ? comments : [this.#comment(threadId, commentId)];
        const { container, store: { map } } = this.#anchors;
        container.edit(() => {
            deleted.forEach(([id]) => map.delete(`${threadId}/${id}`));
            if (deleted.length === comments.length) {
                if (map.has(threadId)) {
                    map.delete(threadId);
                }
                this.#anchors.remove(threadId);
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
            throw refused(this.#user ? `this client may not edit "${this.#anchors.part}", or the document is closed` : "comments need the option user, or a token with a user");
        }
        return { author: this.#user.id, name: this.#user.name };
    }

    #addComment(threadId: string, quotation: Quotation, order: number, body: string): string {
        const id = randomId();
        this.#anchors.store.map.set(`${threadId}/${id}`, { ...this.#author(), body: requireBody(body), created: Date.now(), order, ...quotation });
        return id;
    }

    /* Returns a thread that is about to be changed. */
    #stored(threadId: string): StoredThread {
        this.#author();
        const thread = this.#anchors.store.thread(this.#anchors.url, threadId);
        if (!thread) {
            throw refused(`the text has no thread ${threadId}`);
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

    #snapshot({ id, gone }: Anchor): Thread | undefined {
        const stored = this.#anchors.store.thread(this.#anchors.url, id);
        if (stored && snapshots.get(stored)?.orphaned !== gone) {
            const { resolved } = stored;
            snapshots.set(stored, {
                id,
                quote: firstOf(stored).quote.replaceAll(/\n+/g, "\n"),
                orphaned: gone,
                resolved: resolved && { author: { id: resolved.author, name: resolved.name }, time: resolved.time },
                comments: stored.comments.map(([commentId, { author, name, body, created, edited }]) =>
                    ({ id: commentId, author: { id: author, name }, body, created, edited })),
            });
        }
        return stored && snapshots.get(stored);
    }
}
