package dev.thalweg.richtext;

import dev.thalweg.richtext.internal.Container;
import dev.thalweg.richtext.internal.Container.Kind;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The containers and columns that correspond in two versions, one to one. The first pair of blocks decides. */
final class ContainerMatch {
    record Column(Container table, int index) {
        /** Returns the column of the cell at an index of a path. */
        static Column at(List<Container> path, int depth) {
            return new Column(path.get(depth - 2), path.get(depth).column);
        }
    }

    private final Map<Container, Container> containers = new HashMap<>();
    private final Set<Container> taken = new HashSet<>();
    /* One cell of the corresponding column. */
    private final Map<Column, Container> columns = new HashMap<>();
    private final Set<Column> takenColumns = new HashSet<>();

    /** Matches the containers of two corresponding blocks from the outside, as far as they fit. */
    void add(List<Container> path, List<Container> otherPath) {
        for (int depth = 0; depth < path.size() && depth < otherPath.size(); depth++) {
            Container container = path.get(depth);
            Container other = otherPath.get(depth);
            if (other.equals(containers.get(container))) {
                continue;
            }
            if (!container.isLike(other) || containers.containsKey(container) || taken.contains(other)) {
                return;
            }
            if (container.kind == Kind.CELL) {
                Container sample = columns.get(Column.at(path, depth));
                if (sample == null ? !takenColumns.add(Column.at(otherPath, depth))
                        : sample.column != other.column) {
                    return;
                }
                columns.put(Column.at(path, depth), other);
            }
            containers.put(container, other);
            taken.add(other);
        }
    }

    @Nullable
    Container get(@Nullable Container container) {
        return container == null ? null : containers.get(container);
    }

    /** Returns a cell of the column that corresponds to one. */
    @Nullable
    Container cellOf(Column column) {
        return columns.get(column);
    }
}
