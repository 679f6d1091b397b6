package dev.thalweg.richtext.word;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.internal.InputLimits;
import dev.thalweg.richtext.internal.Schema;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** What has been read of a file. */
final class FileContent {
    /** Why a file is read. */
    enum Purpose {
        /** Formats of styles become marks, and labels such as 4.1 become text. */
        IMPORT,
        /** Styles and labels are left out, because they come from the template of an export. */
        REVIEW
    }

    /* About what an insertion needs in an operation besides its text and attributes. All must fit into one batch. */
    private static final int INSERTION_LENGTH = 60;

    final PackageReader file;
    final Purpose purpose;
    final StyleSheet styles;
    /** The source of an image is the name of its part. See {@link Tags} for tracked changes. */
    final FlatText text = new FlatText();
    final Omissions omissions = new Omissions();
    /** The positions of comments, by their ids. */
    final Map<String, Integer> commentStarts = new HashMap<>();
    final Map<String, Integer> commentEnds = new HashMap<>();
    /** By the names of their parts. */
    final Map<String, Picture.Fingerprint> pictures = new HashMap<>();
    /** The numbers of the paragraphs that are no list items, such as headings, by the positions of their starts. */
    final SortedMap<Integer, Numbering.Item> unlisted = new TreeMap<>();
    private long storedLength;

    FileContent(PackageReader file, Purpose purpose) {
        this.file = file;
        this.purpose = purpose;
        styles = new StyleSheet(file.related("styles"));
    }

    /** Returns the style whose formats need no marks in a paragraph, because an editor has its own for that. */
    StyleSheet.Style usual(StyleSheet.Style style) {
        return purpose == Purpose.REVIEW || style.role() != StyleSheet.Role.NONE ? style : styles.paragraph("");
    }

    void add(String characters, JsonObject attributes) {
        InputLimits.STANDARD.checkLength((long) text.length() + characters.length());
        JsonObject previous = text.attributes(text.length() - 1);
        boolean continues = attributes.equals(previous) && !characters.equals(Schema.MARKER);
        storedLength += characters.length();
        if (!continues && !characters.isEmpty()) {
            storedLength += INSERTION_LENGTH;
            count(attributes);
        }
        text.add(characters, continues ? previous : attributes);
    }

    /** Counts attributes against the limit of the stored size. */
    void count(JsonObject attributes) {
        storedLength += attributes.toJson().length();
        Limit.STORED.check(storedLength);
    }
}
