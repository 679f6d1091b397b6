package dev.thalweg.jvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.container.ContainerSchema;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.jvm.tree.StoredKey;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TypedTree;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code TypeScriptSchemaIT} compiles and runs generated modules. */
class TypeScriptSchemaTest {
    private enum Status { OPEN, DONE }

    private record Request(Status status, List<String> notes) {}

    private record Parts(TypedTree<Request> header, SharedCounter votes) {}

    private static final DocumentType<Parts> TYPE = DocumentType.of(parts -> new Parts(
            parts.tree("header", TreeTypes.of("app", Request.class)), parts.object("votes", SharedCounter.TYPE)))
            .undoAll();

    @TempDir
    Path folder;

    @Test
    void theBuildStepWritesAFileOnlyIfItHasChanged() throws Exception {
        Path file = folder.resolve("page/schema.ts");
        TypeScriptSchema.main(getClass().getName() + ".TYPE", file.toString());
        assertThat(file).content().contains("} from \"thalweg/full\";", "export type Status = \"OPEN\" | \"DONE\";",
                "    status: sf.string as LeafSchema<Status>,\n    notes: sf.array(sf.string),\n",
                "    header: SharedTree,\n    votes: SharedCounter,\n");

        Files.setLastModifiedTime(file, FileTime.fromMillis(0));
        TypeScriptSchema.of(TYPE).write(file);
        assertThat(Files.getLastModifiedTime(file).toMillis()).isZero();

        TypeScriptSchema.main(getClass().getName() + ".TYPE", file.toString(), "./vendor.js");
        assertThat(file).content().contains("} from \"./vendor.js\";");
    }

    @Test
    void aPartThatTheAppModuleLacksIsRefused() {
        assertThatThrownBy(TypeScriptSchema.of(TYPE).importing("thalweg/app")::text)
                .hasMessageContainingAll("\"votes\" is a SharedCounter", "thalweg/full");
    }

    @Test
    void theCheckNamesTheFirstOutdatedLine() throws Exception {
        Path file = folder.resolve("schema.ts");
        TypeScriptSchema schema = TypeScriptSchema.of(TYPE);
        assertThatThrownBy(() -> schema.check(file)).hasMessageContaining("schema.ts is missing");
        Files.writeString(file, schema.text().replace("\n", "\r\n"));
        schema.check(file);

        Files.writeString(file, schema.text().replace(" | \"DONE\"", ""));
        assertThatThrownBy(() -> schema.check(file)).isInstanceOf(AssertionError.class)
                .hasMessageContaining("is 'export type Status = \"OPEN\";' instead of");
    }

    @Test
    void theClassesIgnoreLaterFields() {
        assertThat(TypeScriptSchema.of(TYPE).text())
                .containsOnlyOnce("    notes: sf.array(sf.string),\n}, { allowUnknownOptionalFields: true }) {}");
    }

    @Test
    void formatsAreAnOption() throws Exception {
        record Offer(List<Status> history, Optional<LocalDate> until, @StoredKey("p") BigDecimal price, long units,
                double weight) {}
        TypeScriptSchema schema = TypeScriptSchema.of(DocumentType.of(parts -> List.of(
                parts.tree("offer", TreeTypes.of("app", Offer.class)),
                parts.cell("old", RecordCodecs.of(Offer.class)))));

        assertThat(schema.text()).doesNotContain("formats", "as const");
        assertThat(schema.withFormats().importing("thalweg").text()).contains(
                "export const Status = [\"OPEN\", \"DONE\"] as const;", """
                            static readonly formats = {
                                history: Status,
                                until: "date",
                                price: "decimal",
                                units: "integer",
                            } as const;
                        }
                        """, "{ formats: {\n    history: Status,\n    until: \"date\",\n    p: \"decimal\",");

        Path file = folder.resolve("schema.ts");
        TypeScriptSchema.main(getClass().getName() + ".TYPE", file.toString(), "--formats");
        TypeScriptSchema.of(TYPE).withFormats().check(file);
        assertThatThrownBy(() -> TypeScriptSchema.main(getClass().getName() + ".TYPE", file.toString(), "--format"))
                .hasMessageContaining("[--formats]");
    }

    @Test
    void aJavaScriptFileGetsNoTypes() throws Exception {
        Path file = folder.resolve("schema.js");
        TypeScriptSchema.main(getClass().getName() + ".TYPE", file.toString(), "--formats");

        TypeScriptSchema.of(TYPE).asJavaScript().withFormats().check(file);
        assertThat(file).content().contains("export const Status = [\"OPEN\", \"DONE\"];", "static formats = {")
                .doesNotContain("type ", " as ", "readonly");
    }

    @Test
    void mistakesAreNamed() {
        String name = getClass().getName();
        assertThatThrownBy(() -> TypeScriptSchema.main(name + ".TYPE")).hasMessageContaining("CLASS.FIELD FILE");
        assertThatThrownBy(() -> TypeScriptSchema.main(name + ".KIND", "x")).hasMessageContaining("no field " + name);
        assertThatThrownBy(() -> TypeScriptSchema.main(name + ".folder", "x")).hasMessageContaining("a static field");
        assertThatThrownBy(() -> TypeScriptSchema.of(DocumentType.of(ContainerSchema.builder().build())))
                .hasMessageContaining("only a ContainerSchema");
    }

    @Test
    void messagesNameThePartOfTheApplication() throws Exception {
        try (var service = ThalwegClient.inMemory()) {
            var document = service.client("Ada").open("request", TYPE).join();
            assertThatThrownBy(() -> document.read(parts -> parts.header().root()))
                    .hasMessage("tree \"header\" is not initialized");
        }
    }
}
