package dev.thalweg.richtext.internal.markup;

import static java.util.Map.entry;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.internal.Attributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jsoup.nodes.Element;

/** Changes a mark or an attribute of the schema in an element, however that spells it, and leaves the rest alone. */
final class Spellings {
    private record Spelling(List<String> attributes, List<String> properties, String classPrefix) {}

    private static final Map<String, Spelling> SPELLINGS = Map.ofEntries(
            entry("bold", css("font-weight")),
            entry("italic", css("font-style")),
            entry("strike", css("text-decoration", "text-decoration-line")),
            entry("underline", css("text-decoration", "text-decoration-line")),
            entry("subscript", css("vertical-align")),
            entry("superscript", css("vertical-align")),
            entry("preservesSpace", css("white-space")),
            entry("lineHeight", css("line-height")),
            entry("highlight", new Spelling(List.of("data-color"), List.of("background", "background-color"), "")),
            entry("backgroundColor", new Spelling(List.of(), List.of("background", "background-color"), "ql-bg-")),
            entry("color", new Spelling(List.of("color"), List.of("color"), "ql-color-")),
            entry("fontFamily", new Spelling(List.of("face"), List.of("font-family"), "ql-font-")),
            entry("fontSize", new Spelling(List.of(), List.of("font-size"), "ql-size-")),
            entry("textAlign", new Spelling(List.of("align"), List.of("text-align"), "ql-align-")),
            entry("align", new Spelling(List.of("align"), List.of("text-align"), "")),
            entry("dir", new Spelling(List.of("dir"), List.of("direction"), "ql-direction-")),
            entry("indent", new Spelling(List.of(), List.of("padding-inline-start"), "ql-indent-")),
            entry("leftIndent", css("padding-left", "margin-left")),
            // A height in the style would distort a picture that gets another width.
            entry("width", new Spelling(List.of("width", "data-width"), List.of("width", "height"), "")),
            entry("type", new Spelling(List.of("type", "data-type"), List.of("list-style-type"), "")),
            entry("class", new Spelling(List.of("data-class"), List.of(), "")));

    private Spellings() {}

    private static Spelling css(String... properties) {
        return new Spelling(List.of(), List.of(properties), "");
    }

    /** Returns an element without children that may be changed. */
    static Element copy(Element element) {
        return new Element(element.tag(), "", element.attributes().clone());
    }

    static List<String> differences(JsonObject before, JsonObject after) {
        return Attributes.names(Attributes.difference(before, after));
    }

    static void remove(Element element, String name) {
        take(element, name, new Element("span"));
    }

    /** Gives an element the value that one of the export has, or none. */
    static void take(Element element, String name, Element exported) {
        Spelling spelling = SPELLINGS.getOrDefault(name,
                new Spelling(List.of(name, "data-" + name), List.of(name), ""));
        spelling.attributes().forEach(each -> set(element, each, exported.hasAttr(each), exported.attr(each)));
        List<String> style = declarations(element);
        boolean changed = style.removeIf(each -> spelling.properties().contains(property(each)));
        changed |= style.addAll(
                declarations(exported).stream().filter(each -> spelling.properties().contains(property(each)))
                        .toList());
        if (changed) {
            set(element, "style", !style.isEmpty(), String.join(";", style).strip());
        }
        String prefix = spelling.classPrefix();
        if (!prefix.isEmpty() && (element.className() + exported.className()).contains(prefix)) {
            List<String> classes = Stream.concat(element.classNames().stream().filter(each -> !each.startsWith(prefix)),
                    exported.classNames().stream().filter(each -> each.startsWith(prefix))).toList();
            set(element, "class", !classes.isEmpty(), String.join(" ", classes));
        }
    }

    private static void set(Element element, String attribute, boolean present, String value) {
        if (present) {
            element.attr(attribute, value);
        } else {
            element.removeAttr(attribute);
        }
    }

    private static List<String> declarations(Element element) {
        return new ArrayList<>(
                Stream.of(element.attr("style").split(";", -1)).filter(each -> !each.isBlank()).toList());
    }

    private static String property(String declaration) {
        return declaration.substring(0, Math.max(declaration.indexOf(':'), 0)).strip().toLowerCase(Locale.ROOT);
    }
}
