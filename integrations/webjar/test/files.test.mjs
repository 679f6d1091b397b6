// Compares the built WebJar with the npm package. WebJarIT runs this file.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { test } from "node:test";
import { brotliDecompressSync, gunzipSync } from "node:zlib";
import { buildSync } from "esbuild";
import limits from "../../../tools/size-limits.json" with { type: "json" };

const PACKAGE = resolve(import.meta.dirname, "../../../browser/target/module");
const WEBJAR = resolve(import.meta.dirname, "../target/classes/META-INF/resources/webjars/thalweg");
const filesOf = (folder) => readdirSync(folder, { recursive: true }).filter((file) => /\.|LICENSE|NOTICE/.test(file)).sort();
const MODULES = join(WEBJAR, readdirSync(WEBJAR).find((name) => /^[\da-f]{16}$/.test(name)));
const SUBPATHS = Object.entries(JSON.parse(readFileSync(join(PACKAGE, "package.json"), "utf8")).exports)
    .filter(([name]) => !/json|css|cloudflare|deno|document/.test(name)).map(([, { default: file }]) => file.slice(2));

/** Returns what a module exports, and the libraries that it needs, directly or not. */
function interfaceOf(folder, file) {
    const { metafile } = buildSync({
        entryPoints: [file], absWorkingDir: folder, bundle: true, packages: "external", format: "esm", metafile: true, write: false,
        external: readdirSync(folder).filter((name) => name.endsWith(".js")).map((name) => `../${name}`),
        ignoreAnnotations: true, tsconfigRaw: {}, logLevel: "error",
    });
    const [{ exports, imports }] = Object.values(metafile.outputs);
    const names = imports.filter(({ kind }) => kind === "import-statement").map(({ path }) => path);
    return { exports: exports.toSorted(), imports: [...new Set(names)].sort() };
}

test("each subpath exports the same as in the package, and needs no further library or client", () => {
    for (const file of SUBPATHS.filter((each) => each.includes("/"))) {
        const expected = interfaceOf(PACKAGE, file);
        assert.deepEqual(interfaceOf(MODULES, file), file === "editor/index.js" ? { ...expected, imports: [] } : expected, file);
    }
});

test("each module exists once, apart from the editor's own", () => {
    const sources = filesOf(MODULES).filter((file) => /\/.*\.map$/.test(file))
        .flatMap((file) => JSON.parse(readFileSync(join(MODULES, file), "utf8")).sources);
    assert.ok(sources.includes("thalweg:forms/form.js"));
    assert.deepEqual(sources.filter((source, index) => source.startsWith("thalweg:") && sources.indexOf(source) !== index), []);
    assert.deepEqual(sources.filter((source) => /node_modules|^\//.test(source)), [], "paths of the machine");
    // These have state that the editor shares with forms, comments and the other elements.
    for (const file of ["internal/colors.js", "internal/binding.js", "comments/shared.js", "elements/messages/index.js"]) {
        assert.deepEqual(sources.filter((source) => source.endsWith(`:${file}`)), [`thalweg:${file}`]);
    }
});

test("the files that the manual names exist, and all code is also compressed", () => {
    const files = filesOf(WEBJAR);
    for (const file of ["document.js", "importmap.js", "elements.css", "LICENSE", "NOTICE", "THIRD-PARTY.txt"]) assert.ok(files.includes(file), file);
    for (const file of files.filter((each) => /\.(js|css|wasm)$/.test(each))) {
        const read = (suffix) => readFileSync(join(WEBJAR, file + suffix));
        assert.ok(brotliDecompressSync(read(".br")).equals(read("")) && gunzipSync(read(".gz")).equals(read("")), file);
    }
});

/** Returns the number of files that modules need with their static imports, and their bytes with Brotli. */
function costOf(...entries) {
    const { inputs } = buildSync({ entryPoints: entries, absWorkingDir: MODULES, outdir: "unused", bundle: true, format: "esm",
        external: ["../thalweg-*"], metafile: true, write: false, logLevel: "error" }).metafile;
    const files = Object.keys(inputs);
    return { files: files.length, bytes: files.reduce((total, file) => total + readFileSync(join(MODULES, `${file}.br`)).length, 0) };
}

test("a page with the tag, and one with only the inbox, load little beside the client", () => {
    for (const [name, entries, files] of [
        ["tag with an editor", ["document/element.js", "editor/index.js"], 5], ["tag with a form", ["document/element.js", "forms/index.js"], 6],
        ["inbox", ["inbox/index.js"], 2],
    ]) {
        const cost = costOf(...entries);
        assert.ok(cost.files <= files && cost.bytes <= limits.brotli[name], `${name}: ${JSON.stringify(cost)}, the limit is ${limits.brotli[name]}`);
    }
});

test("the clients and the editor begin with the compile hint, and their source maps skip it", () => {
    for (const file of ["thalweg.js", "thalweg-app.js", "thalweg-full.js", "editor/index.js"]) {
        assert.ok(readFileSync(join(MODULES, file), "utf8").startsWith("//# allFunctionsCalledOnLoad\n"), file);
    }
    const mappingsIn = (folder) => JSON.parse(readFileSync(join(folder, "thalweg-app.js.map"), "utf8")).mappings;
    assert.equal(mappingsIn(MODULES), `;${mappingsIn(PACKAGE)}`);
});

test("another build has the same files, also after an interrupted one", (context) => {
    const folder = mkdtempSync(join(tmpdir(), "thalweg-webjar-"));
    context.after(() => rmSync(folder, { recursive: true }));
    cpSync(WEBJAR, folder, { recursive: true });
    writeFileSync(join(folder, "elements.css.br"), readFileSync(join(folder, "elements.css.br")).subarray(0, 100));
    writeFileSync(join(folder, "outdated.js"), "");
    execFileSync(resolve(import.meta.dirname, "../build"), [folder]);
    assert.deepEqual(filesOf(folder), filesOf(WEBJAR));
    assert.deepEqual(filesOf(folder).filter((file) => !readFileSync(join(folder, file)).equals(readFileSync(join(WEBJAR, file)))), []);
});
