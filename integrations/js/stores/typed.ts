// What forms tell the status of a document. It is apart from them, so that a status needs no code of forms.

import { getOrAdd } from "../internal/maps.js";
import { addListener, type Unsubscribe } from "./store.js";

/** Names the text that explains a returned value. Without one, its field was changed or removed. */
export type Cause = "reasonEarlyInput" | "reasonPageEnded" | "reasonFormEnded" | "reasonOvertaken";

/** A value that the user has entered, that is not in the document, and that no control shows any more. */
export interface ReturnedValue {
    /** The name of its field. */
    readonly name: string;
    /** The label of its control, if that had one. */
    readonly label?: string | undefined;
    readonly text: string;
    /** If it was chosen, the texts of its options. `text` then has their values. */
    readonly words?: string | undefined;
    /** Not API. */
    readonly cause?: Cause | undefined;
    /** Not API. Whether it returns to its control when a dialog opens. */
    readonly awaitsDialog?: boolean;
    /** Removes it from the list and from the device. */
    readonly dismiss: () => void;
}

/** The values that the user has entered into the forms of a container, and that the document lacks. */
export class TypedValues {
    readonly #listeners = new Set<() => void>();
    /** Whether a control shows one. */
    unsaved = false;
    returned: readonly ReturnedValue[] = [];

    set(unsaved: boolean, returned: readonly ReturnedValue[]): void {
        if (unsaved !== this.unsaved || returned !== this.returned) {
            this.unsaved = unsaved;
            this.returned = returned;
            [...this.#listeners].forEach((listener) => listener());
        }
    }

    subscribe(listener: () => void): Unsubscribe {
        return addListener(this.#listeners, () => listener());
    }
}

const values = new WeakMap<object, TypedValues>();

export function typedValuesOf(document: object): TypedValues {
    return getOrAdd(values, document, () => new TypedValues());
}
