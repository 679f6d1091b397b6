import type { Container, JsonValue } from "../thalweg.js";
import { type Store, type Unsubscribe } from "./store.js";
/** The presence value of another client. */
export interface OtherValue<T> {
    /** Identifies the client, also after a reconnect. */
    readonly id: string;
    /** The name of the user in the access token. */
    readonly name: string;
    readonly value: T;
}
/** Calls a listener when the values that others have set under a name may have changed. */
export declare function watchPresence(document: Container, name: string, changed: () => void): Unsubscribe;
/**
 * Returns the store of the values that other connected clients have set under a name.
 *
 * @typeParam T is not checked at run time: other clients can send any JSON
 */
export declare function presenceStore<T = JsonValue>(document: Container, name: string): Store<readonly OtherValue<T>[]>;
/** The presence value that one component has set. */
export declare class OwnPresence<T> {
    #private;
    /** Sets the value, or removes it with `undefined`. */
    readonly set: (value: T | undefined) => void;
    /** Shows the value in a document until the returned function is called. */
    attach(document: Container, name: string): Unsubscribe;
}
