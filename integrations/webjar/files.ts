// Writes the files of the WebJar.
// arguments: the built npm package, the folder with the editor's libraries, the folder of the WebJar
import { createHash } from "node:crypto";
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { brotliCompress, brotliDecompressSync, gzip } from "node:zlib";
import { build, type BuildOptions } from "esbuild";
import { bundle, COMPILE_HINT, prepend } from "./modules.ts";
import { Sources } from "./sources.ts";

const CLIENTS = ["thalweg.js", "thalweg-app.js", "thalweg-full.js"];

const [source, libraries, output] = process.argv.slice(2);
const sources = new Sources(source);
const hashOf = (bytes: Uint8Array | string) => createHash("sha256").update(bytes).digest("hex");
/** Only debuggers load source maps. */
const isCode = (file: string) => /\.(js|wasm|css)$/.test(file);

/** Returns the Brotli files of the last build by the hashes of their contents. Compressing them takes most of the time. */
function lastCompressed(): Map<string, Uint8Array> {
    const found = new Map<string, Uint8Array>();
    for (const file of readdirSync(output, { recursive: true, encoding: "utf8" }).filter((name) =>
        name.endsWith(".br"),
    )) {
        const bytes = readFileSync(join(output, file));
        try {
            found.set(hashOf(brotliDecompressSync(bytes)), bytes);
        } catch {
            // That build was interrupted.
        }
    }
    return found;
}

const { files: modules, imports, licences } = await bundle(sources, libraries);
for (const file of sources.programs) {
    modules.set(file, sources.read(file));
    if (file.endsWith(".js")) imports.set(file, sources.importsOf(file));
}
CLIENTS.forEach((file) => prepend(modules, file, COMPILE_HINT));

// Snapshots with one version differ, so the folder is named after its content.
const folder = hashOf(
    [...modules.keys()]
        .filter(isCode)
        .sort()
        .map((file) => `${hashOf(modules.get(file)!)} ${file}\n`)
        .join(""),
).slice(0, 16);
const names = [...imports.keys()].sort();
const define = {
    THALWEG_FOLDER: JSON.stringify(folder),
    THALWEG_MODULES: JSON.stringify(
        names.map((file) => [file, ...new Set(imports.get(file)!.map((next) => names.indexOf(next)))]),
    ),
    THALWEG_SUBPATHS: JSON.stringify(Object.fromEntries(sources.subpaths)),
};

async function classicScript(entry: string, options: BuildOptions): Promise<Uint8Array> {
    const { outputFiles } = await build({
        ...options,
        entryPoints: [entry],
        define,
        tsconfigRaw: {},
        bundle: true,
        minify: true,
        format: "iife",
        write: false,
    });
    return outputFiles[0].contents;
}

const files = new Map<string, Uint8Array>([
    // A browser that is too old for the modules must still run this script, which tells its user so.
    [
        "document.js",
        await classicScript(join(source, "document/loader.js"), {
            target: "es2018",
            supported: { "dynamic-import": true },
        }),
    ],
    ["importmap.js", await classicScript("importmap.ts", { target: "es2022" })],
    ["elements.css", sources.read("elements/elements.css")],
    ["LICENSE", sources.read("LICENSE")],
    ["NOTICE", sources.read("NOTICE")],
    ["THIRD-PARTY.txt", Buffer.from(licences)],
    ...[...modules].map(([file, bytes]) => [`${folder}/${file}`, bytes] as const),
]);

const known = lastCompressed();
await Promise.all(
    [...files]
        .filter(([file]) => isCode(file))
        .map(async ([file, bytes]) => {
            files.set(`${file}.gz`, await promisify(gzip)(bytes, { level: 9 }));
            files.set(`${file}.br`, known.get(hashOf(bytes)) ?? (await promisify(brotliCompress)(bytes)));
        }),
);
rmSync(output, { recursive: true });
for (const [file, bytes] of files) {
    mkdirSync(dirname(join(output, file)), { recursive: true });
    writeFileSync(join(output, file), bytes);
}
