// The item that the page names with the property `selected`, as for the link in a notification.

import { internalsOf } from "../../comments/shared.js";
import { prefixOf } from "../../suggestions/threads.js";
import type { Messages } from "../messages/index.js";
import { hasId, type Item } from "./items.js";
import type { Places } from "./places.js";
import { isInternalInAddress } from "./shown.js";
import { containerOf } from "./subjects.js";

/** Returns the thread or suggestion with an id. The thread of a decided suggestion stands for that. */
export const itemWithId = (items: readonly Item[], id: string | undefined): Item | undefined =>
    id === undefined
        ? undefined
        : (items.find((each) => hasId(each, id)) ?? items.find(({ key }) => key === prefixOf(id)));

/** Returns whether an id that no item has can no longer be on its way. */
export function isGone(id: string, places: Places): boolean {
    const { sources, lacksInternal } = places;
    // Another element may list a thread on another text of the document.
    return (
        sources.length > 0 &&
        !lacksInternal &&
        sources.every(
            (each) =>
                containerOf(each).connectionState === "connected" && !internalsOf.get(each)!.anchors.store.has(id),
        )
    );
}

/** Returns the notice for an id that is gone. */
export function whyGone(id: string, { sources, suggestions }: Places, texts: Messages): string {
    if (isInternalInAddress(id) && !sources.some(({ internal }) => internal)) {
        return texts.internalNotShown;
    }
    return suggestions.length > 0 ? texts.threadOrSuggestionGone : texts.threadDeleted;
}
