package dev.thalweg.richtext.internal;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.internal.Container.Kind;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Text that was typed in a cell while another user merged that: it is shown in the merged cell, but stored later. */
public final class MergedCells {
    public static final String MERGED = "$merged";

    private record Cell(Container table, @Nullable String row, @Nullable String column) {}

    private MergedCells() {}

    /** Returns stored blocks in the order in which they are shown. */
    public static List<Block> shown(List<Block> stored) {
        Map<Cell, List<Container>> cells = new HashMap<>();
        Map<Container, List<Block>> moved = new HashMap<>();
        List<Block> others = new ArrayList<>();
        for (Block block : stored) {
            Block anchor = block.markerAt == Run.NOT_STORED && !others.isEmpty() ? others.getLast() : null;
            List<Container> target = anchor == null ? null : target(anchor, cells);
            if (target != null) {
                block.path.clear();
                block.path.addAll(target);
                block.storedAfter = anchor;
                moved.computeIfAbsent(target.getLast(), cell -> new ArrayList<>()).add(block);
                continue;
            }
            others.add(block);
            List<Container> path = block.path;
            for (int depth = 0; depth < path.size(); depth++) {
                if (path.get(depth).kind == Kind.CELL && path.get(depth).span("rowspan") > 1) {
                    cells.put(new Cell(path.get(depth - 2), path.get(depth - 1).id(), path.get(depth).id()),
                            path.subList(0, depth + 1));
                }
            }
        }
        List<Block> shown = new ArrayList<>();
        for (int i = 0; i < others.size(); i++) {
            List<Container> path = others.get(i).path;
            shown.add(others.get(i));
            int shared = i + 1 < others.size() ? Container.shared(path, others.get(i + 1).path) : 0;
            path.subList(shared, path.size()).reversed()
                    .forEach(ended -> shown.addAll(moved.getOrDefault(ended, List.of())));
        }
        return shown;
    }

    private static @Nullable List<Container> target(Block anchor, Map<Cell, List<Container>> cells) {
        JsonObject merged = Attributes.object(anchor.marker, MERGED);
        String row = Attributes.string(merged, "row");
        String column = Attributes.string(merged, "column");
        for (Container table : row == null || column == null ? List.<Container>of() : anchor.path.reversed()) {
            List<Container> cell = cells.get(new Cell(table, row, column));
            if (cell != null && !anchor.path.contains(cell.getLast())) {
                return cell;
            }
        }
        return null;
    }

    /**
     * Returns the plan in the order of the stored text. Where the outermost container changes anyway, the text moves to
     * the place where it is shown.
     */
    public static List<PlannedBlock> stored(List<PlannedBlock> plan, List<Block> stored, Set<Container> touched) {
        Set<Block> kept = new HashSet<>();
        plan.stream().filter(planned -> planned.source != null).forEach(planned -> kept.add(planned.source));
        Map<Block, List<PlannedBlock>> staying = new HashMap<>();
        BitSet moving = new BitSet();
        for (Block block : stored) {
            Block anchor = block.storedAfter;
            if (anchor != null && kept.contains(anchor) && !touched.contains(block.path.getFirst())) {
                PlannedBlock planned = PlannedBlock.keep(block, anchor.path);
                planned.changed = false;
                staying.computeIfAbsent(anchor, key -> new ArrayList<>()).add(planned);
            } else if (anchor != null) {
                moving.set(block.start(), block.end());
            }
        }
        List<PlannedBlock> ordered = new ArrayList<>();
        for (PlannedBlock planned : plan) {
            if (planned.source != null && planned.source.storedAfter != null && !moving.get(planned.start())) {
                continue;
            }
            ordered.add(moving.isEmpty() ? planned : without(planned, moving));
            ordered.addAll(staying.getOrDefault(planned.source, List.of()));
        }
        return ordered;
    }

    /** Inserts anew what a block has at some stored positions. */
    public static PlannedBlock without(PlannedBlock planned, BitSet positions) {
        boolean moves = planned.start() != Run.NOT_STORED && positions.get(planned.start());
        PlannedBlock copy = new PlannedBlock(moves ? null : planned.source, planned.marker, planned.path);
        planned.runs.forEach(run -> copy.runs.add(
                run.at() != Run.NOT_STORED && positions.get(run.at()) ? new Run(run.text(), run.attributes()) : run));
        copy.newlineAt = planned.newlineAt != Run.NOT_STORED && positions.get(planned.newlineAt) ? Run.NOT_STORED
                : planned.newlineAt;
        copy.changed = planned.changed || copy.newlineAt != planned.newlineAt;
        return copy;
    }
}
