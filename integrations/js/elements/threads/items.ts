// Joins threads and suggestions to the items of one list.

import type { Comments, Target, TextRange, Thread } from "../../comments/index.js";
import { anchorsOf, isWithdrawn } from "../../comments/shared.js";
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
    /** The suggestions of the text that has this suggestion. */
    readonly suggestions?: Suggestions;
    /** For the thread of a suggestion, whether that is known to be no longer pending. */
    readonly decided?: boolean;
    readonly subject?: Subject;
    readonly resolved?: boolean;
    range(): TextRange | undefined;
}

export const idOf = (item: Item | undefined): string | undefined => (item?.suggestion ?? item?.thread)?.id;
export const hasId = (item: Item, id: string | undefined): boolean =>
    id !== undefined && (item.thread?.id === id || item.suggestion?.id === id);
export const isOfSuggestion = (key: string): boolean => key.endsWith(".");

export function itemsOf(
    sources: readonly Comments[],
    suggested: readonly Suggestions[],
    target: Target | undefined,
): Map<string, Item> {
    const items = new Map<string, Item>();
    const haveOneText = (comments: Comments, suggestions: Suggestions) =>
        anchorsOf.get(comments)?.text === suggesters.get(suggestions)!.string;
    for (const comments of sources.filter((each) => !isWithdrawn(each))) {
        const isKnown = suggested.some((each) => haveOneText(comments, each));
        const threads = !target ? comments.threads() : holdTarget(comments, target, "") ? comments.threads(target) : [];
        // Of two threads that were started on a suggestion at the same time, the one with the lower id belongs to it.
        for (const thread of threads.toSorted((one, other) => (one.id < other.id ? -1 : 1))) {
            const prefix = thread.id.slice(0, thread.id.indexOf(".") + 1);
            const key = prefix === "" || items.has(prefix) ? thread.id : prefix;
            // Declining an insertion leaves its thread open, but there is nothing left to discuss.
            const resolved = thread.resolved !== undefined || (prefix !== "" && thread.orphaned);
            items.set(key, {
                key,
                comments,
                thread,
                resolved,
                decided: prefix !== "" && (isKnown || thread.orphaned),
                range: () => comments.range(thread.id),
            });
        }
    }
    for (const suggestions of suggested) {
        const comments = sources.find((each) => !each.internal && haveOneText(each, suggestions));
        for (const suggestion of suggestions.list()) {
            const key = prefixOf(suggestion.id);
            const discussed = items.get(key);
            items.set(key, {
                key,
                comments: discussed?.comments ?? comments,
                suggestions,
                suggestion,
                thread: discussed?.thread,
                range: () => suggestions.range(suggestion.id),
            });
        }
    }
    return items;
}

/** Returns the position of an item in its text. One whose words are gone stays where they were. */
export function positionOf({ range, thread, subject, comments }: Item): number | undefined {
    return range()?.from ?? subject?.from ?? (thread && anchorsOf.get(comments!)?.get(thread.id)?.from);
}

/** Sorts the threads on the whole document first, then those with a place in the page by that place, and then the rest. */
export function inPageOrder(items: readonly Item[], elementOf: (item: Item) => Element | undefined): Item[] {
    const places = items.map((item) => {
        const { thread, subject } = item;
        const element = elementOf(item);
        const target = (thread ?? subject)?.target;
        const position = positionOf(item) ?? 0;
        const time = item.suggestion?.time ?? thread?.comments[0]!.created ?? Number.MAX_VALUE;
        return { item, element, position, time, group: element ? 1 : !target ? 2 : target.part === "" ? 0 : 3 };
    });
    const compare = (one: Element | undefined, other: Element | undefined) =>
        one === other ? 0 : one!.compareDocumentPosition(other!) & Node.DOCUMENT_POSITION_FOLLOWING ? -1 : 1;
    return places
        .sort(
            (one, other) =>
                one.group - other.group ||
                compare(one.element, other.element) ||
                one.position - other.position ||
                one.time - other.time,
        )
        .map(({ item }) => item);
}
