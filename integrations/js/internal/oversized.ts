// The linked texts that are read-only because of their size. The token names them, as docs/specifications/linked-documents.md says.

import { scopesAfter } from "./scopes.js";

const PREFIX = "part:too-large:";

const parts = new WeakMap<object, readonly string[]>();

/** Notes the texts that the token of a container names. */
export function noteOversized(container: object, token: string): void {
    parts.set(container, scopesAfter(PREFIX, token));
}

export const isOversized = (container: object, part: string): boolean => parts.get(container)?.includes(part) === true;
