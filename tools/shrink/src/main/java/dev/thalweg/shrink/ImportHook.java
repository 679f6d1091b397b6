package dev.thalweg.shrink;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Replaces the export {@code onImport} of a module by a call of it. TeaVM runs no code of a program when it is
 * imported. Also defines {@code dynamicImport} as the operator {@code import}, which TeaVM cannot parse. Only the end
 * of the module changes, so its source map stays valid.
 */
final class ImportHook {
    private static final Pattern EXPORT = Pattern
            .compile("(export\\s*\\{[^}]*?)(?<![\\w$])([\\w$]+)\\s+as\\s+onImport\\b\\s*,?");

    private ImportHook() {}

    /** Returns TeaVM's runtime for WebAssembly with its dynamic imports hidden from bundlers. */
    static String hideImports(String runtime) {
        return call(runtime.replaceAll("(?<![\\w$.])import\\(", "dynamicImport("));
    }

    /** Returns the changed module, or the same if it has neither. */
    static String call(String compiled) {
        // Bundlers for browsers must not include the module. Vite and webpack obey the comments, but esbuild follows
        // every name that is a literal.
        String module = !compiled.contains("dynamicImport(") ? compiled
                : compiled
                        + "\nfunction dynamicImport(name){return import(/* @vite-ignore */ /* webpackIgnore: true */ name)}";
        Matcher export = EXPORT.matcher(module);
        return export.find()
                ? module.substring(0, export.end(1)) + module.substring(export.end()) + "\n" + export.group(2) + "();\n"
                : module;
    }
}
