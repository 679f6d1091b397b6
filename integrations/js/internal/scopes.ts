// The scopes of linked documents: docs/specifications/linked-documents.md.

import type { TokenProvider } from "../thalweg.js";

/** The request of thalweg-document also names the parts that its page links. */
export type LinkedRequest = Parameters<TokenProvider["fetchToken"]>[0] & { readonly linked?: string | undefined };

/** Returns what follows a prefix in each scope of a token that has it. */
export function scopesAfter(prefix: string, token: string): string[] {
    const claims = Uint8Array.from(atob(token.split(".")[1]!.replaceAll("-", "+").replaceAll("_", "/")), (each) =>
        each.charCodeAt(0),
    );
    const { scopes } = JSON.parse(new TextDecoder().decode(claims)) as { scopes: readonly string[] };
    return scopes.filter((scope) => scope.startsWith(prefix)).map((scope) => scope.slice(prefix.length));
}
