// Passes a change of a node or a map only to the listeners of its key, so that its cost does not depend on the size of a form.

import { getOrAdd } from "../../internal/maps.js";
import type { Unsubscribe } from "../../stores/store.js";
import { watch } from "../../stores/values.js";
import type { FormValue } from "../options.js";

/** An event of a node or of a map. */
interface Change {
    readonly changedProperties?: Iterable<string>;
    readonly key?: unknown;
}

interface Watched {
    readonly listeners: Map<string, Set<() => void>>;
    readonly unwatch: Unsubscribe;
}

const watched = new WeakMap<FormValue, Watched>();

function start(value: FormValue): Watched {
    const listeners: Watched["listeners"] = new Map();
    const notify = (change?: Change) => {
        for (const key of change?.changedProperties ??
            (typeof change?.key === "string" ? [change.key] : [...listeners.keys()])) {
            // A listener can remove others.
            [...(listeners.get(key) ?? [])].forEach((listener) => listeners.get(key)?.has(listener) && listener());
        }
    };
    return { listeners, unwatch: watch(value, notify, "nodeChanged") };
}

/** Calls a listener when a key may have another value. Changes inside that value do not count. */
export function watchKey(value: FormValue, key: string, listener: () => void): Unsubscribe {
    const found = getOrAdd(watched, value, () => start(value));
    const own = getOrAdd(found.listeners, key, () => new Set()).add(listener);
    return () => {
        if (own.delete(listener) && own.size === 0 && found.listeners.delete(key) && found.listeners.size === 0) {
            watched.delete(value);
            found.unwatch();
        }
    };
}
