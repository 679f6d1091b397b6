package dev.thalweg.richtext;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.ContainerMatch.Column;
import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.Container;
import dev.thalweg.richtext.internal.Container.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Chooses the containers of a revision: stored ones where they correspond, so that ids and attributes stay. */
final class Paths {
    final ContainerMatch revisedToOriginal = new ContainerMatch();
    final ContainerMatch originalToStored = new ContainerMatch();
    private final Map<Container, Container> chosen = new HashMap<>();
    private final Map<Column, String> newColumns = new HashMap<>();

    /** Returns the containers of a revised block, and applies changes of their types and attributes. */
    List<Container> of(Block revised) {
        List<Container> path = new ArrayList<>();
        for (Container container : revised.path) {
            path.add(chosen.computeIfAbsent(container, key -> choose(revised.path, path.size())));
        }
        return path;
    }

    /** Returns the containers of a block that exists in all versions. It stays if the revision has not moved it. */
    List<Container> of(Block original, Block revised, Block stored) {
        List<Container> path = of(revised);
        boolean moved = original.path.size() != path.size();
        for (int depth = 0; !moved && depth < path.size(); depth++) {
            moved = !original.path.get(depth).equals(revisedToOriginal.get(revised.path.get(depth)));
        }
        return moved ? path : stored.path;
    }

    private Container choose(List<Container> path, int depth) {
        Container revised = path.get(depth);
        Container original = revisedToOriginal.get(revised);
        Container stored = originalToStored.get(original);
        if (original != null && stored != null) {
            JsonObject before = stored.entry;
            if (!original.type().equals(revised.type())) {
                stored.setType(revised.type());
            }
            stored.changeAttributes(original.attributes(), revised.attributes());
            stored.changed = !before.equals(stored.entry);
            return stored;
        }
        Container added = Container.of(revised.schema, revised.kind, revised.type(), revised.attributes());
        if (added.kind == Kind.TABLE || added.kind == Kind.ROW) {
            added.setId(Container.newId());
        } else if (added.kind == Kind.CELL) {
            Column column = Column.at(path, depth);
            Container table = revisedToOriginal.get(column.table());
            Container cell = revisedToOriginal.cellOf(column);
            Container sample = table == null || cell == null ? null
                    : originalToStored.cellOf(new Column(table, cell.column));
            added.setId(sample != null ? sample.id() : newColumns.computeIfAbsent(column, key -> Container.newId()));
        }
        return added;
    }
}
