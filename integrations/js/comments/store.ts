// The comments in a SharedMap, grouped by thread and by text. docs/specifications/comments.md has the stored form.

import type { JsonValue, SharedMap } from "../thalweg.js";

/** The length and the checksum of the characters before some words, and of those after them. */
export type Surroundings = readonly [number, number, number, number];

/** What a thread was written about. Each of its comments has a copy, so that none depends on another. */
export interface Quotation {
    /** The URL of the handle of the string. A handle would give commenters the right to edit it. */
    readonly text: string;
    readonly quote: string;
    /** It is stored only if it identifies the place of the words. */
    readonly around?: Surroundings;
    /** What earlier releases store instead: the characters themselves. */
    readonly before?: string;
    readonly after?: string;
}

export interface StoredComment extends Quotation {
    readonly author: string;
    readonly name: string;
    readonly body: string;
    readonly created: number;
    readonly edited?: number;
    readonly order: number;
    /** Not checked yet. */
    readonly mentions?: JsonValue;
    /** What the suggestion was that the comment has started a thread on. Not checked yet. */
    readonly suggestion?: JsonValue;
    /** Not checked yet. */
    readonly proposal?: { readonly from?: JsonValue; readonly to?: JsonValue; readonly group?: JsonValue } | null;
}

export interface StoredResolution {
    readonly author: string;
    readonly name: string;
    readonly time: number;
}

export interface StoredThread {
    /** With their ids, in order. There is at least one. */
    readonly comments: readonly (readonly [id: string, comment: StoredComment])[];
    readonly resolved: StoredResolution | undefined;
}

/** Returns the first comment of a thread, whose quotation counts. */
export const firstOf = (thread: StoredThread): StoredComment => thread.comments[0]![1];

/** The beginning of the member `text` of a comment on a target. The store treats all of these as one text. */
export const TARGETS = "/_target/";

const textOf = (thread: StoredThread) => (firstOf(thread).text.startsWith(TARGETS) ? TARGETS : firstOf(thread).text);

export const compareIds = (one: string, other: string): number => (one < other ? -1 : one > other ? 1 : 0);

const COMMENT =
    /^string,string,string,number,(number|undefined),number,string,string,(string,string|undefined,undefined)$/;

/* Other programs can store anything. */
function typesOf(value: JsonValue | undefined, ...names: string[]): string {
    return names.map((name) => typeof (value as Record<string, unknown> | null | undefined)?.[name]).join();
}

const asComment = (value: JsonValue | undefined) =>
    COMMENT.test(
        typesOf(value, "author", "name", "body", "created", "edited", "order", "text", "quote", "before", "after"),
    )
        ? (value as unknown as StoredComment)
        : undefined;

const asResolution = (value: JsonValue | undefined) =>
    typesOf(value, "author", "name", "time") === "string,string,number"
        ? (value as unknown as StoredResolution)
        : undefined;

export class Store {
    readonly #comments = new Map<string, Map<string, StoredComment>>();
    readonly #threads = new Map<string, StoredThread>();
    readonly #byText = new Map<string, Set<string>>();
    readonly #listeners = new Map<string, (threadId: string) => void>();

    constructor(readonly map: SharedMap) {
        map.entries().forEach(([key, value]) => this.#read(key, value));
        map.on("valueChanged", ({ key }) => this.#read(key, map.get(key)));
        map.on("clear", () => {
            const keys = [...this.#comments].flatMap(([threadId, comments]) =>
                [...comments.keys()].map((id) => `${threadId}/${id}`),
            );
            // Pending entries stay, and a rollback brings others back.
            new Set([...keys, ...map.keys()]).forEach((key) => this.#read(key, map.get(key)));
        });
    }

    /** Returns a thread of a text. It is the same object until the thread changes. */
    thread(text: string, id: string): StoredThread | undefined {
        return this.#byText.get(text)?.has(id) ? this.#threads.get(id) : undefined;
    }

    /** Returns whether any text or target has a thread. */
    has(id: string): boolean {
        return this.#threads.has(id);
    }

    threadIds(text: string): Iterable<string> {
        return this.#byText.get(text) ?? [];
    }

    /** Sets the listener for the threads of a text. */
    listen(text: string, listener: (threadId: string) => void): void {
        this.#listeners.set(text, listener);
    }

    #read(key: string, value: JsonValue | undefined): void {
        const [threadId = "", id, excess] = key.split("/");
        const comments = this.#comments.get(threadId) ?? new Map<string, StoredComment>();
        const comment = excess === undefined ? asComment(value) : undefined;
        if (id && comment) {
            comments.set(id, comment);
        } else if (id && excess === undefined) {
            comments.delete(id);
        }
        const previous = this.#threads.get(threadId);
        if (previous) {
            this.#byText.get(textOf(previous))!.delete(threadId);
            this.#listeners.get(textOf(previous))?.(threadId);
        }
        if (comments.size === 0 || threadId === "") {
            this.#comments.delete(threadId);
            this.#threads.delete(threadId);
            return;
        }
        const thread = {
            comments: [...comments].toSorted(
                ([a, one], [b, other]) => one.order - other.order || one.created - other.created || compareIds(a, b),
            ),
            resolved: asResolution(this.map.get(threadId)),
        };
        const text = textOf(thread);
        this.#comments.set(threadId, comments);
        this.#threads.set(threadId, thread);
        this.#byText.set(text, (this.#byText.get(text) ?? new Set<string>()).add(threadId));
        this.#listeners.get(text)?.(threadId);
    }
}
