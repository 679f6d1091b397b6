// Makes seeded random calls of the functions on handles, valid and invalid ones, and returns their results and errors.
export function transcript(functions, seed) {
    let state = seed;
    const below = (count) => (state = (Math.imul(state, 1103515245) + 12345) >>> 0, (state >>> 8) % count);
    const oneOf = (...values) => values[below(values.length)];
    const lines = [];
    const call = (name, ...values) => {
        try {
            const result = functions[name](...values);
            lines.push(`${name} ${typeof result} ${name === "create_doc" ? "" : result}`);
            return result;
        } catch (error) {
            lines.push(`${name} ${error instanceof Error} ${error.name} ${error.code}: ${error.message}`);
            return "[]";
        }
    };
    const handles = ["ada", "bob", "çy 🛶"].map((peer) => call("create_doc", peer));
    const handle = () => below(30) === 0 ? oneOf(-1, 1.5, "1", undefined) : oneOf(...handles);
    const name = () => below(30) === 0 ? oneOf(7, null) : oneOf("a", "b", "", "ü\n\"🌊");
    const value = () => oneOf("null", "true", "-0", "0.1", "1e21", "5e-324", "9007199254740993", `${below(1e6) / 7}`,
        '"\\u0000é🌊"', '"\\ud800"', '{"z":[1,{}],"a":2}', "{", "1e999");
    const steps = [
        () => call("doc_insert", handle(), name(), name(), `[["x",${value()}],["${oneOf("x", "y", "z")}",${value()}]]`),
        () => call("doc_update", handle(), name(), name(), name(), value()),
        () => call("doc_delete", handle(), name(), name()),
        () => {
            const to = oneOf(...handles);
            const { versions } = JSON.parse(call("doc_sync_state", to));
            call("doc_merge_remote", to, call("doc_get_pending", handle(), oneOf("{}", "[", JSON.stringify(versions))));
        },
        () => call("ephemeral_set", handle(), name(), name(), value(), oneOf(below(9), 1.7e12 + 0.5, NaN, "1")),
        () => call("ephemeral_get", handle(), name(), name()),
        () => call("ephemeral_merge", handle(), `{"a":${call("ephemeral_get_all", handle(), "a")}}`),
    ];
    for (let i = 0; i < 1000; i++) {
        oneOf(...steps)();
    }
    for (const each of handles) {
        call("free_doc", each);
        call("doc_sync_state", each);
    }
    return lines;
}
