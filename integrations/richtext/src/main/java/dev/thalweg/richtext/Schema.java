package dev.thalweg.richtext;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The standard schema of docs/specifications/rich-text.md. */
final class Schema {
    static final String BLOCK = "$block";
    static final String EMBED = "$embed";
    static final String IN = "$in";
    static final String MARKER = "\uFFFC";
    static final String LINE_BREAK = "\u2028";
    /** The most containers around a block. */
    static final int MAX_DEPTH = 64;

    static final Set<String> BLOCKS = Set.of("paragraph", "heading", "codeBlock", "horizontalRule", "image");
    static final Set<String> EMBEDS = Set.of("image", "mention");
    /** In the order of Tiptap. */
    static final List<String> MARKS = List.of("link", "bold", "code", "italic", "strike", "underline");

    private static final Pattern SCHEME = Pattern.compile("[^:/?#]*+:");
    private static final Pattern RASTER_IMAGE = Pattern.compile("(?i)data:image/(png|jpeg|gif|webp|avif)[;,]");

    private record Attribute(String name, Predicate<JsonValue> valid, @Nullable JsonValue standard) {}

    private static final List<Attribute> CELL = List.of(integer("colspan", 1, 1_000), integer("rowspan", 1, 1_000),
            new Attribute("colwidth", value -> value instanceof JsonArray widths
                    && widths.values().stream().allMatch(JsonNumber.class::isInstance), null),
            string("align", Set.of("left", "center", "right")::contains));

    private static final Map<String, List<Attribute>> ATTRIBUTES = Map.of(
            "heading", List.of(integer("level", 1, 6)),
            "codeBlock", List.of(string("language")),
            "image", List.of(
                    string("src", url -> hasScheme(url, "http", "https") || RASTER_IMAGE.matcher(url).lookingAt()),
                    string("alt"), string("title"), size("width"), size("height")),
            "mention", List.of(string("id"), string("label"),
                    new Attribute("mentionSuggestionChar", JsonString.class::isInstance, JsonValue.of("@"))),
            "orderedList", List.of(integer("start", Integer.MIN_VALUE, Integer.MAX_VALUE), string("type")),
            "tableCell", CELL,
            "tableHeader", CELL,
            "link", List.of(string("href", url -> hasScheme(url, "http", "https", "mailto", "tel", "ftp")),
                    string("title"), string("target"), string("rel"), string("class")));

    private Schema() {}

    private static Attribute string(String name) {
        return string(name, value -> true);
    }

    private static Attribute string(String name, Predicate<String> valid) {
        return new Attribute(name, value -> value instanceof JsonString string && valid.test(string.value()), null);
    }

    private static Attribute size(String name) {
        return new Attribute(name, value -> value instanceof JsonString || value instanceof JsonNumber, null);
    }

    private static Attribute integer(String name, int min, int max) {
        return new Attribute(name, value -> value instanceof JsonNumber number && number.isInt()
                && number.value() >= min && number.value() <= max, JsonValue.of(1));
    }

    private static boolean hasScheme(String url, String... allowed) {
        Matcher scheme = SCHEME.matcher(url);
        // Browsers ignore some control characters and spaces in and before a scheme.
        return !scheme.lookingAt()
                || List.of(allowed).contains(scheme.group().replaceAll("[\\x00-\\x20:]", "").toLowerCase(Locale.ROOT));
    }

    /** Returns the valid attributes that are not the default. In {@code values}, their names have a prefix. */
    static JsonObject attributes(String type, JsonObject values, String prefix) {
        JsonObject valid = JsonObject.EMPTY;
        for (Attribute attribute : ATTRIBUTES.getOrDefault(type, List.of())) {
            JsonValue value = values.get(prefix + attribute.name());
            if (value != null && attribute.valid().test(value) && !value.equals(attribute.standard())) {
                valid = valid.with(attribute.name(), value);
            }
        }
        return valid;
    }

    static JsonObject withDefaults(String type, JsonObject attributes) {
        JsonObject.Builder all = JsonObject.builder();
        for (Attribute attribute : ATTRIBUTES.getOrDefault(type, List.of())) {
            all.putIfPresent(attribute.name(),
                    attributes.has(attribute.name()) ? attributes.get(attribute.name()) : attribute.standard());
        }
        return all.build();
    }

    /** Returns the stored form of a block or an embed, with those of the values that are valid. */
    static JsonObject marker(String kind, String type, JsonObject values) {
        JsonObject valid = attributes(type, values, "");
        JsonObject.Builder marker = JsonObject.builder().put(kind, type);
        for (int i = 0; i < valid.size(); i++) {
            marker.put("$." + valid.name(i), valid.value(i));
        }
        return marker.build();
    }

    /** Returns the type of the mark with a key, which has a suffix if an editor lets such marks overlap. */
    static String markType(String key) {
        int colon = key.indexOf(':');
        return colon < 0 ? key : key.substring(0, colon);
    }

    /** Returns the known and valid marks among the attributes of characters. Of one type, the last key counts. */
    static JsonObject marks(JsonObject attributes) {
        if (attributes.size() == 0) {
            return attributes;
        }
        Map<String, JsonValue> byType = new HashMap<>();
        for (String key : IntStream.range(0, attributes.size()).mapToObj(attributes::name).sorted().toList()) {
            JsonValue value = attributes.get(key);
            if (markType(key).equals("link")) {
                JsonObject link = attributes("link", Attributes.object(attributes, key), "");
                if (link.has("href")) {
                    byType.put("link", link);
                }
            } else if (Attributes.TRUE.equals(value) || value instanceof JsonObject) {
                byType.put(markType(key), Attributes.TRUE);
            }
        }
        JsonObject.Builder marks = JsonObject.builder();
        MARKS.forEach(type -> marks.putIfPresent(type, byType.get(type)));
        return marks.build();
    }
}
