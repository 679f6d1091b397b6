// The suggestions that change what another one inserts. docs/specifications/suggestions.md has the rules.

import type { Span } from "../internal/blocks.js";
import { marksOf, type Tag } from "./tags.js";

type Relation = Map<string, Set<string>>;

function reachable(start: Iterable<string>, next: Relation, passable: (id: string) => boolean): Set<string> {
    const found = new Set(start);
    // The loop also visits what it adds.
    for (const id of found) {
        if (passable(id)) {
            next.get(id)?.forEach((other) => found.add(other));
        }
    }
    return found;
}

export class CounterOffers {
    /* By the id of a suggestion: those that it builds on, and those that build on it. */
    readonly #offers: Relation = new Map();
    readonly #counterOffers: Relation = new Map();
    readonly #inserting = new Map<string, Tag>();
    readonly #deleting = new Set<string>();

    constructor(contents: readonly Span[]) {
        const struck: [string, string][] = [];
        // The ids of the inserted spans since the last end of a block or character of the base.
        let adjacent: string[] = [];
        for (const { insert, attributes } of contents) {
            const marks = marksOf(attributes);
            const tag = marks.find(({ kind }) => kind === "insertion")?.tag;
            const deletions = marks.filter(({ kind }) => kind === "deletion").map((mark) => mark.tag.id);
            deletions.forEach((id) => this.#deleting.add(id));
            if (tag) {
                this.#inserting.set(tag.id, this.#inserting.get(tag.id) ?? tag);
                struck.push(...deletions.map((id): [string, string] => [id, tag.id]));
                adjacent
                    .slice(adjacent.lastIndexOf(tag.id) + 1 || adjacent.length)
                    .forEach((inner) => this.#add(inner, tag.id));
            }
            adjacent = !tag || insert.includes("\n") ? [] : adjacent;
            if (tag && !insert.endsWith("\n")) {
                adjacent.push(tag.id);
            }
        }
        struck.filter(([id]) => this.#inserting.has(id)).forEach((pair) => this.#add(...pair));
    }

    #add(counterOffer: string, offer: string): void {
        this.#offers.set(counterOffer, (this.#offers.get(counterOffer) ?? new Set<string>()).add(offer));
        this.#counterOffers.set(offer, (this.#counterOffers.get(offer) ?? new Set<string>()).add(counterOffer));
    }

    /** Returns some suggestions together with all that they build on. */
    withOffers(ids: ReadonlySet<string>): Set<string> {
        return reachable(ids, this.#offers, () => true);
    }

    /** Returns for each declined replacement the tags of the counter-offers that take it over, sorted by id. */
    successors(declined: ReadonlySet<string>): Map<string, Tag[]> {
        return new Map(
            [...declined]
                .filter((id) => this.#deleting.has(id))
                .map((id) => [
                    id,
                    [...reachable([id], this.#counterOffers, (each) => declined.has(each))]
                        .filter((each) => !declined.has(each))
                        .toSorted()
                        .map((each) => this.#inserting.get(each)!),
                ]),
        );
    }
}
