package dev.thalweg.richtext.word.internal.ooxml;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The styles of a file. They are recognized by their names, because Word translates their ids. */
public final class StyleSheet {
    /** What a style stands for in the text. */
    public enum Role {
        NONE, HEADING, QUOTE, CODE, RULE, LIST_CONTINUATION, TABLE_HEADING, LINK, NOTE, PLACEHOLDER
    }

    /**
     * A style with all that it inherits.
     *
     * @param level of a heading
     */
    public record Style(Role role, int level, Element paragraph, Element run, String list, int listLevel) {
        /** Returns this style without its role, so that its formats become marks. */
        public Style asBodyText() {
            return new Style(Role.NONE, 0, paragraph, run, list, listLevel);
        }
    }

    public static final Set<String> RUN_PROPERTIES = Set.of("b", "i", "u", "strike", "dstrike", "vertAlign", "color",
            "sz",
            "rFonts", "shd", "highlight", "vanish", "caps");

    private static final Set<String> PARAGRAPH_PROPERTIES = Set.of("jc", "ind", "bidi", "shd");
    private static final Style PLAIN = new Style(Role.NONE, 0, Element.NONE, Element.NONE, "", -1);
    private static final Pattern HEADING = Pattern.compile("heading ?([1-9])");
    private static final int MAX_INHERITANCE = 32;

    private final Map<String, Element> elements = new HashMap<>();
    private final Map<String, Style> resolved = new HashMap<>();
    private final Style defaults;
    private String normal = "";

    public StyleSheet(Element root) {
        for (Element style : root.all("style")) {
            elements.put(style.get("styleId"), style);
            if (style.get("type").equals("paragraph") && style.get("default").matches("1|true|on")) {
                normal = style.get("styleId");
            }
        }
        Element given = root.child("docDefaults");
        defaults = new Style(Role.NONE, 0, given.first("pPr").over(Element.NONE, PARAGRAPH_PROPERTIES),
                given.first("rPr").over(Element.NONE, RUN_PROPERTIES), "", -1);
    }

    /** Returns the style of a paragraph; for the empty id, that of ordinary text. */
    public Style paragraph(String id) {
        return resolve(elements.containsKey(id) ? id : normal, defaults, 0);
    }

    public Style character(String id) {
        return resolve(id, PLAIN, 0);
    }

    /** Returns the properties of a run together with those of its styles. */
    public Element run(Element properties, Style paragraph) {
        return properties.over(character(properties.value("rStyle")).run.over(paragraph.run, RUN_PROPERTIES),
                RUN_PROPERTIES);
    }

    /** Returns whether the file has the styles that exports add, also if it no longer uses them. */
    public boolean isOfExport() {
        return elements.values().stream().map(style -> style.value("name").toLowerCase(Locale.ROOT)).toList()
                .containsAll(List.of("source code", "verbatim char", "horizontal line", "table heading"));
    }

    private Style resolve(String id, Style root, int depth) {
        Element element = elements.get(id);
        Style known = resolved.get(id);
        if (known != null || element == null || depth > MAX_INHERITANCE) {
            return known == null ? root : known;
        }
        Style parent = resolve(element.value("basedOn"), root, depth + 1);
        Element properties = element.child("pPr");
        String name = element.value("name").toLowerCase(Locale.ROOT);
        Matcher heading = HEADING.matcher(name);
        int level = heading.matches() ? Integer.parseInt(heading.group(1))
                : name.equals("title") ? 1 : name.equals("subtitle") ? 2 : parent.level;
        Element list = properties.child("numPr");
        Style style = new Style(level > 0 ? Role.HEADING : role(name, parent.role), Math.min(level, 6),
                properties.over(parent.paragraph, PARAGRAPH_PROPERTIES),
                element.child("rPr").over(parent.run, RUN_PROPERTIES),
                list.child("numId").exists() ? list.value("numId") : parent.list, list.value("ilvl", parent.listLevel));
        resolved.put(id, style);
        return style;
    }

    private static Role role(String name, Role inherited) {
        return switch (name) {
            case "quote", "intense quote", "block text", "quotations", "block quotation" -> Role.QUOTE;
            case "source code", "html preformatted", "preformatted text", "verbatim char", "html code", "source text" ->
                    Role.CODE;
            case "horizontal line" -> Role.RULE;
            case "table heading" -> Role.TABLE_HEADING;
            case "hyperlink", "followedhyperlink", "internet link", "visited internet link" -> Role.LINK;
            case "placeholder text" -> Role.PLACEHOLDER;
            case "footnote text", "endnote text" -> Role.NOTE;
            default -> name.startsWith("list continue") ? Role.LIST_CONTINUATION : inherited;
        };
    }
}
