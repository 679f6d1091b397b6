package dev.thalweg.richtext.word.internal.read;

import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Block;
import dev.thalweg.richtext.internal.Clause;
import dev.thalweg.richtext.internal.ComputedLabels;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.richtext.word.internal.ooxml.Element;
import dev.thalweg.richtext.word.internal.ooxml.Limit;
import dev.thalweg.richtext.word.internal.ooxml.Xml;
import dev.thalweg.richtext.word.internal.store.StoredFiles.Entry;
import dev.thalweg.text.internal.SuggestionKeys;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The clauses, references and notes of a file whose labels are computed. While it is read, they have the file's ids and
 * the names of its bookmarks. At the end, they get ids that depend only on the words.
 */
public final class LiveContent {
    private static final String CHANGED_NUMBER = SuggestionKeys.FORMAT + Clause.NUMBER;

    /** False if the file is read with labels as text. */
    public final boolean enabled;
    /** What the fields of references show, by their positions, and where that is a tracked update. */
    public final Map<Integer, String> shownLabels = new HashMap<>();
    public final BitSet updatedLabels = new BitSet();
    private final FlatText text;
    private final Map<String, Integer> bookmarkPositions = new LinkedHashMap<>();
    /* The properties of the sections, by the positions of their ends. */
    private final NavigableMap<Integer, Element> sections = new TreeMap<>();
    /* What the file calls the things that the text has ids for. */
    private final Map<List<String>, String> numIds = new HashMap<>();
    private final Map<String, String> bookmarks = new HashMap<>();
    private final Map<String, Integer> repetitions = new HashMap<>();
    /* Equal clauses share their memory. */
    private final Map<Clause, JsonValue> values = new HashMap<>();

    LiveContent(FlatText text, boolean enabled) {
        this.text = text;
        this.enabled = enabled;
    }

    /** Returns the {@code w:numId} that the instance of a clause has in this file, or null. */
    public @Nullable String numId(Clause clause) {
        return numIds.get(List.of(clause.list(), clause.instance()));
    }

    /** Returns the name of a bookmark at a clause or a note, or null. */
    public @Nullable String bookmark(String id) {
        return bookmarks.get(id);
    }

    /** Returns the id that a note has until the file is read. */
    static String provisionalId(boolean endnote, String id) {
        return (endnote ? "e" : "f") + Xml.printable(id);
    }

    void addBookmark(String name) {
        if (enabled) {
            bookmarkPositions.putIfAbsent(Xml.printable(name), text.length());
            Limit.BOOKMARKS.check(bookmarkPositions.size());
        }
    }

    /** Makes the blocks from a position on the body of a note. */
    void addNote(boolean endnote, String id, int from) {
        for (int at = from; enabled && at < text.length(); at = text.lineEnd(at) + 1) {
            text.setAttributes(at,
                    text.attributes(at).with(ComputedLabels.NOTE_ID, JsonValue.of(provisionalId(endnote, id))));
        }
    }

    /** Returns the attribute for a clause. */
    JsonValue value(Clause clause) {
        return values.computeIfAbsent(clause, Clause::toJson);
    }

    /** Ends a section at the end of the text, if its properties exist. */
    void endSection(Element properties) {
        if (enabled && properties.exists()) {
            sections.putIfAbsent(text.length(),
                    new Element("", List.of(), List.of(properties.child("footnotePr"), properties.child("endnotePr")),
                            ""));
        }
    }

    /** Keeps new references from using the bookmark of a clause that is struck. */
    public void forgetBookmark(String id) {
        bookmarks.remove(id);
    }

    /** Completes the text after all of it has been read. */
    void finish(Element settings) {
        List<Integer> markers = text.markers();
        NavigableMap<Integer, String> blocks = identifyClauses(markers);
        NavigableMap<Integer, String> notes = identifyNotes(markers);
        formatNotes(notes, settings);
        Map<String, String> blockTargets = new HashMap<>();
        Map<String, String> noteTargets = new HashMap<>();
        bookmarkPositions.forEach((name, at) -> {
            Map.Entry<Integer, String> note = notes.ceilingEntry(at);
            target(name, blocks.floorEntry(at), true, blockTargets);
            if (note != null && Objects.equals(blocks.floorKey(note.getKey()), blocks.floorKey(at))) {
                target(name, note, note.getKey().equals(at) && name.startsWith("_Ref"), noteTargets);
            }
        });
        for (int at : markers) {
            JsonObject embed = text.attributes(at);
            if (isEmbed(embed, ComputedLabels.REFERENCE)) {
                shownLabels.put(at, Attributes.string(embed, ComputedLabels.LABEL, ""));
                updatedLabels.set(at, embed.has(ReferenceField.UPDATED));
                embed = Attributes.without(embed, ReferenceField.UPDATED);
                String id = ("note".equals(Attributes.string(embed, "$.form")) ? noteTargets : blockTargets)
                        .get(Attributes.string(embed, ComputedLabels.TARGET, "").toLowerCase(Locale.ROOT));
                text.setAttributes(at, id == null ? Attributes.without(embed, ComputedLabels.TARGET)
                        : Attributes.without(embed, ComputedLabels.LABEL).with(ComputedLabels.TARGET,
                                JsonValue.of(id)));
            }
        }
    }

    /** @param encloses false if the bookmark may end before the place, so that no new reference should use it */
    private void target(String name, Map.@Nullable Entry<Integer, String> place, boolean encloses,
            Map<String, String> targets) {
        if (place != null && !place.getValue().isEmpty()) {
            targets.putIfAbsent(name.toLowerCase(Locale.ROOT), place.getValue());
            // Word moves "_GoBack" and makes the bookmarks of a table of contents anew.
            if (encloses && !name.equals("_GoBack") && !name.startsWith("_Toc")) {
                bookmarks.merge(place.getValue(), name, (old, added) -> old.startsWith("_Ref") ? old : added);
            }
        }
    }

    public static boolean isEmbed(JsonObject attributes, String type) {
        return type.equals(Attributes.string(attributes, Schema.EMBED));
    }

    /* Returns the ids of the blocks by their starts, with the empty string for those that are no clauses. */
    private NavigableMap<Integer, String> identifyClauses(List<Integer> markers) {
        Map<String, Integer> deepest = new HashMap<>();
        markers.forEach(at -> clauses(text.attributes(at)).stream().filter(LiveContent::hasLabel)
                .forEach(clause -> deepest.merge(clause.list(), clause.level(), Math::max)));
        NavigableMap<Integer, String> blocks = new TreeMap<>();
        Map<String, String> lists = new HashMap<>();
        Map<String, String> instances = new HashMap<>();
        for (int at : markers) {
            if (!text.startsBlock(at)) {
                continue;
            }
            // A paragraph without a label matters only to the counters of its level and deeper ones.
            JsonObject marker = rewrite(text.attributes(at),
                    clause -> deepest.getOrDefault(clause.list(), -1) < clause.level() ? null : clause);
            String id = clauses(marker).isEmpty() ? "" : newId(text.words(at, text.lineEnd(at)));
            blocks.put(at, id);
            marker = rewrite(marker, clause -> {
                String instance = instances.computeIfAbsent(clause.instance(),
                        absent -> lists.containsKey(clause.list()) ? newId("instance " + id) : "");
                String list = lists.computeIfAbsent(clause.list(), absent -> newId("list " + id));
                numIds.put(List.of(list, instance), clause.instance());
                return new Clause(list, instance, clause.level(), clause.formats(), clause.hidden());
            });
            text.setAttributes(at, id.isEmpty() ? marker : marker.with(Clause.ID, JsonValue.of(id)));
        }
        return blocks;
    }

    public static boolean hasLabel(Clause clause) {
        return !clause.format().isBullet() && !clause.format().text().isBlank();
    }

    /* Returns the ids of the notes by the positions of their embeds. */
    private NavigableMap<Integer, String> identifyNotes(List<Integer> markers) {
        Map<String, String> words = new HashMap<>();
        for (int at : markers) {
            String note = Attributes.string(text.attributes(at), ComputedLabels.NOTE_ID);
            if (note != null) {
                words.computeIfAbsent(note, absent -> text.words(at, text.lineEnd(at)));
            }
        }
        NavigableMap<Integer, String> notes = new TreeMap<>();
        Map<String, String> ids = new HashMap<>();
        for (int at : markers) {
            JsonObject marker = text.attributes(at);
            String key = isEmbed(marker, ComputedLabels.NOTE) ? ComputedLabels.ID : ComputedLabels.NOTE_ID;
            String read = Attributes.string(marker, key);
            if (read != null) {
                String id = ids.computeIfAbsent(read, absent -> newId("note " + words.get(read)));
                text.setAttributes(at, marker.with(key, JsonValue.of(id)));
                if (key.equals(ComputedLabels.ID)) {
                    notes.put(at, id);
                }
            }
        }
        return notes;
    }

    private void formatNotes(NavigableMap<Integer, String> notes, Element settings) {
        Map<String, Integer> lastSections = new HashMap<>();
        for (int at : notes.keySet()) {
            JsonObject embed = text.attributes(at);
            if (embed.has("$.custom")) {
                continue;
            }
            boolean endnote = ComputedLabels.isEndnote(embed);
            String kind = endnote ? "endnotePr" : "footnotePr";
            int end = Objects.requireNonNullElse(sections.higherKey(at), text.length());
            Element own = sections.getOrDefault(end, Element.NONE).child(kind);
            String style = Xml.printable(own.child("numFmt").or(settings.child(kind).child("numFmt")).get("val"));
            if (!style.isEmpty() && !style.equals(endnote ? "lowerRoman" : "decimal")) {
                embed = embed.with("$.style", JsonValue.of(style));
            }
            int start = own.value("numStart", settings.child(kind).value("numStart", 1));
            Integer last = lastSections.put(kind, end);
            if (last == null ? start != 1 : last != end && own.value("numRestart").equals("eachSect")) {
                embed = embed.with("$.start", JsonValue.of(Math.clamp(start, 0, Clause.MAX_START)));
            }
            text.setAttributes(at, embed);
        }
    }

    /* An id from the position would also name a clause of any other text, to which a reference could be copied. */
    private String newId(String words) {
        String hash = hash(words);
        int count = repetitions.merge(hash, 1, Integer::sum);
        return count == 1 ? hash : hash(hash + count);
    }

    public static String hash(String words) {
        return Long.toString(UUID.nameUUIDFromBytes(words.getBytes(StandardCharsets.UTF_8))
                .getLeastSignificantBits() & ((1L << 51) - 1), 36);
    }

    /** Returns the clause of a start marker, and the one that it was before a tracked change. */
    public static List<Clause> clauses(JsonObject marker) {
        List<Clause> clauses = new ArrayList<>();
        for (JsonObject version : marker.has(CHANGED_NUMBER) ? List.of(marker, SuggestionKeys.baseAttributes(marker))
                : List.of(marker)) {
            Clause clause = Clause.of(version);
            if (clause != null) {
                clauses.add(clause);
            }
        }
        return clauses;
    }

    /** Replaces or removes the clause of a start marker, also in a tracked change. */
    public JsonObject rewrite(JsonObject marker, Function<Clause, @Nullable Clause> change) {
        UnaryOperator<JsonValue> changed = old -> {
            Clause clause = Clause.of(Block.PARAGRAPH.with(Clause.NUMBER, old));
            clause = clause == null ? null : change.apply(clause);
            return clause == null ? JsonNull.NULL : value(clause);
        };
        JsonValue after = changed.apply(Attributes.object(marker, Clause.NUMBER));
        JsonObject changes = JsonObject.of(Clause.NUMBER, after);
        if (marker.get(CHANGED_NUMBER) instanceof JsonObject tag) {
            JsonValue before = changed.apply(SuggestionKeys.before(tag));
            changes = changes.with(CHANGED_NUMBER,
                    before.equals(after) ? JsonNull.NULL : tag.with("before", before).with("after", after));
        }
        return Attributes.changed(marker, changes);
    }

    /** Lets a clause or a note be found under another id. */
    public void rename(Map<String, String> ids) {
        Map<String, String> old = new HashMap<>(bookmarks);
        bookmarks.clear();
        old.forEach((id, name) -> bookmarks.put(ids.getOrDefault(id, id), name));
    }

    /** Lets instances be found under the ids of other ones, given for the first clause that has each. */
    public void renameInstances(Map<Clause, Clause> earlier) {
        Map<List<String>, String> renamed = new HashMap<>();
        earlier.forEach((now, before) -> renamed.putIfAbsent(List.of(now.list(), now.instance()),
                Objects.requireNonNull(numId(before))));
        numIds.clear();
        numIds.putAll(renamed);
    }
}
