package dev.thalweg.e2e.manual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.e2e.support.Samples;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each check of {@code ./dev lint} fails by itself, in a folder without git. */
@Tag("interop")
class LintIT {
    private static final String UNDEFINED = "console.log(missing);\n";

    @TempDir
    Path folder;

    @Test
    void acceptsCorrectAndExemptFiles() throws IOException {
        write("e2e/module/new.mjs", "console.log(process.argv);\n");
        write("service/fluid-tokens/index.js", UNDEFINED);
        assertThat(lint(0)).contains("Files linted: 1.");
    }

    @Test
    void lintsTests() throws IOException {
        write("e2e/module/new.mjs", UNDEFINED);
        assertThat(lint(1)).contains("e2e/module/new.mjs", "no-undef");
    }

    @Test
    void refusesSourcesInJavaScript() throws IOException {
        write("web/static/new.js", "export const one = 1;\n");
        assertThat(lint(1)).contains("web/static/new.js: new sources are written in TypeScript");
    }

    @Test
    void checksTheFormatOfTypeScriptThatIsNeitherExemptNorGenerated() throws IOException {
        String unformatted = "export const one=1\n";
        write("samples/module/src/poll.ts", unformatted);
        write("web/schema.ts", "// Generated from a DocumentType.\n" + unformatted);
        write("web/new.ts", unformatted);
        assertThat(lint(1)).contains("web/new.ts: is not formatted").doesNotContain("poll.ts", "schema.ts");
    }

    @Test
    void keepsTheModelOfFormsFromImportingItsUsers() throws IOException {
        write("integrations/js/forms/field/field.ts", "export type Field = string;\n");
        write("integrations/js/forms/model/new.ts", """
                import type { Field } from "../field/field.ts";

                export type Fields = Field[];
                """);
        assertThat(lint(1)).contains("model/new.ts", "no-restricted-imports");
    }

    @Test
    void checksTypesStrictly() throws IOException {
        write("web/new.ts", "export const name: string = null;\n");
        assertThat(lint(1)).contains("web/new.ts(1,14): error TS2322");
    }

    @Test
    void checksProjectsStrictlyAndCompletely() throws IOException {
        write("app/tsconfig.json", """
                {"compilerOptions": {"strict": false, "lib": ["ES5"], "types": []}, "include": ["src"]}""");
        write("app/src/new.ts", "export const same = (value) => value;\n");
        write("app/outside.ts", "export const one = 1;\n");
        assertThat(lint(1)).contains("error TS7006", "app/outside.ts: the nearest tsconfig.json does not include");
    }

    private void write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        Files.writeString(folder.resolve(name), text);
    }

    private String lint(int status) throws IOException {
        Path script = Samples.install("tools/lint").resolve("run");
        try (ChildProcess lint = ProcessCommand.of(script.toString(), folder.toString()).limit(Duration.ofMinutes(2))
                .start()) {
            assertThat(lint.awaitExit()).as(lint.log()).isEqualTo(status);
            return lint.log();
        }
    }
}
