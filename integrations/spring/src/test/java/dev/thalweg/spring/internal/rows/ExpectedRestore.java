package dev.thalweg.spring.internal.rows;

import dev.thalweg.spring.internal.rows.RecordShape.Component;
import dev.thalweg.spring.internal.rows.RecordShape.Kind;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What a {@link ShapedTable} must have after a restore. It is computed from the table and the records alone. */
final class ExpectedRestore {
    /** The table at some time, and the record that was deployed then. */
    record State(RecordShape shape, Map<String, @Nullable Object> cells) {
        /** Describes all that the record shows, without keys, because a row that returns gets a new one. */
        String shown() {
            return shown(shape, ShapedTable.ROOT);
        }

        private String shown(RecordShape record, String row) {
            Map<String, @Nullable Object> values = new TreeMap<>();
            fields(record).forEach((path, each) -> values.put(path, value(row, each)));
            return values.toString();
        }

        /* A text, null, or a sorted list of texts. */
        private @Nullable Object value(String row, Component component) {
            Object stored = cells.get(ShapedTable.cell(row, component));
            if (stored instanceof List<?> list) {
                return list.stream().map(each -> component.kind() == Kind.ROWS ? shown(component.inner(), (String) each)
                        : ShapedTable.value(component.kind(), (Integer) each).toString()).sorted().toList();
            }
            return stored == null && component.optional() ? null
                    : ShapedTable.value(component.kind(), stored == null ? 0 : (Integer) stored).toString();
        }

        private List<?> keys(String row, Component list) {
            return (List<?>) cells.get(ShapedTable.cell(row, list));
        }
    }

    /** The result of {@link State#shown} if the restore is accepted. */
    final String shown;
    /** The names of the record's components that differ and stay. */
    final Set<String> omitted = new HashSet<>();
    boolean mustBeRejected;
    boolean returnsRow;
    boolean removesRow;
    boolean keepsRow;
    private final State then;
    private final State now;
    private final Set<String> readOnly;

    /** @param readOnly names of components of the root */
    ExpectedRestore(State then, State now, Set<String> readOnly) {
        this.then = then;
        this.now = now;
        this.readOnly = readOnly;
        shown = row(then.shape, now.shape, ShapedTable.ROOT, false);
    }

    /* Returns the values and lists of a row by their paths. */
    private static Map<String, Component> fields(RecordShape shape) {
        Map<String, Component> fields = new TreeMap<>();
        for (Component each : shape.components()) {
            if (each.kind() == Kind.GROUP) {
                fields(each.inner()).forEach((path, inner) -> fields.put(each.name() + "." + path, inner));
            } else {
                fields.put(each.name(), each);
            }
        }
        return fields;
    }

    /* The table still has the last values of a deleted row. */
    private String row(RecordShape earlierShape, RecordShape shape, String row, boolean returns) {
        Map<String, Component> earlier = fields(earlierShape);
        boolean stays = fields(shape).entrySet().stream().anyMatch(field -> {
            Component old = earlier.get(field.getKey());
            return old != null && !isReadOnly(field.getKey()) && !canRead(row, old, field.getValue())
                    && !Objects.equals(then.value(row, old), now.value(row, field.getValue()));
        });
        keepsRow |= stays;
        Map<String, @Nullable Object> values = new TreeMap<>();
        fields(shape).forEach((path, each) -> {
            Component old = earlier.get(path);
            Object today = now.value(row, each);
            Object before = old == null ? null : then.value(row, old);
            if (old != null && !isReadOnly(path) && each.kind() == Kind.ROWS) {
                values.put(path, rows(row, old, each, returns));
            } else if (old != null && !isReadOnly(path) && !stays && canRead(row, old, each)
                    && (before != null || each.optional())) {
                values.put(path, written(each, before));
            } else {
                values.put(path, returns && each.kind() == Kind.ROWS ? List.of() : today);
                boolean isRenamed = old == null && earlier.entrySet().stream()
                        .anyMatch(other -> !fields(shape).containsKey(other.getKey()) && each.kind() != Kind.ROWS
                                && Objects.equals(then.value(row, other.getValue()), today));
                if (!Objects.equals(before, today) && !(before == null && List.of().equals(today)) && !isRenamed) {
                    omitted.add(each.name());
                }
            }
        });
        return values.toString();
    }

    private List<String> rows(String owner, Component old, Component list, boolean returns) {
        List<?> present = returns ? List.of() : now.keys(owner, list);
        removesRow |= !then.keys(owner, old).containsAll(present);
        returnsRow |= !present.containsAll(then.keys(owner, old));
        return then.keys(owner, old).stream()
                .map(key -> row(old.inner(), list.inner(), (String) key, !present.contains(key))).sorted().toList();
    }

    /* The table refuses the name of a constant in a text, as a constraint would. */
    private @Nullable Object written(Component component, @Nullable Object value) {
        mustBeRejected |= component.kind() == Kind.TEXT && value != null && !value.toString().matches("\\d+");
        return value;
    }

    private boolean isReadOnly(String path) {
        return readOnly.contains(path.split("\\.", -1)[0]);
    }

    /* No migration changes a value, so a number is also restored to a wider type. */
    private boolean canRead(String row, Component old, Component component) {
        Object value = then.value(row, old);
        return old.kind() == component.kind() || value == null || value.equals(List.of())
                || switch (component.kind()) {
                    case TEXT -> old.kind() != Kind.FLAG;
                    case DECIMAL -> old.kind() == Kind.TEXT || old.kind() == Kind.NUMBER;
                    case TEXTS -> old.kind() == Kind.NUMBERS;
                    case COLOR, HUE -> value.equals("RED");
                    default -> false;
                };
    }
}
