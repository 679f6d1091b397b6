import { type OtherValue } from "../stores/presence.js";
import type { Container, JsonValue } from "../thalweg.js";
/**
 * Returns the values that other connected clients have set under a name, and a function that sets this client's value, or
 * removes it with `undefined`. The value is removed when the component unmounts, and set again in a container that
 * replaces this one.
 *
 * @typeParam T is not checked at run time: other clients can send any JSON
 */
export declare function usePresence<T = JsonValue>(document: Container, name: string): readonly [others: readonly OtherValue<T>[], setMine: (value: T | undefined) => void];
