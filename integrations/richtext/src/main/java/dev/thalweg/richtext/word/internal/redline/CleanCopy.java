package dev.thalweg.richtext.word.internal.redline;

import dev.thalweg.richtext.word.internal.patch.Node;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Accepts all tracked changes of a file, and removes its comments and our properties. */
public final class CleanCopy {
    private static final Pattern REMOVED = Pattern.compile("del|moveFrom|cellIns|comment(RangeStart|RangeEnd|Reference)"
            + "|(\\w+Pr|tblPrEx|tblGrid|numbering)Change|(move(From|To)|customXml\\w+)Range(Start|End)");
    private static final Set<String> BLOCKS = Set.of("p", "tbl", "sdt", "customXml", "altChunk");

    private CleanCopy() {}

    /** @param redline a file whose text has been read, so that it is known to be well-formed */
    public static byte[] of(byte[] redline) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PatchedPackage file = new PatchedPackage(redline, out);
        Node document = file.root(file.main);
        Set<String> deletedNotes = notesOf(document);
        accept(document);
        deletedNotes.removeAll(notesOf(document));
        for (String part : file.findAll("header|footer|footnotes|endnotes|styles|numbering")) {
            file.root(part).children().stream().filter(note -> deletedNotes.contains(note.name + note.get("id")))
                    .forEach(CleanCopy::remove);
            accept(file.root(part));
        }
        file.removeAll("comments\\w*|people");
        file.related("settings").without("trackRevisions");
        Stream.of("custom-properties", "customProperties").map(kind -> file.find("", kind))
                .filter(part -> !part.isEmpty())
                .flatMap(part -> file.root(part).children().stream())
                .filter(property -> property.get("name").startsWith("Thalweg")).forEach(CleanCopy::remove);
        file.finish();
        return out.toByteArray();
    }

    private static Set<String> notesOf(Node document) {
        return Stream.of("footnote", "endnote")
                .flatMap(kind -> document.all(kind + "Reference").stream().map(mark -> kind + mark.get("id")))
                .collect(Collectors.toCollection(HashSet::new));
    }

    private static void accept(Node parent) {
        // The paragraphs whose marks are deleted, since the last one that stays.
        List<Node> joined = new ArrayList<>();
        for (Node node : parent.children()) {
            Node mark = node.child("pPr").child("rPr");
            boolean joins = node.is("p") && (mark.has("del") || mark.has("moveFrom"));
            if (!acceptIn(node)) {
                remove(node);
            } else if (node.is("ins") || node.is("moveTo")) {
                node.replaceWith(node.children());
            } else if (joins) {
                joined.add(node);
            } else if (BLOCKS.contains(node.name)) {
                if (node.is("p")) {
                    joined.add(node);
                }
                join(joined, node.is("p"));
            }
        }
        join(joined, false);
    }

    /* Returns whether the element stays. */
    private static boolean acceptIn(Node node) {
        if (REMOVED.matcher(node.name).matches() || node.child("trPr").has("del")
                || node.child("tcPr").has("cellDel")) {
            return false;
        } else if (node.is("cellMerge")) {
            if (!node.get("vMerge").isEmpty()) {
                node.parent().put(Node.of("vMerge", "val", node.get("vMerge").equals("rest") ? "restart" : "continue"));
            }
            return false;
        }
        boolean hadContent = hasContent(node);
        accept(node);
        return !hadContent || hasContent(node);
    }

    /* Word would fill an empty field or content control again, and refuses a table without cells. */
    private static boolean hasContent(Node node) {
        return switch (node.name) {
            case "tbl", "tr" -> !node.all("tc").isEmpty();
            case "fldSimple", "hyperlink", "sdt" -> !node.all("r").isEmpty() || !node.all("p").isEmpty();
            case "r" -> node.children().stream().anyMatch(child -> !child.is("rPr"));
            default -> true;
        };
    }

    /* Moves the content of some paragraphs into the last of them, and clears the list. */
    private static void join(List<Node> paragraphs, boolean markStays) {
        if (paragraphs.size() > (markStays ? 1 : 0)) {
            List<Node> content = paragraphs.stream().flatMap(each -> each.children().stream())
                    .filter(child -> !child.is("pPr")).toList();
            content.forEach(CleanCopy::remove);
            Node last = paragraphs.removeLast();
            content.forEach(last::add);
            paragraphs.forEach(CleanCopy::remove);
            if (!markStays && last.all("r").isEmpty() && !isNeeded(last)) {
                last.replaceWith(content);
            }
        }
        paragraphs.clear();
    }

    /* A text, a cell and a note must end with a paragraph, and two tables need one between them. */
    private static boolean isNeeded(Node paragraph) {
        List<Node> blocks = paragraph.parent().children().stream().filter(each -> BLOCKS.contains(each.name)).toList();
        int at = blocks.indexOf(paragraph);
        return at == 0 ? blocks.size() == 1 : blocks.get(at - 1).is("tbl");
    }

    private static void remove(Node node) {
        node.replaceWith(List.of());
    }
}
