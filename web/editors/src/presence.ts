import type { CollaborationOptions } from "thalweg/codemirror";
import type { JsonValue } from "thalweg/local";

/** The selections of all editors of a text. */
export interface Selections {
    send(selection: JsonValue | undefined): void;
    /** Returns those of the other editors. */
    others(): Record<string, JsonValue>;
}

/**
 * Returns what a binding needs of a session. The panels have none, because they connect their replicas themselves.
 * `changed` tells the binding that the selections of others have changed.
 */
export function presenceOf({ send, others }: Selections): {
    session: NonNullable<CollaborationOptions["session"]>;
    changed(): void;
} {
    const listeners = new Set<(event: never) => void>();
    let namespace = "";
    return {
        session: {
            state: "online",
            setPresence: (_namespace, _key, value) => send(value as JsonValue | undefined),
            presence(name) {
                namespace = name;
                return others();
            },
            on(_event: string, listener: (event: never) => void) {
                listeners.add(listener);
                return () => void listeners.delete(listener);
            },
            onReadOnlyChanged: () => () => {},
        },
        changed: () => listeners.forEach((listener) => listener({ type: "present", namespace, key: "" } as never)),
    };
}
