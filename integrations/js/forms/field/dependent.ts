// Tells why a select has lost the option of its stored value. After the user's own change of another field, such as a country, that value
// is outdated. A page that follows the edit of another user, or loads its options late, must leave it alone.

import { getOrAdd } from "../../internal/maps.js";
import type { Scope } from "../scope.js";
import type { Field } from "./field.js";

/** A stored value that had an option, and the change that was the latest when the select began to show it. */
interface Offer {
    readonly text: string;
    readonly change: object | undefined;
}

/** The single selects of one container. */
export class DependentSelects {
    /* Stands for the user's latest change of a control. It is missing if a value from the document has changed one since. */
    #change: object | undefined;
    #isFollowing = false;
    /* By forms and names, because a page may replace a whole select. */
    readonly #offers = new WeakMap<Scope, Map<string, Offer>>();

    /** Call it when the user changes a control, before the page's listeners run. */
    noteChange(): void {
        this.#change = this.#isFollowing ? undefined : {};
    }

    /**
     * Call it when the page shows a change of the document, to which its scripts may react.
     *
     * @param announce tells these scripts. What they change meanwhile is no change of the user
     */
    follow(announce?: () => void): void {
        this.#change = undefined;
        this.#isFollowing = true;
        announce?.();
        this.#isFollowing = false;
    }

    /** Records the stored value that a select shows, or with an empty text that it shows none. */
    noteShown({ scope, name }: Field, text: string): void {
        const offers = getOrAdd(this.#offers, scope, () => new Map());
        if (offers.get(name)?.text !== text) {
            offers.set(name, { text, change: this.#change });
        }
    }

    /** Returns whether a select has shown a stored value until the user's latest change. */
    wasShown({ scope, name }: Field, text: string): boolean {
        const offer = this.#offers.get(scope)?.get(name);
        return offer?.text === text && this.#change !== undefined && this.#change !== offer.change;
    }
}
