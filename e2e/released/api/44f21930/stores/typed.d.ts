import type { Unsubscribe } from "./store.js";
/** A value that the user has entered, that is not in the document, and that no control shows any more. */
export interface ReturnedValue {
    /** The name of its field. */
    readonly name: string;
    /** The label of its control, if that had one. */
    readonly label?: string | undefined;
    readonly text: string;
    /** Removes it from the list and from the device. */
    readonly dismiss: () => void;
}
/** The values that the user has entered into the forms of a container, and that the document lacks. */
export declare class TypedValues {
    #private;
    /** Whether a control shows one. */
    unsaved: boolean;
    returned: readonly ReturnedValue[];
    set(unsaved: boolean, returned: readonly ReturnedValue[]): void;
    subscribe(listener: () => void): Unsubscribe;
}
export declare function typedValuesOf(document: object): TypedValues;
