package dev.thalweg.e2e.manual;

import static dev.thalweg.e2e.support.Repository.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.e2e.support.Repository;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.TypeScriptSchema;
import dev.thalweg.schema.DocumentType;
import java.io.IOException;
import java.lang.reflect.Field;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The folder to copy is the tutorial's application at its first shared edit, which {@code test-tutorial} builds. */
class FirstFormTest {
    private static final Path SAMPLE = ROOT.resolve("samples/first-form");
    /** As in {@code tools/scripts/test-tutorial}, a block is a file if the text before it ends with the file's name. */
    private static final Pattern FILE = Pattern.compile("(?ms)`(\\S+)`:\n\n```[^\n]*\n(.*?)^```");
    private static final Pattern PACKAGE = Pattern.compile("(?<= )(\\S+@\\d+)(?=\\s)");
    private static final Set<String> NOT_ON_THE_PAGES = Set.of("README.md", ".gitignore", ".npmrc", "package.json",
            "package-lock.json", "page/schema.ts");
    private static final Pattern BUILT = Pattern.compile("(data|src/main/resources/static)/.*");

    @Test
    void hasTheFilesOfThePagesAndNoOthers() throws IOException {
        Map<String, String> files = FILE.matcher(pages()).results()
                .collect(Collectors.toMap(file -> file.group(1), file -> file.group(2)));
        List<String> present = Repository.filesEndingWith("").stream().filter(file -> file.startsWith(SAMPLE))
                .map(file -> SAMPLE.relativize(file).toString())
                .filter(name -> !NOT_ON_THE_PAGES.contains(name) && !BUILT.matcher(name).matches()).toList();

        assertThat(present).isNotEmpty().containsExactlyInAnyOrderElementsOf(files.keySet());
        files.forEach((name, text) -> assertThat(SAMPLE.resolve(name)).hasContent(text));
    }

    @Test
    void hasThePackagesThatThePagesInstall() throws Exception {
        JsonObject project = (JsonObject) JsonValue.parse(Files.readString(SAMPLE.resolve("package.json")));
        List<String> present = new ArrayList<>();
        for (JsonObject packages : List.of(project.object("dependencies"), project.object("devDependencies"))) {
            for (int i = 0; i < packages.size(); i++) {
                String name = packages.name(i);
                if (!name.equals("thalweg")) {
                    present.add(name + "@" + packages.string(name).replaceFirst("\\..*", ""));
                }
            }
        }

        assertThat(present).containsExactlyInAnyOrderElementsOf(
                PACKAGE.matcher(pages()).results().map(MatchResult::group).toList());
    }

    @Test
    void hasTheSchemaThatItsBuildGenerates(@TempDir Path classes) throws Exception {
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", "-cp",
                System.getProperty("java.class.path"), "-d", classes.toString(),
                SAMPLE.resolve("src/main/java/com/example/Offer.java").toString())).isZero();
        try (var loader = new URLClassLoader(new URL[] {classes.toUri().toURL()}, getClass().getClassLoader())) {
            Field type = loader.loadClass("com.example.Offer").getDeclaredField("TYPE");
            type.setAccessible(true);

            TypeScriptSchema.of((DocumentType<?>) type.get(null)).withFormats().importing("thalweg/app")
                    .check(SAMPLE.resolve("page/schema.ts"));
        }
    }

    private static String pages() throws IOException {
        return Files.readString(ROOT.resolve("docs/tutorial.md"))
                + Files.readString(ROOT.resolve("docs/tutorial/form.md"));
    }
}
