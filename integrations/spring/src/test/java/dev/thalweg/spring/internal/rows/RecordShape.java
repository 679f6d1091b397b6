package dev.thalweg.spring.internal.rows;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A random linked record.
 *
 * @param id the name of its identifier, or null if it has none
 */
record RecordShape(String name, @Nullable String id, List<Component> components) {
    enum Kind {
        NUMBER("Integer"), DECIMAL("BigDecimal"), TEXT("String"), FLAG("Boolean"), COLOR("Color"), HUE("Hue"),
        NUMBERS("List<Integer>"), TEXTS("List<String>"), GROUP("%s"), ROWS("List<%s>");

        private final String type;

        Kind(String type) {
            this.type = type;
        }

        boolean isSet() {
            return this == NUMBERS || this == TEXTS;
        }

        boolean isSingle() {
            return compareTo(HUE) <= 0;
        }
    }

    /**
     * @param column stays the same when the component changes
     * @param inner  the record of a group or of rows
     */
    record Component(int column, String name, Kind kind, boolean optional, @Nullable RecordShape inner) {}

    /** Creates records, and changes them in all ways. */
    static final class Generator {
        private final Random random;
        private int columns;

        Generator(Random random) {
            this.random = random;
        }

        RecordShape root() {
            return shape(random.nextInt(4) == 0 ? "id" : null, 2);
        }

        /* The depth is the number of levels that may have lists. It is -1 in a group. */
        private RecordShape shape(@Nullable String id, int depth) {
            return new RecordShape("R" + ++columns, id,
                    Stream.generate(() -> component(depth)).limit(2 + random.nextInt(3)).toList());
        }

        private Component component(int depth) {
            int column = ++columns;
            Kind kind = depth > 0 && random.nextInt(3) == 0 ? Kind.ROWS
                    : Kind.values()[random.nextInt((depth < 0 ? Kind.HUE : Kind.GROUP).ordinal() + 1)];
            return new Component(column, "c" + column, kind, random.nextInt(3) == 0,
                    kind == Kind.ROWS ? shape("id", depth - 1) : kind == Kind.GROUP ? shape(null, -1) : null);
        }

        /** Returns another version of a root, usually with a few changes. */
        RecordShape change(RecordShape root) {
            RecordShape changed = change(root, 2);
            return changed.equals(root) ? change(root) : changed;
        }

        private RecordShape change(RecordShape shape, int depth) {
            List<Component> components = new ArrayList<>();
            for (Component each : shape.components) {
                if (!rarely() || components.isEmpty()) {
                    components.add(new Component(each.column, rarely() ? each.name + "x" : each.name,
                            rarely() ? otherKind(each.kind) : each.kind, each.optional ^ rarely(), each.inner == null
                                    ? null : change(each.inner, each.kind == Kind.GROUP ? -1 : depth - 1)));
                }
            }
            boolean grows = rarely();
            if (grows || rarely()) {
                components.add(component(depth));
            }
            return new RecordShape(rarely() ? shape.name + "x" : shape.name,
                    shape.id != null && rarely() ? "key" : shape.id, components);
        }

        private Kind otherKind(Kind kind) {
            return kind.isSingle() ? Kind.values()[random.nextInt(Kind.HUE.ordinal() + 1)]
                    : kind == Kind.NUMBERS ? Kind.TEXTS : kind == Kind.TEXTS ? Kind.NUMBERS : kind;
        }

        private boolean rarely() {
            return random.nextInt(20) == 0;
        }
    }

    /** Returns the source of a class that has this record and all below it. The two enums share one constant. */
    String source(String className) {
        return "class " + className + " { enum Color { RED, GREEN } enum Hue { RED, LIME }\n" + declarations() + "}\n";
    }

    private String declarations() {
        List<String> declared = new ArrayList<>(id == null ? List.of() : List.of("@Identifier String " + id));
        for (Component each : components) {
            String type = each.kind.type.formatted(each.inner == null ? "" : each.inner.name);
            declared.add((each.optional ? "Optional<" + type + ">" : type) + " " + each.name);
        }
        return "record " + name + "(" + String.join(", ", declared) + ") {}\n" + components.stream()
                .map(each -> each.inner == null ? "" : each.inner.declarations()).collect(Collectors.joining());
    }

    /** Returns its components and those of all records below it. */
    Stream<Component> all() {
        return components.stream()
                .flatMap(each -> Stream.concat(Stream.of(each), each.inner == null ? Stream.of() : each.inner.all()));
    }

    /** Returns the paths of all lists of rows. */
    Stream<String> lists() {
        return components.stream().filter(each -> each.kind == Kind.ROWS).flatMap(each -> Stream
                .concat(Stream.of(each.name), each.inner.lists().map(inner -> each.name + "." + inner)));
    }

    /** Returns the component that another version has for one of this record, if that change keeps its nodes. */
    @Nullable
    Component keptIn(@Nullable RecordShape other, Component component) {
        return other == null || !name.equals(other.name) || !String.valueOf(id).equals(String.valueOf(other.id)) ? null
                : other.components.stream().filter(each -> each.name.equals(component.name)
                        && each.kind == component.kind && each.optional == component.optional).findFirst().orElse(null);
    }
}
