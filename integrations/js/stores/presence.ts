import type { Container, JsonValue } from "../thalweg.js";
import { all, storeOf, type Store, type Unsubscribe } from "./store.js";

/** The presence value of another client. */
export interface OtherValue<T> {
    /** Identifies the client, also after a reconnect. */
    readonly id: string;
    /** The name of the user in the access token. */
    readonly name: string;
    readonly value: T;
}

/** Calls a listener when the values that others have set under a name may have changed. */
export function watchPresence(document: Container, name: string, changed: () => void): Unsubscribe {
    return document.disposed
        ? all()
        : all(
              document.presence.on("*", (event) => (event.type !== "valueChanged" || event.name === name) && changed()),
              // Names may arrive after values.
              document.audience.on("*", changed),
              document.on("closed", changed),
          );
}

/**
 * Returns the store of the values that other connected clients have set under a name.
 *
 * @typeParam T is not checked at run time: other clients can send any JSON
 */
export function presenceStore<T = JsonValue>(document: Container, name: string): Store<readonly OtherValue<T>[]> {
    return storeOf(
        (changed) => watchPresence(document, name, changed),
        () => (document.disposed ? [] : (document.presence.latest(name).others() as OtherValue<T>[])),
    );
}

/** The presence value that one component has set. */
export class OwnPresence<T> {
    #value: T | undefined;
    #place: string | undefined;
    #publish: ((value: T | undefined) => void) | undefined;

    /** Sets the value, or removes it with `undefined`. */
    readonly set = (value: T | undefined): void => {
        this.#publish?.(value);
        this.#value = value;
    };

    /** Shows the value in a document until the returned function is called. */
    attach(document: Container, name: string): Unsubscribe {
        // A replacement has the same id, so the value outlasts it, but not a change to another document.
        const place = JSON.stringify([document.id, name]);
        this.#value = (this.#place ?? place) === place ? this.#value : undefined;
        this.#place = place;
        const publish = (this.#publish = (value: T | undefined) => {
            if (document.disposed) {
                return;
            }
            if (value === undefined) {
                document.presence.latest(name).clear();
            } else {
                document.presence.latest(name).set(value as JsonValue);
            }
        });
        // Another component may set the value while this one only reads.
        if (this.#value !== undefined) {
            publish(this.#value);
        }
        return () => {
            this.#publish = undefined;
            if (this.#value !== undefined) {
                publish(undefined);
            }
        };
    }
}
