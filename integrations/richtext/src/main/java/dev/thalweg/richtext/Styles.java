package dev.thalweg.richtext;

import dev.thalweg.richtext.internal.InputLimits;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;

/** The part of CSS with which word processors mark text: style attributes, and rules for single classes. */
final class Styles {
    private static final Pattern CLASS = Pattern.compile("(?:span)?\\.([\\w-]+)");
    private static final Set<String> PROPERTIES = Set.of("font-weight", "font-style", "text-decoration",
            "text-decoration-line", "text-align", "white-space", "display", "mso-list", "mso-spacerun",
            "vertical-align", "direction", "padding-left", "margin-left");
    /* Their values are stored, so they keep their case. */
    private static final Set<String> STORED = Set.of("color", "background", "background-color", "font-family",
            "font-size", "line-height");
    private static final int MAX_DECLARATION = 1_000;

    private final Map<String, Map<String, String>> classes = new HashMap<>();
    private final boolean exact;

    /** @param exact see {@link Input#exact} */
    Styles(Document document, boolean exact) {
        this.exact = exact;
        for (Element sheet : document.getElementsByTag("style")) {
            for (String rule : sheet.data().split("}", -1)) {
                int brace = rule.indexOf('{');
                Matcher selector = CLASS.matcher(rule.substring(0, Math.max(brace, 0)).strip());
                if (selector.matches()) {
                    parse(rule.substring(brace + 1),
                            classes.computeIfAbsent(selector.group(1), name -> new HashMap<>()));
                }
            }
        }
        // Such a rule may apply only to some media, and text must not be lost for that.
        classes.values().forEach(style -> style.remove("display"));
    }

    /** Returns the properties that are set on an element itself. Keywords are in lower case. */
    Map<String, String> of(Element element) {
        Map<String, String> style = new HashMap<>();
        element.classNames().forEach(name -> style.putAll(classes.getOrDefault(name, Map.of())));
        parse(element.attr("style"), style);
        return style;
    }

    private void parse(String declarations, Map<String, String> style) {
        for (String declaration : declarations.split(";", -1)) {
            int colon = declaration.indexOf(':');
            String name = declaration.substring(0, Math.max(colon, 0)).strip().toLowerCase(Locale.ROOT);
            boolean verbatim = exact && (STORED.contains(name) || name.equals("text-align"));
            String value = declaration.substring(colon + 1);
            value = (verbatim ? value : value.replace("!important", "")).strip();
            boolean fits = verbatim || value.length() < MAX_DECLARATION;
            if (fits && PROPERTIES.contains(name)) {
                style.put(name.replace("-line", ""), value.toLowerCase(Locale.ROOT));
            } else if (fits && STORED.contains(name)) {
                style.put(name.equals("background") ? "background-color" : name, InputLimits.wellFormed(value));
            }
        }
    }
}
