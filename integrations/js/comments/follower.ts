// Moves the anchors of a text through its edits. Open pages and replays share it, so that both have the same results.

import type { Span } from "../internal/blocks.js";
import type { Edit } from "../thalweg-local.js";
import { Characters, replacementsOf } from "./characters.js";
import { Insertions, type Anchor } from "./following.js";

/* How many suggested insertions are remembered. */
const MAX_SUGGESTED = 1000;

/**
 * What an edit has done to an anchor: `slid` if it has deleted an end, `moved` if the interval may not get the same range by
 * itself, and `toggled` if the words have gone or come back.
 */
export type Effect = "slid" | "moved" | "toggled";

export class Follower {
    readonly characters: Characters;
    /* What has been inserted as a suggestion. The words of a suggested move are at their new place before they are deleted. */
    readonly #suggested = new Set<string>();

    constructor(contents: readonly Edit[]) {
        this.characters = new Characters(contents);
        this.#rememberSuggested(contents);
    }

    #rememberSuggested(edits: readonly Edit[]): void {
        const isSuggested = (edit: Edit) => "insert" in edit && (edit as Span).attributes?.$insertion !== undefined;
        for (const { inserted } of edits.some(isSuggested)
            ? replacementsOf(edits.map((edit) => (isSuggested(edit) ? edit : { retain: 1 })))
            : []) {
            if (inserted.trim().length > 1 && this.#suggested.add(inserted.trim()).size > MAX_SUGGESTED) {
                this.#suggested.delete(this.#suggested.values().next().value!);
            }
        }
    }

    /* Returns the suggested insertions that have the words of a thread, as if they had just been made. */
    #suggestedCopies(words: string): Insertions {
        const copies = [...this.#suggested].flatMap((inserted) => {
            const at = inserted.includes(words) ? this.characters.findOnce(inserted) : undefined;
            return at === undefined ? [] : [{ from: at, to: at, at, inserted }];
        });
        return new Insertions(
            this.characters,
            copies.sort((one, other) => one.at - other.at),
        );
    }

    /** Applies one change to the characters and the anchors. */
    follow(
        anchors: readonly Anchor[],
        edits: readonly Edit[],
        report?: (anchor: Anchor, effect: Effect) => void,
    ): void {
        const { characters } = this;
        const replacements = replacementsOf(edits);
        const last = replacements.at(-1);
        if (!last) {
            return;
        }
        const start = replacements[0]!.from;
        const end = last.to;
        const growth = last.at + last.inserted.length - last.to;
        // A typed letter brings words back only at their place.
        const isTyping = replacements.length === 1 && last.inserted.length <= 1;
        const affected: Anchor[] = [];
        const deleted = new Map<Anchor, string>();
        for (const anchor of anchors) {
            const isTouched = anchor.from <= end && anchor.to >= start;
            const isInReach = !isTyping && anchor.from - anchor.reach <= end && anchor.to + anchor.reach >= start;
            if (isTouched) {
                // The thread of a suggestion, whose id has a dot, must not move to another suggestion with the same words.
                const words =
                    this.#suggested.size > 0 && !anchor.gone && !anchor.id.includes(".")
                        ? characters.slice(anchor.from, anchor.to)
                        : "";
                const outcome = anchor.follow(characters, replacements);
                if (words !== "" && anchor.from === anchor.to) {
                    deleted.set(anchor, words.trim());
                }
                if (outcome === "moved") {
                    report?.(anchor, "moved");
                }
                if (outcome) {
                    report?.(anchor, "slid");
                }
            } else if (anchor.from > end) {
                anchor.from += growth;
                anchor.to += growth;
            }
            if (isTouched || anchor.gone || isInReach) {
                affected.push(anchor);
            }
        }
        characters.apply(replacements);
        const insertions = new Insertions(characters, replacements);
        for (const anchor of affected) {
            const isNear = anchor.from <= last.at + 1 && last.at - anchor.to <= anchor.quotation.quote.length;
            if (!isTyping || isNear || deleted.has(anchor)) {
                if (
                    anchor.recover(insertions) ||
                    (deleted.has(anchor) && anchor.recover(this.#suggestedCopies(deleted.get(anchor)!)))
                ) {
                    report?.(anchor, "moved");
                }
                if (anchor.gone === (anchor.words(characters) !== undefined)) {
                    anchor.gone = !anchor.gone;
                    report?.(anchor, "toggled");
                }
            }
        }
        this.#rememberSuggested(edits);
    }
}
