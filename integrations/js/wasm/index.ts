// The functions on handles of `thalweg/local`, compiled to WebAssembly GC.

import { load as instantiate } from "../functions.wasm-runtime.js";
import type * as local from "../thalweg-local.js";

const NAMES = [
    "create_doc",
    "free_doc",
    "doc_insert",
    "doc_update",
    "doc_delete",
    "doc_merge_remote",
    "doc_get_pending",
    "doc_sync_state",
    "ephemeral_set",
    "ephemeral_get",
    "ephemeral_get_all",
    "ephemeral_merge",
] as const;

/** Tables and ephemeral stores by handle. Results and errors are those of the same functions in `thalweg/local`. */
export type DocumentFunctions = Pick<typeof local, (typeof NAMES)[number]>;

/** Reads a file of Node.js or Deno, or else fetches it. */
async function read(url: URL): Promise<Uint8Array> {
    if (url.protocol === "file:") {
        // The name is a variable, because bundlers for browsers fail on imports of Node.js.
        const name = "node:fs/promises";
        const files: { readFile(url: URL): Promise<Uint8Array> } = await import(
            /* @vite-ignore */ /* webpackIgnore: true */ name
        );
        return files.readFile(url);
    }
    const response = await fetch(url);
    if (!response.ok) {
        throw new Error(`${url} cannot be loaded: status ${response.status}`);
    }
    return new Uint8Array(await response.arrayBuffer());
}

/**
 * Loads a new instance of the module. Its handles are valid only for its own functions.
 *
 * It needs WebAssembly GC, which Node.js has since version 22, and uses JS string builtins if the engine has them.
 *
 * @param source the address or the contents of `functions.wasm`; by default, the file in this package
 */
export async function load(source?: URL | Uint8Array): Promise<DocumentFunctions> {
    const given = source ?? new URL("../functions.wasm", import.meta.url);
    const bytes = given instanceof URL ? await read(given) : given;
    const { exports } = await instantiate(bytes).catch((cause: unknown) => {
        throw cause instanceof WebAssembly.CompileError
            ? new Error(
                  "functions.wasm is damaged, or this engine lacks WebAssembly GC; thalweg/local has the same functions",
                  { cause },
              )
            : cause;
    });
    const bind = (name: string) => (a: unknown, b: unknown, c: unknown, d: unknown, e: unknown) => {
        const result = exports.call(name, a, b, c, d, e);
        if (result instanceof Error) {
            throw result;
        }
        return result;
    };
    return Object.fromEntries(NAMES.map((name) => [name, bind(name)])) as DocumentFunctions;
}
