package dev.thalweg.testkit.scenarios;

import dev.thalweg.bytes.Base64;
import dev.thalweg.bytes.Utf8;
import dev.thalweg.bytes.internal.Percent;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.internal.CanonicalJson;
import dev.thalweg.testkit.Rng;
import java.util.ArrayList;
import java.util.List;

/**
 * Formats and parses numbers, base64, parts of URLs and long texts. Browsers do this with built-in functions, the JVM
 * with code of this project.
 */
final class SpellingScenario {
    private static final int CASES = 40;
    private static final char[] CHARACTERS = {'a', 'Z', '7', ' ', '%', '/', '+', '-', '=', '&', '\'', '\n', '\u00e9',
        '\u20ac', '\ud83d', '\ude00', '\udc00', '\uffff'};
    private static final String[] INTERRUPTIONS = {"\\n", "\\\"", "\\\\", "\\u20ac", " ", "\u007f", "\ud83d", "\u2028",
        "\0", "\u001f", "\\"};
    private static final String DIGITS = "0123456789";

    private SpellingScenario() {}

    static String digest(int seed) {
        Rng rng = new Rng(seed);
        List<JsonValue> results = new ArrayList<>();
        for (int i = 0; i < CASES; i++) {
            double number = Double.longBitsToDouble((long) rng.below(Integer.MAX_VALUE) << 33 ^ rng.below(1 << 30));
            if (!Double.isNaN(number) && !Double.isInfinite(number)) {
                results.add(new JsonString(JsonValue.of(number).toJson()));
            }
            results.add(new JsonString(read(decimal(rng))));
            String text = text(rng, CHARACTERS.length);
            results.add(new JsonString(Percent.encode(text)));
            results.add(new JsonString(String.valueOf(Percent.decode(text(rng, 9) + Percent.encode(text)))));
            byte[] bytes = new byte[rng.below(9)];
            for (int at = 0; at < bytes.length; at++) {
                bytes[at] = (byte) rng.below(256);
            }
            results.add(new JsonString(Base64.encode(bytes) + " " + Base64.encodeForUrl(bytes)));
            results.add(new JsonString(Base64.encode(Base64.decodeForUrl(Base64.encodeForUrl(bytes)))));
            results.add(new JsonString(decoded(text(rng, 9))));
            results.add(new JsonString(read(quoted(rng))));
            String original = longText(rng);
            byte[] utf8 = Utf8.encode(original);
            results.add(JsonValue.of(Utf8.length(original)));
            results.add(new JsonString(Utf8.decode(utf8)));
            utf8[rng.below(utf8.length)] ^= (byte) (1 << rng.below(8));
            results.add(new JsonString(String.valueOf(Utf8.decodeStrictly(utf8))));
        }
        return CanonicalJson.digest(new JsonArray(results));
    }

    /* Mostly ASCII, which takes a separate code path. */
    private static String longText(Rng rng) {
        return "ab".repeat(rng.between(10, 300)) + text(rng, rng.chance(50) ? 9 : CHARACTERS.length)
                + "c".repeat(rng.below(5));
    }

    /* A JSON string with runs of all lengths between its escapes. It may be invalid or have no end. */
    private static String quoted(Rng rng) {
        StringBuilder json = new StringBuilder().append('"');
        for (int i = rng.below(4); i > 0; i--) {
            json.append("\u00e9".repeat(rng.below(60))).append(INTERRUPTIONS[rng.below(INTERRUPTIONS.length)]);
        }
        return json.append("x".repeat(rng.below(60))).append(rng.chance(90) ? "\"" : "").toString();
    }

    private static String decimal(Rng rng) {
        StringBuilder text = new StringBuilder(rng.chance(20) ? "-" : "").append(rng.between(1, 9));
        for (int i = rng.below(25); i > 0; i--) {
            text.append(DIGITS.charAt(rng.below(10)));
        }
        text.append('.');
        for (int i = rng.between(1, 25); i > 0; i--) {
            text.append(DIGITS.charAt(rng.below(10)));
        }
        return rng.chance(50) ? text.toString() : text.append('e').append(rng.between(-340, 330)).toString();
    }

    private static String read(String json) {
        try {
            return JsonValue.parse(json).toJson();
        } catch (ProtocolException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private static String decoded(String text) {
        try {
            return Base64.encode(Base64.decode(text));
        } catch (IllegalArgumentException e) {
            return "refused";
        }
    }

    private static String text(Rng rng, int kinds) {
        StringBuilder text = new StringBuilder();
        for (int i = rng.below(12); i > 0; i--) {
            text.append(CHARACTERS[rng.below(kinds)]);
        }
        return text.toString();
    }
}
