package dev.thalweg.richtext.word.internal.read;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.Clause;
import dev.thalweg.richtext.internal.InputLimits;
import dev.thalweg.richtext.internal.NumberStyles;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.richtext.word.internal.ooxml.Colors;
import dev.thalweg.richtext.word.internal.ooxml.Element;
import dev.thalweg.richtext.word.internal.ooxml.PackageReader;
import dev.thalweg.richtext.word.internal.ooxml.StyleSheet.Role;
import dev.thalweg.richtext.word.internal.ooxml.StyleSheet.Style;
import dev.thalweg.richtext.word.internal.read.FileContent.Purpose;
import dev.thalweg.richtext.word.internal.read.Labels.Format;
import dev.thalweg.richtext.word.internal.read.Labels.Listed;
import dev.thalweg.richtext.word.internal.read.Labels.Numbers;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the paragraphs, tables and notes of a file into the stored form of rich text. */
public final class BodyReader {
    /** Attributes of paragraphs and runs that are read back: the positions of their first and last character. */
    public static final String SOURCE = "thalwegFirst";
    public static final String LAST_SOURCE = "thalwegLast";

    private final FileContent content;
    private final FlatText text;
    private final Labels labels;
    private final InlineReader inline;
    /* The tags of the last paragraph mark that also belong to the next start marker. */
    private JsonObject carried = JsonObject.EMPTY;
    /* The start of the last paragraph if its mark is hidden, so that the next one continues its line. */
    private int runIn = FlatText.NONE;
    /* The colour of the table or cell around the paragraphs, or the empty string. */
    private String fill = "";

    private BodyReader(FileContent content) {
        this.content = content;
        text = content.text;
        labels = new Labels(content);
        inline = new InlineReader(content);
    }

    public static FileContent read(FileContent content) {
        PackageReader file = content.file;
        BodyReader reader = new BodyReader(content);
        BlockMarkers markers = new BlockMarkers(List.of());
        file.readBody(block -> reader.block(block, markers, JsonObject.EMPTY));
        reader.notes("footnote");
        reader.notes("endnote");
        reader.inline.enter(file.main, null);
        if (content.live.enabled) {
            content.live.finish(file.related("settings"));
        }
        for (PackageReader.Relationship part : file.relationships(file.main).values()) {
            if (!part.external() && (part.kind().equals("header") || part.kind().equals("footer"))) {
                Element root = file.read(part.target());
                content.omissions.addUnlessBlank(part.kind(), Fields.withoutPageNumbers(root));
                content.lost.reportAll(root, "a " + part.kind());
            }
        }
        return content;
    }

    private void notes(String kind) {
        String part = content.file.find(content.file.main, kind + "s");
        Map<String, Element> notes = new LinkedHashMap<>();
        content.file.read(part).children().forEach(note -> notes.put(note.get("id"), note));
        for (InlineReader.NoteReference reference : inline.references(kind)) {
            Element note = notes.remove(reference.id());
            if (note != null) {
                if (!content.live.enabled) {
                    content.omissions.add("footnote", reference.label());
                }
                inline.enter(part, reference);
                int start = text.length();
                blocks(note.children(), List.of(), reference.tags());
                content.notes.addContent(reference.note(), start, text.length());
                content.live.addNote(kind.equals("endnote"), reference.id(), start);
            }
        }
        notes.values().forEach(note -> content.omissions.addUnlessBlank("footnote", note.words()));
    }

    private void blocks(List<Element> blocks, List<JsonObject> path, JsonObject tags) {
        BlockMarkers markers = new BlockMarkers(path);
        endParagraphs();
        blocks.forEach(block -> block(block, markers, tags));
        endParagraphs();
    }

    private void endParagraphs() {
        carried = JsonObject.EMPTY;
        runIn = FlatText.NONE;
    }

    private void block(Element element, BlockMarkers markers, JsonObject tags) {
        switch (element.name()) {
            case "p" -> {
                paragraph(element, markers, tags);
                content.live.endSection(element.child("pPr").child("sectPr"));
            }
            case "r" -> paragraph(new Element("p", List.of(), List.of(element), ""), markers, tags);
            case "tbl" -> {
                markers.endLists();
                table(element, markers.outer, tags);
            }
            case "sectPr" -> {
                content.lost.reportLayout(element, "a section");
                content.live.endSection(element);
            }
            case "altChunk", "oMath", "oMathPara" -> inline.omit(element, tags);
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

    private void paragraph(Element paragraph, BlockMarkers markers, JsonObject tags) {
        Element properties = paragraph.child("pPr");
        Element change = properties.child("pPrChange");
        Format format = format(paragraph, properties);
        Format old = change.exists() ? format(paragraph, change.child("pPr")) : format;
        JsonObject expected = expectedStartTags(paragraph, tags);
        if (continuesLine(format, expected)) {
            continueLine(paragraph, format.style(), tags);
            return;
        }
        int start = text.length();
        content.places.reading = paragraph;
        content.add(Schema.MARKER, Block.PARAGRAPH);
        // Word processors neither show nor count the number of a paragraph that only ends a section.
        boolean counts = !properties.child("sectPr").exists() || paragraph.first("r").exists();
        Clause clause = counts ? labels.clause(format) : null;
        Numbers numbers = !counts ? Numbers.NONE
                : labels.next(old, format, change.exists() ? Tags.read(change, "") : null, expected);
        int words = text.length();
        JsonObject mark = readContent(paragraph, format.style(), tags);
        boolean hidden = paragraph.exists() && hasHiddenMark(properties, format.style());
        if (hidden && text.length() == words && carried.size() == 0) {
            // Word adds such paragraphs to advance the numbers of a list.
            if (clause == null || !LiveContent.hasLabel(clause)) {
                content.lost.report(mark, "a hidden paragraph");
                content.truncate(start);
                return;
            }
            clause = clause.at(clause.level(), true);
            hidden = false;
        }
        boolean empty = text.length() == start + 1;
        JsonObject before = !change.exists() ? null
                : numbered(marker(markers.copy(), old, numbers.before(), empty), old,
                        counts ? labels.clause(old) : null);
        JsonObject marker = numbered(marker(markers, format, numbers.after(), empty), format, clause);
        JsonObject own = Attributes.changed(tags, startTags(mark, words));
        own = Attributes.changed(own, Attributes.filter(numbers.tags(), own::has));
        JsonObject cause = markers.cause();
        if (before != null && Tags.insertion(own) == null) {
            content.lost.reportParagraph(properties, !before.equals(marker), text, words);
            marker = Tags.reformatted(before, marker, Tags.read(change,
                    SuggestionKeys.id(Attributes.object(numbers.tags(), SuggestionKeys.FORMAT))));
        } else if (cause != null) {
            marker = Tags.reformatted(markers.declined(marker), marker, cause);
        }
        text.setAttributes(start, Attributes.changed(marker, own));
        content.count(text.attributes(start));
        JsonObject ofLabel = Attributes.changed(font(words), own);
        for (int label = start + 1; label < words; label++) {
            text.setAttributes(label, Attributes.changed(ofLabel, text.attributes(label)));
        }
        content.places.reading = paragraph;
        content.add("\n", Attributes.changed(tags, mark));
        text.setSource(start, paragraph.integer(SOURCE, FlatText.NONE));
        text.setSource(text.length() - 1, paragraph.integer(LAST_SOURCE, FlatText.NONE));
        runIn = hidden ? start : FlatText.NONE;
    }

    /* Returns the mark for the font and the size of a character, which the label before it shares. */
    private JsonObject font(int at) {
        JsonObject font = Attributes.filter(Attributes.object(text.attributes(at), "textStyle"),
                name -> name.startsWith("font"));
        return font.size() == 0 ? JsonObject.EMPTY : JsonObject.of("textStyle", font);
    }

    /* Returns the tags of the paragraph mark. */
    private JsonObject readContent(Element paragraph, Style style, JsonObject tags) {
        Element properties = paragraph.child("pPr");
        int start = text.length();
        inline.paragraph(paragraph, style, Colors.fill(properties, Colors.fill(style.paragraph(), fill)), tags);
        JsonObject mark = inline.tracked(properties.child("rPr").children(), JsonObject.EMPTY);
        content.lost.reportMark(paragraph, mark, text, start);
        return mark;
    }

    private static boolean hasHiddenMark(Element properties, Style style) {
        Element mark = properties.child("rPr");
        return mark.child("specVanish").isOn() || mark.child("vanish").or(style.run().child("vanish")).isOn();
    }

    /* The parts stay apart if the second has a number, or a decision could remove only one of them. */
    private boolean continuesLine(Format format, JsonObject expected) {
        JsonObject first = text.attributes(runIn);
        return runIn != FlatText.NONE && carried.size() == 0 && !labels.isNumbered(format.properties(), format.style())
                && (Tags.insertion(first) == null) == (Tags.insertion(expected) == null)
                && (Tags.deletion(first) == null) == (Tags.deletion(expected) == null);
    }

    private void continueLine(Element paragraph, Style style, JsonObject tags) {
        Element properties = paragraph.child("pPr");
        content.truncate(text.length() - 1);
        JsonObject mark = readContent(paragraph, style, tags);
        content.lost.reportParagraph(properties, false, text, runIn);
        content.places.reading = paragraph;
        content.add("\n", Attributes.changed(tags, mark));
        carried = Tags.insertsOrDeletes(text.attributes(runIn)) ? JsonObject.EMPTY : mark;
        runIn = hasHiddenMark(properties, style) ? runIn : FlatText.NONE;
    }

    /* A label precedes the words that decide about its start marker, so this looks ahead for untracked ones. */
    private JsonObject expectedStartTags(Element paragraph, JsonObject tags) {
        JsonObject outer = Attributes.changed(tags, carried);
        return paragraph.children().stream().anyMatch(child -> child.is("r") && child.child("t").exists()) ? outer
                : inline.tracked(paragraph.child("pPr").child("rPr").children(), outer);
    }

    private Format format(Element paragraph, Element properties) {
        Style style = content.styles.paragraph(properties.value("pStyle"));
        boolean clause = style.role() == Role.HEADING && (hasHiddenMark(paragraph.child("pPr"), style)
                || (content.purpose == Purpose.IMPORT
                        && !Headlines.isHeadline(paragraph, style, labels.isNumbered(properties, style),
                                content.styles)));
        // Only paragraphs and headings can have numbers.
        if (style.role() == Role.CODE || style.role() == Role.RULE) {
            Clause own = labels.clause(new Format(properties, style));
            clause = own != null && LiveContent.hasLabel(own);
        }
        return new Format(properties, clause ? style.asBodyText() : style);
    }

    private JsonObject marker(BlockMarkers markers, Format format, @Nullable Listed item, boolean empty) {
        return markers.next(format.properties(), format.style(), content.usual(format.style()), item, empty);
    }

    /* The format of its level indents a clause, so that it moves when its level changes. */
    private JsonObject numbered(JsonObject marker, Format format, @Nullable Clause clause) {
        if (clause == null || !Clause.TYPES.contains(Attributes.string(marker, Schema.BLOCK, ""))) {
            return marker;
        } else if (!LiveContent.hasLabel(clause)) {
            return marker.with(Clause.NUMBER, content.live.value(clause));
        }
        if (!NumberStyles.KNOWN.contains(clause.format().style())) {
            content.omissions.add("numbering", clause.format().style());
        }
        int indent = content.purpose == Purpose.IMPORT ? 0
                : Numbering.labelIndent(format.properties().child("ind")) - clause.format().indent();
        return (indent > 0 ? marker.with("$.indent", JsonValue.of(indent)) : Attributes.without(marker, "$.indent"))
                .with(Clause.NUMBER, content.live.value(clause));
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
        content.lost.reportLayout(element.child("tblPr"), "a table");
        String outerFill = fill;
        String tableFill = Colors.fill(element.child("tblPr"), outerFill);
        forEach(element, "tr", row -> {
            content.lost.reportLayout(row.child("trPr"), "a table");
            content.lost.reportLayout(row.child("tblPrEx"), "a table");
            JsonObject rowTags = inline.tracked(row.child("trPr").children(), tags);
            forEach(row, "tc", cell -> {
                List<JsonObject> entries = grid.entries(cell);
                if (entries.isEmpty()) {
                    content.omissions.addUnlessBlank("hidden text", cell.words());
                    cell.visit(inline::range);
                } else {
                    fill = Colors.fill(cell.child("tcPr"), tableFill);
                    cell(cell, Stream.concat(outer.stream(), entries.stream()).toList(), rowTags);
                }
            });
        });
        fill = outerFill;
    }

    private void cell(Element cell, List<JsonObject> path, JsonObject rowTags) {
        InputLimits.checkDepth(path.size());
        content.lost.reportLayout(cell.child("tcPr"), "a table");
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
