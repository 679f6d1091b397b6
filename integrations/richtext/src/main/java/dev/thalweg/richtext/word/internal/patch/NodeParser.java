package dev.thalweg.richtext.word.internal.patch;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;

/** Divides XML into nodes. It checks nothing, so a real parser must have accepted the XML. */
public final class NodeParser {
    private final String xml;
    private final Map<String, String> shared = new HashMap<>();
    private final List<Node> elements = new ArrayList<>();
    private final Node top = Node.of("top");

    private NodeParser(String xml, boolean indexed, IntConsumer limit) {
        this.xml = xml;
        Deque<Node> open = new ArrayDeque<>(List.of(top));
        for (int at = 0, end, count = 0; at < xml.length(); at = end) {
            end = end(at);
            if (xml.startsWith("</", at)) {
                open.pop();
                continue;
            }
            limit.accept(++count);
            if (xml.charAt(at) != '<' || xml.startsWith("<!", at) || xml.startsWith("<?", at)) {
                open.element().add(new Node("", "", xml.substring(at, end), -1));
                continue;
            }
            int nameEnd = at;
            while (xml.charAt(nameEnd) > ' ' && xml.charAt(nameEnd) != '/' && xml.charAt(nameEnd) != '>') {
                nameEnd++;
            }
            String name = shared(xml.substring(at + 1, nameEnd));
            boolean empty = xml.charAt(end - 2) == '/';
            Node element = new Node(name, shared(name.substring(name.indexOf(':') + 1)),
                    shared(xml.substring(nameEnd, end - (empty ? 2 : 1))), indexed ? elements.size() : -1);
            elements.add(element);
            open.element().add(element);
            if (!empty) {
                open.push(element);
            }
        }
    }

    /**
     * Returns all elements of a part in their order, which begins with the root.
     *
     * @param limit gets the number of nodes so far, and can throw
     */
    public static List<Node> part(String xml, IntConsumer limit) {
        return new NodeParser(xml, true, limit).elements;
    }

    /** Returns the outermost elements of some new XML. */
    public static List<Node> fragment(String xml) {
        return new NodeParser(xml, false, count -> {}).top.children();
    }

    private String shared(String text) {
        return shared.computeIfAbsent(text, key -> key);
    }

    /* Returns the end of the tag, text or comment at a position. */
    private int end(int at) {
        if (xml.charAt(at) != '<') {
            int next = xml.indexOf('<', at);
            return next < 0 ? xml.length() : next;
        } else if (xml.startsWith("<!--", at)) {
            return xml.indexOf("-->", at + 4) + 3;
        } else if (xml.startsWith("<![", at)) {
            return xml.indexOf("]]>", at) + 3;
        } else if (xml.startsWith("<?", at)) {
            return xml.indexOf("?>", at) + 2;
        }
        int end = at;
        while (xml.charAt(end) != '>') {
            char next = xml.charAt(end);
            end = (next == '"' || next == '\'' ? xml.indexOf(next, end + 1) : end) + 1;
        }
        return end + 1;
    }
}
