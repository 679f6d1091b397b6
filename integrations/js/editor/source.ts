// What the properties of thalweg-editor stand for in its container: the text, and the comments and suggestions of that.

import type { Comments } from "../comments/index.js";
import { anchorsOf } from "../comments/shared.js";
import { madeByEditors } from "../internal/adapters.js";
import { suggesters } from "../internal/suggested.js";
import type { Suggestions } from "../suggestions/index.js";
import type { SharedString } from "../thalweg-string.js";
import type { Container, Handle } from "../thalweg.js";
import type { EditorProperties } from "./types.js";

/** An editor is built for these values, and cannot change them. */
export interface Source {
    readonly container: Container;
    readonly text: SharedString;
    readonly comments: Comments | undefined;
    readonly internal: Comments | undefined;
    readonly suggestions: Suggestions | undefined;
}

/* By their texts and classes. A text thus keeps its undo steps, and whether the user suggests. */
const made = new WeakMap<SharedString, Map<object, object>>();

/**
 * Returns undefined while the document lacks the string of a handle.
 *
 * @throws if the value cannot stand for a string of the container
 */
export function textOf(container: Container, given: NonNullable<EditorProperties["text"]>): SharedString | undefined {
    const parts: Record<string, unknown> = container.initialObjects ?? {};
    const { handle = given as Handle } = given as Partial<SharedString>;
    const resolved = typeof handle.url === "string" ? container.resolve(handle) : undefined;
    if (resolved?.kind === "missing" && handle === given) {
        return undefined;
    }
    const text = (
        typeof given === "string" ? parts[given] : resolved?.kind === "structure" ? resolved.object : undefined
    ) as SharedString | undefined;
    // The strings of two documents can have the same handle.
    if (typeof text?.getIntervalCollection !== "function" || (handle !== given && text !== given)) {
        throw new TypeError(
            `text must name a SharedString of the container, was ${handle.url ?? given}. ` +
                `It can also be such a string, or its handle. The parts are: ${Object.keys(parts).join(", ")}`,
        );
    }
    return text;
}

function instanceOf<T extends object>(
    Type: new (options: { container: Container; text: SharedString }) => T,
    container: Container,
    text: SharedString,
): T | undefined {
    const instances = made.get(text) ?? new Map<object, object>();
    try {
        const instance = (instances.get(Type) as T | undefined) ?? new Type({ container, text });
        made.set(text, instances.set(Type, instance));
        madeByEditors.add(instance);
        return instance;
    } catch (error) {
        console.error("thalweg-editor:", error);
        return undefined;
    }
}

export function sourceOf(
    container: Container,
    text: SharedString,
    { comments, suggestions }: EditorProperties,
): Source {
    // When a container or a text is replaced, the page may set the other properties later.
    const own = [(typeof comments === "function" ? instanceOf(comments, container, text) : comments) ?? []]
        .flat()
        .filter((each) => anchorsOf.get(each)?.text === text);
    const suggested = typeof suggestions === "function" ? instanceOf(suggestions, container, text) : suggestions;
    return {
        container,
        text,
        comments: own.find((each) => !each.internal),
        internal: own.find((each) => each.internal),
        suggestions: suggested && suggesters.get(suggested)?.string === text ? suggested : undefined,
    };
}
