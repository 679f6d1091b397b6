package dev.thalweg.spring.internal.rows;

import dev.thalweg.spring.Rows;
import dev.thalweg.spring.internal.rows.RecordShape.Component;
import dev.thalweg.spring.internal.rows.RecordShape.Kind;
import java.lang.reflect.Constructor;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;

/** The rows behind all versions of a {@link RecordShape}. Each value is a whole number, and so fits each type. */
final class ShapedTable {
    static final String ROOT = "1";

    /* By the key of a row and a column, such as "1/7": a number, null, a list of numbers, or one of keys. */
    private final Map<String, @Nullable Object> cells = new TreeMap<>();
    private int inserted;

    synchronized Map<String, @Nullable Object> cells() {
        return new HashMap<>(cells);
    }

    static String cell(String row, Component component) {
        return row + "/" + component.column();
    }

    /** Returns a value. A column gets its default when it is first read, as from the migration that adds it. */
    synchronized @Nullable Object get(String row, Component component) {
        String cell = cell(row, component);
        if (!cells.containsKey(cell)) {
            cells.put(cell, component.kind() == Kind.ROWS ? List.of(cell + "a", cell + "b")
                    : component.kind().isSet() ? List.of(component.column()) : (Object) component.column());
        }
        return cells.get(cell);
    }

    synchronized void set(String row, Component component, int number) {
        cells.put(cell(row, component), number);
    }

    /** Returns the value of a component for a number. */
    static Object value(Kind kind, int number) {
        return switch (kind) {
            case NUMBER, NUMBERS -> number;
            case DECIMAL -> BigDecimal.valueOf(number);
            case TEXT, TEXTS -> Integer.toString(number);
            case FLAG -> number % 2 == 1;
            case COLOR -> number % 2 == 1 ? "GREEN" : "RED";
            case HUE -> number % 2 == 1 ? "LIME" : "RED";
            case GROUP, ROWS -> throw new IllegalArgumentException(kind.name());
        };
    }

    private static int number(Object value) {
        return value instanceof Boolean flag ? (flag ? 1 : 0)
                : value instanceof Enum<?> constant ? constant.ordinal() : Integer.parseInt(value.toString());
    }

    /** Returns the queries for one version, whose records are nested in a class. */
    Queries queries(RecordShape shape, Class<?> outer) {
        return new Queries(shape, outer);
    }

    final class Queries implements Rows<String, Object> {
        private final RecordShape root;
        private final Class<?> outer;

        private Queries(RecordShape root, Class<?> outer) {
            this.root = root;
            this.outer = outer;
        }

        Class<?> type(String name) {
            return List.of(outer.getDeclaredClasses()).stream().filter(each -> each.getSimpleName().equals(name))
                    .findFirst().orElseThrow();
        }

        Object record() {
            synchronized (ShapedTable.this) {
                return record(root, ROOT);
            }
        }

        @Override
        public Map<String, Object> load(Load<String> load) {
            return Map.of(ROOT, record());
        }

        private Object record(RecordShape shape, String row) {
            List<Object> values = new ArrayList<>(shape.id() == null ? List.of() : List.of(row));
            for (Component each : shape.components()) {
                Object value = read(each, row);
                values.add(each.optional() ? Optional.ofNullable(value) : value);
            }
            try {
                Constructor<?> constructor = type(shape.name()).getDeclaredConstructors()[0];
                constructor.setAccessible(true);
                return constructor.newInstance(values.toArray());
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
        }

        private @Nullable Object read(Component component, String row) {
            Kind kind = component.kind();
            Object stored = kind == Kind.GROUP ? null : get(row, component);
            if (kind == Kind.GROUP) {
                return record(component.inner(), row);
            } else if (stored instanceof List<?> list) {
                return list.stream().map(each -> kind == Kind.ROWS ? record(component.inner(), (String) each)
                        : value(kind, (Integer) each)).toList();
            } else if (stored == null && component.optional()) {
                return null;
            }
            int number = stored == null ? 0 : (Integer) stored;
            return kind == Kind.COLOR || kind == Kind.HUE
                    ? type(kind == Kind.COLOR ? "Color" : "Hue").getEnumConstants()[number % 2] : value(kind, number);
        }

        @Override
        public void write(Object before, Object after, Write<String> write) {
            synchronized (ShapedTable.this) {
                Map<String, @Nullable Object> changed = new HashMap<>();
                try {
                    write(root, ROOT, before, after, write, changed);
                } catch (NumberFormatException e) {
                    throw write.rejection(null, "This is no number");
                }
                cells.putAll(changed);
            }
        }

        private void write(RecordShape shape, String row, @Nullable Object before, @Nullable Object after,
                Write<String> write, Map<String, @Nullable Object> changed) {
            for (Component each : shape.components()) {
                Object old = component(before, each.name());
                Object value = component(after, each.name());
                if (each.kind() == Kind.GROUP) {
                    write(each.inner(), row, old, value, write, changed);
                } else if (each.kind() == Kind.ROWS) {
                    changed.put(cell(row, each), ((List<?>) value).stream()
                            .map(child -> writeRow(each.inner(), (List<?>) old, child, write, changed)).toList());
                } else if (before == null || !Objects.equals(old, value)) {
                    changed.put(cell(row, each), value instanceof List<?> set
                            ? set.stream().map(ShapedTable::number).toList()
                            : value == null ? null : (Object) number(value));
                }
            }
        }

        private String writeRow(RecordShape shape, @Nullable List<?> before, Object row, Write<String> write,
                Map<String, @Nullable Object> changed) {
            String id = (String) component(row, shape.id());
            Object old = before == null ? null
                    : before.stream().filter(each -> id.equals(component(each, shape.id()))).findFirst().orElse(null);
            String key = old == null ? "new" + ++inserted : id;
            if (old == null) {
                write.inserted(id, key);
            }
            write(shape, key, old, row, write, changed);
            return key;
        }
    }

    private static @Nullable Object component(@Nullable Object record, String name) {
        if (record == null) {
            return null;
        }
        var field = ReflectionUtils.findField(record.getClass(), name);
        field.setAccessible(true);
        Object value = ReflectionUtils.getField(field, record);
        return value instanceof Optional<?> optional ? optional.orElse(null) : value;
    }
}
