package dev.thalweg.richtext.word.internal.store;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.Clause;
import dev.thalweg.richtext.internal.ComputedLabels;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.richtext.word.internal.read.Entries;
import dev.thalweg.richtext.word.internal.read.FlatText;
import dev.thalweg.richtext.word.internal.read.ObjectReader;
import dev.thalweg.richtext.word.internal.store.StoredFiles.Entry;
import java.util.BitSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The untracked differences between a received file and the text that no suggestion has, such as empty paragraphs and
 * indentation. Without this record, a redline would take them for our edits. Positions are those of the file's text.
 */
public final class LayoutDifferences {
    private static final String MEMBER = "layout";

    /** The characters of the empty paragraphs and cells that only the file has. */
    public final BitSet extra = new BitSet();
    /** The number of empty paragraphs that only the text has: before the start of a paragraph, or after its end. */
    public final NavigableMap<Integer, Integer> missing = new TreeMap<>();
    /** The attributes in which the text differs. Null stands for one that it lacks. */
    public final NavigableMap<Integer, JsonObject> formats = new TreeMap<>();
    /** The references that still show the label which a redline has tracked for them. It follows their target. */
    public final BitSet renumbered = new BitSet();

    /** Returns the attributes by which a block without characters is not empty: its number or its picture. */
    public static JsonObject contentOf(JsonObject marker) {
        return Attributes.filter(marker, key -> key.equals(Clause.NUMBER) || key.equals(ObjectReader.SOURCE));
    }

    public static LayoutDifferences read(Entry entry, FlatText file) {
        LayoutDifferences layout = new LayoutDifferences();
        // Earlier releases took a paragraph with only a number or a picture for an empty one, and could exchange them.
        Ranges.read(entry, MEMBER, "extra", file,
                (at, values) -> layout.extra.set(at, !file.attributes(file.lineStart(at)).has(Clause.NUMBER)));
        Ranges.read(entry, MEMBER, "missing", file,
                (at, values) -> layout.missing.put(at, Attributes.integer(values, "count", 0)));
        Ranges.read(entry, MEMBER, "formats", file, layout.formats::put);
        layout.formats.values().removeIf(changes -> contentOf(changes).size() > 0
                || !Attributes.string(changes, Schema.BLOCK, "")
                        .matches("|paragraph|heading|codeBlock|horizontalRule"));
        Ranges.read(entry, MEMBER, "renumbered", file, (at, values) -> layout.renumbered.set(at));
        return layout;
    }

    /** Returns the members of an entry. They need those of {@link ChangeOwners#write} beside them. */
    public JsonObject write() {
        Ranges ofMissing = new Ranges();
        Ranges ofFormats = new Ranges();
        missing.forEach((at, count) -> ofMissing.add(at, JsonObject.of("count", JsonValue.of(count))));
        formats.forEach(ofFormats::add);
        return JsonObject.of(MEMBER,
                JsonObject.builder().put("extra", Ranges.of(extra)).put("renumbered", Ranges.of(renumbered))
                        .put("missing", ofMissing.toJson()).put("formats", ofFormats.toJson()).build());
    }

    /** Returns the text of the file without the differences. Its sources are positions in the file. */
    public FlatText removeFrom(FlatText file) {
        FlatText text = new FlatText();
        for (int at = 0; at < file.length(); at++) {
            if (file.startsBlock(at)) {
                addMissing(text, file, at);
            }
            if (!extra.get(at)) {
                JsonObject changes = formats.get(at);
                text.setSource(text.length(), at);
                text.add(file.substring(at, at + 1),
                        changes == null ? file.attributes(at) : Attributes.changed(file.attributes(at), changes));
            }
            if (file.charAt(at) == '\n') {
                addMissing(text, file, at);
            }
        }
        return text;
    }

    private void addMissing(FlatText text, FlatText file, int at) {
        for (int i = 0; i < missing.getOrDefault(at, 0); i++) {
            JsonObject neighbour = file.attributes(file.lineStart(at));
            List<JsonObject> path = Entries.of(neighbour);
            text.add(Schema.MARKER, Entries.with(
                    Attributes.changed(Block.PARAGRAPH, Attributes.filter(neighbour, ComputedLabels.NOTE_ID::equals)),
                    path.subList(0, Entries.cellDepth(path))));
            text.add("\n", JsonObject.EMPTY);
        }
    }
}
