package dev.thalweg.richtext.internal.markup;

import dev.thalweg.richtext.internal.Container;
import dev.thalweg.richtext.internal.Container.Kind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Chooses for each block and container of the export the one of the column whose markup it gets or repeats. */
final class Models {
    private final Map<LocatedBlock, LocatedBlock> blockModels = new HashMap<>();
    private final Map<Container, Container> containers = new HashMap<>();
    /* By the containers of the column. */
    private final Map<Container, Container> heirs = new HashMap<>();

    Models(List<LocatedBlock> export, Matching matching) {
        for (LocatedBlock block : export) {
            LocatedBlock source = matching.source(block);
            if (source != null) {
                blockModels.put(block, source);
            }
        }
        List<LocatedBlock> kept = export.stream().filter(matching::isHeir).toList();
        // A block that was indented or lifted must not take the list of those that have stayed.
        kept.forEach(block -> pair(block, true, false));
        kept.forEach(block -> pair(block, false, false));
        export.forEach(block -> pair(block, true, true));
        for (int step : new int[] {-1, 1}) {
            for (LocatedBlock block : step < 0 ? export : export.reversed()) {
                LocatedBlock similar = blockModels.containsKey(block) ? null : similar(export, block, step);
                LocatedBlock model = similar == null ? null : blockModels.get(similar);
                if (similar != null && model != null) {
                    blockModels.put(block, model);
                    repeat(block.content.path, similar.content.path);
                }
            }
        }
    }

    @Nullable
    LocatedBlock of(LocatedBlock block) {
        return blockModels.get(block);
    }

    @Nullable
    Container of(Container container) {
        return containers.get(container);
    }

    boolean isHeir(Container container) {
        return container.equals(heirs.get(containers.get(container)));
    }

    private void pair(LocatedBlock block, boolean sameDepth, boolean repeats) {
        LocatedBlock source = blockModels.get(block);
        if (source == null || sameDepth != (source.content.path.size() == block.content.path.size())) {
            return;
        }
        pair(block.content.path.reversed(), source.content.path.reversed(), repeats);
        pair(block.content.path, source.content.path, repeats);
    }

    private void pair(List<Container> now, List<Container> old, boolean repeats) {
        for (int i = 0; i < Math.min(now.size(), old.size()) && now.get(i).kind == old.get(i).kind; i++) {
            if (!containers.containsKey(now.get(i)) && (heirs.putIfAbsent(old.get(i), now.get(i)) == null || repeats)) {
                containers.put(now.get(i), old.get(i));
            }
        }
    }

    private void repeat(List<Container> path, List<Container> similar) {
        for (int i = 0; i < path.size(); i++) {
            Container model = containers.get(similar.get(i));
            if (model != null) {
                containers.putIfAbsent(path.get(i), model);
            }
        }
    }

    /* Returns the neighbour in the same container, or else a block at the same place of another item, cell or row. */
    private @Nullable LocatedBlock similar(List<LocatedBlock> export, LocatedBlock block, int step) {
        List<Container> path = block.content.path;
        Kind last = path.isEmpty() ? Kind.OTHER : path.getLast().kind;
        int common = path.size() - (last == Kind.CELL ? 2 : last == Kind.ITEM ? 1 : 0);
        boolean newRow = last == Kind.CELL && !isHeir(path.get(common));
        for (int i = block.index + step; i >= 0 && i < export.size(); i += step) {
            LocatedBlock other = export.get(i);
            int shared = Container.shared(path, other.content.path);
            if (blockModels.containsKey(other) && shared >= common
                    && other.containerTypes().equals(block.containerTypes())
                    && (last != Kind.CELL || (newRow ? other.content.path.getLast().column == path.getLast().column
                            : shared > common))) {
                return other;
            } else if (shared < common || common == path.size()) {
                break;
            }
        }
        return null;
    }
}
