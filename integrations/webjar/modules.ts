// Bundles all subpaths in one build, so that each module and its state exist once, and a page needs few files.
import { readdirSync, readFileSync } from "node:fs";
import { join, posix, relative } from "node:path";
import { build, type Plugin } from "esbuild";
import { isProgram, type Sources } from "./sources.ts";

const [BACKEND, COMMENTS, EDITOR, ELEMENTS, FORMS, INBOX, SUGGESTIONS] = [
    "backend",
    "comments",
    "editor",
    "elements",
    "forms",
    "inbox",
    "suggestions",
].map((name) => `${name}/index.js`);
/** What `thalweg-document` runs. It is no subpath of the package. */
const DOCUMENT = "document/element.js";

/** Lets Chromium compile all functions of a file while it arrives, instead of each at its first call. */
export const COMPILE_HINT = "//# allFunctionsCalledOnLoad\n";

/*
 * esbuild writes a chunk for each set of entry points that share a module, which would be dozens of small files for a page.
 * So an entry point that needs one module of a group imports all of them, and the group becomes one chunk. A module belongs
 * to the first group whose condition its users meet. No condition has a negation, so a group imports only groups above it.
 */
const GROUPS: readonly ((usedBy: (...entries: string[]) => boolean) => boolean)[] = [
    // Pages without a document need only this one.
    (usedBy) => usedBy(INBOX) || usedBy(BACKEND),
    (usedBy) =>
        usedBy(DOCUMENT) ||
        [EDITOR, COMMENTS, SUGGESTIONS].some((other) => usedBy(FORMS, other)) ||
        usedBy(EDITOR, COMMENTS) ||
        usedBy(EDITOR, ELEMENTS),
    (usedBy) => usedBy(EDITOR),
    (usedBy) => usedBy(FORMS, ELEMENTS),
    (usedBy) => usedBy(FORMS),
    (usedBy) => usedBy(COMMENTS, SUGGESTIONS) || usedBy(COMMENTS, ELEMENTS) || usedBy(SUGGESTIONS, ELEMENTS),
    (usedBy) => usedBy(COMMENTS),
    (usedBy) => usedBy(SUGGESTIONS),
    (usedBy) => usedBy(ELEMENTS),
];

export interface Bundle {
    /** The modules and their source maps. Each is one folder deep, and an entry point has its name in the package. */
    readonly files: Map<string, Uint8Array>;
    /** The files that each module imports statically. */
    readonly imports: Map<string, string[]>;
    /** The licences of the bundled packages. */
    readonly licences: string;
}

/** @param libraries the folder with the packages that the editor needs */
export async function bundle(sources: Sources, libraries: string): Promise<Bundle> {
    const entries = [...sources.subpaths.values(), DOCUMENT].filter((file) => !isProgram(file));
    // The editor has private copies of the modules that need a library, because other subpaths get theirs from the page.
    const plain = sources.closureOf(...entries.filter((entry) => !sources.needsLibrary(entry)));
    const isPrivate = (file: string) => !plain.has(file);
    const closures = new Map(
        entries.map((entry) => [
            entry,
            new Set(
                [...sources.closureOf(entry)].filter(
                    (file) => !isProgram(file) && (entry !== EDITOR || !isPrivate(file)),
                ),
            ),
        ]),
    );
    const groups = groupsOf(closures);

    const plugin: Plugin = {
        name: "thalweg",
        setup(bundler) {
            bundler.onResolve({ filter: /^/ }, ({ path, importer, kind, namespace }) => {
                if (kind === "entry-point") return { path: posix.normalize(path), namespace: "entry" };
                if (namespace === "file") return undefined;
                if (!path.startsWith(".")) return namespace === "editor" ? undefined : { path, external: true };
                const file = posix.join(importer, "..", path);
                if (isProgram(file)) return { path: `../${file}`, external: true };
                if (kind === "dynamic-import" && entries.includes(file)) return { path: file, namespace: "entry" };
                const inEditor = namespace === "editor" || (namespace === "entry" && importer === EDITOR);
                return { path: file, namespace: inEditor && isPrivate(file) ? "editor" : "thalweg" };
            });
            bundler.onLoad({ filter: /^/, namespace: "entry" }, ({ path }) => ({
                contents: [
                    `export * from "../${path}";`,
                    ...completed(sources, closures.get(path)!, groups).map((file) => `import "../${file}";`),
                ].join("\n"),
            }));
            for (const namespace of ["thalweg", "editor"]) {
                bundler.onLoad({ filter: /^/, namespace }, ({ path }) => ({
                    contents: sources.read(path),
                    resolveDir: libraries,
                }));
            }
        },
    };
    const { metafile, outputFiles } = await build({
        entryPoints: entries.map((entry) => ({ in: entry, out: entry.replace(/\.js$/, "") })),
        plugins: [plugin],
        absWorkingDir: libraries,
        outdir: ".",
        chunkNames: "chunks/[hash]",
        tsconfigRaw: {},
        preserveSymlinks: true,
        bundle: true,
        splitting: true,
        minify: true,
        format: "esm",
        target: "es2022",
        legalComments: "none",
        sourcemap: true,
        metafile: true,
        write: false,
    });

    const files = new Map(outputFiles.map(({ path, contents }) => [relative(libraries, path), contents]));
    prepend(files, EDITOR, `${COMPILE_HINT}// Contains Tiptap and ProseMirror; see ../../THIRD-PARTY.txt\n`);
    const imports = new Map(
        Object.entries(metafile.outputs)
            .filter(([file]) => file.endsWith(".js"))
            .map(([file, output]) => [
                file,
                output.imports
                    .filter(
                        ({ kind, path, external }) =>
                            kind === "import-statement" && (!external || path.startsWith(".")),
                    )
                    .map(({ path, external }) => (external ? posix.join(file, "..", path) : path)),
            ]),
    );
    return { files, imports, licences: licencesOf(libraries, Object.keys(metafile.outputs[EDITOR].inputs)) };
}

/** Returns the modules of each group. Those of a single entry point stay in its file, and only they may define elements. */
function groupsOf(closures: ReadonlyMap<string, ReadonlySet<string>>): string[][] {
    const groups = GROUPS.map((): string[] => []);
    for (const file of new Set([...closures.values()].flatMap((closure) => [...closure]))) {
        if ([...closures.values()].filter((closure) => closure.has(file)).length > 1) {
            groups[
                GROUPS.findIndex((accepts) =>
                    accepts((...entries) => entries.every((entry) => closures.get(entry)?.has(file))),
                )
            ]?.push(file);
        }
    }
    return groups;
}

/** Returns all modules of the groups that an entry point needs, also of those that only these groups need. */
function completed(sources: Sources, closure: ReadonlySet<string>, groups: readonly string[][]): string[] {
    return groups.reduceRight((added: string[], group) => {
        const needed = sources.closureOf(...closure, ...added);
        return group.some((file) => needed.has(file)) ? [...group, ...added] : added;
    }, []);
}

/** Puts whole lines before a module, and adjusts its source map. */
export function prepend(files: Map<string, Uint8Array>, file: string, lines: string): void {
    files.set(file, Buffer.concat([Buffer.from(lines), files.get(file)!]));
    const source = files.get(`${file}.map`);
    if (source) {
        const map = JSON.parse(Buffer.from(source).toString());
        files.set(
            `${file}.map`,
            Buffer.from(JSON.stringify({ ...map, mappings: lines.replace(/.*\n/g, ";") + map.mappings })),
        );
    }
}

function licencesOf(libraries: string, inputs: readonly string[]): string {
    const packages = new Set(
        inputs
            .filter((file) => !/^\w+:/.test(file))
            .flatMap((file) => /.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(join(libraries, file)) ?? []),
    );
    return [
        `${EDITOR} contains these packages.\n`,
        ...[...packages].sort().map((folder) => {
            const { name, version } = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
            const licence = readdirSync(folder).find((file) => /^licen[cs]e/i.test(file));
            if (!licence) {
                throw new Error(`${name} has no file with its licence`);
            }
            return `== ${name} ${version}\n\n${readFileSync(join(folder, licence), "utf8").trim()}\n`;
        }),
    ].join("\n");
}
