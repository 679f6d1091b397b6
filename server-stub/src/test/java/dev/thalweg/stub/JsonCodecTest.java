package dev.thalweg.stub;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonBoolean;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.jr.ob.JSON;

/** Compares the codec of {@code core} with Jackson-jr. It is here because {@code core} has no libraries. */
class JsonCodecTest {
    private static final int CASES = 5000;
    private static final JSON JACKSON = JSON.std.with(JSON.Feature.WRITE_NULL_PROPERTIES)
            .without(JSON.Feature.FAIL_ON_DUPLICATE_MAP_KEYS);
    private static final String CHARACTERS = "ab \"\\/\b\f\n\r\t\0\u001f\u007f\u00e9\u2028\ufeff\uffff\ud83c\udf0a";
    private static final List<String> FRAGMENTS = List.of("{", "}", "[", "]", ",", ":", "\"", "\\", "\\u", "\\u00E9",
            "\\/",
            "\\x", "'", "-", "+", ".", "0", "1", "00", "e", "E+", "e-", "true", "nul", "NaN", "/**/", " ", "\t", "\n",
            "\f",
            "\u00a0", "\0");
    /* An invalid escape, which Jackson accepts because it looks only at the lower byte of a digit. */
    private static final Pattern WIDE_DIGIT = Pattern
            .compile("(?<!\\\\)(\\\\\\\\)*\\\\[u]\\p{XDigit}{0,3}[^\\x00-\\xff]");
    /* Unlike JavaScript, Jackson accepts an unpaired surrogate in a name only if it is not escaped. */
    private static final Pattern ESCAPED_SURROGATE = Pattern
            .compile("(?<!\\\\)((?:\\\\\\\\)*)\\\\[u]([dD][89a-fA-F]\\p{XDigit}{2})");

    @Test
    void eachReadsWhatTheOtherWrites() {
        for (int seed = 0; seed < CASES; seed++) {
            JsonValue value = value(new Random(seed), 4);
            assertThat(jacksonReads(value.toJson())).as("seed %d", seed).contains(value);
            for (JSON writer : List.of(JACKSON, JACKSON.with(JSON.Feature.PRETTY_PRINT_OUTPUT))) {
                assertThat(weRead(writer.asString(plain(value)))).as("seed %d", seed).contains(value);
            }
        }
    }

    @Test
    void bothAcceptTheSameDamagedTextsWithTheSameValues() {
        int accepted = 0;
        for (int seed = 0; seed < 4 * CASES; seed++) {
            Random random = new Random(seed);
            StringBuilder text = new StringBuilder(value(random, 2).toJson());
            for (int edits = 1 + random.nextInt(2); edits > 0; edits--) {
                int at = random.nextInt(text.length() + 1);
                text.replace(at, at + random.nextInt(2),
                        random.nextInt(4) == 0 ? "" : FRAGMENTS.get(random.nextInt(FRAGMENTS.size())));
            }
            Optional<JsonValue> ours = weRead(text.toString());
            assertThat(ours).as("seed %d: %s", seed, JsonValue.of(text.toString()).toJson())
                    .isEqualTo(jacksonReads(text.toString()));
            accepted += ours.isPresent() ? 1 : 0;
        }
        assertThat(accepted).as("valid texts").isBetween(CASES / 4, 3 * CASES);
    }

    private static JsonValue value(Random random, int depth) {
        return switch (random.nextInt(depth == 0 ? 4 : 7)) {
            case 0 -> random.nextBoolean() ? JsonNull.NULL : JsonValue.of(random.nextBoolean());
            case 1 -> JsonValue.of(text(random));
            case 2 -> JsonValue.of((double) (random.nextLong() >> random.nextInt(64)));
            case 3 -> {
                double any = random.nextBoolean() ? Double.longBitsToDouble(random.nextLong())
                        : random.nextInt() / 1000.0;
                yield JsonValue.of(Double.isFinite(any) ? any : Double.MIN_VALUE);
            }
            case 4 -> new JsonArray(Stream.generate(() -> value(random, depth - 1)).limit(random.nextInt(5)).toList());
            default -> {
                JsonObject.Builder members = JsonObject.builder();
                for (int i = random.nextInt(5); i > 0; i--) {
                    members.put(text(random), value(random, depth - 1));
                }
                yield members.build();
            }
        };
    }

    private static String text(Random random) {
        StringBuilder text = new StringBuilder();
        for (int i = random.nextInt(8); i > 0; i--) {
            text.append(random.nextInt(8) == 0 ? (char) random.nextInt()
                    : CHARACTERS.charAt(random.nextInt(CHARACTERS.length())));
        }
        return text.toString();
    }

    private static Optional<JsonValue> weRead(String text) {
        try {
            return Optional.of(JsonValue.parse(text));
        } catch (ProtocolException invalid) {
            return Optional.empty();
        }
    }

    /* Jackson-jr reads a stream of values with numbers of any size. A JSON text is one value, and our numbers are doubles. */
    private static Optional<JsonValue> jacksonReads(String json) {
        if (WIDE_DIGIT.matcher(json).find()) {
            return Optional.empty();
        }
        String text = ESCAPED_SURROGATE.matcher(json)
                .replaceAll(escape -> "$1" + (char) Integer.parseInt(escape.group(2), 16));
        try {
            int values = 0;
            try (JsonParser parser = JACKSON.createParser(text)) {
                while (parser.nextToken() != null) {
                    if (parser.currentToken().isNumeric()
                            && Double.isInfinite(Double.parseDouble(parser.getString()))) {
                        return Optional.empty();
                    }
                    values += parser.streamReadContext().inRoot() ? 1 : 0;
                }
            }
            return values == 1 ? Optional.of(of(JACKSON.anyFrom(text))) : Optional.empty();
        } catch (JacksonException invalid) {
            return Optional.empty();
        }
    }

    private static JsonValue of(@Nullable Object plain) {
        return switch (plain) {
            case null -> JsonNull.NULL;
            case Boolean bool -> JsonValue.of(bool);
            case Number number -> JsonValue.of(number.doubleValue());
            case List<?> list -> new JsonArray(list.stream().map(JsonCodecTest::of).toList());
            case Map<?, ?> map -> {
                JsonObject.Builder members = JsonObject.builder();
                map.forEach((name, value) -> members.put((String) name, of(value)));
                yield members.build();
            }
            default -> JsonValue.of((String) plain);
        };
    }

    private static @Nullable Object plain(JsonValue value) {
        return switch (value) {
            case JsonNull none -> null;
            case JsonBoolean bool -> bool.value();
            case JsonNumber number -> number.value();
            case JsonString string -> string.value();
            case JsonArray array -> array.values().stream().map(JsonCodecTest::plain).toList();
            case JsonObject object -> {
                Map<String, @Nullable Object> members = new LinkedHashMap<>();
                for (int i = 0; i < object.size(); i++) {
                    members.put(object.name(i), plain(object.value(i)));
                }
                yield members;
            }
        };
    }
}
