package dev.thalweg.spring.internal.rows.jpa;

import dev.thalweg.platform.internal.Reason;
import dev.thalweg.spring.internal.rows.Rejected;
import dev.thalweg.spring.internal.rows.RowStore;
import dev.thalweg.spring.internal.rows.model.Difference;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Date;
import java.util.Set;

/** Converts between a component and an attribute of another type. As in JDBC, days are those of the JVM's time zone. */
@SuppressWarnings("JavaUtilDate") // The application's entities have this type.
final class Conversions {
    private static final Set<Class<?>> DATES = Set.of(Date.class, java.sql.Date.class, Timestamp.class);
    private static final Instant FIRST = Instant.parse("0001-01-01T00:00:00Z");
    private static final Instant LAST = Instant.parse("9999-12-31T23:59:59.999999999Z");

    private Conversions() {}

    static boolean exists(Class<?> component, Class<?> attribute) {
        return component == attribute || (component == String.class && attribute == Long.class)
                || ((component == Instant.class || component == LocalDate.class) && DATES.contains(attribute));
    }

    static Object toComponent(Object value, Class<?> component) {
        return switch (value) {
            case Date date when component == LocalDate.class -> new java.sql.Date(date.getTime()).toLocalDate();
            case Timestamp exact -> exact.toInstant();
            // The toInstant of java.sql.Date throws.
            case Date date -> Instant.ofEpochMilli(date.getTime());
            default -> component == String.class ? value.toString() : value;
        };
    }

    /** @throws Rejected at the cell if the attribute cannot have the value */
    static Object toAttribute(Object value, Class<?> attribute, Difference.Cell cell) {
        if (attribute.isInstance(value)) {
            return value;
        }
        if (value instanceof String text) {
            Object number = RowStore.parse(attribute, text);
            if (number == null) {
                throw new Rejected(cell.field(), Rejected.INVALID, Reason.of("'" + text
                        + "' is not a whole number from " + Long.MIN_VALUE + " to " + Long.MAX_VALUE
                        + " without leading zeros", "linkInvalid"));
            }
            return number;
        }
        Instant instant = value instanceof LocalDate day ? day.atStartOfDay(ZoneOffset.UTC).toInstant()
                : (Instant) value;
        if (instant.isBefore(FIRST) || instant.isAfter(LAST)) {
            throw new Rejected(cell.field(), Rejected.INVALID,
                    Reason.of(value + " is not in the years 1 to 9999", "linkOutOfRange"));
        }
        Timestamp time = value instanceof LocalDate day ? Timestamp.valueOf(day.atStartOfDay())
                : Timestamp.from(instant);
        return attribute == Timestamp.class ? time
                : attribute == Date.class ? new Date(time.getTime()) : new java.sql.Date(time.getTime());
    }
}
