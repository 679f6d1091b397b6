package dev.thalweg.richtext.internal;

import static dev.thalweg.richtext.internal.StoredBlock.type;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.internal.Container.Kind;
import dev.thalweg.text.TextEdit;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Divides a stored text into blocks. It accepts every text. */
public final class BlockReader {
    private final Schema schema;
    private final List<Block> blocks = new ArrayList<>();
    private final List<StoredBlock> stored = new ArrayList<>();
    private @Nullable StoredBlock open;

    private BlockReader(Schema schema) {
        this.schema = schema;
    }

    /** Reads the base of some contents. The positions of the blocks do not count suggested insertions. */
    public static List<Block> read(Schema schema, List<TextEdit> contents) {
        return read(schema, contents, ComputedLabels.of(SuggestionKeys.base(contents)));
    }

    /** Does the same with given labels, for a text that shows changes. */
    public static List<Block> read(Schema schema, List<TextEdit> contents, ComputedLabels labels) {
        BlockReader reader = new BlockReader(schema);
        int position = 0;
        for (TextEdit edit : SuggestionKeys.base(contents)) {
            TextEdit.Insert insert = (TextEdit.Insert) edit;
            reader.read(insert.text(), Parts.combine(insert.attributes()), position);
            position += insert.text().length();
        }
        DividedRows.inShownOrder(CellKeys.inOwnCells(reader.stored), 0).forEach(reader::add);
        for (Block block : reader.blocks.reversed()) {
            block.labels = labels;
            block.displaced = block.start() > position;
            position = Math.min(position, block.start());
        }
        return Repairs.apply(schema, MergedCells.shown(reader.blocks), InputLimits.NONE, true);
    }

    private void read(String text, JsonObject attributes, int position) {
        int from = 0;
        while (from < text.length()) {
            char first = text.charAt(from);
            int to = from + 1;
            while (!isSpecial(first) && to < text.length() && !isSpecial(text.charAt(to))) {
                to++;
            }
            Run run = new Run(text.substring(from, to), attributes, position + from);
            if (open == null || run.startsBlock()) {
                open = run.startsBlock() ? new StoredBlock(run)
                        : new StoredBlock(stored.isEmpty() ? List.of() : stored.getLast().entries);
                stored.add(open);
            }
            if (first == '\n') {
                open.newlineAt = run.at();
                open = null;
            } else if (!run.startsBlock()) {
                open.runs.add(run);
            }
            from = to;
        }
    }

    private void add(StoredBlock source) {
        Block block;
        if (source.marker != null) {
            block = start(CellKeys.without(source.marker.attributes()), source.entries);
            block.markerAt = source.marker.at();
        } else if (source.inferred) {
            block = start(Block.PARAGRAPH, source.entries);
            block.entries = List.of();
        } else {
            block = paragraph();
        }
        if (block.isAtom() && !source.runs.isEmpty()) {
            block = paragraph();
        }
        for (Run run : source.runs) {
            block.runs.add(new Run(run.text(), CellKeys.without(run.attributes()), run.at()));
        }
        block.newlineAt = source.newlineAt;
        block.inferred = source.inferred;
    }

    private static boolean isSpecial(char character) {
        return character == '\n' || character == '\uFFFC' || character == '\u2028';
    }

    private Block paragraph() {
        Block block = new Block(schema, Block.PARAGRAPH,
                blocks.isEmpty() ? List.of() : Block.pathAfter(blocks.getLast().path));
        if (!blocks.isEmpty()) {
            block.unknown = blocks.getLast().unknown.stream()
                    .map(each -> new Block.Unknown(each.depth(), Attributes.without(each.entry(), "first"))).toList();
        }
        blocks.add(block);
        return block;
    }

    private Block start(JsonObject marker, List<JsonObject> all) {
        Iterator<Container> fitting = fitting(all.stream().filter(this::isKnown).limit(Schema.MAX_DEPTH).toList(),
                Schema.SUMMARY.equals(Attributes.string(marker, Schema.BLOCK))).iterator();
        List<JsonObject> entries = new ArrayList<>();
        List<Container> path = new ArrayList<>();
        List<Block.Unknown> unknown = new ArrayList<>();
        for (JsonObject entry : all) {
            Container container = isKnown(entry) && fitting.hasNext() ? fitting.next() : null;
            if (container != null && (container.kind != Kind.OTHER || schema.open())) {
                entries.add(entry);
                path.add(container);
            } else if (!isKnown(entry) || type(entry).equals("details")) {
                // Applications have details of their own, with another structure.
                unknown.add(new Block.Unknown(path.size(), entry));
            }
        }
        List<Container> previous = blocks.isEmpty() ? List.of() : blocks.getLast().path;
        for (int depth = 0; continues(previous, path, entries, depth); depth++) {
            path.set(depth, previous.get(depth));
        }
        Block block = new Block(schema, marker, path);
        block.entries = entries;
        block.unknown = unknown;
        blocks.add(block);
        return block;
    }

    private boolean isKnown(JsonObject entry) {
        return Kind.of(type(entry)) != null || schema.showsOwn(type(entry));
    }

    /** Returns whether a block continues the container at some depth of the previous one, given the outer ones. */
    public static boolean continues(List<Container> previous, List<Container> path, List<JsonObject> entries,
            int depth) {
        if (depth >= previous.size() || depth >= path.size()
                || !Container.continues(previous.get(depth).entry, entries.get(depth))) {
            return false;
        }
        if (!path.get(depth).isLike(previous.get(depth))) {
            return false;
        }
        // Details have one summary, and then one content.
        return path.get(depth).kind != Kind.DETAILS || path.size() > depth + 1
                && (previous.size() == depth + 1 || continues(previous, path, entries, depth + 1));
    }

    /* Returns a container for each entry. Those outside of a sequence that can hold a block have the kind OTHER. */
    private List<Container> fitting(List<JsonObject> entries, boolean summary) {
        List<String> types = entries.stream().map(StoredBlock::type).toList();
        List<Container> containers = new ArrayList<>();
        for (int i = 0, end = 0; i < entries.size(); i++) {
            end = Math.max(end, i + sequenceLength(types.subList(i, types.size()), summary));
            containers.add(new Container(schema, i < end ? kindAt(types, i) : Kind.OTHER, entries.get(i)));
        }
        return containers;
    }

    private static int sequenceLength(List<String> types, boolean summary) {
        return switch (kindAt(types, 0)) {
            case QUOTE -> 1;
            case LIST -> types.size() > 1 && types.get(1).equals(Container.itemOf(types.getFirst())) ? 2 : 0;
            case TABLE -> kindAt(types, 1) == Kind.ROW && kindAt(types, 2) == Kind.CELL ? 3 : 0;
            case DETAILS -> kindAt(types, 1) == Kind.CONTENT ? 2 : summary && types.size() == 1 ? 1 : 0;
            case ITEM, ROW, CELL, CONTENT, OTHER -> 0;
        };
    }

    private static Kind kindAt(List<String> types, int index) {
        return Objects.requireNonNullElse(index < types.size() ? Kind.of(types.get(index)) : null, Kind.OTHER);
    }
}
