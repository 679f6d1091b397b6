// TeaVM's loader for `functions.wasm`, whose export WasmModule.java declares. Not part of the API.

export function load(bytes: Uint8Array): Promise<{ exports: { call(name: string, ...values: unknown[]): unknown } }>;
