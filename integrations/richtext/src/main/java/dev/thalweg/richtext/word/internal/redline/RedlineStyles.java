package dev.thalweg.richtext.word.internal.redline;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.word.internal.ooxml.Colors;
import dev.thalweg.richtext.word.internal.ooxml.Element;
import dev.thalweg.richtext.word.internal.ooxml.Marks;
import dev.thalweg.richtext.word.internal.ooxml.StyleSheet;
import dev.thalweg.richtext.word.internal.ooxml.StyleSheet.Role;
import dev.thalweg.richtext.word.internal.ooxml.StyleSheet.Style;
import dev.thalweg.richtext.word.internal.ooxml.Template;
import dev.thalweg.richtext.word.internal.patch.Node;
import dev.thalweg.richtext.word.internal.patch.NodeParser;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the styles for a redline, and the properties that give its runs their marks. */
/*
 * A run in the other side's file has many properties that our text knows nothing about, such as small capitals or a
 * language. It also inherits properties from its styles. Writing the run anew from our marks would lose the former and
 * ignore the latter. So `run` starts with the file's properties, reads them as an import would, and changes only the
 * properties that give another mark than the wanted one. It first removes such a property, and writes a value only if
 * the styles then still give the wrong mark.
 *
 * The invariant is that a property which stands for no mark stays as it is. The exceptions are tracked changes, hidden
 * text, and the character styles of code and links.
 *
 * Bob's file has the word "Kosten" in bold small capitals, and Ada makes it no longer bold:
 *
 *     file    <w:b/><w:smallCaps/><w:lang w:val="de-CH"/>
 *     result  <w:smallCaps/><w:lang w:val="de-CH"/>
 *
 * If a character style had made the word bold, there would be nothing to remove, and the result would get <w:b
 * w:val="0"/>.
 */
final class RedlineStyles {
    /* The value that switches off each property that stands for a mark. */
    private static final Map<String, String> OFF = Map.of("b", "0", "i", "0", "strike", "0", "u", "none", "color",
            "auto", "highlight", "none", "vertAlign", "baseline", "shd", "nil", "sz", "20", "rFonts", "");
    /* The property that changes together with another one, such as bold for complex scripts with bold. */
    private static final Map<String, String> TWINS = Map.of("b", "bCs", "i", "iCs", "sz", "szCs", "strike", "dstrike");

    private final StyleSheet styles;
    private final PatchedPackage file;
    /* The file's ids of the styles that have been asked for, by their ids in our styles.xml. */
    private final Map<String, String> ids = new HashMap<>();

    RedlineStyles(StyleSheet styles, PatchedPackage file) {
        this.styles = styles;
        this.file = file;
    }

    /** Returns the id of the file's style with a name, if it has one. */
    @Nullable
    String named(String name) {
        return file.related("styles").children().stream()
                .filter(style -> style.child("name").get("val").equalsIgnoreCase(name))
                .map(style -> style.get("styleId")).findFirst().orElse(null);
    }

    /** Returns the file's id for a style of styles.xml, which is added if the file lacks it. */
    String id(String own) {
        String id = ids.get(own);
        if (id == null) {
            Node style = NodeParser.fragment(file.adapted(Template.STANDARD.styles())).getFirst().children().stream()
                    .filter(each -> each.get("styleId").equals(own)).findFirst().orElseThrow();
            id = named(style.child("name").get("val"));
            if (id == null) {
                id = "Thalweg" + own;
                for (Node link : Stream.of("basedOn", "next").flatMap(name -> style.all(name).stream()).toList()) {
                    String normal = named("Normal");
                    link.replaceWith(normal == null ? List.of() : List.of(Node.of(link.name, "val", normal)));
                }
                file.ensure("styles").add(style.set("w:styleId", id));
            }
            ids.put(own, id);
        }
        return id;
    }

    /** Returns whether two sets of marks are the same in a file. */
    static boolean isSame(JsonObject one, JsonObject other) {
        return one.equals(other) || Marks.write(one, Template.STANDARD).equals(Marks.write(other, Template.STANDARD));
    }

    private static Node written(JsonObject marks) {
        Node properties = Node.of("rPr");
        NodeParser.fragment(Marks.write(marks, Template.STANDARD)).forEach(properties::add);
        return properties;
    }

    private static Element element(Node node) {
        return new Element(node.name,
                node.attributes().stream().flatMap(name -> Stream.of(name, node.get(name))).toList(),
                node.children().stream().map(RedlineStyles::element).toList(), "");
    }

    /**
     * Changes only those properties of a run that give it other marks.
     *
     * @param heading whether the text shows the paragraph as a heading
     */
    Node run(Node given, JsonObject marks, boolean linked, String paragraphStyle, boolean heading) {
        Node run = given.copy().without("ins", "del", "moveFrom", "moveTo", "rPrChange", "vanish", "specVanish");
        Style style = styles.paragraph(paragraphStyle);
        Element usual = (style.role() == Role.NONE || (style.role() == Role.HEADING && !heading) ? styles.paragraph("")
                : style).run();
        Role role = styles.character(run.child("rStyle").get("val")).role();
        Role wantedRole = marks.has("code") ? Role.CODE : linked ? Role.LINK : Role.NONE;
        if (wantedRole != Role.NONE && role != wantedRole) {
            run.put(Node.of("rStyle", "val", id(wantedRole == Role.CODE ? "VerbatimChar" : "Hyperlink")));
        } else if (role == Role.CODE && wantedRole == Role.NONE) {
            run.without("rStyle");
        }
        Style character = styles.character(run.child("rStyle").get("val"));
        if (character.role() == Role.CODE || character.role() == Role.LINK || character.role() == Role.PLACEHOLDER) {
            usual = character.run().over(usual, StyleSheet.RUN_PROPERTIES);
        }
        Node wanted = written(marks);
        for (String name : OFF.keySet()) {
            if (!has(run, style, usual, wanted, name)) {
                run.without(name, TWINS.getOrDefault(name, name));
                if (!has(run, style, usual, wanted, name)) {
                    Node property = wanted.has(name) ? wanted.child(name) : usual(usual.child(name), name);
                    run.put(property);
                    if (TWINS.containsKey(name) && !(name.equals("strike") && wanted.has(name))) {
                        run.put(Node.of(TWINS.getOrDefault(name, name)).set("w:val",
                                property.get("val").isEmpty() ? "1" : property.get("val")));
                    }
                }
            }
        }
        return run;
    }

    /** Returns the properties of a neighbouring run for new words, which must not look like a placeholder. */
    Node typed(Node neighbour) {
        return styles.character(neighbour.child("rStyle").get("val")).role() == Role.PLACEHOLDER
                ? neighbour.copy().without("rStyle") : neighbour;
    }

    /*
     * Returns whether an import would read the wanted value of one property from a run. A mark counts only where it
     * differs from `usual`, the properties that all text at that place has.
     */
    private boolean has(Node run, Style style, Element usual, Node wanted, String name) {
        JsonObject marks = Marks.read(styles.run(element(run), style), usual);
        // The text lacks a light colour on a dark cell, and has white for the automatic one on a dark shading.
        JsonObject readable = name.equals("color") ? Colors.readable(marks, "000000") : marks;
        return Stream.of(marks, readable).map(each -> written(each).child(name).toString() + written(each).has(name))
                .anyMatch((wanted.child(name).toString() + wanted.has(name))::equals);
    }

    /* Returns the property that takes a mark away: the one that is usual at that place, or else one that is off. */
    private static Node usual(Element usual, String name) {
        if (!usual.exists()) {
            return name.equals("rFonts") ? Node.of(name, "ascii", "Times New Roman", "hAnsi", "Times New Roman")
                    : Node.of(name, "val", OFF.getOrDefault(name, ""));
        }
        return Node.of(name, usual.attributes().toArray());
    }

    /** Returns the properties for the label of a note. */
    Node label(boolean endnote) {
        String style = named(endnote ? "endnote reference" : "footnote reference");
        Node properties = Node.of("rPr");
        if (style != null) {
            properties.put(Node.of("rStyle", "val", style));
        }
        return style != null && styles.character(style).run().value("vertAlign").equals("superscript") ? properties
                : properties.put(Node.of("vertAlign", "val", "superscript"));
    }
}
