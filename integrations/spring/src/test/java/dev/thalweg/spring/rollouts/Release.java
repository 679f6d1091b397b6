package dev.thalweg.spring.rollouts;

import dev.thalweg.container.Container;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.comments.Comments;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.TreeType;
import dev.thalweg.spring.RowLink;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Version;
import java.sql.Timestamp;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Date;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What one release of an application links of the entity {@link Item}. */
record Release(String name, Map<Column, Use> uses, boolean hasComments) {
    @Entity(name = "Item")
    static class Item {
        @Id
        long id;
        @Version
        int version;
        String title;
        Long amount;
        Date due;
        String notes;
        String body;
    }

    /** How a release links a column. */
    enum Use {
        ABSENT(null), TEXT(null), HTML(null), STRING("String"), OPTIONAL_STRING("Optional<String>"), NUMBER("Long"),
        OPTIONAL_NUMBER("Optional<Long>"), DAY("LocalDate"), OPTIONAL_DAY("Optional<LocalDate>"), INSTANT("Instant");

        private final @Nullable String component;

        Use(@Nullable String component) {
            this.component = component;
        }

        boolean isField() {
            return component != null;
        }

        boolean isText() {
            return this == TEXT || this == HTML;
        }
    }

    /** A column has a value for each number, which all its uses read and write unchanged. */
    @SuppressWarnings("ImmutableEnumChecker") // The lists are immutable.
    enum Column {
        title(Use.STRING, Use.OPTIONAL_STRING), amount(Use.ABSENT, Use.NUMBER, Use.OPTIONAL_NUMBER, Use.STRING),
        due(Use.ABSENT, Use.DAY, Use.OPTIONAL_DAY, Use.INSTANT),
        notes(Use.ABSENT, Use.STRING, Use.OPTIONAL_STRING, Use.TEXT, Use.HTML), body(Use.ABSENT, Use.TEXT, Use.HTML);

        private final List<Use> uses;

        Column(Use... uses) {
            this.uses = List.of(uses);
        }

        /** Returns the value in the table. */
        Object stored(int number) {
            return switch (this) {
                // No other number in an operation is that large.
                case amount -> 7_000_000L + number;
                case due -> Timestamp.valueOf(LocalDate.of(2030, 1, 1).plusDays(number).atStartOfDay());
                case title, notes, body -> "<p>Value" + number + "</p>";
            };
        }
    }

    /** Returns a release that differs from the previous one in about half of its choices. */
    static Release random(String name, @Nullable Release previous, Random random) {
        Map<Column, Use> uses = new EnumMap<>(Column.class);
        for (Column column : Column.values()) {
            uses.put(column, previous != null && random.nextBoolean() ? previous.use(column)
                    : column.uses.get(random.nextInt(column.uses.size())));
        }
        return new Release(name, uses, random.nextBoolean());
    }

    Use use(Column column) {
        return uses.get(column);
    }

    List<Column> fields() {
        return Stream.of(Column.values()).filter(column -> use(column).isField()).toList();
    }

    List<Column> texts() {
        return Stream.of(Column.values()).filter(column -> use(column).isText()).toList();
    }

    /** Returns what a field shows for a value of the table. */
    JsonValue shown(Column field, Object stored) {
        return switch (use(field)) {
            case NUMBER, OPTIONAL_NUMBER -> JsonValue.of((Long) stored);
            case DAY, OPTIONAL_DAY -> JsonValue.of(((Timestamp) stored).toLocalDateTime().toLocalDate().toString());
            case INSTANT -> JsonValue
                    .of(((Timestamp) stored).toLocalDateTime().atZone(ZoneId.systemDefault()).toInstant().toString());
            default -> JsonValue.of(stored.toString());
        };
    }

    String source() {
        return fields().stream().map(field -> use(field).component + " " + field)
                .collect(Collectors.joining(", ", "class " + name + " { record Form(", ") {} }\n"));
    }

    /** A release whose record has been compiled. Its pages open the type {@code document}. */
    record Built(Release release, TreeType<?> form, DocumentType<Container> document, RowLink link) {}

    Built build(String prefix, ClassLoader records) throws ClassNotFoundException {
        Class<? extends Record> record = records.loadClass(name + "$Form").asSubclass(Record.class);
        TreeType<?> form = TreeTypes.of("shop", record);
        DocumentType<?> type = DocumentType.of(parts -> {
            texts().forEach(text -> parts.object(text.name(), SharedString.TYPE));
            return List.of(parts.tree("form", form), hasComments ? Comments.in(parts, "comments") : "");
        });
        RowLink link = RowLink.of(prefix, type, record, Item.class);
        for (Column text : texts()) {
            link = use(text) == Use.HTML ? link.html(text.name()) : link.text(text.name());
        }
        return new Built(this, form, DocumentType.of(type.schema()), link);
    }
}
