package dev.thalweg.richtext.internal;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Joins the parts of a row or a cell between which another user has inserted a row or a cell. */
final class DividedRows {
    private final int depth;
    /* The adjacent blocks that share their container at that depth. */
    private final List<List<StoredBlock>> runs = new ArrayList<>();

    private DividedRows(List<StoredBlock> blocks, int depth) {
        this.depth = depth;
        for (int from = 0, to = 1; to <= blocks.size(); to++) {
            if (to == blocks.size()
                    || StoredBlock.sharedDepth(blocks.get(to - 1).entries, blocks.get(to).entries) <= depth) {
                runs.add(blocks.subList(from, to));
                from = to;
            }
        }
    }

    /** Returns blocks that are inside a number of containers in the order in which they are shown. */
    static List<StoredBlock> inShownOrder(List<StoredBlock> blocks, int depth) {
        if (blocks.size() < 3 || depth >= Schema.MAX_DEPTH
                || blocks.stream().allMatch(block -> StoredBlock.cellDepths(block.entries).isEmpty())) {
            return blocks;
        }
        DividedRows children = new DividedRows(blocks, depth);
        Map<Integer, List<StoredBlock>> shown = new TreeMap<>();
        for (List<Integer> group : children.groups()) {
            List<StoredBlock> joined = new ArrayList<>();
            group.forEach(index -> joined.addAll(children.runs.get(index)));
            shown.put(children.placeOf(group), inShownOrder(joined, depth + 1));
        }
        return shown.values().stream().flatMap(List::stream).toList();
    }

    /* Returns the indexes of the runs of each container. */
    private List<List<Integer>> groups() {
        List<List<Integer>> groups = new ArrayList<>();
        Map<String, List<Integer>> latest = new HashMap<>();
        for (int index = 0; index < runs.size(); index++) {
            var entries = runs.get(index).getFirst().entries;
            String id = StoredBlock.id(entries, depth);
            String name = id.isEmpty() ? "" : StoredBlock.type(entries.get(depth)) + " " + id;
            List<Integer> group = id.isEmpty() || Container.first(entries.get(depth)) ? null : latest.get(name);
            if (group != null
                    && (hasCell(index, depth) || hasCell(index, depth + 1) && !repeats(group.getLast(), index))) {
                group.add(index);
            } else {
                groups.add(new ArrayList<>(List.of(index)));
                latest.put(name, groups.getLast());
            }
            // A block outside of all cells ends its table.
            if (!hasCell(index, depth) && !hasCell(index, depth + 1)) {
                latest.clear();
            }
        }
        return groups;
    }

    private boolean hasCell(int run, int cellDepth) {
        return runs.get(run).stream().allMatch(block -> StoredBlock.cellDepths(block.entries).contains(cellDepth));
    }

    private List<String> columnsOf(int run) {
        return runs.get(run).stream().map(block -> StoredBlock.id(block.entries, depth + 1)).distinct().toList();
    }

    /* Rows that repeat each other's columns are copies, unless the second only continues the last cell of the first. */
    private boolean repeats(int first, int second) {
        List<String> earlier = columnsOf(first);
        List<String> later = columnsOf(second);
        return later.stream().skip(later.getFirst().equals(earlier.getLast()) ? 1 : 0)
                .anyMatch(new HashSet<>(earlier)::contains);
    }

    /* A new row has the columns that the divided row had before, and the part with these is in the right place. */
    private int placeOf(List<Integer> group) {
        int best = group.getFirst();
        if (group.size() > 1 && hasCell(best, depth + 1)) {
            Set<String> known = new HashSet<>(columnsOf(best + 1));
            long most = 0;
            for (int index : group) {
                long count = columnsOf(index).stream().filter(known::contains).count();
                best = count > most ? index : best;
                most = Math.max(most, count);
            }
        }
        return best;
    }
}
