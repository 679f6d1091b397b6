package dev.thalweg.richtext;

import dev.thalweg.richtext.TrackedText.Kind;
import dev.thalweg.richtext.TrackedText.Piece;
import dev.thalweg.richtext.TrackedText.Trace;
import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.Run;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Tells {@link HtmlWriter} what has happened to the runs and blocks that were read from a {@link TrackedText}. */
final class Traces {
    /** The traces of a text without changes. */
    static final Traces NONE = new Traces(List.of());

    private final TreeMap<Integer, Piece> byPosition = new TreeMap<>();

    Traces(List<Piece> pieces) {
        int position = 0;
        for (Piece piece : pieces) {
            byPosition.put(position, piece);
            position += piece.content().text().length();
        }
    }

    @Nullable
    Trace of(Run run) {
        return at(run.at());
    }

    /** Returns how a block was inserted or deleted as a whole, or how its type or attributes were changed. */
    @Nullable
    Trace of(Block block) {
        Trace marker = at(block.markerAt);
        return marker != null && marker.kind() == Kind.FORMATTED ? marker : whole(block);
    }

    /** Returns how all blocks of a container were inserted or deleted, or null if they were not. */
    @Nullable
    Trace of(List<Block> blocks) {
        Trace first = null;
        for (Block block : blocks) {
            // The blocks that reading has added are not part of the text.
            if (block.start() != Run.NOT_STORED) {
                Trace own = whole(block);
                if (own == null || first != null && own.kind() != first.kind()) {
                    return null;
                }
                first = first == null ? own : first;
            }
        }
        return first;
    }

    /** Returns how the end of a block was inserted or deleted, if that has split or joined blocks. */
    @Nullable
    Trace ofEnd(Block block) {
        Trace end = at(block.newlineAt);
        // The content of a whole block shows its change already, unless there is none.
        return end == null || end.kind() == Kind.FORMATTED || whole(block) != null && !block.runs.isEmpty() ? null
                : end;
    }

    /** Returns whether a character has been inserted, deleted or formatted. */
    boolean is(Kind kind, int position) {
        Trace trace = at(position);
        return trace != null && trace.kind() == kind;
    }

    private @Nullable Trace whole(Block block) {
        Trace start = at(block.markerAt == Run.NOT_STORED ? block.newlineAt : block.markerAt);
        return start != null && start.kind() != Kind.FORMATTED && block.runs.stream().map(this::of)
                .allMatch(trace -> trace != null && trace.kind() == start.kind()) ? start : null;
    }

    private @Nullable Trace at(int position) {
        Map.Entry<Integer, Piece> entry = byPosition.floorEntry(position);
        return entry == null ? null : entry.getValue().trace();
    }
}
