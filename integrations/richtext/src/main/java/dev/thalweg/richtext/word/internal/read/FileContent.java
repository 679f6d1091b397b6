package dev.thalweg.richtext.word.internal.read;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.InputLimits;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.richtext.word.internal.ooxml.Element;
import dev.thalweg.richtext.word.internal.ooxml.Limit;
import dev.thalweg.richtext.word.internal.ooxml.Omissions;
import dev.thalweg.richtext.word.internal.ooxml.PackageReader;
import dev.thalweg.richtext.word.internal.ooxml.Picture;
import dev.thalweg.richtext.word.internal.ooxml.StyleSheet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** What has been read of a file. */
public final class FileContent {
    /** Why a file is read. */
    public enum Purpose {
        /** Formats of styles become marks, and labels such as 4.1 become text. */
        IMPORT,
        /** Styles and labels are left out, because they come from the template of an export. */
        REVIEW
    }

    /* About what an insertion needs in an operation besides its text and attributes. All must fit into one batch. */
    private static final int INSERTION_LENGTH = 60;

    public final PackageReader file;
    public final Purpose purpose;
    public final StyleSheet styles;
    /** The source of an image is the name of its part. See {@link Tags} for tracked changes. */
    public final FlatText text = new FlatText();
    public final Omissions omissions = new Omissions();
    /** The positions of comments, by their ids. */
    final Map<String, Integer> commentStarts = new HashMap<>();
    final Map<String, Integer> commentEnds = new HashMap<>();
    /** By the names of their parts. */
    public final Map<String, Picture.Fingerprint> pictures = new HashMap<>();
    /** The numbers of the paragraphs that are no list items, such as headings, by the positions of their starts. */
    public final SortedMap<Integer, Numbering.Item> unlisted = new TreeMap<>();
    /** The parts of the photos that the file shows without their Exif orientation. */
    public final Set<String> unturned = new HashSet<>();
    public final LostChanges lost = new LostChanges(omissions);
    public final Notes notes = new Notes();
    public final Places places = new Places();
    public final LiveContent live;
    private long storedLength;

    /** @param purpose chooses it by the styles of the file */
    FileContent(PackageReader file, Function<StyleSheet, Purpose> purpose) {
        this(file, purpose, false);
    }

    /** @param live whether numbers, references and notes are read as in docs/specifications/numbering.md */
    public FileContent(PackageReader file, Function<StyleSheet, Purpose> purpose, boolean live) {
        this.live = new LiveContent(text, live);
        this.file = file;
        Element definitions = file.related("styles");
        styles = new StyleSheet(definitions);
        this.purpose = purpose.apply(styles);
        lost.reportAll(definitions, "a style");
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
        places.add(text.length(), characters.length());
        text.add(characters, continues ? previous : attributes);
    }

    /** Returns that of the picture at a position. */
    public Picture.Fingerprint fingerprint(int at) {
        return Objects.requireNonNull(pictures.get(Attributes.string(text.attributes(at), ObjectReader.SOURCE, "")));
    }

    /** Takes back the end of the text. */
    void truncate(int length) {
        text.truncate(length);
        unlisted.tailMap(length).clear();
    }

    /** Counts attributes against the limit of the stored size. */
    void count(JsonObject attributes) {
        storedLength += attributes.toJson().length();
        Limit.STORED.check(storedLength);
    }
}
