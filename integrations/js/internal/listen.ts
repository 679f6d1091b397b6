import type { Unsubscribe } from "../stores/store.js";

/** Passes events to a listener until the returned function is called. A server has no target. */
export function listen<Type extends Event>(
    target: Partial<EventTarget> | null | undefined,
    types: readonly string[],
    listener: (event: Type) => unknown,
    captures?: boolean,
): Unsubscribe {
    types.forEach((type) => target?.addEventListener?.(type, listener as EventListener, captures));
    return () => types.forEach((type) => target?.removeEventListener?.(type, listener as EventListener, captures));
}

/** Does that for the whole page, before any element gets them. */
export const capture = <Type extends keyof DocumentEventMap>(
    types: readonly Type[],
    listener: (event: DocumentEventMap[Type]) => void,
): Unsubscribe => listen(globalThis.document, types, listener, true);
