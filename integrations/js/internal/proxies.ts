/**
 * Keeps the instances of a class out of Vue's proxies, through which private members cannot be read, and out of the merges of
 * Pinia's `$patch`. The compiled classes have the same two members.
 */
export function keepRaw(type: { readonly prototype: object }): void {
    Object.defineProperties(type.prototype, { __v_skip: { value: true }, [Symbol.toStringTag]: { value: "Thalweg" } });
}
