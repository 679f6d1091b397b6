// What a comment will be about, from the moment at which the user begins to write it.

import type { Comments, Target, TextRange, ThreadTarget } from "../../comments/index.js";
import { anchorsOf, internalsOf, MAX_QUOTE } from "../../comments/shared.js";
import type { Surroundings } from "../../comments/store.js";
import { compare, surroundingsAt } from "../../comments/surroundings.js";
import { tenantOf } from "../../internal/hooks.js";
import type { Container } from "../../thalweg.js";
import { shortened } from "./wording.js";

export interface Subject {
    readonly comments: Comments;
    /** The words, or the label of the target. */
    readonly quote: string;
    readonly target?: ThreadTarget | undefined;
    /** The control or row of a target. */
    readonly element?: Element | undefined;
    /** Where the words were at first. */
    readonly from?: number;
    /** What was around them then, if that tells them from equal words. */
    readonly around?: Surroundings | undefined;
    /** Returns where the words are now, unless they are gone. */
    readonly range?: () => TextRange | undefined;
}

export const containerOf = (comments: Comments): Container => internalsOf.get(comments)!.anchors.container as Container;

/** Returns a text that is the same for the comments of a container and for those of its replacement. */
export function identityOf(comments: Comments): string {
    const { anchors, user } = internalsOf.get(comments)!;
    const container = containerOf(comments);
    return JSON.stringify([tenantOf(container), container.id, user()?.id, anchors.part, anchors.url]);
}

/** Returns the subjects on which the user can comment for one audience. */
export function forAudience(subjects: readonly Subject[], internal: boolean, sources: readonly Comments[]): Subject[] {
    return subjects.flatMap((subject) => {
        const comments = sources.find(
            (each) =>
                each.internal === internal &&
                each.canComment &&
                anchorsOf.get(each)?.text === anchorsOf.get(subject.comments)?.text,
        );
        return comments ? { ...subject, comments } : [];
    });
}

/** Holds the words of a range through later edits. Returns undefined if it has none. */
export function holdWords(comments: Comments, range: TextRange | undefined): Subject | undefined {
    const { characters, text: string } = anchorsOf.get(comments)!;
    const words = range && characters.trim(range);
    if (!words || words.from >= words.to) {
        return undefined;
    }
    const text = string.collaborative();
    const start = text.cursor(words.from, "after");
    const end = text.cursor(words.to, "before");
    return {
        comments,
        from: words.from,
        quote: characters.slice(words.from, words.to),
        around: surroundingsAt(characters, words),
        range() {
            const [from, to] = containerOf(comments).disposed ? [] : [text.position(start), text.position(end)];
            const now = from === undefined || to === undefined ? undefined : characters.trim({ from, to });
            return now && now.from < now.to ? now : undefined;
        },
    };
}

/** Returns undefined for a target that cannot have threads, such as a row without an identifier. */
export function holdTarget(comments: Comments, target: Target, label: string, element?: Element): Subject | undefined {
    const { anchors } = internalsOf.get(comments)!;
    try {
        return "resolve" in anchors
            ? { comments, target: anchors.resolve(target)[0], quote: shortened(label, MAX_QUOTE), element }
            : undefined;
    } catch {
        return undefined;
    }
}

/** Holds the occurrence of some words whose surroundings agree best, and of these the nearest. */
export function findWords(
    comments: Comments,
    { quote, from = 0, around }: Pick<Subject, "quote" | "from" | "around">,
): Subject | undefined {
    const characters = anchorsOf.get(comments)?.characters;
    const [best] =
        characters
            ?.occurrences(quote)
            .map((range) => ({ range, ...compare(characters, range, around), distance: Math.abs(range.from - from) }))
            .sort((one, other) => other.sides - one.sides || one.distance - other.distance) ?? [];
    return best && holdWords(comments, best.range);
}

/** Returns the subject in other comments with the same identity. The cursors of a replaced container mean nothing there. */
export function transferred(subject: Subject, comments: Comments): Subject {
    const { quote, from } = subject;
    if (from === undefined || containerOf(comments) === containerOf(subject.comments)) {
        return { ...subject, comments };
    }
    return findWords(comments, subject) ?? { comments, quote };
}
