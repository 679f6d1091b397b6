// Follows the words of a thread through edits. For a text, undo, pasting and moving insert new characters, so deleted words
// are remembered and recognized when they come back.

import { firstIndex } from "../internal/search.js";
import type { Characters, Replacement, TextRange } from "./characters.js";
import type { Quotation, Surroundings } from "./store.js";
import { compare, contextOf, MIN_AGREEMENT, Neighbours, surroundingsOf, type Context } from "./surroundings.js";

/* Each press of the backspace key at the end of the words is one. */
const MAX_LOSSES = 100;
/* With more, it is faster to look at the old place than to rule out each occurrence. */
const FEW_INSERTIONS = 16;

/** The words of a thread before an edit deleted their first or last character. */
interface Loss extends Context {
    readonly words: string;
    /** How much of the context was deleted with them, without outer white space. */
    readonly left: number;
    readonly right: number;
    /** All that the edit has deleted. A cut is in several pieces if others have typed into it meanwhile. */
    readonly cut: string;
    /** Their position in what was deleted. It tells equal paragraphs apart. */
    readonly offset: number;
    /** Whether most of them were deleted. Otherwise the thread stays with the rest. */
    readonly major: boolean;
    /** Whether the thread has found its words since. Another user may still undo this deletion. */
    recovered: boolean;
    /** What was deleted at each end, until it is back. */
    head: string;
    tail: string;
}

const cuts = new WeakMap<readonly Replacement[], string>();

function cutOf(characters: Characters, replacements: readonly Replacement[]): string {
    const cut =
        cuts.get(replacements) ??
        replacements
            .map(({ from, to }) => characters.slice(from, to))
            .join("")
            .trim();
    cuts.set(replacements, cut);
    return cut;
}

/* Returns the part of the context that lies in a range. Editors add and drop white space and blocks at the ends of a paste. */
function within({ before, after }: Context, words: TextRange, from: number, to: number): Context {
    return {
        before: before.slice(Math.max(0, before.length - Math.max(0, words.from - from))).trimStart(),
        after: after.slice(0, Math.max(0, to - words.to)).trimEnd(),
    };
}

/* Returns the number of equal characters next to the words. */
function agreement(one: Context, other: Context): number {
    let left = 0;
    let right = 0;
    while (left < one.before.length && one.before.at(-1 - left) === other.before.at(-1 - left)) {
        left++;
    }
    while (right < one.after.length && one.after[right] === other.after[right]) {
        right++;
    }
    return left + right;
}

const endOf = ({ at, inserted }: Replacement) => at + inserted.length;
const overlap = (one: TextRange, other: TextRange) =>
    Math.max(0, Math.min(one.to, other.to) - Math.max(one.from, other.from));

/* Returns the items that touch a range. Their starts and their ends must be in ascending order. */
function touching<T>(items: readonly T[], { from, to }: TextRange, rangeOf: (item: T) => TextRange): T[] {
    return items.slice(
        firstIndex(items, (each) => rangeOf(each).to >= from),
        firstIndex(items, (each) => rangeOf(each).from > to),
    );
}

/** Some words of which a part was inserted. */
interface Occurrence {
    readonly range: TextRange;
    readonly insertion: Replacement;
    /** The range of both. */
    readonly extent: TextRange;
    readonly neighbours: Neighbours;
}

/** An occurrence that a thread can move to. `sides` counts those at which it has the old context. */
interface Match {
    readonly range: TextRange;
    readonly sides: number;
    readonly score: number;
    readonly distance: number;
}

/** The insertions of one change, in a text that has them. */
export class Insertions {
    readonly all: readonly Replacement[];
    /* The text around them, and its position. */
    #text = "";
    #start = 0;
    #margin = -1;
    /* Many threads may have lost the same words. */
    readonly #found = new Map<string, Occurrence[]>();
    #byText: Map<string, Replacement> | undefined;

    constructor(
        readonly characters: Characters,
        replacements: readonly Replacement[],
    ) {
        this.all = replacements.filter(({ inserted }) => inserted !== "");
    }

    occurrences(words: string): readonly Occurrence[] {
        return this.#found.get(words) ?? this.#search(words);
    }

    /** Returns the occurrences that touch a range, or whose insertions do. */
    near(words: string, range: TextRange): Occurrence[] {
        return touching(this.occurrences(words), range, ({ extent }) => extent);
    }

    /** Returns the first insertion that is a cut, apart from outer white space. */
    ofCut(cut: string): Replacement | undefined {
        return (this.#byText ??= new Map(this.all.toReversed().map((each) => [each.inserted.trim(), each]))).get(cut);
    }

    #search(words: string): Occurrence[] {
        const { all } = this;
        const found: Occurrence[] = [];
        if (words.length > this.#margin) {
            this.#margin = words.length;
            this.#start = Math.max(0, all[0]!.at - words.length);
            this.#text = this.characters.slice(this.#start, endOf(all.at(-1)!) + words.length);
        }
        for (
            let index = this.#text.indexOf(words), next = 0;
            index >= 0;
            index = this.#text.indexOf(words, index + 1)
        ) {
            const from = this.#start + index;
            while (next < all.length && endOf(all[next]!) <= from) {
                next++;
            }
            if (next < all.length && all[next]!.at < from + words.length) {
                const range = { from, to: from + words.length };
                const insertion = all[next]!;
                const extent = { from: Math.min(from, insertion.at), to: Math.max(range.to, endOf(insertion)) };
                found.push({ range, insertion, extent, neighbours: new Neighbours(this.characters, range) });
                this.#found.set(words, found);
            }
        }
        return found;
    }

    /** Returns whether some characters were inserted at a position. */
    has(characters: string, position: number): boolean {
        const next = characters === "" ? undefined : this.all[firstIndex(this.all, (each) => endOf(each) > position)];
        return next !== undefined && position >= next.at && next.inserted.startsWith(characters, position - next.at);
    }
}

/** The place of a thread in the text. */
export class Anchor {
    /** The range of the interval. If no character is left, it is empty, at the place of the words. */
    from = 0;
    to = 0;
    /** Whether the words were gone at the last check. */
    gone = true;
    /** How far from the rest of its words an insertion can bring deleted ones back. It is negative if it waits for none. */
    reach = -1;
    /* The first one is the quotation. */
    readonly #losses: Loss[];
    readonly #surroundings: Surroundings | undefined;
    /* Whether other words were written over them. Then they were not cut, and equal words elsewhere are not they. */
    #overwritten = false;
    /* What the change that is being applied has left of the range, and the loss that it has caused. */
    #kept: TextRange | undefined;
    #latest: Loss | undefined;

    constructor(
        readonly id: string,
        readonly quotation: Quotation,
    ) {
        // Undo can bring the words back as they were before this client saw them.
        this.#losses = [
            {
                before: "",
                after: "",
                words: quotation.quote,
                left: 0,
                right: 0,
                cut: "",
                offset: 0,
                major: true,
                recovered: true,
                head: "",
                tail: "",
            },
        ];
        this.#surroundings = surroundingsOf(quotation);
    }

    #updateReach(): void {
        this.reach = Math.max(
            -1,
            ...this.#losses.map(({ recovered, major, words }) => (recovered ? -1 : major ? Infinity : words.length)),
        );
    }

    /** Returns where the words of an interval are, or undefined if they are gone. */
    words(characters: Characters, interval: TextRange = this): TextRange | undefined {
        const { from, to } = characters.trim(interval);
        // At an end of the text, both ends of an interval slide to the same neighbour.
        return to - from > 1 || (to - from === 1 && characters.slice(from, to) === this.quotation.quote)
            ? { from, to }
            : undefined;
    }

    /** Takes the range that another client has chosen. */
    adopt({ from, to }: TextRange): void {
        this.from = from;
        this.to = to;
        this.#losses.forEach((loss) => (loss.recovered ||= loss.major));
        this.#updateReach();
        this.#overwritten = false;
    }

    /** Looks for words that were deleted before this client saw them, and returns whether it has moved to them. */
    search(characters: Characters): boolean {
        const found =
            this.#surroundings &&
            characters
                .occurrences(this.quotation.quote)
                .filter((range) => compare(characters, range, this.#surroundings).certain);
        if (found?.length === 1) {
            this.adopt(found[0]!);
        }
        return found?.length === 1;
    }

    /**
     * Follows a change that `characters` does not have yet.
     *
     * @returns `slid` if an end was deleted, and `moved` if the interval may not get the same range by itself
     */
    follow(characters: Characters, replacements: readonly Replacement[]): "slid" | "moved" | undefined {
        const { from, to } = this;
        const near = touching(replacements, this, (each) => each);
        const first = near.find((each) => each.from <= from && from < each.to);
        const last = near.find((each) => each.from < to && to <= each.to);
        const shifted = (position: number) => {
            const previous = replacements[firstIndex(replacements, (each) => each.to > position) - 1];
            return previous ? position - previous.to + endOf(previous) : position;
        };
        if (from === to) {
            this.from = this.to = near[0]?.at ?? shifted(from);
            return undefined;
        }
        if (first ?? last) {
            this.#remember(characters, replacements, first, last);
        }
        if (first && first === last) {
            this.from = this.to = first.at;
            return "slid";
        }
        this.#kept = { from: first ? endOf(first) : shifted(from), to: last ? last.at : shifted(to - 1) + 1 };
        // What replaces some of the words belongs to them.
        const replacesStart = first?.from === from && first.inserted !== "";
        this.from = replacesStart ? first.at : this.#kept.from;
        this.to = last ? endOf(last) : this.#kept.to;
        return replacesStart || last?.inserted ? "moved" : (first ?? last) ? "slid" : undefined;
    }

    #remember(
        characters: Characters,
        replacements: readonly Replacement[],
        first?: Replacement,
        last?: Replacement,
    ): void {
        const range = this.words(characters);
        if (range) {
            const context = contextOf(characters, range);
            const deleted = within(context, range, first?.from ?? range.from, last?.to ?? range.to);
            const isWhole = first === last;
            this.#latest = {
                // With a spread, V8 gives each loss a class of its own, and reads them ten times as slowly.
                before: context.before,
                after: context.after,
                words: characters.slice(range.from, range.to),
                left: deleted.before.length,
                right: deleted.after.length,
                cut: cutOf(characters, replacements),
                offset: range.from - (first?.from ?? range.from),
                major:
                    2 *
                        touching(replacements, range, (each) => each).reduce(
                            (sum, each) => sum + overlap(each, range),
                            0,
                        ) >
                    range.to - range.from,
                recovered: false,
                head: first && !isWhole ? characters.slice(this.from, first.to) : "",
                tail: last && !isWhole ? characters.slice(last.from, this.to) : "",
            };
            if (this.#latest.major) {
                this.#overwritten = deleted.before + deleted.after === "" && (first ?? last)!.inserted.trim() !== "";
            }
            // The quotation stays, and so does the oldest loss, which has the most words.
            this.#losses.splice(2, this.#losses.push(this.#latest) - MAX_LOSSES);
            this.#updateReach();
        }
    }

    /** Ends a change: moves to deleted words that it has inserted again, and returns whether there were any. */
    recover(insertions: Insertions): boolean {
        const { from, to } = this;
        const kept = this.#kept ?? this;
        const latest = this.#latest;
        this.#kept = this.#latest = undefined;
        const { length } = insertions.all;
        if (
            length === 0 ||
            (!this.gone && this.reach < 0) ||
            (length <= FEW_INSERTIONS && !this.#isConcerned(insertions, latest))
        ) {
            return false;
        }
        const isLost = latest?.major === true || !this.words(insertions.characters);
        const candidates = this.#losses
            .filter(({ recovered, words }) => words !== "" && (isLost || !recovered))
            .toReversed()
            .toSorted(
                (one, other) =>
                    Number(one.recovered) - Number(other.recovered) || other.words.length - one.words.length,
            );
        for (const loss of candidates) {
            const found = this.#find(loss, insertions, kept, latest);
            if (found) {
                this.#losses
                    .slice(this.#losses.indexOf(loss))
                    .forEach((each) => Object.assign(each, { recovered: true, head: "", tail: "" }));
                this.from = found.from;
                this.to = found.to;
                this.#overwritten = false;
                this.#updateReach();
                break;
            }
        }
        // The rest of the words may have been edited meanwhile.
        for (const loss of this.from < this.to ? this.#losses.toReversed() : []) {
            if (insertions.has(loss.head, this.from - loss.head.length)) {
                this.from -= loss.head.length;
                loss.head = "";
            }
            if (insertions.has(loss.tail, this.to)) {
                this.to += loss.tail.length;
                loss.tail = "";
            }
        }
        return this.from !== from || this.to !== to;
    }

    /* Each small change asks all threads that wait for words, so this only compares. */
    #isConcerned(insertions: Insertions, latest: Loss | undefined): boolean {
        for (const loss of this.#losses) {
            if (
                insertions.has(loss.head, this.from - loss.head.length) ||
                insertions.has(loss.tail, this.to) ||
                (loss.words !== "" &&
                    insertions.occurrences(loss.words).some((each) => this.#mayBe(each, loss, latest)))
            ) {
                return true;
            }
        }
        return false;
    }

    /* Rules out most of the occurrences that `#find` would not take. */
    #mayBe({ extent, neighbours }: Occurrence, loss: Loss, latest: Loss | undefined): boolean {
        if (extent.from <= this.to && this.from <= extent.to) {
            return true;
        }
        return loss === this.#losses[0]
            ? neighbours.match(this.#surroundings)
            : !this.#overwritten || loss === latest || neighbours.identify(loss);
    }

    /* No occurrence is better than one at the old place with both old neighbours. An undo may bring back thousands of others. */
    #find(loss: Loss, insertions: Insertions, kept: TextRange, latest: Loss | undefined): TextRange | undefined {
        const bestOf = (occurrences: readonly Occurrence[]) => this.#best(occurrences, loss, insertions, kept, latest);
        const near = bestOf(insertions.near(loss.words, this));
        return (
            near?.sides === 2
                ? near
                : bestOf(insertions.occurrences(loss.words).filter((each) => this.#mayBe(each, loss, latest)))
        )?.range;
    }

    /* Equal words are not enough: they must be at the old place, or have come with their old neighbours. */
    #best(
        occurrences: readonly Occurrence[],
        loss: Loss,
        insertions: Insertions,
        kept: TextRange,
        latest: Loss | undefined,
    ): Match | undefined {
        let best: Match | undefined;
        const { characters } = insertions;
        const rest = this.words(characters, kept);
        const whole = loss.cut === "" ? undefined : insertions.ofCut(loss.cut);
        for (const { range, insertion, neighbours } of occurrences) {
            const stored = loss === this.#losses[0] ? compare(characters, range, this.#surroundings) : undefined;
            const { context } = neighbours;
            const sides =
                stored?.sides ?? Number(context.before === loss.before) + Number(context.after === loss.after);
            const isHere = rest
                ? range.from <= rest.from && rest.to <= range.to
                : (range.from <= this.to && this.from <= range.to) ||
                  (insertion.at <= this.to && this.from <= endOf(insertion) && sides > 0);
            const pasted = within(context, range, insertion.at, endOf(insertion));
            const isPasted =
                insertion.at <= range.from &&
                range.to <= endOf(insertion) &&
                (insertion === whole ||
                    (pasted.before.length >= loss.left &&
                        loss.before.endsWith(pasted.before) &&
                        pasted.after.length >= loss.right &&
                        loss.after.startsWith(pasted.after)));
            const score = stored?.sides ?? agreement(context, loss);
            // Undo of a move brings a paragraph back as it was then, so one side may differ.
            const isMoved =
                sides === 2 ||
                ((!rest || latest?.major === true) && sides > 0 && (score >= MIN_AGREEMENT || loss === latest));
            const isElsewhere =
                stored?.certain ??
                (this.#overwritten && loss !== latest ? neighbours.identify(loss) : isPasted || isMoved);
            if (isHere || ((loss.major || loss === latest) && isElsewhere)) {
                const distance = Math.abs(range.from - insertion.at - loss.offset);
                if (!best || score > best.score || (score === best.score && distance < best.distance)) {
                    best = { range, sides, score, distance };
                }
            }
        }
        return best;
    }
}
