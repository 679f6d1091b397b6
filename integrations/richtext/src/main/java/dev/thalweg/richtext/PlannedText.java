package dev.thalweg.richtext;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.internal.BlockReader;
import dev.thalweg.richtext.internal.CellKeys;
import dev.thalweg.richtext.internal.Parts;
import dev.thalweg.richtext.internal.Run;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.text.TextEdit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;

/** The characters that a text is to have. Stored ones keep their order, and new ones follow their predecessor. */
final class PlannedText {
    private record Placed(int at, Run run) {}

    private final List<Placed> runs = new ArrayList<>();

    /** @param shown the runs in the order in which they are shown */
    PlannedText(List<Run> shown) {
        int at = Run.NOT_STORED;
        for (Run run : shown) {
            at = run.at() == Run.NOT_STORED ? at : run.at();
            runs.add(new Placed(at, run));
        }
        runs.sort(Comparator.comparingInt(Placed::at));
    }

    /** Returns the edits of the stored contents. Whatever no run contains is deleted. */
    List<TextEdit> edits(List<TextEdit> contents) {
        Edits edits = new Edits();
        forEach(contents, edits::add);
        return edits.build(contents.stream().mapToInt(edit -> ((TextEdit.Insert) edit).text().length()).sum());
    }

    /** Returns what readers show after these edits. */
    RichTextNode tree(Schema schema, List<TextEdit> contents) {
        List<TextEdit> result = new ArrayList<>();
        forEach(contents,
                (run, stored) -> result.add(new TextEdit.Insert(run.text(), CellKeys.like(run.attributes(), stored))));
        return TreeWriter.write(BlockReader.read(schema, result));
    }

    /* Passes each run with its stored attributes. */
    private void forEach(List<TextEdit> contents, BiConsumer<Run, JsonObject> action) {
        int part = -1;
        int partEnd = 0;
        for (Placed placed : runs) {
            while (partEnd <= placed.at) {
                partEnd += ((TextEdit.Insert) contents.get(++part)).text().length();
            }
            action.accept(placed.run, placed.run.at() == Run.NOT_STORED ? JsonObject.EMPTY
                    : ((TextEdit.Insert) contents.get(part)).attributes());
        }
    }

    /** Collects edits, and joins equal ones. */
    private static final class Edits {
        private final List<TextEdit> edits = new ArrayList<>();
        /* Text that is to be inserted next. */
        private final StringBuilder inserted = new StringBuilder();
        private JsonObject insertedAttributes = JsonObject.EMPTY;
        /* How much of the stored text is retained or deleted. */
        private int position;

        void add(Run run, JsonObject stored) {
            if (run.at() == Run.NOT_STORED) {
                if (!run.attributes().equals(insertedAttributes)) {
                    endInsertion();
                }
                insertedAttributes = run.attributes();
                inserted.append(run.text());
                return;
            }
            deleteTo(run.at());
            retain(run.text().length(), run.text().equals("\n") ? JsonObject.EMPTY
                    : Parts.changes(CellKeys.without(stored), run.attributes()));
        }

        List<TextEdit> build(int length) {
            deleteTo(length);
            if (!edits.isEmpty() && edits.getLast() instanceof TextEdit.Retain retain
                    && retain.attributes().size() == 0) {
                edits.removeLast();
            }
            return edits;
        }

        private void retain(int length, JsonObject changes) {
            int total = length;
            if (!edits.isEmpty() && edits.getLast() instanceof TextEdit.Retain last
                    && last.attributes().equals(changes)) {
                total += last.length();
                edits.removeLast();
            }
            edits.add(new TextEdit.Retain(total, changes));
            position += length;
        }

        private void deleteTo(int end) {
            endInsertion();
            if (end > position) {
                edits.add(new TextEdit.Delete(end - position));
                position = end;
            }
        }

        private void endInsertion() {
            if (!inserted.isEmpty()) {
                edits.add(new TextEdit.Insert(inserted.toString(), insertedAttributes));
                inserted.setLength(0);
            }
        }
    }
}
