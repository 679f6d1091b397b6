// Prints what in a module's declarations breaks programs that were written for released ones, a line for each member.
// usage: node declarations.mjs PROJECT
// PROJECT has typescript and the packages that are imported. Each line of the input is a JSON array of RELEASED.d.ts,
// CURRENT.d.ts, REQUESTS and BOTH_WAYS. For a file of messages, the pattern REQUESTS matches the names of those that programs
// send. If BOTH_WAYS is true, programs both build and read every type.
// Each answer ends with the line "N checks".
//
// The released text of each declaration is compiled beside the current module, whose types it refers to by name. So a class
// may have new members, but what programs receive must have all that it had, and what they provide must still be enough.
import { createRequire } from "node:module";
import { dirname, join, resolve } from "node:path";
import { createInterface } from "node:readline";
import { pathToFileURL } from "node:url";
import { hostFor, isInFolder, joined } from "./entry-point.mjs";

const [project] = process.argv.slice(2);
const ts = createRequire(pathToFileURL(`${resolve(project)}/`))("typescript");
const RECEIVED = 1;
const PROVIDED = -1;
/** The code of the error for using a name as a value that a module exports only as a type. */
const ONLY_A_TYPE = 1362;

function compare(released, current, requests, bothWays) {
    // Only the subpaths, which have folders of their own, need the types of browsers.
    const lib = ["lib.es2022.d.ts", ...(isInFolder(ts, released) ? ["lib.dom.d.ts", "lib.esnext.disposable.d.ts"] : [])];
    const options = { strict: true, noEmit: true, skipLibCheck: true, types: [], target: ts.ScriptTarget.ES2022, lib,
        module: ts.ModuleKind.Preserve };
    const { names: exportedNames, imports, text: declarations } = joined(ts, options, project, resolve(released));
    const source = ts.createSourceFile("released.d.ts", declarations, ts.ScriptTarget.ES2022, true);
    const constants = source.statements.filter(ts.isVariableStatement).flatMap((node) => node.declarationList.declarations);
    const declared = source.statements.filter((node) => !ts.isVariableStatement(node)).reduce(
        (all, node) => all.set(node.name.text, [...(all.get(node.name.text) ?? []), node]), new Map());
    const isExported = (node) => node.modifiers?.some(({ kind }) => kind === ts.SyntaxKind.ExportKeyword);
    const has = (node, kind) => node.modifiers?.some((modifier) => modifier.kind === kind) ?? false;

    /** Returns whether a member's name is a symbol of the module, which keeps programs from providing such an object. */
    const isBrand = ({ name }) => name && ts.isComputedPropertyName(name) && ts.isIdentifier(name.expression);
    /** Two copies of an unexported conditional type are never compatible. Released programs check what these infer. */
    const hasCondition = (node) => ts.isConditionalTypeNode(node) || node.forEachChild(hasCondition);
    const usesOwnCondition = (node) => ts.isTypeReferenceNode(node) && declared.get(node.typeName.getText())?.some(
        (each) => !isExported(each) && hasCondition(each)) || node.forEachChild(usesOwnCondition);

    /** By name of a type, whether programs receive or provide values of it, found from functions and classes on. */
    const uses = new Map([...declared.keys()].map((name) => [name, new Set()]));
    function use(node, direction) {
        if (ts.isTypeReferenceNode(node) || ts.isExpressionWithTypeArguments(node)) {
            const name = (node.typeName ?? node.expression).getText();
            // Programs only provide objects of a class that they received.
            const there = declared.get(name)?.some(ts.isClassDeclaration) ? RECEIVED : direction;
            if (uses.has(name) && !uses.get(name).has(there)) {
                uses.get(name).add(there);
                declared.get(name).forEach((declaration) => declaration.forEachChild((child) => use(child, there)));
            }
        }
        if (ts.isTypeOperatorNode(node) && node.operator === ts.SyntaxKind.KeyOfKeyword) {
            // Names: there may be more of them.
            direction = RECEIVED;
        }
        const turns = ts.isParameter(node) || ts.isTypeParameterDeclaration(node) && ts.isFunctionLike(node.parent);
        node.forEachChild((child) => use(child, turns ? -direction : direction));
    }
    for (const node of source.statements.filter((node) => ts.isClassDeclaration(node) || ts.isFunctionDeclaration(node))) {
        uses.get(node.name.text).add(RECEIVED);
        node.forEachChild((child) => use(child, RECEIVED));
    }
    if (requests) {
        const start = (name, direction) => {
            uses.get(name).add(direction);
            declared.get(name)[0].forEachChild((child) => use(child, direction));
        };
        const names = [...declared.keys()];
        names.filter((name) => new RegExp(`^(${requests})$`).test(name)).forEach((name) => start(name, PROVIDED));
        names.filter((name) => uses.get(name).size === 0).forEach((name) => start(name, RECEIVED));
    }
    // Tests and wrappers also build the values that the module returns, and read the options that it takes.
    const isRead = (name) => bothWays || !uses.get(name).has(PROVIDED) || uses.get(name).has(RECEIVED);
    const isBuilt = (name) => bothWays || uses.get(name).has(PROVIDED);

    const lines = [];
    const labels = [];
    function check(label, line) {
        lines.push(line.replace(/\s*\n\s*/g, " "));
        labels[lines.length - 1] = label;
    }
    const assign = (label, type, value, around = (line) => line) => check(label, around(`{ const _: ${type} = ${value}; }`));
    /** A method's parameters and result: unlike methods, call signatures are compared strictly. */
    const call = (node) => source.text.slice((node.questionToken ?? node.name).end, node.end).replace(/;?$/, ";")
        .replace(/\): this;$/, "): object;");
    const comment = (node) => node.getText().replace(/\/\*[^]*?\*\/|^\s*\/\/.*/gm, "");

    /** Calls a function as its released declaration allows: one that takes fewer arguments can be assigned, but not called so. */
    function calls(label, node, callee, outer) {
        const own = node.typeParameters ?? [];
        const generic = [...outer, ...own].map((parameter) => parameter.getText().replace(/ = [^=]*$/, "")).join(", ");
        const names = own.length ? `<${own.map((parameter) => parameter.name.text).join(", ")}>` : "";
        // A destructured parameter has no name.
        const passed = node.parameters.map(({ name, dotDotDotToken }, i) => (dotDotDotToken ? "..." : "") + (name.text ?? `_${i}`));
        const given = passed.join(", ");
        const parameters = node.parameters.map(({ name, end }, i) => passed[i] + source.text.slice(name.end, end)).join(", ");
        check(label, `function _${lines.length}${generic && `<${generic}>`}(${parameters}) { ${callee}${names}(${given}); }`);
    }

    /** Members by name: overloads belong together. */
    function members(name, all, owner, around, outer = []) {
        const groups = new Map();
        for (const member of all.filter((member) => member.name && !ts.isPrivateIdentifier(member.name) && !isBrand(member))) {
            const key = member.name.getText();
            groups.set(key, [...(groups.get(key) ?? []), member]);
        }
        for (const [key, group] of groups) {
            const label = `${name}.${key}`;
            if (ts.isMethodSignature(group[0]) || ts.isMethodDeclaration(group[0])) {
                const missing = group[0].questionToken ? " | undefined" : "";
                assign(label, `{ ${group.map(call).join(" ")} }${missing}`, `${owner}.${key}`, around);
                if (!missing) {
                    group.forEach((method) => calls(label, method, `${owner}.${key}`, outer));
                }
            } else if (usesOwnCondition(group[0])) {
                check(label, around(`{ ${owner}.${key}; }`));
            } else {
                const text = comment(group[0]).replace(/^static /, "");
                assign(label, `{ ${text} }`, owner, around);
                if (!/\breadonly\b/.test(text.split(":")[0]) && uses.get(name).has(PROVIDED)) {
                    check(label, around(`{ ${owner}.${key} = null! as { ${text} }["${key}"]; }`));
                }
            }
        }
    }

    for (const [name, nodes] of declared) {
        const [node] = nodes;
        const parameters = node.typeParameters?.map((parameter) => parameter.getText()).join(", ");
        const args = parameters ? `<${node.typeParameters.map((parameter) => parameter.name.text).join(", ")}>` : "";
        const around = (line) => (parameters ? `function _${lines.length}<${parameters}>() ${line}` : line);
        const value = `(null! as ${name}${args})`;
        // A module can add members to an interface or class of another.
        const own = nodes.flatMap((each) => [...each.members ?? []]);
        if (!isExported(node)) {
            nodes.forEach((each) => check(name, comment(each)));
        } else if (ts.isFunctionDeclaration(node)) {
            assign(name, `{ ${nodes.map(call).join(" ")} }`, name);
            nodes.forEach((overload) => calls(name, overload, name, []));
        } else if (ts.isTypeAliasDeclaration(node) && usesOwnCondition(node)) {
            check(name, around(`{ ${value}; }`));
        } else if (ts.isTypeAliasDeclaration(node)) {
            const text = comment(node.type);
            if (isRead(name)) {
                assign(name, text, value, around);
            }
            if (isBuilt(name)) {
                assign(name, `${name}${args}`, `null! as (${text})`, around);
            }
        } else {
            const bases = (node.heritageClauses ?? []).flatMap((clause) => clause.types.map((type) => type.getText()));
            const isClass = ts.isClassDeclaration(node);
            if (isClass || isRead(name)) {
                bases.forEach((base) => assign(`${name} extends ${base}`, base, value, around));
                members(name, own.filter((member) => !has(member, ts.SyntaxKind.StaticKeyword)), value, around,
                    node.typeParameters);
            }
            if (isClass) {
                members(name, node.members.filter((member) => has(member, ts.SyntaxKind.StaticKeyword)), name, (line) => line);
                const makers = node.members.filter((member) => ts.isConstructorDeclaration(member) && !member.modifiers);
                const signatures = makers.map((maker) => `new ${parameters ? `<${parameters}>` : ""}(${
                    maker.parameters.map((parameter) => parameter.getText()).join(", ")}): ${name}${args};`);
                assign(`new ${name}`, `{ readonly prototype: object; ${signatures.join(" ")} }`, name);
                makers.forEach((maker) => calls(`new ${name}`, maker, `new ${name}${args}`, node.typeParameters ?? []));
            } else if (isBuilt(name) && !own.some(isBrand)) {
                const body = `{ ${own.map(comment).join(" ").replaceAll("): this;", `): ${name}${args};`)} }`;
                assign(name, `${name}${args}`, `null! as (${[body, ...bases].join(" & ")})`, around);
            }
        }
    }

    for (const constant of constants) {
        const { name, type, initializer } = constant;
        if (isExported(constant.parent.parent)) {
            assign(name.text, (type ?? initializer).getText(), name.text);
        } else {
            check(name.text, comment(constant.parent.parent));
        }
    }
    imports.forEach((line) => check(line, line));

    const exported = [...new Set([...[...declared].filter(([, [node]]) => isExported(node)).map(([name]) => name),
        ...constants.filter(({ parent }) => isExported(parent.parent)).map(({ name }) => name.text)])];
    const outside = (name) => exportedNames.get(name) ?? name;
    const program = join(dirname(resolve(current)), "released-programs.ts");
    const module = `./${current.split(/[\\/]/).pop().replace(/\.d\.ts$/, ".js")}`;
    const text = [...exported.map((name) => `import { ${name === outside(name) ? "" : `${outside(name)} as ${name}, `}${outside(name)} } from "${module}";`), ...lines].join("\n");
    const host = hostFor(ts, options, project);
    const { fileExists, readFile, getSourceFile } = host;
    host.fileExists = (file) => file === program || fileExists(file);
    host.readFile = (file) => (file === program ? text : readFile(file));
    host.getSourceFile = (file, ...rest) => (file === program ? ts.createSourceFile(file, text, ts.ScriptTarget.ES2022, true)
        : getSourceFile(file, ...rest));
    const compiled = ts.createProgram([program], options, host);
    const found = new Set();
    // thalweg/app exports all types of thalweg/full, and lists those that are also values.
    const values = /^export type \*.*\nexport \{([^}]*)/m.exec(ts.sys.readFile(released))?.[1].match(/\w+/g);
    for (const { file, start, length, code, messageText } of ts.getPreEmitDiagnostics(compiled)) {
        if (code === ONLY_A_TYPE && values && !values.includes(text.slice(start, start + length))) {
            continue;
        }
        const line = file?.fileName === program ? file.getLineAndCharacterOfPosition(start).line : -1;
        const label = line < 0 ? file?.fileName : exported[line] ?? labels[line - exported.length];
        found.add(`${label}: ${ts.flattenDiagnosticMessageText(messageText, " ").replace(/\s+/g, " ")}`);
    }
    return [...found, `${lines.length} checks`];
}

for await (const line of createInterface({ input: process.stdin })) {
    console.log(compare(...JSON.parse(line)).join("\n"));
}
