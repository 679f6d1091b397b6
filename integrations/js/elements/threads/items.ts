// Joins threads and suggestions to the items of one list.

import type { Comments, Target, TextRange, Thread } from "../../comments/index.js";
import { anchorsOf } from "../../comments/shared.js";
import { suggesters } from "../../internal/suggested.js";
import type { Suggestion, Suggestions } from "../../suggestions/index.js";
import { prefixOf } from "../../suggestions/threads.js";
import { holdTarget, type Subject } from "./subjects.js";

/** A thread, a suggestion with its thread, or only the subject of a draft. */
export interface Item {
    /** It stays the same when a suggestion gets a thread, or is decided. */
    readonly key: string;
    readonly comments: Comments | undefined;
    readonly thread?: Thread | undefined;
    readonly suggestion?: Suggestion;
    readonly subject?: Subject;
    readonly resolved?: boolean;
    range(): TextRange | undefined;
}

export const idOf = (item: Item | undefined): string | undefined => (item?.suggestion ?? item?.thread)?.id;
export const hasId = (item: Item, id: string | undefined): boolean => id !== undefined && (item.thread?.id === id || item.suggestion?.id === id);
export const isOfSuggestion = (key: string): boolean => key.endsWith(".");

export function itemsOf(sources: readonly Comments[], suggestions: Suggestions | undefined, target: Target | undefined): Map<string, Item> {
    const items = new Map<string, Item>();
    for (const comments of sources) {
        const threads = !target ? comments.threads() : holdTarget(comments, target, "") ? comments.threads(target) : [];
        // Of two threads that were started on a suggestion at the same time, the one with the lower id belongs to it.
        for (const thread of threads.toSorted((one, other) => (one.id < other.id ? -1 : 1))) {
            const prefix = thread.id.slice(0, thread.id.indexOf(".") + 1);
            const key = prefix === "" || items.has(prefix) ? thread.id : prefix;
            // Declining an insertion leaves its thread open, but there is nothing left to discuss.
            const resolved = thread.resolved !== undefined || prefix !== "" && thread.orphaned;
            items.set(key, { key, comments, thread, resolved, range: () => comments.range(thread.id) });
        }
    }
    if (suggestions && !target) {
        const comments = sources.find((each) => anchorsOf.get(each)?.text === suggesters.get(suggestions)!.string);
        for (const suggestion of suggestions.list()) {
            const key = prefixOf(suggestion.id);
            items.set(key, { key, comments, suggestion, thread: items.get(key)?.thread, range: () => suggestions.range(suggestion.id) });
        }
    }
    return items;
}

/** Sorts the threads on the whole document first, then those with a place in the page by that place, and then the rest. */
export function inPageOrder(items: readonly Item[], elementOf: (item: Item) => Element | undefined): Item[] {
    const places = items.map((item) => {
        const { thread, subject, comments } = item;
        const [element, target] = [elementOf(item), (thread ?? subject)?.target];
        // An orphaned thread stays where its words were.
        const position = item.range()?.from ?? subject?.from ?? (thread && anchorsOf.get(comments!)?.get(thread.id)?.from) ?? 0;
        const time = item.suggestion?.time ?? thread?.comments[0]!.created ?? Number.MAX_VALUE;
        return { item, element, position, time, group: element ? 1 : !target ? 2 : target.part === "" ? 0 : 3 };
    });
    const compare = (one: Element | undefined, other: Element | undefined) =>
        (one === other ? 0 : one!.compareDocumentPosition(other!) & Node.DOCUMENT_POSITION_FOLLOWING ? -1 : 1);
    return places.sort((one, other) => one.group - other.group || compare(one.element, other.element) || one.position - other.position || one.time - other.time)
        .map(({ item }) => item);
}
