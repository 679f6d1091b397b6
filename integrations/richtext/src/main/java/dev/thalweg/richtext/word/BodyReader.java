package dev.thalweg.richtext.word;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.InputLimits;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.richtext.word.FileContent.Purpose;
import dev.thalweg.richtext.word.Numbering.Item;
import dev.thalweg.richtext.word.StyleSheet.Role;
import dev.thalweg.richtext.word.StyleSheet.Style;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the paragraphs, tables and notes of a file into the stored form of rich text. */
final class BodyReader {
    private final FileContent content;
    private final FlatText text;
    private final Numbering numbering;
    private final Labels labels;
    private final InlineReader inline;
    /* The tags of the last paragraph mark that also belong to the next start marker. */
    private JsonObject carried = JsonObject.EMPTY;

    private BodyReader(FileContent content) {
        this.content = content;
        text = content.text;
        Element definitions = content.file.related("numbering");
        numbering = new Numbering(definitions);
        labels = new Labels(content, definitions);
        inline = new InlineReader(content);
    }

    static FileContent read(PackageReader file, Purpose purpose) {
        BodyReader reader = new BodyReader(new FileContent(file, purpose));
        BlockMarkers markers = new BlockMarkers(List.of());
        file.readBody(block -> reader.block(block, markers, JsonObject.EMPTY));
        reader.notes("footnote");
        reader.notes("endnote");
        reader.inline.enter(file.main, "");
        for (PackageReader.Relationship part : file.relationships(file.main).values()) {
            if (!part.external() && (part.kind().equals("header") || part.kind().equals("footer"))) {
                reader.content.omissions.addUnlessBlank(part.kind(),
                        Fields.withoutPageNumbers(file.read(part.target())));
            }
        }
        return reader.content;
    }

    private void notes(String kind) {
        String part = content.file.find(content.file.main, kind + "s");
        Map<String, Element> notes = new LinkedHashMap<>();
        content.file.read(part).children().forEach(note -> notes.put(note.get("id"), note));
        for (InlineReader.NoteReference reference : inline.references(kind)) {
            Element note = notes.remove(reference.id());
            if (note != null) {
                content.omissions.add("footnote", reference.label());
                inline.enter(part, reference.label());
                blocks(note.children(), List.of(), reference.tags());
            }
        }
        notes.values().forEach(note -> content.omissions.addUnlessBlank("footnote", note.words()));
    }

    private void blocks(List<Element> blocks, List<JsonObject> path, JsonObject tags) {
        BlockMarkers markers = new BlockMarkers(path);
        carried = JsonObject.EMPTY;
        blocks.forEach(block -> block(block, markers, tags));
        carried = JsonObject.EMPTY;
    }

    private void block(Element element, BlockMarkers markers, JsonObject tags) {
        switch (element.name()) {
            case "p" -> paragraph(element, markers, tags);
            case "r" -> paragraph(new Element("p", List.of(), List.of(element), ""), markers, tags);
            case "tbl" -> {
                markers.endLists();
                table(element, markers.outer, tags);
            }
            case "sectPr" -> reportChanges(element, "a section");
            case "altChunk", "oMath", "oMathPara" -> inline.objects.report(element);
            case "t", "delText" -> content.omissions.addUnlessBlank("element", element.text());
            case "tcPr", "sdtPr", "sdtEndPr" -> {
            }
            default -> {
                inline.range(element);
                JsonObject inner = inline.tracked(List.of(element), tags);
                element.content().forEach(child -> block(child, markers, inner));
            }
        }
    }

    private void reportChanges(Element properties, String place) {
        for (Element change : properties.children()) {
            if (change.name().endsWith("PrChange") || change.is("cellMerge")) {
                content.omissions.add("change", "the layout of " + place + ", by " + Tags.name(Tags.read(change, "")));
            }
        }
    }

    private void paragraph(Element paragraph, BlockMarkers markers, JsonObject tags) {
        Element properties = paragraph.child("pPr");
        Element change = properties.child("pPrChange");
        Element old = change.child("pPr");
        Item oldItem = change.exists() ? numbering.next(old, style(old), false) : null;
        Style style = style(properties);
        Item item = numbering.next(properties, style, true);
        int start = text.length();
        content.add(Schema.MARKER, Block.PARAGRAPH);
        if (item != null && content.purpose == Purpose.IMPORT && !item.format().equals("bullet")) {
            labels.next(properties, style, expectedStartTags(paragraph, tags), !isListed(item, style));
            if (!Numbering.TYPES.containsKey(item.format()) && !item.format().matches("|none|decimal|decimalZero")) {
                content.omissions.add("numbering", Xml.printable(item.format()));
            }
        }
        if (item != null && content.purpose == Purpose.REVIEW && !isListed(item, style)) {
            content.unlisted.put(start, item);
        }
        int words = text.length();
        inline.paragraph(paragraph, style, tags);
        JsonObject mark = inline.tracked(properties.child("rPr").children(), JsonObject.EMPTY);
        boolean empty = text.length() == start + 1;
        JsonObject before = change.exists() ? marker(markers.copy(), old, oldItem, empty) : null;
        JsonObject marker = marker(markers, properties, item, empty);
        JsonObject own = Attributes.changed(tags, startTags(mark, words));
        if (before != null && Tags.insertion(own) == null) {
            marker = Tags.reformatted(before, marker, change);
        }
        text.setAttributes(start, Attributes.changed(marker, own));
        content.count(text.attributes(start));
        for (int label = start + 1; label < words; label++) {
            text.setAttributes(label, Attributes.changed(own, text.attributes(label)));
        }
        content.add("\n", Attributes.changed(tags, mark));
        text.setSource(start, paragraph.integer(BodyWriter.SOURCE, FlatText.NONE));
        text.setSource(text.length() - 1, paragraph.integer(BodyWriter.LAST_SOURCE, FlatText.NONE));
        reportChanges(properties.child("sectPr"), "a section");
    }

    /* A label precedes the words that decide about its start marker, so this looks ahead for untracked ones. */
    private JsonObject expectedStartTags(Element paragraph, JsonObject tags) {
        JsonObject outer = Attributes.changed(tags, carried);
        return paragraph.children().stream().anyMatch(child -> child.is("r") && child.child("t").exists()) ? outer
                : inline.tracked(paragraph.child("pPr").child("rPr").children(), outer);
    }

    private Style style(Element properties) {
        return content.styles.paragraph(properties.value("pStyle"));
    }

    private boolean isListed(Item item, Style style) {
        return style.role() != Role.HEADING && (item.simple() || content.purpose == Purpose.REVIEW);
    }

    private JsonObject marker(BlockMarkers markers, Element properties, @Nullable Item item, boolean empty) {
        Style style = style(properties);
        return markers.next(properties, style, content.usual(style),
                item != null && isListed(item, style) ? item : null, empty);
    }

    /*
     * A tracked paragraph mark splits or joins two paragraphs, so it stands for this end and the next start. If all words
     * of the paragraph are tracked with it, it stands for this start instead, and the next paragraph keeps its type.
     */
    private JsonObject startTags(JsonObject mark, int words) {
        JsonObject own = carried;
        carried = JsonObject.EMPTY;
        for (String key : Attributes.names(mark)) {
            JsonObject tag = Attributes.object(mark, key);
            String kind = key.equals(SuggestionKeys.INSERTION) ? key : SuggestionKeys.DELETION;
            boolean whole = Tags.first(own, kind) == null;
            boolean sameAuthor = words == text.length();
            for (int at = words; whole && at < text.length(); at = text.runEnd(at)) {
                JsonObject other = Tags.first(text.attributes(at), kind);
                whole = other != null;
                sameAuthor |= other != null && Tags.name(other).equals(Tags.name(tag));
            }
            if (whole && sameAuthor) {
                own = own.with(key, tag);
            } else {
                carried = carried.with(key, tag);
            }
        }
        return own;
    }

    private void table(Element element, List<JsonObject> outer, JsonObject tags) {
        TableGrid grid = new TableGrid(element, content.styles);
        reportChanges(element.child("tblPr"), "a table");
        forEach(element, "tr", row -> {
            reportChanges(row.child("trPr"), "a table");
            JsonObject rowTags = inline.tracked(row.child("trPr").children(), tags);
            forEach(row, "tc", cell -> {
                List<JsonObject> entries = grid.entries(cell);
                if (entries.isEmpty()) {
                    content.omissions.addUnlessBlank("hidden text", cell.words());
                    cell.visit(inline::range);
                } else {
                    cell(cell, Stream.concat(outer.stream(), entries.stream()).toList(), rowTags);
                }
            });
        });
    }

    private void cell(Element cell, List<JsonObject> path, JsonObject rowTags) {
        InputLimits.checkDepth(path.size());
        reportChanges(cell.child("tcPr"), "a table");
        JsonObject tags = inline.tracked(cell.child("tcPr").children(), rowTags);
        int start = text.length();
        blocks(cell.children(), path, tags);
        if (text.length() == start) {
            paragraph(Element.NONE, new BlockMarkers(path), tags);
        }
        // A cell that is not tracked itself keeps one paragraph, even if all of them are.
        for (String kind : List.of(SuggestionKeys.INSERTION, SuggestionKeys.DELETION)) {
            if (Tags.first(tags, kind) == null && IntStream.range(start, text.length())
                    .allMatch(at -> Tags.first(text.attributes(at), kind) != null)) {
                for (int at : new int[] {start, text.length() - 1}) {
                    text.setAttributes(at, Attributes.filter(text.attributes(at), key -> !key.startsWith(kind)));
                }
            }
        }
    }

    /* Rows and cells can be in content controls, and ranges can begin between them. */
    private void forEach(Element parent, String name, Consumer<Element> action) {
        for (Element child : parent.content()) {
            if (child.is(name)) {
                action.accept(child);
            } else {
                inline.range(child);
                content.omissions.addUnlessBlank("element", child.ownWords());
                forEach(child, name, action);
            }
        }
    }
}
