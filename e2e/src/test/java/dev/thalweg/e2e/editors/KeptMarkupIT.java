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
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.markup.Boundaries;
import dev.thalweg.richtext.internal.markup.ColumnFormat;
import dev.thalweg.richtext.internal.markup.EditHistory;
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
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Applies seeded chains of Tiptap's edits to columns with markup of their own, and checks the results with another parser.
 * The edits include cuts, pastes and restores. A template must still parse in its {@link TemplateEngine}.
 * {@code -Dthalweg.markup.values} names another folder with values. The edits are left in {@code e2e/target/markup}.
 */
@Tag("interop")
@Tag("random")
class KeptMarkupIT {
    private static final RichTextFormat FORMAT = ColumnFormat.forKeptMarkup().format();
    private static final KeptMarkup MARKUP = new KeptMarkup(ColumnFormat.forKeptMarkup());
    /* Some edits are inside a formula or raw text, or would break a template tag, and must be refused. */
    private static final int MAX_REFUSED_PERCENT = 3;
    /* In the values of a template engine, half of the edits are moves, and a third of the text is tags. */
    private static final int MAX_REFUSED_TEMPLATE_PERCENT = 15;
    private static final int MIN_UNDONE_PERCENT = 98;
    private static final String RESTORE = "restore";
    private static final Pattern UNDONE = Pattern.compile("undone [a-z ]+: (\\d+) of (\\d+)");
    private static final Pattern WORD = Pattern.compile("(?<=[ >])\\p{L}{4,}(?=[ .,][^<>]*<|<)");

    /** A column with what the owner of its document knows about it. */
    private record State(String column, String export, Boundaries boundaries, EditHistory history) {}

    private final Map<String, String> values = new TreeMap<>();
    private final List<JsonValue> applied = new ArrayList<>();
    private final List<JsonValue> refused = new ArrayList<>();
    private final List<String> unparsable = new ArrayList<>();
    private int parsedTemplates;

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
        System.out.println(applied.size() + " edits were applied, and " + refused.size() + " refused. Of templates, "
                + count(applied, true) + " were applied, " + parsedTemplates + " parsed, and " + count(refused, true)
                + " refused");
        List<String> report = node(project, "markup-oracle.mjs",
                write(folder.resolve("edits.json"), applied).toString())
                .lines().toList();
        report.forEach(System.out::println);
        assertThat(report).allMatch(UNDONE.asMatchPredicate()).hasSize(2).allSatisfy(line -> {
            MatchResult counts = UNDONE.matcher(line).results().findFirst().orElseThrow();
            assertThat(100 * Integer.parseInt(counts.group(1)))
                    .isGreaterThanOrEqualTo(MIN_UNDONE_PERCENT * Integer.parseInt(counts.group(2)));
        });
        assertThat(unparsable).isEmpty();
        assertThat(count(refused, false)).as("refused edits")
                .isLessThanOrEqualTo(count(applied, false) * MAX_REFUSED_PERCENT / 100);
        assertThat(count(refused, true)).as("refused edits of templates")
                .isLessThanOrEqualTo(count(applied, true) * MAX_REFUSED_TEMPLATE_PERCENT / 100);
        assertThat(parsedTemplates).isGreaterThanOrEqualTo(count(applied, true) / 2);
        assertThat(applied).hasSizeGreaterThan(5 * values.size());
    }

    private static int count(List<JsonValue> edits, boolean ofTemplates) {
        return (int) edits.stream().filter(edit -> engineOf((JsonObject) edit).isPresent() == ofTemplates).count();
    }

    private static Optional<TemplateEngine> engineOf(JsonObject edit) {
        return TemplateEngine.of(Attributes.string(edit, "name", ""));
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
        return JsonObject.builder().put("name", name).put("contents", new JsonArray(contents))
                .put("isTemplate", TemplateEngine.of(name).isPresent()).build();
    }

    private void play(JsonObject chain) throws ProtocolException {
        String value = values.get(chain.string("name"));
        String export = FORMAT.export(imported(chain.string("name"))).stripTrailing();
        Boundaries boundaries = MARKUP.check(value, export);
        assertThat(boundaries).as("%s is editable", chain.string("name")).isNotNull();
        State first = new State(value, export, boundaries, EditHistory.EMPTY);
        State state = first;
        List<State> versions = new ArrayList<>();
        int count = 0;
        for (JsonValue each : chain.array("steps").values()) {
            JsonObject step = (JsonObject) each;
            String after = export(step.array("contents"));
            boolean undo = step.string("edit").equals("undo all");
            JsonObject edit = JsonObject.builder()
                    .put("name", "%s, seed %s, edit %d (%s)".formatted(chain.string("name"), chain.get("seed").toJson(),
                            ++count, step.string("edit")))
                    .put("first", value).put("untouched", step.array("untouched")).put("inWords", step.get("inWords"))
                    .build();
            if (undo && state != null) {
                undoAfterColleague(state, after, edit);
                restore(state, versions, edit);
                save(state, after, "ada", edit.with("undo", JsonValue.of("alone")));
            }
            if (undo) {
                versions.clear();
            } else if (state != null) {
                versions.add(state);
            }
            // The edits after a refused one would not have been made.
            state = undo ? first : state == null ? null : save(state, after, "ada", edit);
        }
    }

    /* Each earlier version gets a column that it has had, although the edits since were those of another user. */
    private void restore(State state, List<State> versions, JsonObject edit) {
        for (State version : versions) {
            if (!version.export.equals(state.export)) {
                State restored = save(state, version.export, RESTORE, edit.with("untouched", new JsonArray(List.of())));
                assertThat(restored).as("a restore before %s", edit.get("name")).isNotNull();
                assertThat(versions).as("a restore before %s", edit.get("name"))
                        .anyMatch(each -> each.export.equals(version.export) && each.column.equals(restored.column));
            }
        }
    }

    /* The colleague types behind a word that the undo does not concern. */
    private void undoAfterColleague(State state, String undone, JsonObject edit) {
        WORD.matcher(state.export).results().map(MatchResult::group)
                .filter(word -> Stream.of(state.export, undone).allMatch(html -> html.split(word, -1).length == 2))
                .filter(word -> edit.get("untouched").toJson().contains(word)).findFirst().ifPresent(word -> {
                    State typed = save(state, state.export.replace(word, word + "ǂ"), "bob",
                            edit.with("untouched", new JsonArray(List.of())));
                    if (typed != null) {
                        save(typed, undone.replace(word, word + "ǂ"), "ada",
                                edit.with("undo", JsonValue.of("after a colleague")));
                    }
                });
    }

    /* Returns null if the edit is refused. */
    private State save(State state, String after, String user, JsonObject description) {
        KeptMarkup.Revised restored = MARKUP.restore(state.column, state.export, after, state.boundaries, state.history,
                user.equals(RESTORE) ? null : user);
        KeptMarkup.Revised revised = restored != null ? restored
                : MARKUP.apply(state.column, state.export, after, state.boundaries, state.history);
        JsonObject edit = description.with("before", JsonValue.of(state.column))
                .with("previous", JsonValue.of(state.export))
                .with("exported", JsonValue.of(after)).with("restored", JsonValue.of(restored != null));
        if (revised == null || revised.brokenTag() != null) {
            refused.add(edit.with("brokenTag", JsonValue.of(revised == null ? "" : revised.brokenTag().toString())));
            return null;
        }
        applied.add(edit.with("after", JsonValue.of(revised.column())));
        engineOf(edit).ifPresent(engine -> parse(engine, state.column, revised.column(), after, edit));
        return new State(revised.column(), after, revised.boundaries(),
                state.history.with(user, state.column, revised.column(), state.export, after));
    }

    private void parse(TemplateEngine engine, String before, String column, String export, JsonObject edit) {
        String first = Attributes.string(edit, "first", "");
        assertThat(engine.parses(first)).isTrue();
        String shown = export.replace("&lt;", "<").replace("&gt;", ">").replace("&quot;", "\"").replace("&amp;", "&");
        if (engine.parses(column)) {
            parsedTemplates++;
        } else if (engine.parses(before) && engine.looksRight(shown, first)) {
            unparsable.add(edit.get("name") + "\n" + before + "\nbecame\n" + column);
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
