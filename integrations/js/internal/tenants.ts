// It is apart from hooks.ts, which a page with only the inbox would otherwise load. Releases share the key, so it stays.

/** Whether the user of this page can switch between tenants. */
export const isMultiTenant = (): boolean => Symbol.for("thalweg.multiTenant") in globalThis;

export const setMultiTenant = (): void => void Reflect.set(globalThis, Symbol.for("thalweg.multiTenant"), true);
