// Tells how the suggestion of a thread was decided. A decision leaves no trace in the text, and any program can make one, so the
// thread stores what its words become in either case. docs/specifications/comments.md has the stored form.

import type { Comments } from "../comments/index.js";
import { anchorsOf } from "../comments/shared.js";
import { firstOf } from "../comments/store.js";
import { checksum, compare, surroundingsOf } from "../comments/surroundings.js";
import type { Span } from "../internal/blocks.js";
import { membersOf } from "../internal/json.js";
import type { Edit, JsonValue } from "../thalweg-local.js";
import type { Suggestion } from "./listing.js";
import { acceptedOf, baseOf } from "./tags.js";

/* Even if JSON escapes each character, both texts stay within what the rule for comments accepts. */
const MAX_WORDS = 70;

/** What is known of a suggestion that is no longer pending. */
export interface Outcome {
    readonly deleted: string;
    readonly inserted: string;
    /** Undefined if the words do not tell, for example because they were edited later. */
    readonly decision: "accepted" | "declined" | undefined;
}

const cut = (words: string) =>
    words.length > MAX_WORDS ? `${words.slice(0, MAX_WORDS - 1).replace(/\p{Surrogate}$/u, "")}…` : words;

/* An anchor does not include the limits of blocks at its ends, so none of them counts. */
const checksumOf = (contents: readonly Edit[]) =>
    checksum(
        (contents as Span[])
            .map(({ insert, attributes = {} }) => {
                const words =
                    attributes.$block === undefined || attributes.$block === "image" ? insert.replaceAll("\n", "") : "";
                return (
                    words &&
                    words +
                        JSON.stringify(
                            Object.keys(attributes)
                                .sort()
                                .map((key) => [key, attributes[key]]),
                        )
                );
            })
            .join(""),
    );

/** Returns what a new thread stores, whose words have these contents. */
export const outcomesOf = ({ deleted, inserted }: Suggestion, contents: readonly Edit[]): JsonValue => ({
    deleted: cut(deleted),
    inserted: cut(inserted),
    accepted: checksumOf(acceptedOf(contents)),
    declined: checksumOf(baseOf(contents)),
});

/** Returns undefined for a thread that has stored nothing. */
export function outcomeOf(comments: Comments, threadId: string): Outcome | undefined {
    const anchors = anchorsOf.get(comments);
    const thread = anchors?.store.thread(anchors.url, threadId);
    const { deleted, inserted, accepted, declined } = membersOf(thread && firstOf(thread).suggestion);
    if (typeof deleted !== "string" || typeof inserted !== "string") {
        return undefined;
    }
    const words = comments.range(threadId);
    const anchor = anchors!.get(threadId)!;
    const around = surroundingsOf(firstOf(thread!));
    // Missing words are the result of the decision only if their neighbours are still there.
    const present = words
        ? checksumOf(baseOf(anchors!.text.collaborative().contents(words.from, words.to)))
        : !around || compare(anchors!.characters, anchor, around).sides > 0
          ? 0
          : undefined;
    return {
        deleted,
        inserted,
        decision:
            accepted === declined
                ? undefined
                : present === accepted
                  ? "accepted"
                  : present === declined
                    ? "declined"
                    : undefined,
    };
}
