/** Returns the value of a key in a map or a weak map, and adds it first if it is missing. */
export function getOrAdd<Key, Value>(
    map: { get(key: Key): Value | undefined; set(key: Key, value: Value): unknown },
    key: Key,
    create: () => NoInfer<Value>,
): Value {
    return map.get(key) ?? (map.set(key, create()), map.get(key)!);
}
