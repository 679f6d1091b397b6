package dev.thalweg.richtext.internal.markup;

import dev.thalweg.richtext.internal.Container;
import dev.thalweg.richtext.internal.Container.Kind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Chooses for each block and container of the export the one of the column whose markup it gets or repeats. */
final class Models {
    private final Map<Part, Part> blocks = new HashMap<>();
    private final Map<Container, Container> containers = new HashMap<>();
    /* By the containers of the column. */
    private final Map<Container, Container> heirs = new HashMap<>();

    Models(List<Part> export, Matching matching) {
        for (Part part : export) {
            Part source = matching.source(part);
            if (source != null) {
                blocks.put(part, source);
            }
        }
        List<Part> kept = export.stream().filter(matching::isHeir).toList();
        // A block that was indented or lifted must not take the list of those that have stayed.
        kept.forEach(part -> pair(part, true, false));
        kept.forEach(part -> pair(part, false, false));
        export.forEach(part -> pair(part, true, true));
        for (int step : new int[] {-1, 1}) {
            for (Part part : step < 0 ? export : export.reversed()) {
                Part similar = blocks.containsKey(part) ? null : similar(export, part, step);
                Part model = similar == null ? null : blocks.get(similar);
                if (similar != null && model != null) {
                    blocks.put(part, model);
                    repeat(part.block.path, similar.block.path);
                }
            }
        }
    }

    @Nullable
    Part of(Part part) {
        return blocks.get(part);
    }

    @Nullable
    Container of(Container container) {
        return containers.get(container);
    }

    boolean isHeir(Container container) {
        return container.equals(heirs.get(containers.get(container)));
    }

    private void pair(Part part, boolean sameDepth, boolean repeats) {
        Part source = blocks.get(part);
        if (source == null || sameDepth != (source.block.path.size() == part.block.path.size())) {
            return;
        }
        pair(part.block.path.reversed(), source.block.path.reversed(), repeats);
        pair(part.block.path, source.block.path, repeats);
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
    private @Nullable Part similar(List<Part> export, Part part, int step) {
        List<Container> path = part.block.path;
        Kind last = path.isEmpty() ? Kind.OTHER : path.getLast().kind;
        int common = path.size() - (last == Kind.CELL ? 2 : last == Kind.ITEM ? 1 : 0);
        boolean newRow = last == Kind.CELL && !isHeir(path.get(common));
        for (int i = part.index + step; i >= 0 && i < export.size(); i += step) {
            Part other = export.get(i);
            int shared = Container.shared(path, other.block.path);
            if (blocks.containsKey(other) && shared >= common && other.containerTypes().equals(part.containerTypes())
                    && (last != Kind.CELL || (newRow ? other.block.path.getLast().column == path.getLast().column
                            : shared > common))) {
                return other;
            } else if (shared < common || common == path.size()) {
                break;
            }
        }
        return null;
    }
}
