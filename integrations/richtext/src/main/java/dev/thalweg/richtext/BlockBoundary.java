package dev.thalweg.richtext;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.BlockReader;
import dev.thalweg.richtext.internal.Parts;
import dev.thalweg.richtext.internal.Run;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.text.CollaborativeText;
import dev.thalweg.text.TextEdit;
import dev.thalweg.text.internal.Delta;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** Finds a place outside of all containers at which blocks can be inserted without changing their neighbours. */
final class BlockBoundary {
    private BlockBoundary() {}

    /** Returns the start of the first outermost block or container at or after a position, or else the text's length. */
    static int atOrAfter(CollaborativeText text, int position, Editing editing) {
        if (position < text.length()) {
            ShownText shown = new ShownText(text.contents(), editing);
            int first = shown.shownPosition(position);
            // The open schema also knows the containers of applications.
            for (List<Block> child : Block.children(BlockReader.read(new Schema(Set.of(), true), shown.contents()),
                    0)) {
                int start = child.stream().mapToInt(Block::start).filter(at -> at != Run.NOT_STORED).min().orElse(-1);
                if (start >= first) {
                    return shown.storedPosition(start);
                }
            }
        }
        return text.length();
    }

    /** Returns whether the block before a boundary lacks its {@code \n}. */
    static boolean isOpen(CollaborativeText text, int boundary, Editing editing) {
        int end = boundary;
        while (end > 0 && editing.shown(characterAt(text, end - 1).attributes()) == null) {
            end--;
        }
        return end > 0 && !characterAt(text, end - 1).text().equals("\n");
    }

    /** Returns the edits at a boundary after which the next block stays outside of the containers of any block before it. */
    static List<TextEdit> separation(CollaborativeText text, int boundary, Editing editing) {
        if (boundary == text.length()) {
            return List.of();
        }
        Run next = characterAt(text, boundary);
        JsonObject shown = Objects.requireNonNull(editing.shown(next.attributes()));
        if (!new Run(next.text(), shown).startsBlock()) {
            return List.of(editing.insert(Schema.MARKER, Block.PARAGRAPH));
        }
        Delta edits = new Delta();
        new ShownText.Step(ShownText.Action.FORMAT, boundary, next.text(), next.attributes(), shown,
                Parts.changes(shown, beginningContainer(Parts.combine(shown)))).write(editing, edits);
        return edits.build();
    }

    /** Returns the attributes of a marker whose outermost container does not continue that of the previous block. */
    static JsonObject beginningContainer(JsonObject marker) {
        if (marker.get(Schema.IN) instanceof JsonArray in && in.size() > 0 && in.get(0) instanceof JsonObject outer) {
            List<JsonValue> entries = new ArrayList<>(in.values());
            entries.set(0, outer.with("first", Attributes.TRUE));
            return marker.with(Schema.IN, new JsonArray(entries));
        }
        return marker;
    }

    private static Run characterAt(CollaborativeText text, int position) {
        TextEdit.Insert insert = (TextEdit.Insert) text.contents(position, position + 1).getFirst();
        return new Run(insert.text(), insert.attributes());
    }
}
