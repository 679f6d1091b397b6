// The thread of a suggestion is an ordinary one whose id begins with that of the suggestion. The rest of the id is random,
// because two threads that are started at the same time cannot share an anchor.

import type { Characters, TextRange } from "../comments/characters.js";
import type { CommentOptions, Comments, Thread } from "../comments/index.js";
import { addersOf, anchorsOf } from "../comments/shared.js";
import type { SharedString } from "../thalweg-string.js";
import type { Suggestion } from "./listing.js";
import { outcomesOf } from "./outcomes.js";

/* How far the words beside a suggestion without any may reach. */
const NEAR = 40;

/** The id of a thread must not have a slash, and a dot ends the prefix. */
export const prefixOf = (id: string): string =>
    `${id.replace(/[%./]/g, (character) => `%${character.charCodeAt(0).toString(16)}`)}.`;

/* A list asks for the thread of each suggestion. */
const byPrefix = new WeakMap<readonly Thread[], Map<string, Thread>>();

export function threadOf(comments: Comments, text: SharedString, id: string): Thread | undefined {
    if (anchorsOf.get(comments)?.text !== text) {
        throw Object.assign(new TypeError("comments must be an instance of Comments for the same text"), {
            code: "argument",
        });
    }
    const threads = comments.threads();
    const found =
        byPrefix.get(threads) ??
        new Map(
            threads
                .toSorted((one, other) => (one.id < other.id ? 1 : -1))
                .map((thread) => [thread.id.slice(0, thread.id.indexOf(".") + 1), thread]),
        );
    byPrefix.set(threads, found);
    return found.get(prefixOf(id));
}

/** Returns the words for a thread on a suggestion. If that changes only blocks, they are the next word, or else the previous one. */
export function wordsOfThread(characters: Characters, range: TextRange): TextRange {
    let words = characters.trim(range);
    if (words.from === words.to) {
        const after = characters.trim({ from: range.to, to: characters.length });
        const before = characters.trim({ from: 0, to: range.from });
        // Both patterns stop before half of a surrogate pair.
        const next = /^\s*[^\s\p{Surrogate}]*/u.exec(characters.slice(after.from, after.from + NEAR))![0];
        const previous = /[^\s\p{Surrogate}]*\s*$/u.exec(
            characters.slice(Math.max(0, before.to - NEAR), before.to),
        )![0];
        words =
            after.from < after.to
                ? { from: after.from, to: after.from + next.length }
                : { from: before.to - previous.length, to: before.to };
    }
    return words;
}

/** Adds the thread of a suggestion. */
export function startThread(
    comments: Comments,
    suggestion: Suggestion,
    range: TextRange,
    body: string,
    options: CommentOptions,
): string {
    const { characters, text } = anchorsOf.get(comments)!;
    const words = wordsOfThread(characters, range);
    return addersOf.get(comments)!(
        words,
        body,
        prefixOf(suggestion.id),
        options,
        outcomesOf(suggestion, text.collaborative().contents(words.from, words.to)),
    );
}
