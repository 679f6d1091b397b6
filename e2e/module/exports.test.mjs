// The exports of the npm package are those in api.txt.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join, posix, resolve } from "node:path";
import { test } from "node:test";

const ROOT = resolve(import.meta.dirname, "../..");
const { API, ModuleKind } = createRequire(join(ROOT, "integrations/js/"))("typescript/sync");

const read = (file) => readFileSync(join(ROOT, file), "utf8");

/** Returns a line for each value and type that the declarations of an entry point export. */
function declaredExports() {
    const entries = Object.entries(JSON.parse(read("package.json")).exports).filter(([, { types }]) => types);
    using compiler = new API();
    const program = compiler.createProgram(entries.map(([, { types }]) => join(ROOT, types)), { module: ModuleKind.Preserve, noLib: true, types: [] });
    const checker = program.getProject().checker;
    return entries.flatMap(([path, { types }]) => checker.getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(join(ROOT, types))))
        .map(({ name }) => `${posix.join("thalweg", path)} ${name}`));
}

const exported = new Set(declaredExports());
// PublicTypesTest compares the other lines.
const listed = new Set(read("api.txt").match(/^thalweg.*/gm));

const assertNone = (lines, advice) => assert.ok(lines.size === 0, [advice, ...[...lines].toSorted()].join("\n"));

test("each export is listed", () => assertNone(exported.difference(listed),
    "api.txt lacks these exports. If applications need one, add its line. Otherwise do not export it from the entry point."));

test("each listed name is exported", () => assertNone(listed.difference(exported),
    "These names of api.txt are not exported. Restore each, or delete its line. If the last release has it, also add an upgrade step to CHANGELOG.md."));
