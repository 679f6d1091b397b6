package dev.thalweg.richtext.word.internal.ooxml;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An element of XML. Names have no namespace, so the strict and the transitional form of ECMA-376 read alike.
 *
 * @param attributes names and values in turn
 * @param index      how many elements begin before it in its part, or -1 if it is in none
 */
public record Element(String name, List<String> attributes, List<Element> children, String text, int index) {
    /** Stands for a missing element. */
    public static final Element NONE = new Element("", List.of(), List.of(), "");

    private static final Set<String> OFF = Set.of("0", "false", "off", "none");
    private static final Pattern INTEGER = Pattern.compile("(-?\\d{1,9})(?:\\.\\d*)?");

    public Element(String name, List<String> attributes, List<Element> children, String text) {
        this(name, attributes, children, text, -1);
    }

    public boolean exists() {
        return !name.isEmpty();
    }

    public boolean is(String other) {
        return name.equals(other);
    }

    public Element or(Element other) {
        return exists() ? this : other;
    }

    public Element child(String childName) {
        for (Element child : children) {
            if (child.is(childName)) {
                return child;
            }
        }
        return NONE;
    }

    /** Visits this element and its descendants in their order. */
    public void visit(Consumer<Element> visitor) {
        visitor.accept(this);
        content().forEach(child -> child.visit(visitor));
    }

    /** Returns the children, but only one of several alternatives for the same content. */
    public List<Element> content() {
        if (!is("AlternateContent")) {
            return children;
        }
        Element choice = child("Choice");
        return (choice.child("drawing").exists() ? choice : child("Fallback").or(choice)).children;
    }

    /** Returns the outermost descendants with a name. */
    public List<Element> all(String wanted) {
        List<Element> found = new ArrayList<>();
        content().forEach(child -> found.addAll(child.is(wanted) ? List.of(child) : child.all(wanted)));
        return found;
    }

    public Element first(String wanted) {
        List<Element> found = all(wanted);
        return found.isEmpty() ? NONE : found.getFirst();
    }

    /** Returns an attribute, or the empty string. */
    public String get(String attribute) {
        for (int i = 0; i < attributes.size(); i += 2) {
            if (attributes.get(i).equals(attribute)) {
                return attributes.get(i + 1);
            }
        }
        return "";
    }

    public int integer(String attribute, int absent) {
        String value = get(attribute);
        Matcher number = value.isEmpty() ? null : INTEGER.matcher(value);
        return number != null && number.matches() ? Integer.parseInt(number.group(1)) : absent;
    }

    /** Returns the value of the property that a child sets, or the empty string. */
    public String value(String property) {
        return child(property).get("val");
    }

    public int value(String property, int absent) {
        return child(property).integer("val", absent);
    }

    /** Returns whether this property exists and is not switched off. */
    public boolean isOn() {
        return exists() && !OFF.contains(get("val"));
    }

    /** Returns whether another element is equal to this one, apart from the spaces and the order of attributes. */
    public boolean says(Element other) {
        return is(other.name) && attributes.size() == other.attributes.size()
                && children.size() == other.children.size()
                && IntStream.range(0, attributes.size() / 2)
                        .allMatch(i -> other.get(attributes.get(2 * i)).equals(attributes.get(2 * i + 1)))
                && IntStream.range(0, children.size()).allMatch(i -> children.get(i).says(other.children.get(i)));
    }

    /** Returns these properties together with those of a style that they do not override. */
    public Element over(Element inherited, Set<String> names) {
        Map<String, Element> merged = new HashMap<>();
        Stream.concat(inherited.children.stream(), children.stream()).filter(child -> names.contains(child.name))
                .forEach(child -> merged.put(child.name, child));
        return new Element(name, List.of(), List.copyOf(merged.values()), "");
    }

    /** Returns all text, also that of drawings, charts and formulas, with a line for each paragraph. */
    public String words() {
        StringBuilder words = new StringBuilder();
        visit(element -> words.append(element.ownWords()));
        return words.toString().strip();
    }

    public String ownWords() {
        return switch (name) {
            case "t", "delText" -> text;
            case "v" -> " " + text;
            case "textpath" -> " " + get("string");
            case "p", "br", "cr" -> "\n";
            case "tab" -> attributes.isEmpty() ? "\t" : "";
            case "ptab" -> "\t";
            case "noBreakHyphen" -> "\u2011";
            default -> "";
        };
    }
}
