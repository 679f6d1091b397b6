package dev.thalweg.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Each public member of the last release is unchanged, or an upgrade step names it. {@code ReleasedManualIT} checks the
 * types that have left {@code api.txt}.
 */
@Tag("smoke")
class ReleasedMembersTest {
    private static final Pattern UPGRADE_STEPS = Pattern.compile("(?s)\n### Upgrade steps\n.*");
    private static final Pattern RESTRICTION = Pattern.compile(ApiMembers.RESTRICTION, Pattern.LITERAL);
    private static final Pattern WORD = Pattern.compile("[\\w$]+");
    private static final String NO_STEPS = "# Release notes\n\n## 2.0\n\n### Upgrade steps\n\n";

    @TempDir
    Path folder;

    @Test
    void eachChangedMemberHasAnUpgradeStep() throws IOException {
        Path root = Path.of(System.getProperty("thalweg.root"));
        String last = Files.readString(root.resolve("e2e/released/last")).strip();
        Path record = root.resolve("e2e/released/members-" + last + ".txt");
        assertThat(record).as("the members of the last release; see e2e/released/README.md").isNotEmptyFile();

        List<String> unnamed = unnamed(Files.readAllLines(record), root,
                Files.readString(root.resolve("CHANGELOG.md")));
        assertThat(unnamed).withFailMessage("These members of the last release are gone or have changed. Restore each, "
                + "or write its `name` into the upgrade steps of the newest version in CHANGELOG.md, and say what "
                + "replaces it.%n%s", String.join("\n", unnamed)).isEmpty();
    }

    @Test
    void deletingADocumentedMethodNeedsAStepOfTheNewestVersion() throws IOException {
        List<String> record = ApiMembers.describe(build("class Boat { /** Rows. */ public void row(int strokes) {} }"),
                false);
        Path now = build("class Boat {}");
        String step = "| `Boat.row` | Call `sail` |\n";

        assertThat(unnamed(record, now, NO_STEPS)).containsExactly("`Boat.row` was: row(int): void");
        assertThat(unnamed(record, now, NO_STEPS + "| `Boat`, `Boat.rows` | Call `sail` |\n")).hasSize(1);
        assertThat(unnamed(record, now, NO_STEPS + "## 1.0\n\n### Upgrade steps\n\n" + step)).hasSize(1);
        assertThat(unnamed(record, now, NO_STEPS + step)).isEmpty();
        assertThat(unnamed(record, now, NO_STEPS + "#### Java\n\n| `Boat.row(int)` | Call `sail` |\n")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Boat.crew | class Boat { public Set<String> crew; }        | class Boat { public Set<Long> crew; }
            Boat.crew | class Boat { public int crew; }                | class Boat { public final int crew = 1; }
            Boat.row  | class Boat { public static void row() {} }     | class Boat { public void row() {} }
            Boat.row  | class Boat { public void row() {} }            | class Boat { protected void row() {} }
            Boat.row  | class Boat { public void row() {} }            | class Boat { /** Not API. */ public void row() {} }
            Boat.row  | interface Boat { void row(int... oars); }      | interface Boat { void row(int[] oars); }
            Boat.row  | interface Boat { void row(); }                 | interface Boat { void row() throws Exception; }
            Boat.row  | interface Boat { default void row() {} }       | interface Boat { void row(); }
            Boat.row  | interface Boat { <T> void row(T oar); }        | interface Boat { <T extends Number> void row(T oar); }
            Boat.row  | interface Boat extends Hull<Long> {} interface Hull<T> { T row(); } | interface Boat {}
            Boat.row  | interface Boat { void row(int a); /** Not API. */ void row(long b); } | interface Boat {}
            Boat.YAWL | enum Boat { SLOOP, YAWL }                      | enum Boat { SLOOP }
            Boat.oars | @interface Boat { int oars() default 2; }      | @interface Boat { int oars(); }
            new Boat  | class Boat {}                                  | class Boat { public Boat(int oars) {} }
            Boat      | record Boat(int oars) {}                       | record Boat(int oars, int masts) { public Boat(int oars) { this(oars, 0); } }
            Boat      | class Boat {}                                  | final class Boat {}
            Boat      | interface Boat extends Runnable {}             | interface Boat {}
            """)
    void aChangeNeedsAStep(String name, String before, String after) throws IOException {
        List<String> record = ApiMembers.describe(build(before), false);
        assertThat(unnamed(record, build(after), NO_STEPS)).singleElement().asString().startsWith("`" + name + "` was");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            interface Boat {}                                  | interface Boat extends Runnable { void row(); }
            interface Boat { Long row(); }                     | interface Boat extends Hull<Long> {} interface Hull<T> { T row(); }
            interface Boat extends Runnable { void run(); }    | interface Boat extends Runnable {}
            interface Boat<A> { <B> A row(B oar); }            | interface Boat<X> { <Y> X row(Y blade); }
            interface Boat { void row(); }                     | interface Boat { default void row() throws IllegalStateException {} }
            final class Boat { public final void row() {} }    | class Boat { public void row() {} }
            class Boat { protected void row() {} }             | class Boat {}
            class Boat { /** Not API. */ public int oars; }    | class Boat {}
            interface Boat { /** Not API. */ void row(int a); } | interface Boat {}
            """)
    void aChangeNeedsNoStep(String before, String after) throws IOException {
        List<String> record = ApiMembers.describe(build(before), false);
        assertThat(unnamed(record, build(after), NO_STEPS)).isEmpty();
    }

    /** Builds a checkout whose only type of the API is {@code Boat}. */
    private Path build(String source) throws IOException {
        Path root = Files.createTempDirectory(folder, "checkout");
        Files.createFile(root.resolve("pom.xml"));
        Files.writeString(root.resolve("api.txt"), "dev.thalweg.boats Boat\n");
        Path file = Files.createDirectories(root.resolve("src/main/java")).resolve("Boat.java");
        Files.writeString(file, "package dev.thalweg.boats; import java.util.Set; public " + source);
        String classes = root.resolve("target/classes").toString();
        assertThat(
                ToolProvider.getSystemJavaCompiler().run(null, null, null, "-parameters", "-cp", classes, "-d", classes,
                        file.toString()))
                .isZero();
        return root;
    }

    /** Returns the lines of the record that the checkout has broken, and that no step of the newest version names. */
    private static List<String> unnamed(List<String> record, Path root, String notes) throws IOException {
        Map<String, List<String>> present = byType(ApiMembers.describe(root, true));
        String steps = UPGRADE_STEPS.matcher(notes.split("\n## ", -1)[1]).results().map(MatchResult::group).findFirst()
                .orElse("");
        List<String> unnamed = new ArrayList<>();
        byType(record).forEach((type, lines) -> {
            for (String line : lines) {
                String name = name(type.substring(type.indexOf(' ') + 1), line);
                if (present.containsKey(type) && present.get(type).stream().noneMatch(now -> keeps(now, line))
                        && !steps.contains("`" + name + "`") && !steps.contains("`" + name + "(")) {
                    unnamed.add("`" + name + "` was: " + line);
                }
            }
        });
        return unnamed;
    }

    /* A line may lose restrictions. */
    private static boolean keeps(String now, String before) {
        return List.of(RESTRICTION.split(before)).containsAll(List.of(RESTRICTION.split(now)));
    }

    private static String name(String type, String line) {
        if (line.startsWith("is ") || line.startsWith("extends ")) {
            return type;
        }
        String member = WORD.matcher(line).results().findFirst().orElseThrow().group();
        return member.equals("new") ? "new " + type : type + "." + member;
    }

    private static Map<String, List<String>> byType(List<String> description) {
        var types = new LinkedHashMap<String, List<String>>();
        for (String line : description) {
            if (line.startsWith(" ")) {
                types.lastEntry().getValue().add(line.strip());
            } else {
                types.put(line, new ArrayList<>());
            }
        }
        return types;
    }
}
