package dev.thalweg.spring.internal.rows;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Attribute;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;

/** Finds the elements, attributes and styles of some HTML that its export lacks. An import reports only some of them. */
final class HtmlLosses {
    /* They mean nothing without attributes. The export has paragraphs in place of divisions. */
    private static final Set<String> NEUTRAL = Set.of("#root", "html", "head", "body", "div", "p", "span", "font",
            "br");
    private static final Set<String> MARKS = Set.of("strong", "em", "s", "u", "sub", "sup", "code");
    /* Other spellings of what an export has. */
    private static final Map<String, String> SYNONYMS = Map.ofEntries(Map.entry("b", "strong"), Map.entry("i", "em"),
            Map.entry("strike", "s"), Map.entry("del", "s"), Map.entry("tt", "code"),
            Map.entry("center", "text-align: center"), Map.entry("font-weight: bold", "strong"),
            Map.entry("font-weight: bolder", "strong"), Map.entry("font-weight: 700", "strong"),
            Map.entry("font-style: italic", "em"), Map.entry("text-decoration: underline", "u"),
            Map.entry("text-decoration: line-through", "s"));
    /* An export can have these on another element, with the same effect. */
    private static final Set<String> INHERITED = Set.of("color", "font-family", "font-size", "font-weight",
            "font-style", "text-decoration", "text-align");
    private static final Pattern DEFAULT = Pattern
            .compile("(?:colspan|rowspan|start)=1|(?:title|id|target|rel|data-language|data-color)="
                    + "|data-type=thalweg-label");
    private static final Pattern SPACE = Pattern.compile("[\\s\\u00A0\\uFEFF]+");

    /* How each piece of markup is written, by what it means. */
    private final Map<String, String> markup = new LinkedHashMap<>();
    private final String characters;

    private HtmlLosses(String html) {
        Document document = Jsoup.parse(html);
        document.stream().forEach(this::element);
        characters = SPACE.matcher(document.wholeText()).replaceAll("");
    }

    /** Returns each lost thing once, such as {@code <p class="lead">}. */
    static List<String> between(String html, String export) {
        HtmlLosses before = new HtmlLosses(html);
        HtmlLosses after = new HtmlLosses(export);
        before.markup.keySet().removeAll(after.markup.keySet());
        return before.markup.isEmpty() && !before.characters.equals(after.characters) ? List.of("a part of the text")
                : List.copyOf(before.markup.values());
    }

    private void element(Element element) {
        String name = element.normalName();
        if (!NEUTRAL.contains(name) && (!MARKS.contains(SYNONYMS.getOrDefault(name, name)) || element.hasText())) {
            add(name, "<" + name + ">");
        }
        element.attributes().forEach(attribute -> attribute(element, attribute));
    }

    private void attribute(Element element, Attribute attribute) {
        String name = element.normalName();
        String key = attribute.getKey();
        String value = attribute.getValue().strip();
        if (key.equals("style")) {
            for (String declaration : value.split(";", -1)) {
                style(element, declaration.strip());
            }
        } else if (key.equals("class")) {
            element.classNames().forEach(each -> add(name + "." + each, tag(name, key, each)));
        } else if (name.equals("font") && (key.equals("color") || key.equals("face"))) {
            add((key.equals("face") ? "font-family: " : "color: ") + lowerCase(value), tag(name, key, value));
        } else if (key.equals("align") && !name.equals("img") && !name.equals("table")) {
            add("text-align: " + lowerCase(value), tag(name, key, value));
        } else if (!DEFAULT.matcher(key + "=" + value).matches()) {
            add((key.equals("dir") ? "" : name) + " " + key + "=" + value, tag(name, key, value));
        }
    }

    private void style(Element element, String declaration) {
        String[] parts = lowerCase(declaration).split("\\s*:\\s*", 2);
        // An export has this white space wherever it makes a difference.
        if (parts.length == 2 && !(parts[0].equals("white-space") && parts[1].equals("pre-wrap"))) {
            String place = INHERITED.contains(parts[0]) ? "" : element.isBlock() ? element.normalName() + " " : "span ";
            add(place + parts[0] + ": " + parts[1], tag(element.normalName(), "style", declaration));
        }
    }

    private void add(String meaning, String spelling) {
        markup.putIfAbsent(SYNONYMS.getOrDefault(meaning, meaning), spelling);
    }

    private static String tag(String name, String attribute, String value) {
        return "<" + name + " " + attribute + "=\"" + value + "\">";
    }

    private static String lowerCase(String text) {
        return text.toLowerCase(Locale.ROOT);
    }
}
