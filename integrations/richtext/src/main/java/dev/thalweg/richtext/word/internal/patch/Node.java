package dev.thalweg.richtext.word.internal.patch;

import dev.thalweg.richtext.word.internal.ooxml.Xml;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An element of XML, or what is between two tags. Unlike a DOM, it is written again exactly as it was read, and needs little
 * memory. Names are compared without their prefixes. New elements have the prefix {@code w}.
 */
public final class Node {
    private static final Pattern ATTRIBUTE = Pattern
            .compile("\\s++(?:([^\\s=:]++):)?([^\\s=]++)\\s*+=\\s*+(\"[^\"]*+\"|'[^']*+')");
    private static final Pattern ESCAPE = Pattern.compile("&(#?\\w++);|\\r\\n?");

    /** The name without its prefix. It is empty for text and comments. */
    public final String name;
    /** How many elements begin before it in its part, or -1 for a new element or a copy. */
    public final int index;
    private final String qualifiedName;
    /* The attributes of an element, or else the text, as they are in the file. */
    private String source;
    private final List<Node> children = new ArrayList<>(0);
    private @Nullable Node parent;

    Node(String qualifiedName, String name, String source, int index) {
        this.qualifiedName = qualifiedName;
        this.name = name;
        this.source = source;
        this.index = index;
    }

    /** Returns a new element. Its attributes are names and values in turn. */
    public static Node of(String name, Object... attributes) {
        Node node = new Node("w:" + name, name, "", -1);
        for (int i = 0; i < attributes.length; i += 2) {
            node.set("w:" + attributes[i], attributes[i + 1].toString());
        }
        return node;
    }

    /** Returns an element such as {@code w:t} with some text. */
    public static Node text(String name, String text) {
        return of(name).set("xml:space", "preserve").add(new Node("", "", Xml.withEntities(text), -1));
    }

    /** Returns a new element in the namespace of this one. */
    public Node sibling(String other) {
        return new Node(qualifiedName.substring(0, qualifiedName.length() - name.length()) + other, other, "", -1);
    }

    public boolean is(String other) {
        return name.equals(other);
    }

    public Node parent() {
        return Objects.requireNonNull(parent);
    }

    /** Returns this element or the nearest one around it that has a name. */
    public @Nullable Node closest(String wanted) {
        Node node = this;
        while (node != null && !node.is(wanted)) {
            node = node.parent;
        }
        return node;
    }

    /** Returns the elements in this one, as a list that later changes do not affect. */
    public List<Node> children() {
        return children.stream().filter(child -> !child.name.isEmpty()).toList();
    }

    public @Nullable Node find(String wanted) {
        for (Node child : children) {
            if (child.is(wanted)) {
                return child;
            }
        }
        return null;
    }

    public boolean has(String child) {
        return find(child) != null;
    }

    /** Returns a child, or else a new element that belongs to nothing. */
    public Node child(String wanted) {
        Node child = find(wanted);
        return child == null ? of(wanted) : child;
    }

    /** Returns a child, which is added if it is missing. */
    public Node ensure(String wanted) {
        if (!has(wanted)) {
            put(of(wanted));
        }
        return child(wanted);
    }

    /** Visits this element and its descendants in their order. */
    public void visit(Consumer<Node> visitor) {
        visitor.accept(this);
        children().forEach(child -> child.visit(visitor));
    }

    /** Returns the descendants with a name, also nested ones. */
    public List<Node> all(String wanted) {
        List<Node> found = new ArrayList<>();
        visit(node -> {
            if (node.is(wanted)) {
                found.add(node);
            }
        });
        return found;
    }

    /** Returns an attribute, or the empty string. */
    public String get(String attribute) {
        for (Matcher each = ATTRIBUTE.matcher(source); each.find();) {
            if (each.group(2).equals(attribute)) {
                return decoded(each.group(3).substring(1, each.group(3).length() - 1));
            }
        }
        return "";
    }

    /** Returns the names of the attributes, without prefixes. */
    public List<String> attributes() {
        return ATTRIBUTE.matcher(source).results().map(each -> each.group(2)).toList();
    }

    /** Sets an attribute, whose name has its prefix. */
    public Node set(String attribute, String value) {
        unset(attribute.substring(attribute.indexOf(':') + 1));
        source += " " + attribute + "=\"" + Xml.withEntities(value) + "\"";
        return this;
    }

    public Node unset(String attribute) {
        source = ATTRIBUTE.matcher(source)
                .replaceAll(each -> each.group(2).equals(attribute) ? "" : Matcher.quoteReplacement(each.group()));
        return this;
    }

    /** Returns the characters directly in this element. */
    public String text() {
        StringBuilder text = new StringBuilder();
        for (Node child : children) {
            if (child.source.startsWith("<![CDATA[")) {
                text.append(child.source.substring(9, child.source.length() - 3).replace("\r\n", "\n"));
            } else if (child.name.isEmpty() && !child.source.startsWith("<")) {
                text.append(decoded(child.source));
            }
        }
        return text.toString();
    }

    public Node add(Node child) {
        return add(children.size(), child);
    }

    private Node add(int at, Node child) {
        children.add(at, child);
        child.parent = this;
        return this;
    }

    /** Lets an element find those around it before it is added to one. */
    Node placeIn(Node later) {
        parent = later;
        return this;
    }

    /** Adds a child at the place that the standard demands, after others of its name. */
    public Node insert(Node child) {
        int rank = ElementOrder.rank(name, child.name);
        int at = 0;
        while (at < children.size()
                && (children.get(at).name.isEmpty() || ElementOrder.rank(name, children.get(at).name) <= rank)) {
            at++;
        }
        return add(at, child);
    }

    /** Like {@link #insert}, but replaces the children of that name. */
    public Node put(Node child) {
        return without(child.name).insert(child);
    }

    /** Removes the children with some names. */
    public Node without(String... names) {
        children.removeIf(child -> List.of(names).contains(child.name));
        return this;
    }

    /** Puts other elements in the place of this one. It can be among them. */
    public void replaceWith(List<Node> others) {
        Node around = parent();
        int at = around.children.indexOf(this);
        around.children.remove(at);
        around.children.addAll(at, others);
        others.forEach(other -> other.parent = around);
    }

    public Node copy() {
        Node copy = new Node(qualifiedName, name, source, -1);
        children.forEach(child -> copy.add(child.copy()));
        return copy;
    }

    /** Returns a copy that has only the children for its properties. */
    Node shell() {
        Node shell = new Node(qualifiedName, name, source, -1);
        children.stream().filter(Node::isProperties).forEach(child -> shell.add(child.copy()));
        return shell;
    }

    boolean isProperties() {
        return name.endsWith("Pr") || is("fldData");
    }

    @Override
    public String toString() {
        StringBuilder xml = new StringBuilder();
        write(xml);
        return xml.toString();
    }

    private void write(StringBuilder xml) {
        if (name.isEmpty()) {
            xml.append(source);
        } else if (children.isEmpty()) {
            xml.append('<').append(qualifiedName).append(source).append("/>");
        } else {
            xml.append('<').append(qualifiedName).append(source).append('>');
            children.forEach(child -> child.write(xml));
            xml.append("</").append(qualifiedName).append('>');
        }
    }

    private static String decoded(String text) {
        return ESCAPE.matcher(text).replaceAll(found -> Matcher.quoteReplacement(switch (found.group(1)) {
            case null -> "\n";
            case "amp" -> "&";
            case "lt" -> "<";
            case "gt" -> ">";
            case "quot" -> "\"";
            case "apos" -> "'";
            case String code -> Character.toString(code.startsWith("#x") ? Integer.parseInt(code.substring(2), 16)
                    : Integer.parseInt(code.substring(1)));
        }));
    }
}
