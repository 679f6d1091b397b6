package dev.thalweg.e2e.module;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.e2e.support.Samples;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.RecordCodecs;
import dev.thalweg.jvm.TypeScriptSchema;
import dev.thalweg.jvm.internal.PageSchemas;
import dev.thalweg.jvm.tree.Identifier;
import dev.thalweg.jvm.tree.StoredKey;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.jvm.tree.TypeName;
import dev.thalweg.schema.Codecs;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TreeType;
import dev.thalweg.schema.internal.DataTypes;
import dev.thalweg.testkit.process.ProcessCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compiles a generated schema with TypeScript, and runs it with the module. */
@Tag("interop")
class TypeScriptSchemaIT {
    private static final Path ROOT = Path.of(System.getProperty("thalweg.root"));

    enum Status { OPEN, DONE }

    sealed interface Item {}

    record Task(@Identifier String id, Status status, @StoredKey("default") Optional<Status> usual,
            List<Status> earlier, Map<String, Integer> votes, JsonValue extra, Optional<Handle> text) implements Item {}

    record Group(@StoredKey("a \"b\"") String title, List<Item> items, Optional<Group> next,
            @TypeName("Links") Map<String, Group> links) implements Item {}

    @TypeName(value = "Map", scope = "other.scope")
    record SharedTree(boolean class1) {}

    record Plan(List<Item> items, Optional<SharedTree> other) {}

    sealed interface Damage {}

    record Leak(int litres) implements Damage {}

    record Several(List<Damage> parts) implements Damage {}

    record Repair(Status status, Optional<LocalDate> due, Map<String, Damage> damages, Optional<Repair> before) {}

    private static final TreeType<Plan> PLAN = TreeTypes.of("plan", Plan.class);
    private static final TreeType<List<Task>> ARCHIVE = TreeTypes.array("plan", "Archive", Task.class);
    private static final DocumentType<Object> TYPE = DocumentType.of(parts -> {
        int number = 0;
        for (ChannelType<?> type : DataTypes.all()) {
            parts.object("part " + number++, type);
        }
        return List.of(parts.tree("plan", PLAN), parts.tree("archive", ARCHIVE),
                parts.tree("added", PLAN, new Plan(List.of(new Group("Deck", List.of(new Task("t", Status.OPEN,
                        Optional.of(Status.DONE), List.of(Status.DONE), Map.of("a b", 1), JsonValue.of(true),
                        Optional.empty())), Optional.empty(), Map.of())), Optional.of(new SharedTree(true)))),
                parts.map("repairs", RecordCodecs.of(Repair.class)), parts.cell("title", Codecs.STRING));
    });

    @TempDir
    Path folder;

    @Test
    void theGeneratedModuleHasTheTypesAndTheStoredSchemasOfJava() throws Exception {
        Path compiler = Samples.install("samples/module").resolve("node_modules/typescript/bin/tsc");
        Files.createSymbolicLink(Files.createDirectory(folder.resolve("node_modules")).resolve("thalweg"),
                ROOT.resolve("browser/target/module").toAbsolutePath());
        Files.writeString(folder.resolve("package.json"), "{\"type\": \"module\"}");
        TypeScriptSchema.of(TYPE).write(folder.resolve("schema.ts"));
        TypeScriptSchema.of(TYPE).withFormats().write(folder.resolve("formats.ts"));
        JsonValue repair = RecordCodecs.of(Repair.class).encode(new Repair(Status.DONE, Optional.empty(),
                Map.of("hull", new Several(List.of(new Leak(2)))), Optional.empty()));
        Files.writeString(folder.resolve("program.ts"), """
                import { ThalwegClient, Tree } from "thalweg/full";
                import { configurations, Group, Repair, schema, Task, type Item, type Status } from "./schema.js";
                import * as marked from "./formats.js";

                const service = ThalwegClient.inMemory();
                const document = await service.client("Ada").open("plan", schema);
                const { plan, archive, repairs } = document.initialObjects;
                const view = plan.viewWith(configurations.plan);
                const report = (action: () => unknown) => {
                    try {
                        action();
                    } catch (error) {
                        console.log((error as Error).message);
                    }
                };
                report(() => view.root);
                const task = new Task({ status: "OPEN", usual: "DONE", earlier: ["DONE"], votes: {}, extra: null });
                view.initialize({ items: [new Group({ title: "Hull", items: [task], links: {} })] });
                archive.viewWith(configurations.archive).initialize([]);
                const first: Item = view.root.items[0];
                const inner = Tree.is(first, Group) ? first.items[0] : first;
                const status: Status | undefined = Tree.is(inner, Task) ? inner.usual : undefined;
                // @ts-expect-error
                report(() => task.status = 1);
                // @ts-expect-error
                task.earlier.push("CLOSED");
                const repair: Repair = %s;
                repairs.set("1", repair);
                console.log(status, repairs.get("1").kind, Repair.read({ status: "CLOSED", damages: {} }).kind);
                console.log(JSON.stringify(plan.storedSchema));
                console.log(JSON.stringify(archive.storedSchema));
                const other = (await service.client("Ada").open("other", marked.schema)).initialObjects;
                other.plan.viewWith(marked.configurations.plan).initialize({ items: [] });
                const same: marked.Repair = repair;
                other.repairs.set("1", same);
                const values: readonly marked.Status[] = marked.Task.formats.usual;
                console.log(values.join(), marked.Repair.formats.due, marked.Leak.formats.litres);
                console.log(JSON.stringify(other.plan.storedSchema));
                const added = document.initialObjects.added.viewWith(configurations.added).root.items[0];
                console.log(Tree.is(added, Group) && Tree.is(added.items[0], Task) && added.items[0].usual);
                service.close();
                """.formatted(repair.toJson()));

        assertThat(ProcessCommand.of("node", compiler.toString(), "--strict", "--noUnusedLocals", "--skipLibCheck",
                "--target", "es2022", "--module", "nodenext", "program.ts").folder(folder).run()).isEmpty();
        List<String> lines = ProcessCommand.of("node", "program.js").folder(folder).run().lines().toList();

        assertThat(lines).hasSize(8);
        assertThat(lines.get(0)).startsWith("tree \"plan\" cannot be viewed");
        assertThat(lines.get(1)).isEqualTo("\"status\" in plan.Task allows [string], but not number");
        assertThat(lines.get(2)).isEqualTo("DONE decoded notDecoded");
        assertThat(TreeSchema.read(JsonValue.parse(lines.get(3)))).isEqualTo(PLAN.schema());
        assertThat(TreeSchema.read(JsonValue.parse(lines.get(4)))).isEqualTo(ARCHIVE.schema());
        assertThat(lines.get(5)).isEqualTo("OPEN,DONE date integer");
        assertThat(lines.get(6)).isEqualTo(lines.get(3));
        assertThat(lines.get(7)).isEqualTo("DONE");

        // The generated JavaScript replaces what the compiler has written.
        TypeScriptSchema.of(TYPE).asJavaScript().write(folder.resolve("schema.js"));
        TypeScriptSchema.of(TYPE).asJavaScript().withFormats().write(folder.resolve("formats.js"));
        assertThat(ProcessCommand.of("node", "program.js").folder(folder).run().lines()).isEqualTo(lines);

        // So does what thalweg-document declares from JSON.
        Files.writeString(folder.resolve("described.js"), """
                import assert from "node:assert/strict";
                import * as client from "thalweg/full";
                import { declare } from "./node_modules/thalweg/document/description.js";
                import * as generated from "./formats.js";

                const service = client.ThalwegClient.inMemory();
                const read = async ({ schema, configurations }, id) => {
                    const { initialObjects } = await service.client("Ada").open(id, schema);
                    const { added, archive, repairs, title } = initialObjects;
                    const [group] = added.viewWith(configurations.added).root.items;
                    group.title = "Hull";
                    archive.viewWith(configurations.archive).initialize([]);
                    const repair = %s;
                    const leak = (litres) => ({ ...repair, damages: { hull: { type: "Leak", litres } } });
                    const values = [repair, { ...repair, status: "CLOSED" }, { ...repair, due: 1 }, leak(2), leak(2.5)];
                    const kinds = values.map((value) => (repairs.structure.set("1", value), repairs.get("1").kind));
                    title.structure.set(1);
                    return { structures: Object.entries(initialObjects).map(([key, each]) => [key, (each.structure ?? each).constructor]),
                        schemas: [added.storedSchema, archive.storedSchema], content: added.toJson(), usual: group.items[0].usual,
                        formats: group.items[0].constructor.formats, kinds, title: title.get().kind };
                };
                const described = await read(declare(%s, client), "described");
                assert.deepEqual(described, await read(generated, "generated"));
                console.log(described.usual, described.formats.earlier.join(), described.kinds.join(), described.title);
                service.close();
                """.formatted(repair.toJson(), PageSchemas.asJson(TypeScriptSchema.of(TYPE)).toJson()));
        assertThat(ProcessCommand.of("node", "described.js").folder(folder).run().strip())
                .isEqualTo("DONE OPEN,DONE decoded,notDecoded,notDecoded,decoded,notDecoded notDecoded");
    }
}
