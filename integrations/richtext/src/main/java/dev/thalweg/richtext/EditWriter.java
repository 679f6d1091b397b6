package dev.thalweg.richtext;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.Block.Unknown;
import dev.thalweg.richtext.internal.BlockReader;
import dev.thalweg.richtext.internal.CellKeys;
import dev.thalweg.richtext.internal.Container;
import dev.thalweg.richtext.internal.Container.Kind;
import dev.thalweg.richtext.internal.MergedCells;
import dev.thalweg.richtext.internal.PlannedBlock;
import dev.thalweg.richtext.internal.Run;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.text.TextEdit;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Computes the edits that turn a stored text into planned blocks. Whatever none of them contains is deleted. */
final class EditWriter {
    private final List<Run> runs = new ArrayList<>();
    /* Whether the blocks that readers have placed by their cell get their missing delimiters. */
    private final boolean completes;

    /* Of the previous block. */
    private List<Container> path = List.of();
    private List<Unknown> unknown = List.of();
    private boolean closed = true;
    private boolean atom;

    private EditWriter(boolean completes) {
        this.completes = completes;
    }

    /** @param stored the blocks that were read from the contents */
    static List<TextEdit> write(List<TextEdit> contents, List<Block> stored, List<PlannedBlock> plan) {
        PlannedText inPlace = textOf(plan, false);
        if (stored.stream().noneMatch(block -> block.displaced || block.inferred)) {
            return inPlace.edits(contents);
        }
        // Copies lose their comments and suggestions, so they are made only if the text would otherwise be misread.
        BitSet displaced = new BitSet();
        stored.stream().filter(block -> block.displaced).forEach(block -> displaced.set(block.start(), block.end()));
        PlannedText repaired = textOf(plan.stream().map(each -> MergedCells.without(each, displaced)).toList(), true);
        Schema schema = stored.getFirst().schema;
        return (inPlace.tree(schema, contents).equals(repaired.tree(schema, contents)) ? inPlace : repaired)
                .edits(contents);
    }

    private static PlannedText textOf(List<PlannedBlock> plan, boolean completes) {
        EditWriter writer = new EditWriter(completes);
        int following = 0;
        for (int i = 0; i < plan.size(); i++) {
            while (following < plan.size() && (following <= i || plan.get(following).start() == Run.NOT_STORED)) {
                following++;
            }
            writer.write(plan.get(i), following < plan.size() ? plan.get(following).source : null);
        }
        return new PlannedText(writer.runs);
    }

    private void write(PlannedBlock planned, @Nullable Block following) {
        Block source = planned.source;
        boolean stored = planned.start() != Run.NOT_STORED;
        int markerAt = source == null ? Run.NOT_STORED : source.markerAt;
        unknown = source != null && stored ? source.unknown : unknownAround(planned, following);
        // A paragraph without a marker needs none while it is in the containers of the previous block.
        boolean inferred = source != null && source.inferred;
        boolean implied = source != null && inferred ? !completes && planned.path.equals(source.path)
                : planned.path.equals(Block.pathAfter(path)) && (closed || atom && !planned.runs.isEmpty());
        if (!stored || markerAt != Run.NOT_STORED || !planned.marker.equals(Block.PARAGRAPH) || !implied) {
            List<JsonObject> entries = entries(planned);
            boolean same = source != null && markerAt != Run.NOT_STORED && entries.equals(source.entries);
            runs.add(new Run(Schema.MARKER, same ? planned.marker : withContainers(planned, entries), markerAt));
        }
        // Nobody can delete a new marker without knowing the content after it.
        List<JsonObject> cell = stored ? planned.path.stream().map(container -> container.entry).toList() : List.of();
        planned.runs.forEach(run -> runs
                .add(run.at() == Run.NOT_STORED ? new Run(run.text(), CellKeys.with(run.attributes(), cell)) : run));
        closed = planned.newlineAt != Run.NOT_STORED || planned.changed || !stored || inferred && completes;
        if (closed) {
            runs.add(new Run("\n", JsonObject.EMPTY, planned.newlineAt));
        }
        path = planned.path;
        atom = source != null && source.isAtom();
    }

    /* A new block joins the unknown containers that enclose both of its neighbours. */
    private List<Unknown> unknownAround(PlannedBlock planned, @Nullable Block following) {
        List<Unknown> around = new ArrayList<>();
        for (int i = 0; following != null && i < unknown.size() && i < following.unknown.size(); i++) {
            Unknown next = following.unknown.get(i);
            if (!Container.continues(unknown.get(i).entry(), next.entry())
                    || next.depth() > Container.shared(planned.path, following.path)) {
                break;
            }
            around.add(next);
        }
        return around;
    }

    /* Stored entries stay as they are unless they would now be read differently. */
    private List<JsonObject> entries(PlannedBlock planned) {
        Block source = planned.source;
        int shared = Container.shared(path, planned.path);
        int kept = source == null ? 0 : Math.min(source.entries.size(), Container.shared(source.path, planned.path));
        List<JsonObject> entries = new ArrayList<>();
        for (int depth = 0; depth < planned.path.size(); depth++) {
            Container container = planned.path.get(depth);
            if (container.kind == Kind.ITEM && planned.path.get(depth - 1).kind == Kind.LIST) {
                // A revision may have made a task list of a list to which a user has added an item since.
                container.setType(Container.itemOf(planned.path.get(depth - 1).type()));
            }
            JsonObject own = source != null && depth < kept ? source.entries.get(depth) : null;
            // Details end with their content, also without "first".
            boolean apart = source != null && kept == planned.path.size() && container.type().equals("details")
                    && !BlockReader.continues(path, planned.path, source.entries, depth);
            boolean first = depth >= shared
                    && (own == null ? container.kind == Kind.ITEM || container.kind == Kind.CONTENT
                            : Container.first(own))
                    || depth == shared && depth < path.size() && !apart
                            && Container.continues(path.get(depth).entry, container.entry);
            // Only the attributes in the first block count, and a rewrite would replace a concurrent change of a subtask.
            boolean nested = own != null && depth < shared && Container.continues(own, container.entry)
                    && planned.path.stream().skip(depth + 1L).anyMatch(inner -> inner.type().equals(container.type()));
            if (own != null && (!container.changed || nested) && first == Container.first(own)
                    && (depth < shared || Attributes.without(own, "first").equals(container.entry))) {
                entries.add(own);
            } else {
                entries.add(first ? container.entry.with("first", Attributes.TRUE) : container.entry);
            }
        }
        return entries;
    }

    private JsonObject withContainers(PlannedBlock planned, List<JsonObject> entries) {
        List<JsonValue> all = new ArrayList<>(entries);
        int depth = entries.size();
        for (Unknown each : unknown.reversed()) {
            depth = Math.min(each.depth(), depth);
            // Readers do not skip details of another structure, so these would separate a list from its item.
            while (Attributes.string(each.entry(), "type", "").equals("details") && depth > 0
                    && needsNextEntry(planned.path.get(depth - 1))) {
                depth--;
            }
            all.add(depth, each.entry());
        }
        return all.isEmpty() ? Attributes.without(planned.marker, Schema.IN)
                : planned.marker.with(Schema.IN, new JsonArray(all));
    }

    private static boolean needsNextEntry(Container container) {
        return switch (container.kind) {
            case LIST, TABLE, ROW, DETAILS -> true;
            case QUOTE, ITEM, CELL, CONTENT, OTHER -> false;
        };
    }
}
