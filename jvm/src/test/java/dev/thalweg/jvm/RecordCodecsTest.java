package dev.thalweg.jvm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.dds.Handle;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.tree.StoredKey;
import dev.thalweg.jvm.tree.TreeTypes;
import dev.thalweg.jvm.tree.TypeName;
import dev.thalweg.schema.Codec;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.Reading;
import dev.thalweg.schema.TypedMap;
import dev.thalweg.schema.TypedTree;
import java.math.BigDecimal;
import java.math.BigInteger;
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
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecordCodecsTest {
    private enum Deck {
        UPPER, LOWER {}
    }

    private sealed interface Fare {}

    private record Single(double price) implements Fare {
        Single {
            if (price < 0) {
                throw new IllegalArgumentException("the price is negative");
            }
        }
    }

    @TypeName("group")
    private record Party(List<Fare> members) implements Fare {}

    private record Booking(UUID id, @StoredKey("for") String name, long number, Optional<LocalDate> day,
            @Nullable String note, List<Fare> fares, Map<Deck, Integer> seats, Set<String> tags,
            List<@Nullable Integer> ages, Optional<JsonValue> extra) {}

    private record Leaves(boolean a, byte b, short c, Integer d, long e, float f, Double g, BigDecimal h, BigInteger i,
            UUID j, Deck k, Handle l, Instant m, LocalDate n, LocalTime o, LocalDateTime p, OffsetTime q,
            OffsetDateTime r, ZonedDateTime s, Year t, YearMonth u, MonthDay v, Duration w, Period x, ZoneId y,
            ZoneOffset z) {}

    private static final Codec<Booking> CODEC = RecordCodecs.of(Booking.class);
    private static final String BOOKING = """
            {"id":"00000000-0000-0001-0000-000000000002","for":"Ada","number":9007199254740991,"day":"2027-03-01",\
            "fares":[{"type":"Single","price":2.5},{"type":"group","members":[{"type":"Single","price":0}]}],\
            "seats":{"LOWER":2},"tags":["dog"],"ages":[7,null],"extra":null}""";
    private static final String LEAVES = """
            {"a":true,"b":-128,"c":32767,"d":4,"e":-9007199254740991,"f":0.1,"g":1e+300,"h":"19.90",\
            "i":"18446744073709551616","j":"00000000-0000-0001-0000-000000000002","k":"LOWER",\
            "l":{"type":"__fluid_handle__","url":"/_blobs/a"},"m":"2027-03-01T08:00:00.000000001Z","n":"2027-03-01",\
            "o":"08:00","p":"2027-03-01T08:00","q":"08:00+01:00","r":"2027-03-01T08:00+01:00",\
            "s":"2027-10-31T02:30+01:00[Europe/Oslo]","t":987,"u":"2027-03","v":"--02-29","w":"PT1H30M","x":"P1M2D",\
            "y":"Europe/Oslo","z":"+05:30"}""";

    private static Booking booking(String name, long number, List<Fare> fares) {
        return new Booking(new UUID(1, 2), name, number, Optional.of(LocalDate.of(2027, 3, 1)), null, fares,
                Map.of(Deck.LOWER, 2), Set.of("dog"), Arrays.asList(7, null), Optional.of(JsonNull.NULL));
    }

    private static Booking booking() {
        return booking("Ada", (1L << 53) - 1, List.of(new Single(2.5), new Party(List.of(new Single(0)))));
    }

    private static JsonObject with(String json, String key, String member) throws Exception {
        return ((JsonObject) JsonValue.parse(json)).with(key, JsonValue.parse(member));
    }

    @Test
    void aRecordIsAnObject() throws Exception {
        assertThat(CODEC.encode(booking()).toJson()).isEqualTo(BOOKING);
        Booking read = CODEC.decode(JsonValue.parse(BOOKING), "value");
        assertThat(read).isEqualTo(booking());
        assertThatThrownBy(() -> read.fares().clear()).isInstanceOf(UnsupportedOperationException.class);
    }

    @Test
    void aDecimalCountsAsIfItWereWrittenOut() throws Exception {
        record Price(BigDecimal amount) {}
        Codec<Price> codec = RecordCodecs.of(Price.class);
        for (String text : List.of("7e999", "-7e998", "7e-998")) {
            Price price = new Price(new BigDecimal(text));
            assertThat(price.amount().toPlainString()).hasSize(1000);
            assertThat(codec.decode(codec.encode(price), "value")).isEqualTo(price);
        }
        for (String text : List.of("7e1000", "-7e999", "7e-999", "3e2000000000", "0e-2000000000")) {
            assertThatThrownBy(() -> codec.decode(JsonObject.of("amount", JsonValue.of(text)), "value"))
                    .hasMessageContaining("without an exponent, the limit is 1000");
            assertThatThrownBy(() -> codec.encode(new Price(new BigDecimal(text))))
                    .hasMessageContaining("without an exponent, the limit is 1000");
        }
    }

    @Test
    void valuesAndTreesHaveTheSameLeaves() throws Exception {
        Codec<Leaves> codec = RecordCodecs.of(Leaves.class);
        Leaves leaves = codec.decode(JsonValue.parse(LEAVES), "value");
        assertThat(codec.encode(leaves).toJson()).isEqualTo(LEAVES);
        assertThat(leaves.f()).isEqualTo(0.1f);

        record Both(TypedMap<Leaves> map, TypedTree<Leaves> tree) {}
        var type = DocumentType
                .of(parts -> new Both(parts.map("map", codec), parts.tree("tree", TreeTypes.of("a", Leaves.class))));
        try (InMemoryService service = ThalwegClient.inMemory()) {
            service.client("Ada").open("both", type, both -> {
                both.map().set("all", leaves);
                both.tree().initialize(leaves);
            }).get(60, TimeUnit.SECONDS);
            var other = service.client("Bob").open("both", type).get(60, TimeUnit.SECONDS);
            assertThat(other.<Reading<Leaves>>read(both -> both.map().get("all")))
                    .isEqualTo(new Reading.Decoded<>(leaves));
            assertThat(other.<Leaves>read(both -> both.tree().root().value())).isEqualTo(leaves);
            assertThat(other.<JsonValue>read(both -> both.tree().tree().root().value("w")))
                    .isEqualTo(JsonValue.of("PT1H30M"));
        }
    }

    @Test
    void programsOfOtherVersionsReadEachOthersValues() throws Exception {
        record Old(String title) {}
        record New(String title, Optional<Instant> due, @Nullable List<String> tags) {
            New {
                tags = tags == null ? List.of() : tags;
            }
        }
        Codec<New> newer = RecordCodecs.of(New.class);
        New plain = new New("Paint", Optional.empty(), List.of());
        assertThat(newer.decode(RecordCodecs.of(Old.class).encode(new Old("Paint")), "value")).isEqualTo(plain);
        assertThat(newer.decode(JsonValue.parse("{\"title\":\"Paint\",\"due\":null,\"tags\":null}"), "value"))
                .isEqualTo(plain);
        JsonValue due = newer.encode(new New("Paint", Optional.of(Instant.EPOCH), null));
        assertThat(RecordCodecs.of(Old.class).decode(due, "value")).isEqualTo(new Old("Paint"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            id     | "1-2-3-4-5"                       | value.id: "1-2-3-4-5" is not a valid UUID
            for    | null                              | value.for must be a string, was null
            number | 1.5                               | value.number: 1.5 is not a whole number of less than 2^53 in magnitude
            day    | "2027-02-30"                      | value.day: "2027-02-30" is not a valid LocalDate
            fares  | [{"type":"Single"}]               | value.fares[0].price is missing
            fares  | [{"type":"Single","price":-1}]    | value.fares[0] is not a valid Single: the price is negative
            fares  | [{"type":"group","members":[{}]}] | value.fares[0].members[0].type must be one of [Single, group], was missing
            seats  | {"ROOF":1}                        | a key of value.seats is not a valid choice: ROOF
            seats  | {"UPPER":"1"}                     | value.seats.UPPER must be a number, was string
            tags   | "dog"                             | value.tags must be an array, was string
            """)
    void decodingNamesThePosition(String key, String member, String reason) throws Exception {
        JsonValue json = with(BOOKING, key, member);
        assertThat(CODEC.read(json)).isEqualTo(new Reading.NotDecoded<>(json, reason));
    }

    @Test
    void aCharIsAStringOfOneCharacter() throws Exception {
        record Seat(char row) {}
        Codec<Seat> codec = RecordCodecs.of(Seat.class);
        assertThat(codec.encode(new Seat('Ä')).toJson()).isEqualTo("{\"row\":\"Ä\"}");
        assertThat(codec.decode(JsonValue.parse("{\"row\":\" \"}"), "value")).isEqualTo(new Seat(' '));
        JsonValue two = JsonValue.parse("{\"row\":\"AB\"}");
        assertThat(codec.read(two)).isEqualTo(new Reading.NotDecoded<>(two, "value.row: 2 characters, a char has one"));
    }

    @Test
    void noValueOfAnotherProgramThrows() throws Exception {
        Codec<Leaves> codec = RecordCodecs.of(Leaves.class);
        for (char key = 'a'; key <= 'z'; key++) {
            for (String member : List.of("null", "[]", "{}", "\"\"", "\"P99999999999999999999D\"",
                    "\"1e9999999999\"", "\"" + "9".repeat(1001) + "\"", key == 'g' ? "true" : "1e300")) {
                assertThat(codec.read(with(LEAVES, String.valueOf(key), member))).as(key + " " + member)
                        .isInstanceOf(Reading.NotDecoded.class).asString().contains("reason=value." + key);
            }
        }
    }

    @Test
    void encodingNamesThePosition() {
        assertThatIllegalArgumentException().isThrownBy(() -> CODEC.encode(booking(null, 1, List.of())))
                .withMessage("Booking.for is null, but not declared as Optional or @Nullable");
        assertThatIllegalArgumentException().isThrownBy(() -> CODEC.encode(booking("", Long.MIN_VALUE, List.of())))
                .withMessageStartingWith("Booking.number: -9223372036854775808 is not");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> CODEC.encode(booking("", 1, List.of(new Party(List.of(new Single(Double.NaN)))))))
                .withMessage("Booking.fares[0].members[0].price: not a JSON number: NaN");
        Fare deep = new Single(1);
        for (int i = 0; i < 100_000; i++) {
            deep = new Party(List.of(deep));
        }
        Booking nested = booking("", 1, List.of(deep));
        assertThatIllegalArgumentException().isThrownBy(() -> CODEC.encode(nested)).withMessageContaining("128 nested");
    }

    private sealed interface Tagged {}

    private record Typed(String type) implements Tagged {}

    @Test
    void typesThatCannotBeStoredAreRejectedAtOnce() {
        record Dated(List<Date> days) {}
        record Numbered(Map<Integer, String> names) {}
        record Pair<T>(T first, T second) {}
        record Generic(Pair<String> pair) {}
        record Twice(String name, @StoredKey("name") String other) {}
        Map.of(Dated.class, "java.util.Date cannot be stored in " + Dated.class.getName() + ".days", Numbered.class,
                "Numbered.names", Generic.class, "Generic.pair", Twice.class, "Twice.other has the key \"name\"",
                Tagged.class, "Typed.type has the key", Object.class, "java.lang.Object cannot be stored")
                .forEach((type, message) -> assertThatIllegalArgumentException()
                        .isThrownBy(() -> RecordCodecs.of(type)).withMessageContaining(message));
    }
}
