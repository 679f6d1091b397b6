package dev.thalweg.spring.internal.rows.refresh;

import dev.thalweg.container.Container;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.Marks;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.schema.TypedTree;
import dev.thalweg.spring.internal.rows.LinkedTree;
import dev.thalweg.spring.internal.rows.model.NormalizedValues;
import dev.thalweg.spring.internal.rows.model.Row;
import dev.thalweg.spring.internal.rows.model.Table;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Writes the part of a refresh that is nobody's work: the read-only columns, and what hooks have made of the users' edits.
 * These commits have a mark, so that a user's next edit is not returned because of them.
 */
final class DerivedValues {
    private DerivedValues() {}

    /** Gives the rows of a document their derived values. The rest of the refresh must follow. */
    static void update(LinkedTree linked, Container container, Row stored, NormalizedValues normalized) {
        if (!linked.isComplete(container)) {
            return;
        }
        TypedTree<Object> tree = linked.in(container);
        try {
            Row root = stored.table.read(tree.root().value());
            writesByMark(root, stored.byId(), normalized).forEach((mark, writes) -> {
                writes.forEach(Runnable::run);
                Object record = stored.table.record(root, row -> row.isRoot() ? stored.key() : row.id);
                ChannelDriver.mark(tree.tree(), JsonObject.of(Marks.DERIVED, mark));
                tree.root().update(old -> record);
            });
        } catch (RuntimeException e) {
            // The record may refuse a state with only some of the new values. The rest of the refresh brings them all.
        } finally {
            ChannelDriver.mark(tree.tree(), JsonObject.EMPTY);
        }
    }

    private static Map<JsonValue, List<Runnable>> writesByMark(Row root, Map<String, Row> stored,
            NormalizedValues normalized) {
        Map<JsonValue, List<Runnable>> writes = new LinkedHashMap<>();
        for (Row shown : root.all().toList()) {
            Row row = stored.get(shown.id);
            for (Table.Column column : shown.table.columns) {
                if (row == null || column.text != null || Row.same(shown.get(column), row.get(column))) {
                    continue;
                }
                String author = normalized.authorOf(shown, row, column);
                JsonValue mark = !column.updatable ? JsonValue.of(true) : author == null ? null : JsonValue.of(author);
                if (mark != null) {
                    writes.computeIfAbsent(mark, absent -> new ArrayList<>())
                            .add(() -> shown.set(column, row.get(column)));
                }
            }
        }
        return writes;
    }
}
