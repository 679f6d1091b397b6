package dev.thalweg.richtext;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.InputLimits;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jsoup.nodes.Element;
import org.jspecify.annotations.Nullable;

/**
 * The marks and the layout that one element gives to its content, by its name, its style and Quill's classes.
 *
 * @param block whether the element separates paragraphs
 */
record HtmlFormatting(Element element, Map<String, String> style, boolean block, Input.Source source) {
    private static final Pattern WEIGHT = Pattern.compile("\\d{1,4}");
    private static final Pattern PIXELS = Pattern.compile("(\\d{1,4})(?:\\.\\d+)?px");
    private static final Set<String> INDENTED = Set.of("p", "h1", "h2", "h3", "h4", "h5", "h6");
    /* The pixels of one level in CKEditor and TinyMCE, and in TinyMCE before version 5. */
    private static final int STEP = 40;
    private static final int OLD_STEP = 30;
    /* With these, kept markup takes an inherited format from a part of an element. */
    private static final Map<String, String> RESETS = Map.of("color", "initial", "textAlign", "start");
    private static final Set<String> NO_VALUE = Set.of("transparent", "initial", "unset", "none", "normal", "auto",
            "windowtext", "start");

    /** Returns the rest of a class such as {@code ql-align-center}. */
    static @Nullable String classValue(Element element, String prefix) {
        return element.classNames().stream().filter(name -> name.startsWith(prefix) && !name.equals(prefix))
                .findFirst().map(name -> InputLimits.wellFormed(name.substring(prefix.length()))).orElse(null);
    }

    /** Returns the level of Quill's class for indented lines, or 0. */
    static int indent(Element element) {
        String level = classValue(element, "ql-indent-");
        return level != null && level.matches("\\d{1,3}") ? Integer.parseInt(level) : 0;
    }

    /** Returns the attributes of the blocks inside. The alignment of a cell and the level of an item are not among them. */
    JsonObject layout(JsonObject outer) {
        if (!block) {
            return outer;
        }
        JsonObject layout = set(outer, "dir", classValue(element, "ql-direction-"), style.get("direction"),
                element.attr("dir").toLowerCase(Locale.ROOT));
        if (element.attr("dir").equals("auto")) {
            layout = layout.with("dir", JsonValue.of("auto"));
        }
        if (Set.of("table", "tr", "td", "th").contains(element.normalName())) {
            return Attributes.filter(layout, "dir"::equals);
        }
        layout = set(layout, "textAlign", classValue(element, "ql-align-"), style.get("text-align"),
                element.nameIs("center") ? "center" : element.attr("align").toLowerCase(Locale.ROOT));
        int indent = indent(element) > 0 || "rtl".equals(Attributes.string(layout, "dir", "")) ? indent(element)
                : leftIndent();
        return indent > 0 && !element.nameIs("li") ? layout.with("indent", JsonValue.of(indent)) : layout;
    }

    /* Returns the level by which TinyMCE or CKEditor has indented a text block. The padding of a box is its layout. */
    private int leftIndent() {
        if (source != Input.Source.KEPT_COLUMN || !INDENTED.contains(element.normalName())) {
            return 0;
        }
        int pixels = pixels("padding-left") + pixels("margin-left");
        return pixels % STEP != 0 && pixels % OLD_STEP == 0 ? pixels / OLD_STEP : (pixels + STEP / 2) / STEP;
    }

    private int pixels(String property) {
        Matcher length = PIXELS.matcher(style.getOrDefault(property, ""));
        return length.matches() ? Integer.parseInt(length.group(1)) : 0;
    }

    private boolean exact() {
        return source != Input.Source.DOCUMENT;
    }

    boolean preservesSpace(boolean outer) {
        String space = style.get("white-space");
        return space == null ? outer : space.startsWith("pre") || space.equals("break-spaces");
    }

    /* Applies the first value that is given. */
    private JsonObject set(JsonObject attributes, String name, @Nullable String... values) {
        for (String value : values) {
            if (value != null && !value.isEmpty()
                    && (!value.equalsIgnoreCase("inherit") || exact() && !attributes.has(name))) {
                boolean resets = source == Input.Source.KEPT_COLUMN && attributes.has(name)
                        && value.equals(RESETS.get(name));
                return resets || !exact() && NO_VALUE.contains(value.toLowerCase(Locale.ROOT))
                        ? Attributes.without(attributes, name)
                        : attributes.with(name, JsonValue.of(InputLimits.wellFormed(value)));
            }
        }
        return attributes;
    }

    JsonObject marks(JsonObject outer, Input input) {
        JsonObject marks = switch (element.normalName()) {
            case "b", "strong" -> outer.with("bold", Attributes.TRUE);
            case "i", "em" -> outer.with("italic", Attributes.TRUE);
            case "s", "del", "strike" -> outer.with("strike", Attributes.TRUE);
            case "u" -> outer.with("underline", Attributes.TRUE);
            case "sub" -> outer.with("subscript", Attributes.TRUE);
            case "sup" -> outer.with("superscript", Attributes.TRUE);
            case "code", "tt", "kbd", "samp" -> outer.with("code", Attributes.TRUE);
            case "mark" -> {
                JsonObject color = valid("highlight",
                        set(JsonObject.EMPTY, "color", element.attr("data-color"), style.get("background-color")),
                        input);
                yield outer.with("highlight", color.size() == 0 ? Attributes.TRUE : color);
            }
            case "a" -> link(outer, input);
            default -> outer;
        };
        return style.isEmpty() && element.attributesSize() == 0 ? marks : textStyle(emphasis(marks), input);
    }

    private JsonObject link(JsonObject outer, Input input) {
        // A class in HTML belongs to the page that the link comes from.
        JsonObject link = input.schema.attributes("link", Attributes.merge(JsonObject.EMPTY,
                Attributes.filter(HtmlObjects.values("link", element, "data-", exact()),
                        Set.of("target", "rel", "class")::contains),
                Attributes.without(HtmlObjects.values("link", element, "", exact()), "class")), "");
        if (element.hasAttr("href")
                && (!link.has("href") || element.wholeText().chars().allMatch(character -> character == '\n')
                        && element.selectFirst("br, img, [data-type]") == null)) {
            input.omitUrl("link", element.attr("href"));
        }
        return link.has("href") ? outer.with("link", link) : outer;
    }

    private JsonObject emphasis(JsonObject outer) {
        String weight = style.getOrDefault("font-weight", "");
        String slant = style.getOrDefault("font-style", "");
        String decoration = style.getOrDefault("text-decoration", "");
        String position = block ? "" : style.getOrDefault("vertical-align", "");
        JsonObject marks = outer;
        if (weight.startsWith("bold") || WEIGHT.matcher(weight).matches() && Integer.parseInt(weight) >= 600) {
            marks = marks.with("bold", Attributes.TRUE);
        } else if (weight.equals("normal") || weight.equals("lighter") || WEIGHT.matcher(weight).matches()) {
            marks = Attributes.without(marks, "bold");
        }
        if (slant.equals("italic") || slant.startsWith("oblique")) {
            marks = marks.with("italic", Attributes.TRUE);
        } else if (slant.equals("normal")) {
            marks = Attributes.without(marks, "italic");
        }
        if (decoration.contains("line-through")) {
            marks = marks.with("strike", Attributes.TRUE);
        }
        // Word processors underline links with a style, on an element inside the link or around it.
        if (decoration.contains("underline") && !marks.has("link")
                && !(element.childNodeSize() == 1 && element.childNode(0).nameIs("a"))) {
            marks = marks.with("underline", Attributes.TRUE);
        }
        if (position.equals("super") || position.equals("sub")) {
            marks = marks.with(position + "script", Attributes.TRUE);
        }
        return marks;
    }

    private JsonObject textStyle(JsonObject marks, Input input) {
        boolean font = element.nameIs("font");
        JsonObject values = Attributes.object(marks, "textStyle");
        values = set(values, "color", classValue(element, "ql-color-"), style.get("color"),
                font ? element.attr("color") : null);
        values = set(values, "fontFamily", classValue(element, "ql-font-"), style.get("font-family"),
                font ? element.attr("face") : null);
        values = set(values, "fontSize", classValue(element, "ql-size-"), style.get("font-size"));
        if (!block && !element.nameIs("mark")) {
            values = set(values, "backgroundColor", classValue(element, "ql-bg-"), style.get("background-color"));
            values = set(values, "lineHeight", style.get("line-height"));
        }
        values = valid("textStyle", values, input);
        return values.size() == 0 ? Attributes.without(marks, "textStyle") : marks.with("textStyle", values);
    }

    private static JsonObject valid(String mark, JsonObject values, Input input) {
        JsonObject valid = input.schema.attributes(mark, values, "");
        Attributes.names(values).stream().filter(name -> !valid.has(name)).forEach(name -> input.omit("attribute",
                HtmlObjects.hyphenated(name) + ": " + Attributes.string(values, name, "")));
        return valid;
    }
}
