package dev.thalweg.jvm.tree.internal;

import dev.thalweg.dds.Handle;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.json.JsonValue;
import dev.thalweg.schema.Codec;
import dev.thalweg.schema.Codecs;
import java.lang.invoke.MethodType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A class whose values are stored as one string, number, boolean or handle.
 *
 * @param <T>      the class
 * @param values   never a primitive type
 * @param treeType the name of the leaf type in {@link TreeSchema}
 */
public record Leaf<T>(Class<T> values, Codec<T> codec, String treeType) {
    /** Lists the classes for messages. */
    public static final String NAMES = "an enum, String, char, a number, boolean, UUID, a date, time or duration of"
            + " java.time, Handle or JsonValue";

    private static final long MAX_SAFE_INTEGER = (1L << 53) - 1;
    /* Other clients choose the text, and parsing a number takes quadratic time. */
    private static final int MAX_PARSED_LENGTH = 1000;
    private static final int UUID_LENGTH = 36;

    private static final Map<Class<?>, Leaf<?>> ALL = Stream.<Leaf<?>>of(
            new Leaf<>(String.class, Codecs.STRING, TreeSchema.STRING),
            new Leaf<>(Character.class, Codecs.STRING.mapped(Leaf::character, String::valueOf), TreeSchema.STRING),
            new Leaf<>(Boolean.class, Codecs.BOOL, TreeSchema.BOOLEAN),
            new Leaf<>(Handle.class, Codecs.JSON.mapped(Leaf::handle, Handle::toJson), TreeSchema.HANDLE),
            number(Double.class, Codecs.NUMBER),
            // Through its text, 0.1f is stored as 0.1 and not as 0.10000000149011612.
            number(Float.class, Codecs.NUMBER.mapped(Leaf::toFloat, value -> Double.valueOf(value.toString()))),
            number(Long.class, Codecs.NUMBER.mapped(Leaf::toLong, Leaf::fromLong)),
            number(Integer.class, Codecs.integer(Integer.MIN_VALUE, Integer.MAX_VALUE)),
            number(Short.class,
                    Codecs.integer(Short.MIN_VALUE, Short.MAX_VALUE).mapped(Integer::shortValue, Short::intValue)),
            number(Byte.class,
                    Codecs.integer(Byte.MIN_VALUE, Byte.MAX_VALUE).mapped(Integer::byteValue, Byte::intValue)),
            number(Year.class, Codecs.integer(Year.MIN_VALUE, Year.MAX_VALUE).mapped(Year::of, Year::getValue)),
            decimal(), text(BigInteger.class, BigInteger::new),
            text(UUID.class, Leaf::uuid), text(Instant.class, Instant::parse), text(LocalDate.class, LocalDate::parse),
            text(LocalTime.class, LocalTime::parse), text(LocalDateTime.class, LocalDateTime::parse),
            text(OffsetTime.class, OffsetTime::parse), text(OffsetDateTime.class, OffsetDateTime::parse),
            text(ZonedDateTime.class, ZonedDateTime::parse), text(YearMonth.class, YearMonth::parse),
            text(MonthDay.class, MonthDay::parse), text(Duration.class, Duration::parse),
            text(Period.class, Period::parse), text(ZoneId.class, ZoneId::of), text(ZoneOffset.class, ZoneOffset::of))
            .collect(Collectors.toUnmodifiableMap(Leaf::values, leaf -> leaf));

    /** Returns the leaf of a class or primitive type, or null if it is none. */
    @SuppressWarnings("unchecked") // The table maps each class to its own leaf.
    public static <T> @Nullable Leaf<T> of(Class<T> type) {
        if (type.isEnum()) {
            return new Leaf<>(type,
                    Codecs.choice(List.of(type.getEnumConstants()), constant -> ((Enum<?>) constant).name()),
                    TreeSchema.STRING);
        }
        return (Leaf<T>) ALL.get(MethodType.methodType(type).wrap().returnType());
    }

    private static <T> Leaf<T> number(Class<T> values, Codec<T> codec) {
        return new Leaf<>(values, codec, TreeSchema.NUMBER);
    }

    private static <T> Leaf<T> text(Class<T> values, Function<String, T> parser) {
        Function<String, T> checked = text -> {
            requireShort(text);
            try {
                return parser.apply(text);
            } catch (DateTimeException | IllegalArgumentException e) {
                throw new IllegalArgumentException("\"" + text + "\" is not a valid " + values.getSimpleName(), e);
            }
        };
        return new Leaf<>(values, Codecs.STRING.mapped(checked, value -> {
            // A few values have a text that their class cannot parse, such as a YearMonth after 9999.
            T _ = checked.apply(value.toString());
            return value.toString();
        }), TreeSchema.STRING);
    }

    /* A short text such as 1e999999999 has a billion digits as soon as somebody adds to it. */
    private static Leaf<BigDecimal> decimal() {
        UnaryOperator<BigDecimal> checked = value -> {
            long scale = value.scale();
            long digits = scale <= 0 ? value.precision() - scale : Math.max(value.precision(), scale + 1) + 1;
            long length = digits + (value.signum() < 0 ? 1 : 0);
            if (length > MAX_PARSED_LENGTH) {
                throw new IllegalArgumentException(
                        length + " characters without an exponent, the limit is " + MAX_PARSED_LENGTH);
            }
            return value;
        };
        return new Leaf<>(BigDecimal.class, text(BigDecimal.class, BigDecimal::new).codec().mapped(checked, checked),
                TreeSchema.STRING);
    }

    private static void requireShort(String text) {
        if (text.length() > MAX_PARSED_LENGTH) {
            throw new IllegalArgumentException(text.length() + " characters, the limit is " + MAX_PARSED_LENGTH);
        }
    }

    private static char character(String text) {
        if (text.length() != 1) {
            throw new IllegalArgumentException(text.length() + " characters, a char has one");
        }
        return text.charAt(0);
    }

    private static UUID uuid(String text) {
        // UUID.fromString also accepts 1-2-3-4-5.
        if (text.length() != UUID_LENGTH) {
            throw new IllegalArgumentException("a UUID has " + UUID_LENGTH + " characters");
        }
        return UUID.fromString(text);
    }

    private static Handle handle(JsonValue json) {
        Handle handle = Handle.read(json);
        if (handle == null) {
            throw new IllegalArgumentException("expected a handle, was " + json.kind());
        }
        return handle;
    }

    private static float toFloat(double number) {
        if (Float.isInfinite((float) number)) {
            throw new IllegalArgumentException(number + " is too large for a float");
        }
        return Float.parseFloat(Double.toString(number));
    }

    private static long toLong(double number) {
        if (number != Math.rint(number) || Math.abs(number) > MAX_SAFE_INTEGER) {
            throw notWhole(JsonValue.of(number));
        }
        return (long) number;
    }

    private static double fromLong(long number) {
        if (number < -MAX_SAFE_INTEGER || number > MAX_SAFE_INTEGER) {
            throw notWhole(number);
        }
        return (double) number;
    }

    private static IllegalArgumentException notWhole(Object number) {
        return new IllegalArgumentException(number + " is not a whole number of less than 2^53 in magnitude");
    }
}
