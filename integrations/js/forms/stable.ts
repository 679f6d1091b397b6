// A form that is bound again forgets its pending edits, and with them the values to show if they are rejected.

/** Returns a function that gives the same object for options that differ only in their functions. It has the latest ones. */
export function stableOptions<O extends object>(): (options: O | null | undefined) => O | undefined {
    let kept: { latest: O; readonly view: O } | undefined;
    const isSame = (one: unknown, other: unknown) =>
        one === other || (typeof one === "function" && typeof other === "function");
    return (options) => {
        const previous = kept;
        if (!options) {
            kept = undefined;
        } else if (
            previous &&
            Object.keys({ ...previous.latest, ...options }).every((name) =>
                isSame(Reflect.get(previous.latest, name), Reflect.get(options, name)),
            )
        ) {
            previous.latest = options;
        } else {
            const next = {
                latest: options,
                view: new Proxy({} as O, { get: (_, name): unknown => Reflect.get(next.latest, name) }),
            };
            kept = next;
        }
        return kept?.view;
    };
}
