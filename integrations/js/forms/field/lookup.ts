import { getOrAdd } from "../../internal/maps.js";
import type { Field } from "./field.js";

/** Finds the fields of a page by their keys, without computing all keys each time. */
export class FieldLookup {
    #byKey: Map<string, Field[]> | undefined;

    constructor(private readonly fields: ReadonlySet<Field>) {}

    /** Call it when a field is added or removed. */
    invalidate(): void {
        this.#byKey = undefined;
    }

    find(key: string): readonly Field[] {
        const known = (this.#byKey ??= this.#index()).get(key);
        if (known?.every((field) => field.hasKey(key))) {
            return known;
        }
        // A key changes when its row moves, or its field gets a string.
        const found = [...this.fields].filter((field) => field.hasKey(key));
        if (found.length > 0) {
            this.invalidate();
        }
        return found;
    }

    #index(): Map<string, Field[]> {
        const byKey = new Map<string, Field[]>();
        for (const field of this.fields) {
            const key = field.key();
            getOrAdd(byKey, key, () => []).push(field);
        }
        return byKey;
    }
}
