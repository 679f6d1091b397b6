package dev.thalweg.richtext;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.ComputedLabels;
import dev.thalweg.richtext.internal.InputLimits;
import dev.thalweg.richtext.internal.Schema;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jsoup.nodes.Element;
import org.jspecify.annotations.Nullable;

/** Recognizes images, mentions, formulas and players in the HTML of Tiptap, Quill and {@link HtmlWriter}. */
final class HtmlObjects {
    private static final Pattern UPPER_CASE = Pattern.compile("[A-Z]");
    private static final Pattern INTEGER = Pattern.compile("-?\\d{1,9}");
    private static final Map<String, String> DATA_TYPES = Stream.concat(Schema.EMBEDS.stream(), Schema.ATOMS.stream())
            .filter(type -> !type.equals("image") && !type.equals("horizontalRule"))
            .collect(Collectors.toUnmodifiableMap(HtmlObjects::hyphenated, type -> type));

    /** An embed or a block without content, with attributes that are not yet checked. */
    record Found(String type, JsonObject values) {}

    private HtmlObjects() {}

    /** Returns a name such as {@code fontSize} as HTML and CSS spell it. */
    static String hyphenated(String name) {
        return UPPER_CASE.matcher(name).replaceAll(letter -> "-" + letter.group().toLowerCase(Locale.ROOT));
    }

    static @Nullable Found find(Element element, boolean exact) {
        String type = element.nameIs("span") || element.nameIs("div") || element.nameIs("a")
                ? DATA_TYPES.get(element.attr("data-type")) : null;
        if (type != null) {
            JsonObject values = values(type, element, "data-", exact);
            if (ComputedLabels.isLabelled(type)) {
                values = values.with("label", JsonValue.of(InputLimits.wellFormed(element.wholeText())));
            }
            // Other programs use such names for elements that have their content inside.
            return values.size() > 0 || type.equals("mention") || !element.hasText() && element.childrenSize() == 0
                    || exact && element.wholeText().equals(Block.label(type, values))
                            ? new Found(type, values) : null;
        } else if (element.nameIs("img")) {
            return new Found("image", Attributes.without(values("image", element, "", exact), "dir"));
        } else if (element.hasClass("ql-formula") && element.hasAttr("data-value")) {
            return new Found("formula", values("formula", element, "data-", exact));
        } else if (element.nameIs("iframe") && element.hasClass("ql-video")) {
            return new Found("video",
                    JsonObject.of("value", JsonValue.of(InputLimits.wellFormed(element.attr("src")))));
        } else if (element.nameIs("audio") && element.hasAttr("src")) {
            return new Found("audio", values("audio", element, "", exact));
        }
        Element parent = element.parent();
        if (element.nameIs("iframe") && parent != null) {
            type = parent.hasAttr("data-youtube-video") ? "youtube"
                    : parent.hasAttr("data-twitch-video") ? "twitch" : null;
        }
        return type == null ? null : new Found(type, values(type, element, "", exact));
    }

    /**
     * Returns the attributes of a type that an element has, as numbers and booleans where the type allows these.
     *
     * @param exact see {@link Input#exact}
     */
    static JsonObject values(String type, Element element, String prefix, boolean exact) {
        JsonObject.Builder values = JsonObject.builder();
        for (String name : Schema.names(type)) {
            String attribute = prefix + hyphenated(name);
            if (element.hasAttr(attribute)) {
                String text = InputLimits.wellFormed(element.attr(attribute));
                JsonValue flag = JsonValue.of(!text.equals("false"));
                JsonValue number = INTEGER.matcher(text.strip()).matches()
                        ? JsonValue.of(Integer.parseInt(text.strip()))
                        : null;
                boolean respelled = exact && number != null && !number.toJson().equals(text)
                        && Schema.allows(type, name, JsonValue.of(text));
                if (number != null && !respelled && Schema.allows(type, name, number)) {
                    values.put(name, number);
                } else if (Schema.allows(type, name, flag)) {
                    values.put(name, flag);
                } else if (!text.isEmpty() || !prefix.isEmpty()
                        || exact && !name.equals("target") && !name.equals("rel")) {
                    values.put(name, text);
                }
            }
        }
        return values.build();
    }
}
