// Each export of the npm package is named by the manual or a sample, of this release or the last one, or is a type that the declaration
// of such an export leads to.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join, resolve } from "node:path";
import { test } from "node:test";

const ROOT = resolve(import.meta.dirname, "../..");
const load = createRequire(join(ROOT, "integrations/js/"));
const { API, ModuleKind, SymbolFlags } = load("typescript/sync");
const ts = load("typescript/ast");
const MANUAL = ["README.md", ":(glob)docs/**/*.md", ":!docs/specifications", ":!docs/decisions", ":!docs/architecture.md"];
const SAMPLES = ["md", "html", "js", "jsx", "mjs", "ts", "tsx", "vue"].map((extension) => `:(glob)samples/**/*.${extension}`);
const CODE = /^ *```[^]*?^ *```|`[^`\n]+`|^ {4}.*/gm;

const read = (file) => readFileSync(join(ROOT, file), "utf8");
const grep = (commit, files) =>
    execFileSync("git", ["grep", "-h", "", ...commit, "--", ...files], { cwd: ROOT, encoding: "utf8", maxBuffer: Infinity });

/** Returns the words in the samples, and those in the code of the manual. Its prose has words such as "Store" by chance. */
function documentedNames() {
    const texts = [[], [read("e2e/released/last").trim()]].flatMap((commit) => [...grep(commit, MANUAL).match(CODE), grep(commit, SAMPLES)]);
    const names = texts.flatMap((text) => text.match(/\w+/g) ?? []);
    // docs/vue-and-angular.md names the functions for Angular by this rule.
    return new Set([...names, ...names.map((name) => name.replace(/^use(?=[A-Z])/, "inject"))]);
}

test("the package exports nothing that the manual does not need", (t) => {
    const entries = Object.entries(JSON.parse(read("package.json")).exports).filter(([, { types }]) => types);
    using compiler = new API();
    const program = compiler.createProgram(entries.map(([, { types }]) => join(ROOT, types)), { module: ModuleKind.Preserve, noLib: true, types: [] });
    const checker = program.getProject().checker;
    const original = (symbol) => (symbol.flags & SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol);
    const files = entries.map(([path, { types }]) => [join("thalweg", path), program.getSourceFile(join(ROOT, types))]);
    const exported = files.flatMap(([entry, file]) =>
        checker.getExportsOfModule(checker.getSymbolAtLocation(file)).map((symbol) => ({ entry, name: symbol.name, symbol: original(symbol) })));
    const names = documentedNames();

    const reached = new Set(exported.filter(({ name }) => names.has(name)).map(({ symbol }) => symbol));
    const follow = (node) => {
        const symbol = ts.isIdentifier(node) && checker.getSymbolAtLocation(node);
        if (symbol) {
            reached.add(original(symbol));
        }
        node.forEachChild(follow);
    };
    // Augmentations declare the tags of elements and the commands of Tiptap.
    files.forEach(([, file]) => file.statements.filter(ts.isModuleDeclaration).forEach(follow));
    reached.forEach(({ declarations }) => declarations.map((each) => each.resolve()).filter((each) => !ts.isSourceFile(each)).forEach(follow));

    t.diagnostic(`${new Set(exported.map(({ symbol }) => symbol)).size} exports, ${exported.length} with repetitions`);
    const isNeeded = ({ name, symbol }) => names.has(name) || reached.has(symbol) && symbol.flags & SymbolFlags.Type;
    assert.deepEqual(exported.filter((each) => !isNeeded(each)).map(({ entry, name }) => `${entry}: ${name}`), []);
});
