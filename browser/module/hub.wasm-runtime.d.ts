// TeaVM's loader for `hub.wasm`. Not part of the API.

/** Compiles and instantiates the module, with JS string builtins if the engine has them. */
export function load(bytes: Uint8Array): Promise<{ exports: typeof import("./hub.js") }>;
