import type { Unsubscribe } from "../stores/store.js";

/** Passes events of the whole page to a listener before any element gets them, until the returned function is called. A server has no page. */
export function capture<Type extends keyof DocumentEventMap>(types: readonly Type[], listener: (event: DocumentEventMap[Type]) => void): Unsubscribe {
    const page = globalThis.document as Document | undefined;
    types.forEach((type) => page?.addEventListener(type, listener, true));
    return () => types.forEach((type) => page?.removeEventListener(type, listener, true));
}
