package dev.thalweg.shrink;

import com.google.javascript.jscomp.CheckLevel;
import com.google.javascript.jscomp.CompilationLevel;
import com.google.javascript.jscomp.Compiler;
import com.google.javascript.jscomp.CompilerOptions;
import com.google.javascript.jscomp.CompilerOptions.LanguageMode;
import com.google.javascript.jscomp.CompilerOptions.Reach;
import com.google.javascript.jscomp.CustomPassExecutionTime;
import com.google.javascript.jscomp.DiagnosticGroups;
import com.google.javascript.jscomp.PropertyRenamingPolicy;
import com.google.javascript.jscomp.Result;
import com.google.javascript.jscomp.SourceFile;
import com.google.javascript.jscomp.SourceMap;
import com.google.javascript.jscomp.VariableRenamingPolicy;
import com.google.javascript.jscomp.WarningLevel;
import com.google.javascript.rhino.Node;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reduces the size of ES modules that TeaVM has compiled without minifying them. */
/*
 * TeaVM's own minifier only shortens names. This step first rewrites patterns specific to TeaVM's output (the classes
 * of this package with a method rewrite), and then runs the Closure Compiler, which shortens variables, folds
 * constants and inlines functions. Closure must not rename properties, because it cannot distinguish Java's from the
 * browser's.
 */
final class Shrink {
    private static final String EXPORTS = "export {";
    /* The names of Java's methods begin with a dollar sign. */
    private static final Pattern FOREIGN_CALL = Pattern.compile("\\.(?!call\\(|apply\\()([A-Za-z_]\\w*)\\(");
    /** The function that receives the exported values in the last statement. */
    static final String KEEP = "$$export";

    /** Sees the program before and after each pass. One that no longer finds its pattern silently changes nothing. */
    interface Observer {
        Observer NONE = (_, _, rewrite) -> rewrite.run();

        void around(Class<?> pass, Node program, Runnable rewrite);
    }

    /** The names that functions get. Profilers show them, because they read no source maps. */
    enum Names {
        SHORT, READABLE
    }

    private final Compiler compiler = new Compiler(System.err);
    private final boolean published;
    private final Names naming;
    private final Observer observer;

    private Shrink(boolean published, Names naming, Observer observer) {
        this.published = published;
        this.naming = naming;
        this.observer = observer;
    }

    /**
     * Rewrites a program in place, together with its source map if there is one.
     *
     * @param file an ES module as written by TeaVM, not minified
     * @param published whether it is an error if an optimization cannot be applied, and only exceptions need names
     */
    static void shrink(Path file, boolean published, Names naming) throws IOException {
        shrink(file, published, naming, Observer.NONE);
    }

    static void shrink(Path file, boolean published, Names naming, Observer observer) throws IOException {
        Path map = file.resolveSibling(file.getFileName() + ".map");
        Shrink shrink = new Shrink(published, naming, observer);
        String program = ImportHook.call(shrink.compile(file.toString(), Files.readString(file)));
        if (Files.exists(map)) {
            StringBuilder out = new StringBuilder();
            shrink.compiler.getSourceMap().appendTo(out, file.getFileName().toString());
            Files.writeString(map, SourceMaps.portable(out.toString(), file.resolveSibling(""), !published));
            program += "\n//# sourceMappingURL=" + map.getFileName() + "\n";
        }
        Files.writeString(file, program);
    }

    /**
     * Rewrites a program, with all optimizations.
     *
     * @param text an ES module as written by TeaVM
     * @return the same program with fewer characters
     */
    static String shrink(String text) {
        return new Shrink(true, Names.SHORT, Observer.NONE).compile("program.js", text);
    }

    private String compile(String name, String text) {
        int exports = text.lastIndexOf(EXPORTS);
        int end = text.indexOf('}', exports);
        if (exports < 0 || end < 0) {
            throw new IllegalArgumentException(name + " exports nothing");
        }
        List<String> inside = new ArrayList<>();
        List<String> variables = new ArrayList<>();
        List<String> outside = new ArrayList<>();
        for (String export : text.substring(exports + EXPORTS.length(), end).split(",", -1)) {
            String[] names = export.trim().split(" as ", -1);
            inside.add(names[0]);
            variables.add("export$" + variables.size());
            outside.add(variables.getLast() + " as " + names[names.length - 1]);
        }
        // Closure would rename exported values; it keeps the arguments of a call.
        String script = text.substring(0, exports) + resource("classes.js") + resource("runtime.js") + KEEP + "(["
                + String.join(",", inside)
                + "]);\n" + text.substring(end + 1).replaceFirst("^;", "");
        Result result = compiler.compile(
                List.of(SourceFile.fromCode("externs.js", resource("externs.js") + foreignMethods(text))),
                List.of(SourceFile.fromCode(name, script)), options());
        if (!result.success) {
            throw new IllegalArgumentException(name + " cannot be read: " + result.errors);
        }
        Node root = compiler.getRoot();
        run(Constants.class, () -> Constants.rewrite(root));
        run(StringArrays.class, () -> StringArrays.rewrite(root));
        run(Locals.class, () -> Locals.rewrite(root));
        run(Statements.class, () -> Statements.rewrite(root));
        // The first child has the externs.
        run(Inlining.class, () -> Inlining.rewrite(Trees.last(root)));
        if (naming == Names.READABLE) {
            // Closure has shortened the names nevertheless, so that the other passes do the same in both builds.
            GlobalNames.restore(Trees.last(root), result.variableMap.getNewNameToOriginalNameMap());
        } else {
            run(Nesting.class, () -> Nesting.rewrite(Trees.last(root)));
            run(GlobalNames.class, () -> GlobalNames.rewrite(Trees.last(root)));
        }
        run(Catches.class, () -> Catches.rewrite(Trees.last(root)));
        run(Enclosure.class, () -> Enclosure.rewrite(Trees.last(Trees.last(root)), variables));
        return compiler.toSource() + "export{" + String.join(",", outside) + "};";
    }

    /*
     * Closure decides by its name whether a method has side effects. Without a declaration, it removes the calls of a
     * JavaScript method if the program happens to have a harmless property of the same name.
     */
    private static String foreignMethods(String text) {
        return FOREIGN_CALL.matcher(text).results().map(call -> call.group(1)).distinct()
                .map(name -> "Object.prototype." + name + " = function() {};\n").collect(Collectors.joining());
    }

    private CompilerOptions options() {
        CompilerOptions options = new CompilerOptions();
        CompilationLevel.SIMPLE_OPTIMIZATIONS.setOptionsForCompilationLevel(options);
        WarningLevel.QUIET.setOptionsForWarningLevel(options);
        options.setWarningLevel(DiagnosticGroups.CHECK_VARIABLES, CheckLevel.OFF);
        options.setLanguageIn(LanguageMode.ECMASCRIPT_NEXT);
        options.setLanguageOut(LanguageMode.ECMASCRIPT_2021);
        options.setEmitUseStrict(false);
        // Otherwise = < > & are escaped, for scripts inside HTML.
        options.setTrustedStrings(true);
        options.setRenamingPolicy(VariableRenamingPolicy.ALL, PropertyRenamingPolicy.OFF);
        options.setRemoveUnusedVariables(Reach.ALL);
        options.setInlineVariables(Reach.ALL);
        options.setComputeFunctionSideEffects(true);
        options.setOptimizeCalls(true);
        // Node.js prints the complete source line when an error is thrown, but each line break costs two bytes with gzip.
        // A piece of StringArrays can follow, and must end before the column 10,000.
        options.setLineLengthThreshold(8_000);
        options.setSourceMapOutputPath("map");
        options.setSourceMapFormat(SourceMap.Format.V3);
        options.setResolveSourceMapAnnotations(true);
        options.setApplyInputSourceMaps(true);
        options.addCustomPass(CustomPassExecutionTime.BEFORE_CHECKS, (_, root) -> rewrite(root));
        return options;
    }

    private void rewrite(Node program) {
        run(RuntimeParts.class, () -> RuntimeParts.rewrite(program));
        run(Cases.class, () -> Cases.rewrite(program));
        run(StringSwitches.class, () -> StringSwitches.rewrite(program));
        run(TypeSwitches.class, () -> TypeSwitches.rewrite(program));
        run(Concatenations.class, () -> Concatenations.rewrite(program));
        run(Builders.class, () -> Builders.rewrite(program, published));
        run(Failures.class, () -> Failures.rewrite(program));
        run(Initializers.class, () -> Initializers.rewrite(program));
        run(Factories.class, () -> Factories.rewrite(program));
        ClassTable classes = ClassTable.of(program);
        if (published) {
            classes.forgetNames();
        }
        run(Instances.class, () -> Instances.rewrite(program, classes));
        run(Lambdas.class, () -> Lambdas.rewrite(program, classes));
        run(Twins.class, () -> Twins.merge(program, classes));
        Map<String, List<String>> methods = classes.methods();
        run(ClassRows.class, () -> ClassRows.rewrite(program, classes));
        run(Constructors.class, () -> Constructors.rewrite(classes));
        run(MemberNames.class, () -> MemberNames.rename(program, classes, methods));
        run(RecordMethods.class, () -> RecordMethods.rewrite(program, classes));
        run(Declarations.class, () -> Declarations.rewrite(program));
    }

    private void run(Class<?> pass, Runnable rewrite) {
        observer.around(pass, Trees.last(compiler.getRoot()), rewrite);
    }

    private static String resource(String name) {
        try (InputStream in = Shrink.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalStateException("the build lacks " + name);
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new IllegalStateException(name + " cannot be read", e);
        }
    }
}
