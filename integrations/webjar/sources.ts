// Reads the built npm package. Its files are named by their paths in it.
import { readdirSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";

const IMPORT = /^(?:(?:import|export) [^;"]* from|import) "([^"]+)"/gm;

/** Whether a file is a program of TeaVM, or belongs to one. These are at the top of the package, and are not bundled. */
export const isProgram = (file: string) => !file.includes("/");

export class Sources {
    readonly folder: string;
    /** The file of each name that pages can import. Browsers do not need the servers for Cloudflare and Deno, and document.js defines the tag. */
    readonly subpaths: ReadonlyMap<string, string>;
    /** With their source maps and WebAssembly. */
    readonly programs: readonly string[];
    readonly #imports = new Map<string, string[]>();

    constructor(folder: string) {
        this.folder = folder;
        const subpaths = Object.entries<{ default: string }>(JSON.parse(this.read("package.json").toString()).exports);
        this.subpaths = new Map(
            subpaths
                .filter(([name]) => !/json|css|cloudflare|deno|document/.test(name))
                .map(([name, { default: file }]) => [`thalweg${name.slice(1)}`, posix.normalize(file)]),
        );
        this.programs = readdirSync(folder).filter(
            (file) => /\.(js|js\.map|wasm)$/.test(file) && !file.startsWith("hub."),
        );
    }

    read(file: string): Buffer {
        return readFileSync(join(this.folder, file));
    }

    /** Returns the files of the package that a module imports statically. */
    importsOf(file: string): string[] {
        return this.#specifiersOf(file)
            .filter((name) => name.startsWith("."))
            .map((name) => posix.join(file, "..", name));
    }

    /** Returns the modules, and all files of the package that they import statically. */
    closureOf(...files: string[]): Set<string> {
        const found = new Set(files);
        found.forEach((file) => this.importsOf(file).forEach((next) => found.add(next)));
        return found;
    }

    /** Whether a module or one of its imports needs another package. */
    needsLibrary(file: string): boolean {
        return [...this.closureOf(file)].some((each) => this.#specifiersOf(each).some((name) => !name.startsWith(".")));
    }

    #specifiersOf(file: string): string[] {
        const names =
            this.#imports.get(file) ?? [...this.read(file).toString().matchAll(IMPORT)].map(([, name]) => name);
        this.#imports.set(file, names);
        return names;
    }
}
