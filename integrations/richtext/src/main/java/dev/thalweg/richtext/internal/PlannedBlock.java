package dev.thalweg.richtext.internal;

import dev.thalweg.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A block as it is to be stored. */
public final class PlannedBlock {
    /** The stored block whose start it keeps. */
    public final @Nullable Block source;
    public final JsonObject marker;
    public final List<Run> runs = new ArrayList<>();
    public List<Container> path;
    public int newlineAt = Run.NOT_STORED;
    /** Whether it must be stored completely, with its {@code \n}. */
    public boolean changed = true;

    public PlannedBlock(@Nullable Block source, JsonObject marker, List<Container> path) {
        this.source = source;
        this.marker = marker;
        this.path = path;
    }

    /** Keeps the type and the content of a stored block. */
    public static PlannedBlock keep(Block block, List<Container> path) {
        PlannedBlock planned = new PlannedBlock(block, block.marker, path);
        planned.runs.addAll(block.runs);
        planned.newlineAt = block.newlineAt;
        planned.changed = !path.equals(block.path);
        return planned;
    }

    /** Inserts the type and the content of a block. */
    public static PlannedBlock copy(Block block, List<Container> path) {
        PlannedBlock planned = new PlannedBlock(null,
                Attributes.without(Attributes.without(block.marker, Schema.IN), MergedCells.MERGED), path);
        block.runs.forEach(run -> planned.runs.add(new Run(run.text(), run.attributes())));
        return planned;
    }

    /** Returns this block with another start marker. */
    public PlannedBlock with(JsonObject other) {
        if (other.equals(marker)) {
            return this;
        }
        PlannedBlock planned = new PlannedBlock(source, other, path);
        planned.runs.addAll(runs);
        planned.newlineAt = newlineAt;
        return planned;
    }

    public boolean isCode() {
        return "codeBlock".equals(Attributes.string(marker, Schema.BLOCK));
    }

    public boolean hidesEmbeds() {
        return isCode() || Schema.SUMMARY.equals(Attributes.string(marker, Schema.BLOCK));
    }

    public int start() {
        return source == null ? Run.NOT_STORED : source.start();
    }
}
