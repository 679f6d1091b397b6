package dev.thalweg.richtext.word;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.richtext.word.internal.ooxml.Dom;
import dev.thalweg.richtext.word.internal.ooxml.Xml;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;

/** Decides the tracked changes of a file as ECMA-376 describes it. It shares no code with the redline. */
final class TrackedFiles {
    private TrackedFiles() {}

    private static boolean isStory(String part) {
        return part.matches("(?!.*glossary).*(document|main|footnotes|endnotes)\\d?\\.xml");
    }

    static Element parse(String xml) {
        return Dom.parse(xml.getBytes(StandardCharsets.ISO_8859_1)).element();
    }

    private static List<Element> list(NodeList nodes) {
        return IntStream.range(0, nodes.getLength()).mapToObj(nodes::item).filter(Element.class::isInstance)
                .map(Element.class::cast).toList();
    }

    static List<Element> all(Element parent, String... names) {
        return Stream.of(names).flatMap(name -> list(parent.getElementsByTagNameNS(Xml.MAIN, name)).stream()).toList();
    }

    static List<Element> children(Node parent, String names) {
        return list(parent.getChildNodes()).stream().filter(child -> child.getLocalName().matches(names)).toList();
    }

    private static String get(Element element, String attribute) {
        return element.getAttributeNS(Xml.MAIN, attribute);
    }

    private static void remove(Node node) {
        if (node.getParentNode() != null) {
            node.getParentNode().removeChild(node);
        }
    }

    /** Accepts or rejects the changes of some authors. */
    static byte[] decided(byte[] file, boolean accept, Predicate<String> authors) {
        Map<String, String> parts = TestFiles.parts(file);
        parts.replaceAll((name, xml) -> {
            if (!isStory(name)) {
                return xml;
            }
            Element root = parse(xml);
            decide(root, accept, change -> authors.test(get(change, "author")));
            return new String(new Dom(root).toXml().getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
        });
        return TestFiles.zip(parts);
    }

    static void decide(Element root, boolean accept, Predicate<Element> chosen) {
        List<Element> joined = new ArrayList<>();
        for (Element change : all(root, "ins", "del", "moveTo", "moveFrom", "cellDel").stream().filter(chosen)
                .toList()) {
            boolean stays = change.getLocalName().matches("ins|moveTo") == accept;
            Node parent = change.getParentNode();
            if (!stays && parent.getLocalName().matches("trPr|tcPr")) {
                remove(parent.getParentNode());
            } else if (!stays && parent.getParentNode() instanceof Element outer
                    && outer.getLocalName().equals("pPr") && parent.getLocalName().equals("rPr")) {
                joined.add((Element) outer.getParentNode());
            }
            for (Element child : stays ? children(change, ".*") : List.<Element>of()) {
                parent.insertBefore(child, change);
            }
            remove(change);
        }
        for (Element change : all(root, "rPrChange", "pPrChange", "tcPrChange").stream().filter(chosen).toList()) {
            Node properties = change.getParentNode();
            if (!accept) {
                children(properties, "(?!rPr|sectPr|[pt]c?PrChange|ins$|del$).*").forEach(TrackedFiles::remove);
                Node first = properties.getFirstChild();
                children(change, ".*")
                        .forEach(old -> children(old, ".*").forEach(each -> properties.insertBefore(each, first)));
            }
            remove(change);
        }
        all(root, "tbl").stream().filter(table -> all(table, "tr").isEmpty()).forEach(TrackedFiles::remove);
        all(root, "p").stream().filter(joined::contains).forEach(TrackedFiles::join);
    }

    private static void join(Element paragraph) {
        Node next = paragraph.getNextSibling();
        while (next != null && !(next instanceof Element element && element.getLocalName().matches("p|tbl|sdt"))) {
            next = next.getNextSibling();
        }
        if (next instanceof Element following && following.getLocalName().equals("p")) {
            Node first = children(next, "(?!pPr).*").stream().findFirst().orElse(null);
            children(paragraph, "(?!pPr).*").forEach(child -> following.insertBefore(child, first));
            remove(paragraph);
        } else if (all(paragraph, "r").isEmpty()) {
            children(paragraph, "(?!pPr).*").forEach(child -> paragraph.getParentNode().insertBefore(child, paragraph));
            remove(paragraph);
        }
    }

    /** Returns a line for each paragraph with all its elements, however they are divided into runs. */
    static List<String> content(byte[] file) {
        StringBuilder text = new StringBuilder();
        Map<String, String> parts = TestFiles.parts(file);
        parts.entrySet().stream().filter(part -> isStory(part.getKey())).map(part -> parse(part.getValue()))
                // A new note without its reference, and the bookmark for a new reference, are no content.
                .flatMap(root -> children(root, ".*").stream())
                .filter(story -> get(story, "type").isEmpty() && !all(story, "r", "body", "p").isEmpty())
                .forEach(story -> describe(story, text, new String[] {""}));
        return text.toString().replaceAll("<bookmarkStart \\[name=_Ref9000\\d+]>|<bookmarkEnd \\[]>", "").lines()
                .toList();
    }

    private static void describe(Element element, StringBuilder text, String[] format) {
        String name = element.getLocalName();
        if (name.equals("r")) {
            StringBuilder own = new StringBuilder();
            children(element, "rPr").forEach(properties -> describe(properties, own, new String[] {""}));
            for (Element child : children(element, "(?!rPr).*")) {
                text.append(format[0].contentEquals(own) ? "" : "{" + own + "}");
                format[0] = own.toString();
                describe(child, text, format);
            }
        } else if (name.matches("t|delText|instrText|delInstrText")) {
            text.append(element.getTextContent());
        } else if (name.equals("fldSimple")) {
            text.append("<field ").append(get(element, "instr")).append('>');
            children(element, ".*").forEach(child -> describe(child, text, format));
        } else {
            if (!name.matches("pPr|rPr|trPr|tcPr|ins|del|hyperlink|sdt.*|showingPlcHdr")
                    || (name.matches("ins|del") && !element.hasChildNodes())) {
                Set<String> attributes = new TreeSet<>();
                IntStream.range(0, element.getAttributes().getLength()).mapToObj(element.getAttributes()::item)
                        .filter(each -> !each.getNodeName().matches("xmlns.*|w:id"))
                        .forEach(each -> attributes.add(each.getLocalName() + "=" + each.getNodeValue()));
                text.append(name.equals("p") ? "\n<" : "<").append(name).append(' ').append(attributes).append('>');
            }
            format[0] = name.equals("p") ? "" : format[0];
            children(element, ".*").forEach(child -> describe(child, text, format));
        }
    }

    /** Returns the paragraphs of a part with their tracked changes, such as {@code in [-Ada 30][+Ada 45] days¶}. */
    static String shown(byte[] file, String part) {
        StringBuilder text = new StringBuilder();
        TestFiles.parts(file).entrySet().stream().filter(each -> each.getKey().endsWith(part + ".xml"))
                .forEach(each -> show(parse(each.getValue()), text));
        return text.toString();
    }

    private static void show(Element element, StringBuilder text) {
        String author = get(element, "author");
        switch (element.getLocalName()) {
            case "t", "delText", "instrText", "delInstrText" -> text.append(element.getTextContent());
            case "fldChar" -> text.append("{|}".charAt("bse".indexOf(get(element, "fldCharType").charAt(0))));
            case "footnoteReference", "footnoteRef", "endnoteReference" -> text.append('*');
            case "drawing", "br", "sectPr", "commentRangeStart", "commentRangeEnd" ->
                    text.append('<').append(element.getLocalName()).append('>');
            case "rPrChange", "pPrChange", "tcPrChange" -> text.append("[~").append(author).append(']');
            case "p" -> {
                children(element, "(?!pPr).*").forEach(child -> show(child, text));
                children(element, "pPr").forEach(child -> show(child, text));
                text.append('¶');
            }
            case "ins", "del", "moveTo", "moveFrom" -> {
                text.append(element.getLocalName().matches("ins|moveTo") ? "[+" : "[-").append(author)
                        .append(element.hasChildNodes() ? " " : "");
                children(element, ".*").forEach(child -> show(child, text));
                text.append(']');
            }
            default -> children(element, ".*").forEach(child -> show(child, text));
        }
    }

    /** Checks rules whose breach makes Word refuse or repair a file, as far as the original keeps them. */
    static void check(byte[] file, byte[] original) {
        assertThat(faults(file)).isSubsetOf(faults(original));
    }

    private static List<String> faults(byte[] file) {
        List<String> faults = new ArrayList<>();
        Set<String> ids = new TreeSet<>();
        TestFiles.parts(file).forEach((name, xml) -> {
            Element root = isStory(name) ? parse(xml) : null;
            if (root == null) {
                return;
            }
            all(root, "ins", "del", "rPrChange", "pPrChange", "bookmarkStart", "commentRangeStart").stream()
                    .filter(change -> get(change, "id").isEmpty()
                            || !ids.add(change.getLocalName() + get(change, "id")))
                    .forEach(change -> faults.add("the id of " + change.getLocalName()));
            all(root, "del").stream().flatMap(deletion -> children(deletion, "r").stream())
                    .filter(run -> !children(run, "t|instrText").isEmpty())
                    .forEach(run -> faults.add("text in a deletion"));
            all(root, "tc", "footnote", "endnote").stream().map(cell -> children(cell, "p|tbl|sdt"))
                    .filter(blocks -> blocks.isEmpty() || blocks.getLast().getLocalName().equals("tbl"))
                    .forEach(blocks -> faults.add("no last paragraph"));
            if (all(root, "fldChar").stream().mapToInt(
                    each -> List.of("end", "separate", "begin").indexOf(get(each, "fldCharType")) - 1).sum() != 0) {
                faults.add("half a field");
            }
        });
        return faults;
    }
}
