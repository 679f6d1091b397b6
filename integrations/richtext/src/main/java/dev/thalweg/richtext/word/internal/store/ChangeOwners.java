package dev.thalweg.richtext.word.internal.store;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.richtext.word.internal.read.ChangeKind;
import dev.thalweg.richtext.word.internal.read.FileContent;
import dev.thalweg.richtext.word.internal.read.FlatText;
import dev.thalweg.richtext.word.internal.read.Owner;
import dev.thalweg.richtext.word.internal.read.Tags;
import dev.thalweg.richtext.word.internal.store.StoredFiles.Entry;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Stores the {@link Owner} and the suggestion of each tracked change in the entry of its file. */
public final class ChangeOwners {
    /** The member with the id of the suggestion that a change of a redline stands for. */
    public static final String SUGGESTION = "suggestion";
    private static final String MEMBER = "changes";

    private ChangeOwners() {}

    /**
     * Returns the members of an entry for a text whose tags are marked with their owners.
     *
     * @param suggestions returns the id for the change of a character, or null
     */
    public static JsonObject write(FlatText text, BiFunction<Integer, ChangeKind, @Nullable String> suggestions) {
        Map<ChangeKind, Ranges> all = new TreeMap<>();
        ChangeKind.visit(text, (at, kind, tag) -> all.computeIfAbsent(kind, key -> new Ranges()).add(at,
                JsonObject.builder().put("owner", Owner.of(tag).label())
                        .putIfPresent(SUGGESTION, suggestions.apply(at, kind)).build()));
        JsonObject.Builder changes = JsonObject.builder();
        all.forEach((kind, ranges) -> changes.put(name(kind), ranges.toJson()));
        return JsonObject.builder().put(Ranges.CHARACTERS, Ranges.hashOf(text)).put(MEMBER, changes.build()).build();
    }

    private static String name(ChangeKind kind) {
        return kind.name().toLowerCase(Locale.ROOT);
    }

    /**
     * Marks the tags in the text of a stored file with their owners.
     *
     * @param ourNames those in which we write changes. One that arrives in such a name is never theirs
     */
    public static void read(Entry entry, Set<String> ourNames, FileContent file) {
        FlatText text = file.text;
        if (entry.values().has(MEMBER)) {
            for (ChangeKind kind : ChangeKind.values()) {
                Ranges.read(entry, MEMBER, name(kind), text,
                        (at, values) -> kind.update(text, at, Owner.of(values)::mark));
            }
        } else {
            readNames(entry, file);
        }
        ChangeKind.visit(text, (at, kind, tag) -> {
            if (Owner.of(tag) == Owner.THEIRS
                    && (ourNames.contains(Tags.name(tag)) || ourNames.contains(Tags.signature(tag)))
                    && (!entry.values().has(MEMBER) || Tags.time(tag) != 0)) {
                kind.update(text, at, Owner.UNKNOWN::mark);
            }
        });
        if (!entry.values().has(MEMBER)) {
            findDisputed(text);
        }
    }

    /** Returns the ids of the suggestions that strike the words of a sent file, by their positions. */
    public static Map<Integer, String> deletions(Entry entry, FlatText text) {
        Map<Integer, String> ids = new HashMap<>();
        Ranges.read(entry, MEMBER, name(ChangeKind.DELETION), text, (at, values) -> {
            if (values.get(SUGGESTION) instanceof JsonString id) {
                ids.put(at, id.value());
            }
        });
        return ids;
    }

    /**
     * Returns the positions in a marked text whose insertion, or else deletion, we may accept: the changes of the other
     * side, our deletions before words of ours that they have struck for a counter-offer, and those in a paragraph of
     * which they have struck the rest.
     */
    public static BitSet acceptable(FlatText text) {
        BitSet acceptable = new BitSet();
        boolean countered = false;
        for (int at = text.length() - 1; at >= 0; at--) {
            JsonObject insertion = Tags.insertion(text.attributes(at));
            JsonObject deletion = Tags.deletion(text.attributes(at));
            if (insertion != null) {
                countered |= deletion != null && Owner.of(deletion) == Owner.THEIRS;
                acceptable.set(at, Owner.of(insertion) == Owner.THEIRS);
            } else if (deletion != null) {
                acceptable.set(at, Owner.of(deletion) == Owner.OURS ? countered : Owner.of(deletion) != Owner.UNKNOWN);
            } else {
                countered = false;
            }
        }
        for (int start = 0, end; start < text.length(); start = end + 1) {
            end = text.lineEnd(start);
            if (IntStream.range(start + 1, end).allMatch(at -> Tags.deletion(text.attributes(at)) != null)
                    && IntStream.rangeClosed(start, end)
                            .anyMatch(at -> ChangeKind.DELETION.has(text, at, tag -> Owner.of(tag) == Owner.THEIRS))) {
                IntStream.range(start, end).filter(at -> Tags.insertion(text.attributes(at)) == null)
                        .forEach(acceptable::set);
            }
        }
        return acceptable;
    }

    /* An imported file has no changes of ours. In those of earlier releases, a change without a name can be ours. */
    private static void readNames(Entry entry, FileContent file) {
        boolean imported = entry.is(StoredFiles.RECEIVED) && !entry.values().has("compared");
        boolean removesNames = file.file.related("settings").child("removePersonalInformation").isOn();
        ChangeKind.visit(file.text, (at, kind, tag) -> {
            if (imported || !(removesNames || Tags.time(tag) == 0 || Tags.name(tag).equals("Author"))) {
                kind.update(file.text, at, Owner.THEIRS::mark);
            }
        });
    }

    /* A declined deletion is followed by our insertion of the same words. */
    private static void findDisputed(FlatText text) {
        BitSet tracked = Tags.insertedOrDeleted(text);
        for (int from = tracked.nextSetBit(0), to; from >= 0; from = tracked.nextSetBit(to)) {
            to = tracked.nextClearBit(from);
            FlatText struck = owned(text, from, to, ChangeKind.DELETION, Owner.THEIRS);
            FlatText again = owned(text, from, to, ChangeKind.INSERTION, Owner.UNKNOWN);
            if (again.substring(0, again.length()).startsWith(struck.substring(0, struck.length()))) {
                IntStream.range(0, struck.length()).map(struck::source)
                        .filter(at -> Tags.insertion(text.attributes(at)) == null)
                        .forEach(at -> ChangeKind.DELETION.update(text, at, Owner.DISPUTED::mark));
            }
        }
    }

    private static FlatText owned(FlatText text, int from, int to, ChangeKind kind, Owner owner) {
        return text.select(IntStream.range(from, to)
                .filter(at -> kind.has(text, at, tag -> Owner.of(tag) == owner)));
    }
}
