// Adds the import map for the subpaths of the package thalweg. Pages load it as a classic script, before the first module.

/** A file, and the indexes of those that it imports statically. */
type Module = readonly [file: string, ...imports: number[]];

// The build defines these.
declare const THALWEG_FOLDER: string;
declare const THALWEG_MODULES: readonly Module[];
declare const THALWEG_SUBPATHS: Readonly<Record<string, string>>;

const script = document.currentScript as HTMLScriptElement | null;
if (!script) throw new Error('Load importmap.js with a script element that does not have type="module".');
const { src, nonce, dataset } = script;
const urlOf = (file: string) => new URL(`${THALWEG_FOLDER}/${file}`, src).href;
const own = Object.entries(THALWEG_SUBPATHS).map(([name, file]) => [name, urlOf(file)]);
const imports: Record<string, string> = { ...Object.fromEntries(own), ...JSON.parse(dataset.imports ?? "{}") };
script.after(
    Object.assign(document.createElement("script"), {
        type: "importmap",
        nonce,
        textContent: JSON.stringify({ imports }),
    }),
);

// Without these links, a browser needs a round trip for each level of imports.
const linked = new Set<Module>();

function link(module: Module | undefined): void {
    if (!module || linked.has(module)) return;
    linked.add(module);
    const [file, ...indexes] = module;
    document.head.append(
        Object.assign(document.createElement("link"), { rel: "modulepreload", nonce, href: urlOf(file) }),
    );
    indexes.forEach((index) => link(THALWEG_MODULES[index]));
}

const preload = (name: string) => link(THALWEG_MODULES.find(([file]) => urlOf(file) === imports[name]));
dataset.preload?.split(/\s+/).forEach(preload);
document.addEventListener(
    "readystatechange",
    () => {
        for (const { text } of document.querySelectorAll<HTMLScriptElement>("script[type=module]")) {
            for (const [, name] of text.matchAll(/\b(?:from|import)\s*["'](thalweg[^"']*)/g)) preload(name);
        }
    },
    { once: true },
);

export type {};
