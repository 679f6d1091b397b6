package dev.thalweg.richtext.word.internal.redline;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Author;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.word.internal.read.ChangeKind;
import dev.thalweg.richtext.word.internal.read.FlatText;
import dev.thalweg.richtext.word.internal.read.Owner;
import dev.thalweg.richtext.word.internal.read.Tags;
import dev.thalweg.richtext.word.internal.store.ChangeOwners;
import dev.thalweg.richtext.word.internal.store.SuggestionHistory;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * What our side has added to the suggestions of the other side. Words that a writer types into a suggestion get its tag,
 * and so does a declined offer that passes to a counter-offer.
 *
 * @param inserted   the stored positions whose insertion is ours
 * @param deleted    the same for the first deletion
 * @param unverified selects the ids of the suggestions whose history is gone
 */
public record OwnWords(BitSet inserted, BitSet deleted, Predicate<String> unverified) {
    /** The id of their tags after {@link #rename}. */
    public static final String ID = "own words";
    /* So many characters before a passage tell it from an equal one elsewhere. */
    private static final int CONTEXT = 20;
    private static final Pattern WORD = Pattern
            .compile("[\\p{L}\\p{N}\\p{M}&&\\P{IsIdeographic}]++(?:[.,'\\u2019\\u00A0\\u202F]\\d++)*+");

    /**
     * @param base    the text of their last file, marked with the owners of its changes
     * @param theirs  selects the tags of their suggestions
     * @param history is only read if the base does not track all of these as they are
     */
    public static OwnWords find(FlatText base, FlatText stored, Predicate<JsonObject> theirs,
            Supplier<SuggestionHistory> history) {
        if (passages(base, tag -> Owner.of(tag) == Owner.THEIRS).containsAll(passages(stored, theirs))) {
            return new OwnWords(new BitSet(), new BitSet(), id -> false);
        }
        SuggestionHistory known = history.get();
        OwnWords own = new OwnWords(new BitSet(), new BitSet(), known::isIncomplete);
        ChangeKind.visit(stored, (at, kind, tag) -> {
            if (kind != ChangeKind.FORMAT && theirs.test(tag) && known.isFromOthers(at, SuggestionKeys.id(tag))) {
                (kind == ChangeKind.INSERTION ? own.inserted : own.deleted).set(at);
            }
        });
        // They have not offered the 90 of a 900.
        WORD.matcher(stored.substring(0, stored.length())).results()
                .forEach(word -> own.complete(stored, word.start(), word.end()));
        return own;
    }

    private void complete(FlatText stored, int from, int to) {
        for (int ours : inserted.get(from, to).stream().map(offset -> from + offset).toArray()) {
            JsonObject tag = Tags.insertion(stored.attributes(ours));
            IntStream.range(from, to).filter(at -> ChangeKind.INSERTION.has(stored, at, other -> other.equals(tag)))
                    .forEach(inserted::set);
            if (inserted.nextClearBit(from) >= to) {
                return;
            }
        }
    }

    /* Returns each stretch of some insertions and deletions, with the kinds of its characters and those before it. */
    private static Set<List<String>> passages(FlatText text, Predicate<JsonObject> chosen) {
        Set<List<String>> passages = new HashSet<>();
        StringBuilder kinds = new StringBuilder();
        for (int at = 0; at <= text.length(); at++) {
            int kind = (ChangeKind.INSERTION.has(text, at, chosen) ? 1 : 0)
                    + (ChangeKind.DELETION.has(text, at, chosen) ? 2 : 0);
            if (kind != 0) {
                kinds.append(kind);
            } else if (!kinds.isEmpty()) {
                passages.add(List.of(text.substring(Math.max(0, at - kinds.length() - CONTEXT), at), kinds.toString()));
                kinds.setLength(0);
            }
        }
        return passages;
    }

    public boolean isEmpty() {
        return inserted.isEmpty() && deleted.isEmpty();
    }

    /** Gives them the name and the time of direct edits, in a text whose sources are stored positions. */
    void rename(FlatText text, Author author, long time) {
        ChangeKind.visit(text, (at, kind, tag) -> {
            if (kind != ChangeKind.FORMAT && (kind == ChangeKind.INSERTION ? inserted : deleted).get(text.source(at))) {
                // The key of a deletion has the id of its author, which therefore stays.
                JsonObject ours = Tags.of(ID, new Author(SuggestionKeys.author(tag), author.name()), time)
                        .with(ChangeOwners.SUGGESTION, JsonValue.of(SuggestionKeys.id(tag)));
                kind.update(text, at, each -> each.equals(tag) ? ours : each);
            }
        });
    }

    /** Returns the id that a tag had before {@link #rename}. */
    static String storedId(JsonObject tag) {
        return SuggestionKeys.id(tag).equals(ID) ? Attributes.string(tag, ChangeOwners.SUGGESTION, "")
                : SuggestionKeys.id(tag);
    }
}
