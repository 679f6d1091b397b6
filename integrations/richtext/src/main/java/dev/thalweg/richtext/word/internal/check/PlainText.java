package dev.thalweg.richtext.word.internal.check;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.BlockReader;
import dev.thalweg.richtext.internal.ComputedLabels;
import dev.thalweg.richtext.internal.Run;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.richtext.word.internal.check.Span.By;
import dev.thalweg.richtext.word.internal.check.Span.Kind;
import dev.thalweg.richtext.word.internal.check.Span.Tracked;
import dev.thalweg.richtext.word.internal.read.FlatText;
import dev.thalweg.richtext.word.internal.read.Tags;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads the text of a document as spans. The body of a note stands in the place of its mark. */
final class PlainText {
    private final FlatText text;
    private final Names names;
    private final Map<String, List<Block>> notes = new HashMap<>();
    private final List<Span> spans = new ArrayList<>();

    private PlainText(FlatText text) {
        this.text = text;
        names = new Names(text);
    }

    static List<Span> read(FlatText text) {
        PlainText reader = new PlainText(text);
        List<Block> body = new ArrayList<>();
        for (Block block : BlockReader.read(Schema.STANDARD, text.contents(Tags::without))) {
            String note = ComputedLabels.noteOf(block.marker);
            (note == null ? body : reader.notes.computeIfAbsent(note, id -> new ArrayList<>())).add(block);
        }
        String clause = "";
        for (Block block : body) {
            String own = block.start() < 0 ? "" : reader.names.clause(block.start());
            clause = own.isEmpty() ? clause : own;
            reader.block(block, clause, Tracked.NONE);
        }
        return reader.spans;
    }

    /** Returns the suggestions in some attributes. */
    static Tracked tracked(JsonObject attributes) {
        if (!SuggestionKeys.hasReserved(attributes)) {
            return Tracked.NONE;
        }
        return new Tracked(by(Tags.insertion(attributes)), by(Tags.deletion(attributes)),
                by(Tags.first(attributes, SuggestionKeys.FORMAT)));
    }

    private static @Nullable By by(@Nullable JsonObject tag) {
        return tag == null ? null : new By(Tags.shownName(Tags.name(tag)), SuggestionKeys.id(tag));
    }

    private void block(Block block, String clause, Tracked outer) {
        if (block.isAtom()) {
            add(Kind.SUBSTITUTE, substitute(block.type, block.attributes()), clause, block.markerAt, outer);
        }
        for (Run run : block.runs.stream().filter(block::shows).toList()) {
            if (run.isMarker()) {
                embed(block, run, clause, outer);
                continue;
            }
            for (int from = 0, to = 1; to <= run.text().length(); to++) {
                if (to == run.text().length()
                        || !text.attributes(run.at() + to).equals(text.attributes(run.at() + from))) {
                    add(Kind.WORDS, run.text().substring(from, to), clause, run.at() + from, outer);
                    from = to;
                }
            }
        }
        add(Kind.WORDS, "\n", clause, block.newlineAt, outer);
    }

    private void embed(Block block, Run run, String clause, Tracked outer) {
        String id = Attributes.string(run.attributes(), ComputedLabels.ID, "");
        if (run.embed().equals(ComputedLabels.NOTE)) {
            Tracked mark = tracked(text.attributes(run.at())).within(outer);
            List<Block> body = block.isInNote() ? null : mark.deletion() == null ? notes.remove(id) : notes.get(id);
            // A further mark of one note is a reference in a file.
            add(body == null ? Kind.SUBSTITUTE : Kind.WORDS, body == null ? Schema.MARKER : "\n", clause, run.at(),
                    outer);
            Objects.requireNonNullElse(body, List.<Block>of()).forEach(each -> block(each, names.note(run.at()), mark));
        } else if (!run.embed().equals(ComputedLabels.REFERENCE)) {
            add(run.embed().equals("mention") ? Kind.WORDS : Kind.SUBSTITUTE,
                    substitute(run.embed(), block.shown(run).embedAttributes()), clause, run.at(), outer);
        } else if (names.labels.isDangling(run.at()) || !run.attributes().has(ComputedLabels.TARGET)) {
            add(Kind.SUBSTITUTE, Schema.MARKER + names.labels.at(run.at()), clause, run.at(), outer);
        } else {
            add(Kind.REFERENCE, names.labels.at(run.at()), clause, run.at(), outer);
        }
    }

    private static String substitute(String type, JsonObject values) {
        String label = Block.label(type, values);
        String source = Attributes.string(values, "src", "");
        return label.isBlank() && !source.startsWith("data:") ? source : label;
    }

    private void add(Kind kind, String words, String clause, int at, Tracked outer) {
        spans.add(new Span(kind, words, clause, at, tracked(text.attributes(at)).within(outer)));
    }
}
