package dev.thalweg.richtext;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.richtext.Container.Kind;
import dev.thalweg.text.TextEdit;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Divides a stored text into blocks. It accepts every text. */
final class BlockReader {
    private final List<Block> blocks = new ArrayList<>();
    private @Nullable Block open;

    private BlockReader() {}

    static List<Block> read(List<TextEdit> contents) {
        BlockReader reader = new BlockReader();
        int position = 0;
        for (TextEdit edit : contents) {
            TextEdit.Insert insert = (TextEdit.Insert) edit;
            reader.read(insert.text(), insert.attributes(), position);
            position += insert.text().length();
        }
        return Repairs.apply(reader.blocks, InputLimits.NONE);
    }

    private void read(String text, JsonObject attributes, int position) {
        int from = 0;
        while (from < text.length()) {
            char first = text.charAt(from);
            int to = from + 1;
            while (!isSpecial(first) && to < text.length() && !isSpecial(text.charAt(to))) {
                to++;
            }
            if (first == '\n') {
                (open == null ? paragraph() : open).newlineAt = position + from;
                open = null;
            } else if (first == '\uFFFC' && Attributes.string(attributes, Schema.BLOCK) != null) {
                open = start(attributes);
                open.markerAt = position + from;
            } else {
                if (open == null || open.isAtom()) {
                    open = paragraph();
                }
                open.runs.add(new Run(text.substring(from, to), attributes, position + from));
            }
            from = to;
        }
    }

    private static boolean isSpecial(char character) {
        return character == '\n' || character == '\uFFFC' || character == '\u2028';
    }

    private Block paragraph() {
        Block block = new Block(Block.PARAGRAPH, blocks.isEmpty() ? List.of() : blocks.getLast().path);
        if (!blocks.isEmpty()) {
            block.unknown = blocks.getLast().unknown.stream()
                    .map(each -> new Block.Unknown(each.depth(), Attributes.without(each.entry(), "first"))).toList();
        }
        blocks.add(block);
        return block;
    }

    private Block start(JsonObject marker) {
        List<JsonObject> known = new ArrayList<>();
        List<Block.Unknown> unknown = new ArrayList<>();
        for (JsonValue value : marker.get(Schema.IN) instanceof JsonArray in ? in.values() : List.<JsonValue>of()) {
            if (value instanceof JsonObject entry && Attributes.string(entry, "type") != null) {
                if (kind(entry) == null) {
                    unknown.add(new Block.Unknown(known.size(), entry));
                } else if (known.size() < Schema.MAX_DEPTH) {
                    known.add(entry);
                }
            }
        }
        List<JsonObject> entries = fitting(known);
        List<Container> previous = blocks.isEmpty() ? List.of() : blocks.getLast().path;
        List<Container> path = new ArrayList<>();
        boolean shared = true;
        for (JsonObject entry : entries) {
            int depth = path.size();
            shared = shared && depth < previous.size() && Container.continues(previous.get(depth).entry, entry);
            path.add(shared ? previous.get(depth) : new Container(entry));
        }
        Block block = new Block(marker, path);
        block.entries = entries;
        block.unknown = unknown;
        blocks.add(block);
        return block;
    }

    /* Keeps the sequences of containers that can hold a block. */
    private static List<JsonObject> fitting(List<JsonObject> entries) {
        List<JsonObject> kept = new ArrayList<>();
        for (int i = 0; i < entries.size(); i++) {
            for (List<Kind> kinds : List.of(List.of(Kind.QUOTE), List.of(Kind.LIST, Kind.ITEM),
                    List.of(Kind.TABLE, Kind.ROW, Kind.CELL))) {
                int length = 0;
                while (length < kinds.size() && i + length < entries.size()
                        && kind(entries.get(i + length)) == kinds.get(length)) {
                    length++;
                }
                if (length == kinds.size()) {
                    kept.addAll(entries.subList(i, i + length));
                }
            }
        }
        return kept;
    }

    private static @Nullable Kind kind(JsonObject entry) {
        return Kind.of(Attributes.string(entry, "type", ""));
    }
}
