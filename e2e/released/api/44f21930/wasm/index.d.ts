import type * as local from "../thalweg-local.js";
declare const NAMES: readonly ["create_doc", "free_doc", "doc_insert", "doc_update", "doc_delete", "doc_merge_remote", "doc_get_pending", "doc_sync_state", "ephemeral_set", "ephemeral_get", "ephemeral_get_all", "ephemeral_merge"];
/** Tables and ephemeral stores by handle. Results and errors are those of the same functions in `thalweg/local`. */
export type DocumentFunctions = Pick<typeof local, (typeof NAMES)[number]>;
/**
 * Loads a new instance of the module. Its handles are valid only for its own functions.
 *
 * It needs WebAssembly GC, which Node.js has since version 22, and uses JS string builtins if the engine has them.
 *
 * @param source the address or the contents of `functions.wasm`; by default, the file in this package
 */
export declare function load(source?: URL | Uint8Array): Promise<DocumentFunctions>;
export {};
