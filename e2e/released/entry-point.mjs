// Joins the declarations of a package's entry point into one file. Which other files they are in is not part of the API.
import { dirname, join, relative, resolve, sep } from "node:path";

/** The entry points whose types the others use, in the order in which a type is looked for. */
const SHARED = ["thalweg.d.ts", "thalweg-local.d.ts", "thalweg-full.d.ts", "comments/index.d.ts", "suggestions/index.d.ts"];

/** The parsed files of TypeScript's library and of other packages, which all compilations share. */
const installed = new Map();

/** Returns whether an entry point has a folder of its own below the one with `thalweg.d.ts`. */
export const isInFolder = (ts, entry) => ts.sys.fileExists(join(dirname(entry), "..", SHARED[0]));

/** Returns a compiler host that takes other packages from a project. */
export function hostFor(ts, options, project) {
    const host = ts.createCompilerHost(options);
    const { getSourceFile } = host;
    host.getSourceFile = (file, ...rest) => {
        const source = installed.get(file) ?? getSourceFile(file, ...rest);
        if (file.includes("/node_modules/")) {
            installed.set(file, source);
        }
        return source;
    };
    host.resolveModuleNameLiterals = (names, file) => names.map(({ text }) =>
        ts.resolveModuleName(text, text.startsWith(".") ? file : resolve(project, "index.ts"), options, host));
    return host;
}

/**
 * Returns the `text` of all that an entry point exports, with the unexported types that it needs; the exported `names` by
 * the declared ones; and the `imports` of the types of other entry points and packages.
 */
export function joined(ts, options, project, entry) {
    const text = ts.sys.readFile(entry);
    if (ts.preProcessFile(text).importedFiles.length === 0) {
        return { names: new Map(), imports: [], text: text.replace(/^export \{\};$|^declare global \{$[^]*?^\}$/gm, "") };
    }
    const root = isInFolder(ts, entry) ? dirname(dirname(entry)) : dirname(entry);
    const others = root === dirname(entry) ? []
        : [...SHARED.map((name) => join(root, name)), join(dirname(entry), "index.d.ts")]
            .filter((file) => file !== entry && ts.sys.fileExists(file));
    const program = ts.createProgram([entry, ...others], options, hostFor(ts, options, project));
    const checker = program.getTypeChecker();
    const target = (symbol) => (symbol.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(symbol) : symbol);
    const exportsOf = (file) => checker.getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(file)));
    const isOwn = (node) => resolve(node.getSourceFile().fileName).startsWith(root + sep);
    const specifierOf = (file) => `./${relative(dirname(entry), file).replace(/d\.ts$/, "js")}`;

    const imports = new Set();
    const statements = new Map();
    const exported = new Set(exportsOf(entry).map(target));
    const names = new Map(exportsOf(entry).map((symbol) => [target(symbol).name, symbol.name]));
    /** Returns a statement in which unexported constants have numbers, because several files declare the same name. */
    const constants = [];
    function numbered(statement) {
        let result = statement.getText();
        const visit = (node) => {
            node.getChildren().toReversed().forEach(visit);
            const symbol = ts.isIdentifier(node) && checker.getSymbolAtLocation(node);
            const declaration = symbol?.valueDeclaration;
            if (declaration && ts.isVariableDeclaration(declaration) && isOwn(declaration) && !exported.has(symbol)) {
                const end = node.end - statement.getStart();
                const number = constants.includes(symbol) ? constants.indexOf(symbol) + 1 : constants.push(symbol);
                result = `${result.slice(0, end)}_${number}${result.slice(end)}`;
            }
        };
        visit(statement);
        return result;
    }
    const add = (symbol) => symbol.declarations.filter(isOwn).forEach((declaration) => {
        const node = ts.isVariableDeclaration(declaration) ? declaration.parent.parent : declaration;
        if (!statements.has(node)) {
            statements.set(node, (exported.has(symbol) ? "export " : "") + numbered(node).replace(/^export /, ""));
            follow(node);
        }
    });
    function follow(node) {
        const name = node.typeName ?? node.exprName ?? (ts.isExpressionWithTypeArguments(node) ? node.expression : undefined);
        const first = name?.getFirstToken() ?? name;
        const found = first && checker.getSymbolAtLocation(first);
        const symbol = found && target(found);
        const other = symbol && !exported.has(symbol) && others.find((file) => exportsOf(file).some((each) => target(each) === symbol));
        const importing = found?.declarations?.map((each) => ts.findAncestor(each, ts.isImportDeclaration)).find(Boolean);
        if (other) {
            imports.add(`import { ${symbol.name} as ${found.name} } from "${specifierOf(other)}";`);
        } else if (symbol?.declarations?.some(ts.isSourceFile)) {
            const [file] = symbol.declarations;
            imports.add(`import * as ${found.name} from "${isOwn(file) ? specifierOf(file.fileName) : importing.moduleSpecifier.text}";`);
        } else if (importing && !importing.moduleSpecifier.text.startsWith(".")) {
            const [specifier] = found.declarations;
            const clause = ts.isImportSpecifier(specifier) ? `{ ${(specifier.propertyName ?? specifier.name).text} as ${found.name} }` : found.name;
            imports.add(`import ${clause} from ${importing.moduleSpecifier.getText()};`);
        } else if (importing && found.name !== symbol.name && symbol.flags & ts.SymbolFlags.TypeAlias) {
            // Its declared name may be that of another type.
            const [alias] = symbol.declarations;
            if (!statements.has(found)) {
                statements.set(found, `type ${found.name}${numbered(alias).slice(alias.name.end - alias.getStart())}`);
                follow(alias);
            }
        } else if (symbol?.declarations?.every(isOwn) && !(symbol.flags & ts.SymbolFlags.TypeParameter)
            && !names.has(symbol.name) && !ts.findAncestor(symbol.declarations[0], ts.isGlobalScopeAugmentation)) {
            add(symbol);
        }
        node.forEachChild(follow);
    }
    exported.forEach(add);
    // Two files can declare the same unexported type.
    return { names, imports: [...imports], text: [...new Set(statements.values())].join("\n") };
}
