// Bundles thalweg/editor with its own Tiptap, and writes the licences of the bundled packages.
// arguments: the built npm package, the folder with the libraries, the folder of the WebJar's modules, the file for the licences
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import { build, type Plugin } from "esbuild";

const [source, libraries, output, licences] = process.argv.slice(2);
const ENTRY = join(source, "editor/index.js");
const IMPORT = /^(?:(?:import|export) [^;"]* from|import) "([^"]+)"/gm;

/** Returns a module with all that it imports statically: the paths of ours, and the names of libraries. */
function closureOf(file: string, found = new Set<string>()): Set<string> {
    if (!found.has(file) && found.add(file) && file.startsWith(source)) {
        for (const [, name] of readFileSync(file, "utf8").matchAll(IMPORT)) {
            closureOf(name.startsWith(".") ? join(file, "..", name) : name, found);
        }
    }
    return found;
}

// What a page can also reach through a subpath without libraries stays outside, so that its state exists once.
const subpaths = Object.values<{ default?: string }>(JSON.parse(readFileSync(join(source, "package.json"), "utf8")).exports);
const shared = new Set(subpaths.flatMap(({ default: file }) => {
    const closure = file?.endsWith(".js") ? [...closureOf(join(source, file))] : [];
    return closure.every((each) => each.startsWith(source)) ? closure : [];
}));
const outside: Plugin = {
    name: "outside",
    setup: (bundler) => bundler.onResolve({ filter: /^\./ }, ({ path, importer }) => {
        const file = join(importer, "..", path);
        return shared.has(file) ? { path: relative(join(ENTRY, ".."), file), external: true } : undefined;
    }),
};
const { metafile, outputFiles } = await build({
    entryPoints: [ENTRY], absWorkingDir: source, nodePaths: [libraries], plugins: [outside], tsconfigRaw: {},
    bundle: true, minify: true, format: "esm", target: "es2022", legalComments: "none", metafile: true, write: false,
});
const [{ imports, inputs }] = Object.values(metafile.outputs);

// The import map finds the modules to preload in these lines.
const preloads = [...new Set(imports.map(({ path }) => `import "${path}";\n`))].join("");
rmSync(join(output, "editor"), { recursive: true, force: true });
mkdirSync(join(output, "editor"));
writeFileSync(join(output, "editor/index.js"),
    `// Contains Tiptap and ProseMirror; see ../../THIRD-PARTY.txt\n${preloads}${outputFiles[0].text}`);

const packages = new Set(Object.keys(inputs).flatMap((file) => /.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(join(source, file)) ?? []));
writeFileSync(licences, ["editor/index.js contains these packages.\n", ...[...packages].sort().map((folder) => {
    const { name, version } = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
    const licence = readdirSync(folder).find((file) => /^licen[cs]e/i.test(file));
    if (!licence) {
        throw new Error(`${name} has no file with its licence`);
    }
    return `== ${name} ${version}\n\n${readFileSync(join(folder, licence), "utf8").trim()}\n`;
})].join("\n"));
