package dev.thalweg.richtext.word.internal.write;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.Clause;
import dev.thalweg.richtext.internal.ComputedLabels;
import dev.thalweg.richtext.internal.Run;
import dev.thalweg.richtext.word.internal.ooxml.PackageWriter;
import dev.thalweg.richtext.word.internal.ooxml.Xml;
import dev.thalweg.richtext.word.internal.read.FlatText;
import dev.thalweg.richtext.word.internal.read.LiveContent;
import dev.thalweg.richtext.word.internal.read.ReferenceField;
import dev.thalweg.richtext.word.internal.read.Tags;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/** Writes the references of an export as fields with bookmarks, and its notes as footnotes and endnotes. */
/*
 * In our text, a reference is an embed with the id of a clause or a note. In Word, it is a field with the name of a
 * bookmark, and the bookmark encloses the target. A reference can stand behind its target, so `prepare` reads all
 * blocks before the first is written. It names the bookmarks, numbers the notes, and chooses one place for each id that
 * occurs several times. The embeds and their attributes are in docs/specifications/numbering.md.
 *
 * The invariant is that each bookmark is written at most once, and a field only if the text has its target. For any
 * other reference, `instruction` returns null, and the caller writes the label as ordinary words.
 *
 * Ada refers to the clause with the id "rent". Behind that, Bob adds the footnote "n8", and later repeats its embed:
 *
 *     the clause        its content, inside the bookmark _Ref900000000
 *     Ada's reference   a field with the instruction REF _Ref900000000 \w \h
 *     the first embed   <w:footnoteReference w:id="1"/>, inside the bookmark _Ref900000001
 *     the second embed  a field with the instruction NOTEREF _Ref900000001 \h
 *
 * The blocks of the note are collected in its `body`, and `write` puts them into footnotes.xml.
 */
final class ReferenceWriter {
    private static final int FIRST_BOOKMARK = 900_000_000;

    /** @param at the position of its first embed */
    private record Note(int number, int at, JsonObject embed, StringBuilder body) {
        String kind() {
            return ComputedLabels.isEndnote(embed) ? "endnote" : "footnote";
        }
    }

    private final FlatText text;
    private final IntSupplier annotations;
    /* The notes by their ids, in the order of their numbers. */
    private final Map<String, Note> notes = new LinkedHashMap<>();
    /* The names of the bookmarks, by the ids of the clauses and notes that something refers to. */
    private final Map<String, String> bookmarks = new HashMap<>();
    /*
     * The positions of the clauses by their ids. Of several clauses with one id, the first that is not struck counts.
     */
    private final Map<String, Integer> targets = new HashMap<>();
    /* The ids of the notes whose first paragraph has been written. Only that one begins with the note's number. */
    private final Set<String> labelled = new HashSet<>();

    /** @param annotations returns the ids of bookmarks */
    ReferenceWriter(FlatText text, IntSupplier annotations) {
        this.text = text;
        this.annotations = annotations;
    }

    /** Finds the notes and the targets of references, before any block is written. */
    void prepare(List<Block> blocks) {
        for (Block block : blocks) {
            String id = Attributes.string(block.marker, Clause.ID);
            if (id != null && Clause.of(block.marker) != null) {
                targets.merge(id, block.markerAt, (first, next) -> isStruck(first) ? next : first);
            }
            block.runs.stream().filter(block::shows).forEach(run -> collect(run, block.isInNote()));
        }
    }

    private boolean isStruck(int at) {
        return Tags.deletion(text.attributes(at)) != null;
    }

    private void collect(Run run, boolean inNote) {
        String id = Attributes.string(run.attributes(),
                run.embed().equals(ComputedLabels.NOTE) ? ComputedLabels.ID : ComputedLabels.TARGET);
        if (id == null || !ComputedLabels.isLabelled(run.embed())) {
            return;
        }
        Note first = notes.get(id);
        if (run.embed().equals(ComputedLabels.REFERENCE) || first != null) {
            bookmarks.computeIfAbsent(id, absent -> "_Ref" + (FIRST_BOOKMARK + bookmarks.size()));
        }
        // Word has no notes in notes.
        if (run.embed().equals(ComputedLabels.NOTE) && !inNote && (first == null || isStruck(first.at))) {
            notes.put(id, new Note(first == null ? notes.size() + 1 : first.number, run.at(), run.attributes(),
                    new StringBuilder()));
        }
    }

    /** Returns the content of a paragraph with its bookmark, or with the number of the note that it begins. */
    String paragraph(Block block, String content) {
        String id = Attributes.string(block.marker, Clause.ID, "");
        Note note = notes.get(ComputedLabels.noteOf(block.marker));
        boolean first = note != null && labelled.add(Attributes.string(block.marker, ComputedLabels.NOTE_ID, ""));
        boolean spaced = !block.runs.isEmpty() && Block.isSpace(block.runs.getFirst().text().charAt(0));
        String label = note == null || !first || note.embed.has("$.custom") ? ""
                : Xml.element("w:r", Xml.element("w:rPr", Xml.property("w:vertAlign", "superscript"))
                        + Xml.empty("w:" + note.kind() + "Ref"))
                        + (spaced ? "" : Xml.element("w:r", Xml.text("w:t", " ")));
        return label + (Objects.equals(targets.get(id), block.markerAt) ? marked(id, content) : content);
    }

    /** Returns some content inside the bookmark of a clause or a note, if anything refers to that. */
    String marked(String id, String content) {
        String name = bookmarks.get(id);
        if (name == null) {
            return content;
        }
        int number = annotations.getAsInt();
        return Xml.empty("w:bookmarkStart", "w:id", number, "w:name", name) + content
                + Xml.empty("w:bookmarkEnd", "w:id", number);
    }

    /** Returns the content of the run for the first embed of a note, and null for other embeds. */
    @Nullable
    String note(int at) {
        Note note = notes.get(Attributes.string(text.attributes(at), ComputedLabels.ID));
        if (note == null || note.at != at) {
            return null;
        }
        String element = "w:" + note.kind() + "Reference";
        return note.embed.has("$.custom") ? Xml.empty(element, "w:customMarkFollows", 1, "w:id", note.number)
                : Xml.empty(element, "w:id", note.number);
    }

    /** Returns the instruction of the field for a reference or a further embed of a note, or null without a target. */
    @Nullable
    String instruction(JsonObject embed) {
        boolean repeats = LiveContent.isEmbed(embed, ComputedLabels.NOTE);
        String id = Attributes.string(embed, repeats ? ComputedLabels.ID : ComputedLabels.TARGET);
        String bookmark = bookmarks.get(id);
        boolean toNote = repeats || "note".equals(Attributes.string(embed, "$.form"));
        return bookmark == null || !(toNote ? notes : targets).containsKey(id) ? null
                : ReferenceField.instruction(toNote ? "note" : Attributes.string(embed, "$.form", "full"),
                        Attributes.TRUE.equals(embed.get("$.numeric")), bookmark);
    }

    /** Returns where the blocks of a note are written, or null if the file lacks the note. */
    @Nullable
    StringBuilder body(String id) {
        Note note = notes.get(id);
        return note == null ? null : note.body;
    }

    /** Returns the id that the style of a note's paragraphs has in styles.xml, or the empty string outside of notes. */
    String style(Block block) {
        Note note = notes.get(ComputedLabels.noteOf(block.marker));
        return note == null ? "" : ComputedLabels.isEndnote(note.embed) ? "EndnoteText" : "FootnoteText";
    }

    /** Returns the properties of notes for the section, or with the separators for the settings. */
    String properties(boolean separators) {
        StringBuilder xml = new StringBuilder();
        for (String kind : List.of("footnote", "endnote")) {
            ofKind(kind).stream().min((one, other) -> Boolean.compare(one.embed.has("$.custom"),
                    other.embed.has("$.custom"))).ifPresent(first -> xml.append(
                            Xml.element("w:" + kind + "Pr",
                                    format(first) + (!separators ? ""
                                            : Xml.empty("w:" + kind, "w:id", -1)
                                                    + Xml.empty("w:" + kind, "w:id", 0)))));
        }
        return xml.toString();
    }

    private static String format(Note first) {
        String style = Attributes.string(first.embed, "$.style",
                ComputedLabels.isEndnote(first.embed) ? "lowerRoman" : "decimal");
        return Xml.property("w:numFmt", ClauseLists.style(style))
                + Xml.property("w:numStart", Math.clamp(Attributes.integer(first.embed, "$.start", 1), 0, 32_767));
    }

    private List<Note> ofKind(String kind) {
        return notes.values().stream().filter(note -> note.kind().equals(kind)).toList();
    }

    void write(PackageWriter out) {
        for (String kind : List.of("footnote", "endnote")) {
            List<String> xml = new ArrayList<>();
            ofKind(kind).forEach(note -> xml
                    .add(Xml.element("w:" + kind, note.body.isEmpty() ? "<w:p/>" : note.body, "w:id", note.number)));
            if (!xml.isEmpty()) {
                String content = separator(kind, "separator", -1) + separator(kind, "continuationSeparator", 0)
                        + String.join("", xml);
                out.addRelated(kind + "s", Xml.root("w:" + kind + "s", content));
                out.shareRelationships("word/" + kind + "s.xml", content);
            }
        }
    }

    private static String separator(String kind, String type, int id) {
        return Xml.element("w:" + kind, "<w:p><w:r><w:" + type + "/></w:r></w:p>", "w:type", type, "w:id", id);
    }
}
