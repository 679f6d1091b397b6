// Thalweg's documents, compiled to JavaScript or to WebAssembly.

import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";

/** Loads the program of dev.thalweg.programs.bench.Documents, or returns null for another library. */
export async function ours(name, directory) {
    const at = (file) => resolve(join(directory, file));
    if (name === "wasm") {
        const { load } = await import(pathToFileURL(at("reading.wasm-runtime.js")));
        return wrap((await load(at("documents.wasm"))).exports);
    }
    return name === "js" ? wrap(await import(pathToFileURL(at("documents.mjs")))) : null;
}

function wrap(program) {
    const work = {
        prepare: (task) => {
            program.prepare(task);
            return program;
        },
        hold: (copies) => program.hold(copies),
    };
    return {
        open: (json) => {
            program.open(json);
            return work;
        },
    };
}
