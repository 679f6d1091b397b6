// Says in a card which numbers a decision on its suggestion gives, and notices the edits that may change these.

import type { Unsubscribe } from "../../stores/store.js";
import type { Suggestions } from "../../suggestions/index.js";
import { DIGIT, joinedNumbers, NUMBER_REACH } from "../../suggestions/numbers.js";
import { runsOf } from "../../suggestions/shared.js";
import type { Messages } from "../messages/index.js";
import type { Item } from "./items.js";
import { shortened } from "./wording.js";

const MAX_NUMBERS = 100;

/** Returns a sentence for each decision on an item that joins its digits to others. */
export function resultsOf({ suggestions, suggestion }: Item, texts: Messages): string[] {
    if (!suggestion || !DIGIT.test(suggestion.inserted + suggestion.deleted)) {
        return [];
    }
    const { id } = suggestion;
    const offers = suggestions!.acceptedWith(suggestion.id);
    const sentence = (accepted: readonly string[], message: (numbers: string) => string) => {
        const numbers = joinedNumbers(runsOf.get(suggestions!)!, id, accepted);
        return numbers.length > 0 ? [message(shortened(numbers.join("; "), MAX_NUMBERS))] : [];
    };
    return [
        ...sentence([id, ...offers], texts.acceptingGives),
        ...(offers.length > 0 && suggestions!.canEdit ? sentence([id], texts.acceptingAloneGives) : []),
        ...sentence([], texts.decliningGives),
    ];
}

/**
 * Reports edits beside suggestions, which leave their list as it is.
 *
 * @param listener is called in a microtask, with a test for the ids of these suggestions
 */
export function watchSurroundings(
    suggestions: Suggestions,
    listener: (isNear: (id: string) => boolean) => void,
): Unsubscribe {
    const runs = runsOf.get(suggestions)!;
    return runs.text.on("changed", ({ edits }) => {
        if (runs.isEmpty) {
            return;
        }
        const near = runs.near(edits, NUMBER_REACH);
        if (!near || near.length > 0) {
            queueMicrotask(() =>
                listener((id) => !near || near.some(({ entries }) => entries.some((entry) => entry.id === id))),
            );
        }
    });
}
