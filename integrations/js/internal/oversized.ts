// The linked texts that are read-only because of their size. The token names them, as docs/specifications/linked-documents.md says.

const PREFIX = "part:too-large:";

const parts = new WeakMap<object, readonly string[]>();

/** Notes the texts that the token of a container names. */
export function noteOversized(container: object, token: string): void {
    const claims = Uint8Array.from(atob(token.split(".")[1]!.replaceAll("-", "+").replaceAll("_", "/")), (each) => each.charCodeAt(0));
    const { scopes } = JSON.parse(new TextDecoder().decode(claims)) as { scopes: readonly string[] };
    parts.set(container, scopes.filter((scope) => scope.startsWith(PREFIX)).map((scope) => scope.slice(PREFIX.length)));
}

export const isOversized = (container: object, part: string): boolean => parts.get(container)?.includes(part) === true;
