// Keeps the values of secret fields out of returned work and out of the tab, whichever edit has them: that of a control, a new row, an
// undo or a script.

import { placesOf, setSecrets, workHooksOf } from "../../internal/hooks.js";
import { secretKeys } from "../../internal/secrets.js";
import type { Container, UnsentEdit } from "../../thalweg.js";
import { isEditOf, type Path } from "../model/operations.js";

/* A field is a secret in all rows. */
const keysOf = (path: Path) => path.filter((key) => typeof key === "string");

function contains(value: unknown, keys: readonly string[]): boolean {
    return Array.isArray(value)
        ? value.some((each) => contains(each, keys))
        : keys.length === 0
          ? (value ?? "") !== ""
          : contains(Object(value)[keys[0]!], keys.slice(1));
}

/** The fields of a container that have had a control for a secret. */
export class Secrets {
    /* Each has the id of its data structure, and its keys. */
    readonly #fields = new Map<string, readonly string[]>();

    constructor(private readonly container: Container) {}

    /** Returns whether a field is one of them. With `isSecret`, it becomes one. */
    has(structure: string, path: () => Path, isSecret: boolean): boolean {
        const field = isSecret || this.#fields.size > 0 ? [structure, ...keysOf(path())] : [];
        if (isSecret) {
            setSecrets(this.container, (edit) => this.#test(edit));
            secretKeys.add(field.at(-1)!);
            this.#fields.set(field.join("/"), field);
        }
        return this.#fields.has(field.join("/"));
    }

    #test(edit: UnsentEdit): boolean {
        const { container } = this;
        const places = placesOf(container, edit).filter(({ path, value }) =>
            [...this.#fields.values()].some(([structure, ...keys]) => {
                const own = keysOf(path);
                return (
                    isEditOf(edit, structure!) &&
                    own.every((key, i) => key === (keys[i] ?? key)) &&
                    (own.length >= keys.length || contains(value, keys.slice(own.length)))
                );
            }),
        );
        // Only the place of a removal or a move has the values of its node, and not its operation.
        if (places.some(({ action }) => action === "set" || action === "insert")) {
            workHooksOf(container)?.keepNothing();
        }
        return places.length > 0;
    }
}
