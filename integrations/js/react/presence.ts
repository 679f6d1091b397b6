import { useCallback, useEffect, useMemo, useRef } from "react";
import type { Container, JsonValue } from "../thalweg.js";
import { all, Observed, useObserved } from "./values.js";

/** The presence value of another client. */
export interface OtherValue<T> {
    /** Identifies the client, also after a reconnect. */
    readonly id: string;
    /** The name of the user in the access token. */
    readonly name: string;
    readonly value: T;
}

/**
 * Returns the values that other connected clients have set under a name, and a function that sets this client's value, or
 * removes it with `undefined`. The value is removed when the component unmounts, and set again in a container that
 * replaces this one.
 *
 * @typeParam T is not checked at run time: other clients can send any JSON
 */
export function usePresence<T = JsonValue>(
    document: Container,
    name: string,
): readonly [others: readonly OtherValue<T>[], setMine: (value: T | undefined) => void] {
    const observed = useMemo(() => new Observed<OtherValue<T>[]>((changed) => document.disposed ? all() : all(
        document.presence.on("*", (event) => (event.type !== "valueChanged" || event.name === name) && changed()),
        // Names may arrive after values.
        document.audience.on("*", changed),
        document.on("closed", changed),
    )), [document, name]);
    const others = useObserved(observed, () => (document.disposed ? [] : document.presence.latest(name).others() as OtherValue<T>[]));

    // A replacement has the same id, so the value outlasts it, but not a change to another document.
    const mine = useMemo<{ value?: T | undefined }>(() => ({}), [document.id, name]);
    const mounted = useRef<{ mine: typeof mine; document: Container }>(undefined);
    const setMine = useCallback((value: T | undefined) => {
        if (mounted.current?.mine === mine) {
            publish(mounted.current.document, name, value);
        }
        mine.value = value;
    }, [name, mine]);
    useEffect(() => {
        mounted.current = { mine, document };
        // Another component may set the value while this one only reads.
        if (mine.value !== undefined) {
            publish(document, name, mine.value);
        }
        return () => {
            mounted.current = undefined;
            if (mine.value !== undefined) {
                publish(document, name, undefined);
            }
        };
    }, [document, name, mine]);
    return [others, setMine];
}

function publish(document: Container, name: string, value: unknown): void {
    if (document.disposed) {
        return;
    }
    if (value === undefined) {
        document.presence.latest(name).clear();
    } else {
        document.presence.latest(name).set(value as JsonValue);
    }
}
