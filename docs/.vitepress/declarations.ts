// Lists what each entry point in the `exports` of package.json declares, if it is compiled from integrations/js.

import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path/posix";
import { fileURLToPath } from "node:url";
import type * as Compiler from "../../integrations/js/node_modules/typescript/dist/api/sync/api.js";
import type * as Syntax from "../../integrations/js/node_modules/typescript/dist/ast/index.js";

const ROOT = fileURLToPath(new URL("../..", import.meta.url));
/** Where `exports` expects the built package. */
const PACKAGE = "browser/target/module";
/** The declarations of the clients, which are written by hand and have their own pages. */
const CLIENTS = join(ROOT, "browser/module");
const COMPILED = join(ROOT, "web/target/declarations");
const MARKER = "<!-- declarations -->";

interface EntryPoint {
    /** What a program imports, such as `thalweg/forms`. */
    readonly name: string;
    readonly file: string;
}

let sections: string | undefined;

/** Returns the Markdown of a page with the declarations in place of the marker. The first such page compiles them. */
export const withDeclarations = (page: string): string => page.replace(MARKER, () => (sections ??= allSections()));

function entryPoints(): EntryPoint[] {
    const { exports }: { exports: Record<string, { types?: string }> } = JSON.parse(
        readFileSync(join(ROOT, "package.json"), "utf8"),
    );
    return Object.entries(exports)
        .flatMap(([path, { types }]) =>
            types ? [{ name: join("thalweg", path), file: join(types).replace(PACKAGE, COMPILED) }] : [],
        )
        .filter(({ file }) => dirname(file) !== COMPILED)
        .sort((a, b) => (a.name < b.name ? -1 : 1));
}

function allSections(): string {
    execFileSync(join(ROOT, "integrations/js/build"), [COMPILED], { stdio: "inherit" });
    const load = createRequire(join(ROOT, "integrations/js/package.json"));
    const { API, ModuleKind, SymbolFlags }: typeof Compiler = load("typescript/sync");
    const ts: typeof Syntax = load("typescript/ast");
    using compiler = new API();
    const entries = entryPoints();
    // The compiler finds no other packages from this folder. Their types appear by name only.
    const program = compiler.createProgram(
        entries.map(({ file }) => file),
        {
            module: ModuleKind.Preserve,
            noLib: true,
            types: [],
            rootDirs: [COMPILED, CLIENTS],
        },
    );
    const checker = program.getProject().checker;
    const original = (symbol: Compiler.Symbol) =>
        symbol.flags & SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol;
    const fileOf = (symbol: Compiler.Symbol) => symbol.declarations[0]?.resolve()?.getSourceFile().fileName ?? "";
    const isOfClient = (symbol: Compiler.Symbol) => fileOf(symbol).startsWith(join(CLIENTS, "thalweg"));

    const modules = entries.map((entry) => {
        const source = program.getSourceFile(entry.file);
        const module = source && checker.getSymbolAtLocation(source);
        if (!source || !module) {
            throw new Error(`integrations/js has no declarations for ${entry.name}.`);
        }
        return {
            ...entry,
            source,
            exported: new Map(checker.getExportsOfModule(module).map((each) => [original(each), each.name])),
        };
    });

    /** Returns the entry point that shows a symbol: of those that export it, the nearest one to its declaration. */
    function homeOf(symbol: Compiler.Symbol) {
        const exporting = modules.filter(({ exported }) => exported.has(symbol));
        return (
            exporting.find(({ file }) => file === fileOf(symbol)) ??
            exporting.find(({ file }) => dirname(file) === dirname(fileOf(symbol))) ??
            exporting[0]
        );
    }

    return modules
        .map((module) => {
            const notes: string[] = [];
            const borrowed = new Map<string, string[]>();
            const statements = new Map<Syntax.Node, string>();

            function add(symbol: Compiler.Symbol): void {
                for (const declaration of symbol.declarations.flatMap((handle) => handle.resolve() ?? [])) {
                    const node = ts.isVariableDeclaration(declaration) ? declaration.parent.parent : declaration;
                    if (node.parent && ts.isSourceFile(node.parent) && !statements.has(node)) {
                        statements.set(node, textOf(node, module.exported.has(symbol)));
                    }
                }
            }

            /** Adds the types that a declaration names, unless they are exported and therefore shown anyway. */
            function addTypes(node: Syntax.Node): void {
                const found = ts.isIdentifier(node) ? checker.getSymbolAtLocation(node) : undefined;
                const symbol = found && original(found);
                if (symbol && !isOfClient(symbol) && !homeOf(symbol) && !fileOf(symbol).includes("/node_modules/")) {
                    add(symbol);
                }
                node.forEachChild(addTypes);
            }

            for (const [symbol, name] of module.exported) {
                const home = isOfClient(symbol) ? "the clients" : (homeOf(symbol) ?? module).name;
                if (home !== module.name) {
                    borrowed.set(home, [...(borrowed.get(home) ?? []), name]);
                } else {
                    if (name !== symbol.name) {
                        notes.push(`// Exports ${symbol.name} as ${name}.`);
                    }
                    add(symbol);
                }
            }
            borrowed.forEach((names, home) => notes.push(`// Also exports from ${home}: ${names.join(", ")}.`));
            // Augmentations declare custom elements and the commands of Tiptap.
            module.source.statements
                .filter(ts.isModuleDeclaration)
                .forEach((node) => statements.set(node, textOf(node, false)));
            // The iteration also reaches the statements that it adds.
            statements.forEach((_, node) => addTypes(node));
            const code =
                [notes.join("\n"), ...new Set(statements.values())].filter(Boolean).join("\n\n") ||
                "// Exports nothing.";
            return `## \`${module.name}\`\n\n\`\`\`\`ts\n${code}\n\`\`\`\`\n`;
        })
        .join("\n");
}

/** Returns a statement with its comment, and without its private members. */
function textOf(node: Syntax.Node, exported: boolean): string {
    const comment = node.getFullText().slice(0, node.getLeadingTriviaWidth()).trimStart();
    const code = node
        .getText()
        .replace(/^(export )?(declare (?!global|module))?/, exported ? "export " : "")
        .replace(/^(?: *\/\*\*(?:(?!\*\/)[^])*\*\/\n)? *(?:#private|private (?!constructor)).*\n/gm, "");
    return comment + code;
}
