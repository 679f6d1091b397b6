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
 * The {@link Leaf} of each class. Each has a method of its own, so that a page contains only those of its records. The
 * compiler of pages finds it by its name: {@code of} and the simple name of the class.
 */
public final class Leaves {
    private static final long MAX_SAFE_INTEGER = (1L << 53) - 1;
    /* Other clients choose the text, and parsing a number takes quadratic time. */
    private static final int MAX_PARSED_LENGTH = 1000;
    private static final int UUID_LENGTH = 36;

    private Leaves() {}

    /* A class of its own, so that a page does not initialize it. */
    private static final class Table {
        static final Map<Class<?>, Leaf<?>> ALL = Stream.<Leaf<?>>of(
                ofString(), ofCharacter(), ofBoolean(), ofHandle(), ofDouble(), ofFloat(), ofLong(), ofInteger(),
                ofShort(), ofByte(), ofYear(), ofBigDecimal(), ofBigInteger(), ofUUID(), ofInstant(), ofLocalDate(),
                ofLocalTime(), ofLocalDateTime(), ofOffsetTime(), ofOffsetDateTime(), ofZonedDateTime(),
                ofYearMonth(), ofMonthDay(), ofDuration(), ofPeriod(), ofZoneId(), ofZoneOffset())
                .collect(Collectors.toUnmodifiableMap(Leaf::values, leaf -> leaf));
    }

    static @Nullable Leaf<?> of(Class<?> type) {
        return type.isEnum() ? ofEnum(type) : Table.ALL.get(MethodType.methodType(type).wrap().returnType());
    }

    public static Leaf<String> ofString() {
        return new Leaf<>(String.class, Codecs.STRING, TreeSchema.STRING);
    }

    public static Leaf<Character> ofCharacter() {
        return new Leaf<>(Character.class, Codecs.STRING.mapped(Leaves::character, String::valueOf), TreeSchema.STRING);
    }

    public static Leaf<Boolean> ofBoolean() {
        return new Leaf<>(Boolean.class, Codecs.BOOL, TreeSchema.BOOLEAN);
    }

    public static Leaf<Handle> ofHandle() {
        return new Leaf<>(Handle.class, Codecs.JSON.mapped(Leaves::handle, Handle::toJson), TreeSchema.HANDLE);
    }

    public static Leaf<Double> ofDouble() {
        return number(Double.class, Codecs.NUMBER);
    }

    public static Leaf<Float> ofFloat() {
        // Through its text, 0.1f is stored as 0.1 and not as 0.10000000149011612.
        return number(Float.class, Codecs.NUMBER.mapped(Leaves::toFloat, value -> Double.valueOf(value.toString())));
    }

    public static Leaf<Long> ofLong() {
        return number(Long.class, Codecs.NUMBER.mapped(Leaves::toLong, Leaves::fromLong));
    }

    public static Leaf<Integer> ofInteger() {
        return number(Integer.class, Codecs.integer(Integer.MIN_VALUE, Integer.MAX_VALUE));
    }

    public static Leaf<Short> ofShort() {
        return number(Short.class,
                Codecs.integer(Short.MIN_VALUE, Short.MAX_VALUE).mapped(Integer::shortValue, Short::intValue));
    }

    public static Leaf<Byte> ofByte() {
        return number(Byte.class,
                Codecs.integer(Byte.MIN_VALUE, Byte.MAX_VALUE).mapped(Integer::byteValue, Byte::intValue));
    }

    public static Leaf<Year> ofYear() {
        return number(Year.class, Codecs.integer(Year.MIN_VALUE, Year.MAX_VALUE).mapped(Year::of, Year::getValue));
    }

    public static Leaf<BigInteger> ofBigInteger() {
        return text(BigInteger.class, BigInteger::new);
    }

    public static Leaf<UUID> ofUUID() {
        return text(UUID.class, Leaves::uuid);
    }

    public static Leaf<Instant> ofInstant() {
        return text(Instant.class, Instant::parse);
    }

    public static Leaf<LocalDate> ofLocalDate() {
        return text(LocalDate.class, LocalDate::parse);
    }

    public static Leaf<LocalTime> ofLocalTime() {
        return text(LocalTime.class, LocalTime::parse);
    }

    public static Leaf<LocalDateTime> ofLocalDateTime() {
        return text(LocalDateTime.class, LocalDateTime::parse);
    }

    public static Leaf<OffsetTime> ofOffsetTime() {
        return text(OffsetTime.class, OffsetTime::parse);
    }

    public static Leaf<OffsetDateTime> ofOffsetDateTime() {
        return text(OffsetDateTime.class, OffsetDateTime::parse);
    }

    public static Leaf<ZonedDateTime> ofZonedDateTime() {
        return text(ZonedDateTime.class, ZonedDateTime::parse);
    }

    public static Leaf<YearMonth> ofYearMonth() {
        return text(YearMonth.class, YearMonth::parse);
    }

    public static Leaf<MonthDay> ofMonthDay() {
        return text(MonthDay.class, MonthDay::parse);
    }

    public static Leaf<Duration> ofDuration() {
        return text(Duration.class, Duration::parse);
    }

    public static Leaf<Period> ofPeriod() {
        return text(Period.class, Period::parse);
    }

    public static Leaf<ZoneId> ofZoneId() {
        return text(ZoneId.class, ZoneId::of);
    }

    public static Leaf<ZoneOffset> ofZoneOffset() {
        return text(ZoneOffset.class, ZoneOffset::of);
    }

    public static <T> Leaf<T> ofEnum(Class<T> type) {
        return new Leaf<>(type,
                Codecs.choice(List.of(type.getEnumConstants()), constant -> ((Enum<?>) constant).name()),
                TreeSchema.STRING);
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

    /* A short text such as 1e999999999 has a billion digits as soon as a program adds to it. */
    public static Leaf<BigDecimal> ofBigDecimal() {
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
