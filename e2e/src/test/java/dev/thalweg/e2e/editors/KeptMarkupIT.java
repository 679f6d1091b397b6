package dev.thalweg.e2e.editors;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.string.SharedString;
import dev.thalweg.e2e.support.Samples;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.richtext.RichTextFormat;
import dev.thalweg.richtext.internal.markup.Boundaries;
import dev.thalweg.richtext.internal.markup.KeptMarkup;
import dev.thalweg.testkit.process.ProcessCommand;
import dev.thalweg.text.CollaborativeText;
import dev.thalweg.text.TextEdit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Applies seeded chains of Tiptap's edits to columns with markup of their own, and checks the results with another parser.
 * {@code -Dthalweg.markup.values} names another folder with values. The edits are left in {@code e2e/target/markup}.
 */
@Tag("interop")
@Tag("random")
class KeptMarkupIT {
    private static final RichTextFormat FORMAT = RichTextFormat.forColumns().format();
    private static final KeptMarkup MARKUP = new KeptMarkup(RichTextFormat.forColumns());
    /* Some edits are inside a formula or raw text, and must be refused. */
    private static final int MAX_REFUSED_PERCENT = 3;

    private final Map<String, String> values = new TreeMap<>();
    private final List<JsonValue> applied = new ArrayList<>();
    private final List<JsonValue> refused = new ArrayList<>();

    @Test
    void editsKeepOtherMarkupAndAddNoCode() throws IOException, ProtocolException {
        Path project = Samples.install("e2e/editors");
        ProcessCommand.of(project.resolve("prepare").toAbsolutePath().toString()).run();
        try (var files = Files.list(Path.of(System.getProperty("thalweg.markup.values", "editors/markup")))) {
            for (Path file : files.filter(each -> each.toString().endsWith(".html")).toList()) {
                values.put(file.getFileName().toString(), Files.readString(file));
            }
        }
        Path folder = Files.createDirectories(Path.of("target", "markup").toAbsolutePath());
        Path texts = write(folder.resolve("texts.json"), values.keySet().stream().map(this::text).toList());
        Path chains = folder.resolve("chains.json");
        node(project, "markup-edits.mjs", texts.toString(), chains.toString());

        for (JsonValue chain : ((JsonArray) JsonValue.parse(Files.readString(chains),
                new JsonLimits(256, Integer.MAX_VALUE)))
                .values()) {
            play((JsonObject) chain);
        }
        write(folder.resolve("refused.json"), refused);
        System.out.println(applied.size() + " edits were applied, and " + refused.size() + " refused");
        assertThat(node(project, "markup-oracle.mjs", write(folder.resolve("edits.json"), applied).toString()))
                .isBlank();
        assertThat(refused.size()).as("refused edits").isLessThanOrEqualTo(applied.size() * MAX_REFUSED_PERCENT / 100);
        assertThat(applied).hasSizeGreaterThan(5 * values.size());
    }

    private static String node(Path project, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of("node", "--preserve-symlinks"));
        command.addAll(List.of(arguments));
        return ProcessCommand.of(command).folder(project).limit(Duration.ofMinutes(15)).run();
    }

    private static Path write(Path file, List<JsonValue> items) throws IOException {
        return Files.writeString(file, new JsonArray(items).toJson());
    }

    private CollaborativeText imported(String name) {
        CollaborativeText text = SharedString.TYPE.create("text", "test").collaborative();
        var unusedOmissions = FORMAT.set(text, values.get(name));
        return text;
    }

    private JsonValue text(String name) {
        List<JsonValue> contents = imported(name).contents().stream().map(TextEdit.Insert.class::cast)
                .<JsonValue>map(each -> JsonObject.builder().put("insert", each.text())
                        .put("attributes", each.attributes()).build())
                .toList();
        return JsonObject.builder().put("name", name).put("contents", new JsonArray(contents)).build();
    }

    private void play(JsonObject chain) throws ProtocolException {
        String column = values.get(chain.string("name"));
        String before = FORMAT.export(imported(chain.string("name"))).stripTrailing();
        Boundaries boundaries = MARKUP.check(column, before);
        assertThat(boundaries).as("%s is editable", chain.string("name")).isNotNull();
        int count = 0;
        for (JsonValue value : chain.array("steps").values()) {
            JsonObject step = (JsonObject) value;
            String after = export(step.array("contents"));
            JsonObject edit = JsonObject.builder()
                    .put("name", "%s, seed %s, edit %d (%s)".formatted(chain.string("name"), chain.get("seed").toJson(),
                            ++count, step.string("edit")))
                    .put("before", column).put("previous", before).put("exported", after)
                    .put("untouched", step.array("untouched")).put("inWords", step.get("inWords")).build();
            KeptMarkup.Revised revised = MARKUP.apply(column, before, after, boundaries);
            if (revised == null) {
                refused.add(edit);
                return;
            }
            applied.add(edit.with("after", JsonValue.of(revised.column())));
            column = revised.column();
            boundaries = revised.boundaries();
            before = after;
        }
    }

    private static String export(JsonArray contents) throws ProtocolException {
        List<TextEdit> edits = new ArrayList<>();
        for (JsonValue value : contents.values()) {
            JsonObject insertion = (JsonObject) value;
            edits.add(new TextEdit.Insert(insertion.string("insert"),
                    insertion.has("attributes") ? insertion.object("attributes") : JsonObject.EMPTY));
        }
        CollaborativeText text = SharedString.TYPE.create("text", "test").collaborative();
        text.apply(edits);
        return FORMAT.export(text).stripTrailing();
    }
}
