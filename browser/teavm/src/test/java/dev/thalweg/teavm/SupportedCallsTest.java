package dev.thalweg.teavm;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.teavm.internal.compiler.JvmOnly;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.teavm.model.MethodReference;

/**
 * One direct call of the JVM's code in the client would break every page that reaches it. So this compiles a program that calls
 * each public method and constructor of the client's API, except those that {@code JvmOnly} names.
 */
@Tag("slow")
@Tag("gate")
class SupportedCallsTest {
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root"));

    @TempDir
    Path folder;

    @Test
    void aPageCanCallAllOtherMethods() throws Exception {
        List<Class<?>> types = apiTypes();
        assertThat(types).contains(ThalwegClient.class, SharedDocument.class, TreeTypes.class, SharedMatrix.class,
                Backend.class);
        StringBuilder source = new StringBuilder("public class Calls {\nstatic Object any;\n");
        StringBuilder main = new StringBuilder("public static void main(String[] arguments) throws Throwable {\n");
        for (int i = 0; i < types.size(); i++) {
            Class<?> type = types.get(i);
            boolean creatable = !Modifier.isAbstract(type.getModifiers())
                    && (type.getEnclosingClass() == null || Modifier.isStatic(type.getModifiers()));
            source.append("static void calls" + i + "() throws Throwable {\n");
            Stream.<Executable>concat(Stream.of(type.getMethods()),
                    Stream.of(type.getConstructors()).filter(_ -> creatable))
                    .filter(each -> !each.isSynthetic()
                            && each.getDeclaringClass().getName().startsWith("dev.thalweg."))
                    .filter(each -> JvmOnly.needs(reference(each)) == null)
                    .forEach(each -> source.append(call(type, each)));
            source.append("}\n");
            main.append("calls" + i + "();\n");
        }
        assertThat(String.join("\n", errors(source.append(main).append("}}").toString()))).isEmpty();
        // TeaVM's minifier can turn the script of a native method into a syntax error.
        Path script = Files.move(folder.resolve("page.js"), folder.resolve("page.mjs"));
        assertThat(ProcessCommand.of("node", "--check", script.toString()).run()).isEmpty();
    }

    @Test
    void aCallThatOnlyTheJvmHasFailsTheBuildWithItsName() throws IOException {
        assertThat(errors("""
                import dev.thalweg.jvm.*;
                public class Calls {
                    public static void main(String[] arguments) {
                        ThalwegClient client = null;
                        if (arguments.length > 0) client = ThalwegClient.at(platform -> null, true);
                        TypeScriptSchema.of(null);
                    }
                }""")).satisfiesExactlyInAnyOrder(
                error -> assertThat(error).startsWith("ThalwegClient.at(Function, boolean) needs threads, so a page"
                        + " cannot call it. Move this call to the backend.").contains("at Calls.main"),
                error -> assertThat(error).startsWith("TypeScriptSchema.of(DocumentType) needs reflection and files"));
    }

    /* Those of core, jvm and this module. Watch runs the compiler. */
    private static List<Class<?>> apiTypes() throws IOException {
        List<Class<?>> types = new ArrayList<>();
        for (String line : Files.readAllLines(ROOT.resolve("api.txt"))) {
            String[] names = line.split(" ", -1);
            if (line.startsWith("dev.thalweg.")) {
                String name = names[0] + "." + names[1].replace('.', '$');
                if (Stream.of("base", "crdt", "protocol", "dds", "client", "replication", "localfirst")
                        .map(module -> ROOT.resolve("core").resolve(module)).anyMatch(module -> has(module, name))
                        || has(ROOT.resolve("jvm"), name) || has(ROOT.resolve("browser/teavm"), name)) {
                    types.add(Class.forName(SupportedCallsTest.class.getModule(), name));
                }
            }
        }
        return types.stream().filter(type -> Modifier.isPublic(type.getModifiers()) && type != Watch.class).toList();
    }

    private static boolean has(Path module, String className) {
        return Files.exists(module.resolve("target/classes/" + className.replace('.', '/') + ".class"));
    }

    private static MethodReference reference(Executable code) {
        return new MethodReference(code.getDeclaringClass(), code instanceof Method ? code.getName() : "<init>",
                Stream.concat(Stream.of(code.getParameterTypes()),
                        Stream.of(code instanceof Method method ? method.getReturnType() : void.class))
                        .toArray(Class<?>[]::new));
    }

    private static String call(Class<?> heir, Executable code) {
        // Only the declaring class takes the erased types of the parameters.
        Class<?> type = Modifier.isPublic(code.getDeclaringClass().getModifiers()) ? code.getDeclaringClass() : heir;
        String arguments = Stream.of(code.getParameterTypes()).map(SupportedCallsTest::any)
                .collect(Collectors.joining(", ", "(", ");\n"));
        return (!(code instanceof Method) ? "new " + type.getCanonicalName()
                : (Modifier.isStatic(code.getModifiers()) ? type.getCanonicalName() : any(type)) + "." + code.getName())
                + arguments;
    }

    private static String any(Class<?> type) {
        return "((" + type.getCanonicalName() + ") any)";
    }

    private List<String> errors(String source) throws IOException {
        var messages = new ByteArrayOutputStream();
        int status = ToolProvider.getSystemJavaCompiler().run(null, messages, messages, "-proc:none", "-nowarn", "-cp",
                String.join(File.pathSeparator, TestPages.CLASS_PATH),
                Files.writeString(folder.resolve("Calls.java"), source).toString());
        assertThat(status).as(messages.toString(UTF_8)).isZero();
        return TestPages.errors("Calls", folder);
    }
}
