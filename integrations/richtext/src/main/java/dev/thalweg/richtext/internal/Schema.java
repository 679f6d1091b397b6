package dev.thalweg.richtext.internal;

import static java.util.Map.entry;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonBoolean;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.richtext.internal.Container.Kind;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The standard schema of docs/specifications/rich-text.md.
 *
 * @param schemes the URL schemes that the application allows besides the standard ones
 * @param open    whether types and attributes that the standard schema lacks are shown, too
 * @param sources addresses of images that are allowed whatever their scheme is
 */
public record Schema(Set<String> schemes, boolean open, Set<String> sources) {
    public static final Schema STANDARD = new Schema(Set.of(), false);

    public static final String BLOCK = "$block";
    public static final String EMBED = "$embed";
    public static final String IN = "$in";
    public static final String TEXT = "$text";
    public static final String MARKER = "\uFFFC";
    public static final String LINE_BREAK = "\u2028";
    public static final String SUMMARY = "detailsSummary";
    /** The most containers around a block. */
    public static final int MAX_DEPTH = 64;

    public static final Set<String> TEXT_BLOCKS = Set.of("paragraph", "heading", "codeBlock", SUMMARY);
    /** Blocks without content. */
    public static final Set<String> ATOMS = Set.of("horizontalRule", "image", "blockMath", "youtube", "twitch",
            "audio");
    public static final Set<String> EMBEDS = Set.of("image", "mention", "emoji", "inlineMath", "formula", "video",
            ComputedLabels.REFERENCE, ComputedLabels.NOTE);
    /** In the order of Tiptap. */
    public static final List<String> MARKS = List.of("link", "textStyle", "bold", "code", "italic", "strike",
            "underline",
            "highlight", "subscript", "superscript");

    /* Quill's embeds have names that applications also give to their own types. */
    private static final Set<String> WITH_VALUE = Set.of("formula", "video");
    private static final Pattern SCHEME = Pattern.compile("[^:/?#]*+:");
    private static final Pattern RASTER_IMAGE = Pattern.compile("(?i)data:image/(png|jpeg|gif|webp|avif)[;,]");
    private static final Pattern UNSAFE_STYLE = Pattern.compile("(?i)[;{}\\\\]|url\\(|image-set\\(");
    private static final Set<String> STYLES = Set.of("color", "background", "backgroundColor", "fontFamily", "fontSize",
            "lineHeight", "textAlign");
    private static final JsonValue ONE = JsonValue.of(1);

    private record Attribute(String name, Predicate<JsonValue> valid, @Nullable JsonValue standard) {}

    private static final List<Attribute> CELL = List.of(integer("colspan", 1, 1_000, ONE),
            integer("rowspan", 1, 1_000, ONE),
            new Attribute("colwidth", value -> value instanceof JsonArray widths
                    && widths.values().stream().allMatch(JsonNumber.class::isInstance), null),
            oneOf("align", "left", "center", "right"));

    private static final Attribute NUMBER = new Attribute("thalwegNumber", JsonObject.class::isInstance, null);

    private static final Map<String, List<Attribute>> ATTRIBUTES = Map.ofEntries(
            entry("paragraph", withLayout(NUMBER, string("thalwegId"))),
            entry("heading", withLayout(integer("level", 1, 6, ONE), NUMBER, string("thalwegId"))),
            entry("codeBlock", withLayout(string("language"))),
            entry("image", withLayout(string("src"), string("alt"), string("title"), size("width"), size("height"))),
            entry("blockMath", List.of(string("latex"))),
            entry("youtube", List.of(string("src"), size("start"), size("width"), size("height"))),
            entry("twitch", List.of(string("src"), size("width"), size("height"), flag("autoplay"), flag("muted"))),
            entry("audio", List.of(string("src"), flag("controls"), flag("autoplay"), flag("loop"), flag("muted"),
                    string("preload"), string("controlslist"), string("crossorigin"), flag("disableremoteplayback"))),
            entry("mention", List.of(string("id"), string("label"),
                    new Attribute("mentionSuggestionChar", JsonString.class::isInstance, JsonValue.of("@")))),
            entry("emoji", List.of(string("name"))),
            entry("inlineMath", List.of(string("latex"))),
            entry("formula", List.of(string("value"))),
            entry("video", List.of(string("value"))),
            entry(ComputedLabels.REFERENCE, List.of(string("target"), oneOf("form", "relative", "own", "note", "full"),
                    flag("numeric"), string("label"))),
            entry(ComputedLabels.NOTE, List.of(string("id"), flag("endnote"), string("style"),
                    integer("start", 0, Clause.MAX_START, null), flag("custom"), string("label"))),
            entry("orderedList", List.of(integer("start", Integer.MIN_VALUE, Integer.MAX_VALUE, ONE), string("type"))),
            entry("taskItem", List.of(new Attribute("checked", JsonBoolean.class::isInstance, JsonValue.of(false)))),
            entry("details", List.of(new Attribute("open", JsonBoolean.class::isInstance, JsonValue.of(false)))),
            entry("tableCell", CELL),
            entry("tableHeader", CELL),
            entry("link", List.of(string("href"), string("title"), string("target"), string("rel"), string("class"))),
            entry("textStyle", List.of(size("color"), size("backgroundColor"), size("fontFamily"), size("fontSize"),
                    size("lineHeight"))),
            entry("highlight", List.of(size("color"))));

    public Schema(Set<String> schemes, boolean open) {
        this(schemes, open, Set.of());
    }

    private static List<Attribute> withLayout(Attribute... own) {
        return Stream.concat(Stream.of(own), Stream.of(size("textAlign"), oneOf("dir", "ltr", "rtl", "auto"),
                integer("indent", 0, 1_000, null), string("thalwegNoteId"))).toList();
    }

    private static Attribute string(String name) {
        return new Attribute(name, JsonString.class::isInstance, null);
    }

    private static Attribute oneOf(String name, String... values) {
        return new Attribute(name, value -> value instanceof JsonString text && List.of(values).contains(text.value()),
                null);
    }

    private static Attribute flag(String name) {
        return new Attribute(name, JsonBoolean.class::isInstance, null);
    }

    private static Attribute size(String name) {
        return new Attribute(name, value -> value instanceof JsonString || value instanceof JsonNumber, null);
    }

    private static Attribute integer(String name, int min, int max, @Nullable JsonValue standard) {
        return new Attribute(name, value -> value instanceof JsonNumber number && number.isInt()
                && number.value() >= min && number.value() <= max, standard);
    }

    /** Returns the names of the attributes that a type has in the standard schema. */
    public static List<String> names(String type) {
        return ATTRIBUTES.getOrDefault(type, List.of()).stream().map(Attribute::name).toList();
    }

    /** Returns whether a value has the right form for an attribute of the standard schema. */
    public static boolean allows(String type, String name, JsonValue value) {
        return ATTRIBUTES.getOrDefault(type, List.of()).stream()
                .anyMatch(attribute -> attribute.name().equals(name) && attribute.valid().test(value));
    }

    /** Returns whether a type is the application's own, and is shown. */
    public boolean showsOwn(String type) {
        return open && !type.isEmpty() && !TEXT_BLOCKS.contains(type) && !ATOMS.contains(type) && Kind.of(type) == null
                && (!EMBEDS.contains(type) || WITH_VALUE.contains(type))
                && !Set.of("doc", "text", "hardBreak").contains(type);
    }

    public boolean showsEmbed(Run run) {
        String type = run.embed();
        return showsOwn(type) || EMBEDS.contains(type)
                && (!WITH_VALUE.contains(type) || attributes(type, run.attributes(), "$.").has("value"));
    }

    private boolean hasScheme(String url, String... allowed) {
        Matcher matcher = SCHEME.matcher(url);
        if (!matcher.lookingAt()) {
            return true;
        }
        // Browsers ignore some control characters and spaces in and before a scheme.
        String scheme = matcher.group().replaceAll("[\\x00-\\x20:]", "").toLowerCase(Locale.ROOT);
        return List.of(allowed).contains(scheme) || schemes.contains(scheme);
    }

    /* URLs and styles are recognized by their names, so that those of an application's own types are checked, too. */
    private boolean isSafe(String type, String name, JsonValue value) {
        if (name.equals("href") || name.equals("url") || type.equals("video") && name.equals("value")) {
            return value instanceof JsonString url && hasScheme(url.value(), "http", "https", "mailto", "tel", "sms",
                    "callto", "cid", "xmpp", "ftp", "ftps");
        } else if (name.equals("src") || name.equals("poster")) {
            return value instanceof JsonString url && (hasScheme(url.value(), "http", "https")
                    || RASTER_IMAGE.matcher(url.value()).lookingAt() || sources.contains(url.value()));
        }
        return !STYLES.contains(name) || value instanceof JsonNumber
                || value instanceof JsonString style && !UNSAFE_STYLE.matcher(style.value()).find();
    }

    /** Returns the valid attributes that are not the default. In {@code values}, their names have a prefix. */
    public JsonObject attributes(String type, JsonObject values, String prefix) {
        JsonObject valid = JsonObject.EMPTY;
        for (Attribute attribute : ATTRIBUTES.getOrDefault(type, List.of())) {
            JsonValue value = values.get(prefix + attribute.name());
            if (value != null && attribute.valid().test(value) && isSafe(type, attribute.name(), value)
                    && !value.equals(attribute.standard())) {
                valid = valid.with(attribute.name(), value);
            }
        }
        if (!open) {
            return valid;
        }
        List<String> standard = names(type);
        JsonObject.Builder all = Attributes.builder(valid);
        for (int i = 0; i < values.size(); i++) {
            if (values.name(i).startsWith(prefix) && !(values.value(i) instanceof JsonNull)) {
                String name = values.name(i).substring(prefix.length());
                if (!standard.contains(name) && isSafe(type, name, values.value(i))) {
                    all.put(name, values.value(i));
                }
            }
        }
        return all.build();
    }

    public static JsonObject withDefaults(String type, JsonObject attributes) {
        JsonObject.Builder all = Attributes.builder(attributes);
        for (Attribute attribute : ATTRIBUTES.getOrDefault(type, List.of())) {
            if (!attributes.has(attribute.name())) {
                all.putIfPresent(attribute.name(), attribute.standard());
            }
        }
        return all.build();
    }

    /** Returns the stored form of a block or an embed, with those of the values that are valid. */
    public JsonObject marker(String kind, String type, JsonObject values) {
        JsonObject valid = attributes(type, values, "");
        JsonObject.Builder marker = JsonObject.builder().put(kind, type);
        for (int i = 0; i < valid.size(); i++) {
            marker.put("$." + valid.name(i), valid.value(i));
        }
        return marker.build();
    }

    /** Returns the type of the mark with a key, which has a suffix if an editor lets such marks overlap. */
    public static String markType(String key) {
        int colon = key.indexOf(':');
        return colon < 0 ? key : key.substring(0, colon);
    }

    /** Returns the stored value of a mark with those of the values that are valid, or null if it cannot be shown. */
    public @Nullable JsonValue mark(String type, JsonObject values) {
        JsonObject valid = attributes(type, values, "");
        if (type.equals("link") ? !valid.has("href") : !MARKS.contains(type) && (!open || type.startsWith("$"))) {
            return null;
        }
        return valid.size() == 0 ? Attributes.TRUE : valid;
    }

    /** Returns the marks that are shown among the attributes of characters. Of a standard type, the last key counts. */
    public JsonObject marks(JsonObject attributes) {
        if (attributes.size() == 0) {
            return attributes;
        }
        Map<String, JsonValue> valid = new TreeMap<>();
        for (String key : Attributes.names(attributes).stream().sorted().toList()) {
            JsonValue value = attributes.get(key);
            JsonValue mark = Attributes.TRUE.equals(value) || value instanceof JsonObject
                    ? mark(markType(key), Attributes.object(attributes, key)) : null;
            if (mark != null) {
                // Equal marks are equal whatever their suffixes are.
                valid.put(markType(key) + (MARKS.contains(markType(key)) ? "" : ":" + mark.toJson()), mark);
            }
        }
        JsonObject.Builder marks = JsonObject.builder();
        MARKS.forEach(type -> marks.putIfPresent(type, valid.remove(type)));
        valid.forEach(marks::put);
        return marks.build();
    }
}
