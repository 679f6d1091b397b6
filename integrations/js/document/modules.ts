// Imports the modules of the WebJar by their URLs, because an import map is an inline script and would need a nonce.

/** A file, and the indexes of the modules that it imports statically. */
type Module = readonly [file: string, ...imports: number[]];

// The build of the WebJar replaces these.
declare const THALWEG_FOLDER: string;
declare const THALWEG_MODULES: readonly Module[];

/** The files that the build of the WebJar must have as entry points. */
export interface Modules {
    "comments/index.js": typeof import("../comments/index.js");
    "document/element.js": typeof import("./element.js");
    "editor/index.js": unknown;
    "elements/index.js": unknown;
    "forms/index.js": typeof import("../forms/index.js");
    "inbox/index.js": unknown;
    "suggestions/index.js": typeof import("../suggestions/index.js");
    "thalweg-app.js": Client;
    "thalweg-full.js": Client;
}

export type Client = Pick<typeof import("../thalweg.js"), "ThalwegClient">;

export type Load = <File extends keyof Modules>(file: File) => Promise<Modules[File]>;

/** Returns what imports the modules beside a script. */
export function loaderOf({ src, nonce }: HTMLScriptElement): Load {
    const modules = THALWEG_MODULES;
    const urlOf = (file: string) => new URL(`${THALWEG_FOLDER}/${file}`, src).href;
    const linked = new Set<Module>();
    // Without these links, a browser needs a round trip for each level of imports.
    const preload = (module: Module | undefined): void => {
        if (module && !linked.has(module)) {
            const [file, ...imports] = module;
            linked.add(module);
            document.head.append(
                Object.assign(document.createElement("link"), { rel: "modulepreload", nonce, href: urlOf(file) }),
            );
            imports.forEach((index) => preload(modules[index]));
        }
    };
    return (file) => {
        preload(modules.find(([each]) => each === file));
        return import(urlOf(file));
    };
}
