package dev.thalweg.released;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Programs in Java that were written and compiled for a release work with this build. */
@Tag("smoke")
@Tag("gate")
class JavaApiTest {
    private static final Path FILE = Path.of(System.getProperty("thalweg.root"), "e2e/released/api/java.txt");
    /** Everything but the demo page and these tests. */
    private static final String PACKAGES = "dev\\.thalweg\\.(?!(web|released)\\b).*|.*\\.web\\.(module|platform)";

    @Test
    void offersWhatWasReleased() throws IOException {
        List<Path> classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator)).map(Path::of)
                .filter(Files::exists).toList();
        JavaApi api = new JavaApi(classPath);
        assertThat(JavaApiChanges.breaking(JavaApiChanges.read(FILE), api))
                .as("what breaks programs written for a release (CONTRIBUTING.md, \"Compatibility\")").isEmpty();
        if (Boolean.getBoolean("thalweg.release")) {
            Map<String, Set<String>> types = new TreeMap<>();
            for (Path entry : classPath) {
                api.typesIn(entry, PACKAGES).forEach(name -> types.put(name, api.describe(name)));
            }
            JavaApiChanges.add(FILE, types);
        }
    }

    @Test
    void namesEveryChangeThatBreaksPrograms(@TempDir Path directory) throws IOException {
        JavaApi before = compiled(directory.resolve("before"), """
                package p;
                public final class All {
                    public static final class Removed {}
                    public static final class Members {
                        public static final int LIMIT = 1;
                        public void removed() {}
                        public int result() { return 0; }
                        public void parameter(int a) {}
                        public void thrower() {}
                        public void inherited() {}
                        public String toString() { return ""; }
                    }
                    public static class Extended {
                        protected void hook() {}
                        public void open() {}
                    }
                    public interface Implemented { void one(); }
                    public interface Inheriting extends Implemented {}
                    public interface Closing {}
                    public record Grown(int a) {}
                    public static class Turned {}
                    public sealed interface Shape permits Circle {}
                    public record Circle(int radius) implements Shape {}
                    public enum Color { RED }
                    public static final class Value implements Comparable<Value> {
                        public int compareTo(Value other) { return 0; }
                    }
                    public static final class Generic<T extends Number> {}
                }""");
        JavaApi after = compiled(directory.resolve("after"), """
                package p;
                public final class All {
                    static class Hidden { public void inherited() {} }
                    public static final class Members extends Hidden {
                        public static final int LIMIT = 2;
                        public long result() { return 0; }
                        public void parameter(long a) {}
                        public void thrower() throws java.io.IOException {}
                        public void added() throws java.io.IOException {}
                    }
                    public static class Extended {
                        void hook() {}
                        public final void open() {}
                    }
                    public interface Implemented { void one(); void two(); default void three() {} }
                    public interface Inheriting extends Implemented {}
                    public interface Closing extends AutoCloseable {}
                    public record Grown(int a, int b) { public Grown(int a) { this(a, 0); } }
                    public interface Turned {}
                    public sealed interface Shape permits Circle, Square {}
                    public record Circle(int radius) implements Shape {}
                    public record Square(int side) implements Shape {}
                    public enum Color { RED, GREEN }
                    public static final class Value {
                        public int compareTo(Value other) { return 0; }
                    }
                    public static final class Generic<T extends Integer> {}
                }""");
        Map<String, Set<String>> released = new TreeMap<>();
        before.typesIn(directory.resolve("before"), "p").forEach(name -> released.put(name, before.describe(name)));
        assertThat(JavaApiChanges.breaking(released, before)).isEmpty();
        assertThat(JavaApiChanges.breaking(released, after)).containsExactly(
                "new abstract method: p.All.Closing: abstract void close() throws Exception",
                "new case: p.All.Color: case GREEN",
                "removed or changed: p.All.Extended: open protected void hook()",
                "removed or changed: p.All.Extended: open void open() (now void open())",
                "removed or changed: p.All.Generic: class <T extends Number> (now class <T extends Integer>)",
                "removed or changed: p.All.Grown: record (int a) (now record (int a, int b))",
                "new abstract method: p.All.Implemented: abstract void two()",
                "removed or changed: p.All.Members: int result() (now long result())",
                "removed or changed: p.All.Members: void parameter(int) (now void parameter(long))",
                "removed or changed: p.All.Members: void removed()",
                "removed or changed: p.All.Members: void thrower() (now void thrower() throws java.io.IOException)",
                "removed: p.All.Removed",
                "new case: p.All.Shape: permits p.All.Square",
                "removed or changed: p.All.Turned: open class (now open interface; interface)",
                "removed or changed: p.All.Turned: new()",
                "removed or changed: p.All.Value: is Comparable<p.All.Value>");
    }

    @Test
    void leavesOutInternalPackages(@TempDir Path directory) throws IOException {
        JavaApi api = compiled(directory, """
                package p;
                public final class All extends p.internal.All {
                    private All() {}
                    public void offered() {}
                    public void wire(p.internal.All part) {}
                }""", """
                package p.internal;
                public class All { public void inherited() {} }""", """
                package p.internal.deeper;
                public class All {}""");
        assertThat(api.typesIn(directory, ".*")).containsExactly("p.All");
        assertThat(api.describe("p.All")).containsExactly("class", "void inherited()", "void offered()");
    }

    /** @param sources each declares a type named {@code All} */
    private static JavaApi compiled(Path directory, String... sources) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-d", directory.toString()));
        for (int i = 0; i < sources.length; i++) {
            Path folder = Files.createDirectories(directory.resolve("source" + i));
            arguments.add(Files.writeString(folder.resolve("All.java"), sources[i]).toString());
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(new String[0])))
                .isZero();
        return new JavaApi(List.of(directory));
    }
}
