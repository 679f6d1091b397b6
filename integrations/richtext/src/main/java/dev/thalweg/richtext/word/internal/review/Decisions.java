package dev.thalweg.richtext.word.internal.review;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Diff;
import dev.thalweg.richtext.word.WordFiles.Decision;
import dev.thalweg.richtext.word.internal.read.Owner;
import dev.thalweg.richtext.word.internal.read.Tags;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the tracked changes of a sent file that the reviewer has accepted or declined as a whole. */
public final class Decisions {
    /** What has become of a character's change. It is replaced if the reviewer has edited the character away. */
    private enum Fate {
        OPEN, ACCEPTED, DECLINED, REPLACED
    }

    /** A suggestion, or adjacent direct edits. */
    private static final class Change {
        final @Nullable String suggestion;
        final StringBuilder before = new StringBuilder();
        final StringBuilder after = new StringBuilder();
        final Set<Fate> ofWords = EnumSet.noneOf(Fate.class);
        /* Word processors do not keep the changes of all paragraph marks, so these count only if there are no words. */
        final Set<Fate> ofBoundaries = EnumSet.noneOf(Fate.class);
        boolean insertionStays;
        /* Whether a character is gone that it has struck in an insertion. Rejecting the insertion also does that. */
        boolean lostInserted;

        Change(@Nullable String suggestion) {
            this.suggestion = suggestion;
        }

        @Nullable
        Decision decision() {
            Set<Fate> fates = EnumSet.copyOf(ofWords.isEmpty() ? ofBoundaries : ofWords);
            if (lostInserted && ofWords.isEmpty()) {
                fates = EnumSet.of(Fate.ACCEPTED);
            }
            // Other words in the place of all inserted ones are a counter-offer, which accepts nothing.
            boolean countered = fates.remove(Fate.REPLACED) && !insertionStays;
            boolean accepted = fates.equals(Set.of(Fate.ACCEPTED)) && !countered;
            // A direct edit without words would tell an application nothing.
            if (suggestion == null && before.toString().isBlank() && after.toString().isBlank()) {
                return null;
            }
            return accepted || fates.equals(Set.of(Fate.DECLINED))
                    ? new Decision(suggestion, accepted, before.toString().strip(), after.toString().strip()) : null;
        }
    }

    private final Comparison comparison;
    private final List<Change> changes = new ArrayList<>();
    private final Map<String, Change> suggestions = new HashMap<>();
    /* The suggestions with words that both files have without tracking. Declining one would remove these, too. */
    private final Set<String> partlyAgreed = new HashSet<>();
    private @Nullable Change direct;
    private int nextReturned;

    private Decisions(Comparison comparison) {
        this.comparison = comparison;
    }

    public static List<Decision> find(Comparison comparison) {
        Decisions decisions = new Decisions(comparison);
        for (int at = 0; at < comparison.sent.length(); at++) {
            decisions.examine(at);
        }
        return decisions.changes.stream().map(Change::decision).filter(Objects::nonNull)
                .filter(each -> each.accepted() || !decisions.partlyAgreed.contains(each.suggestion())).toList();
    }

    private void examine(int at) {
        JsonObject sent = comparison.sent.attributes(at);
        JsonObject stored = comparison.snapshot.shown.attributes(comparison.sent.source(at));
        boolean missing = comparison.sentToReturned[at] == Diff.NONE;
        JsonObject returned = comparison.returned.attributes(comparison.sentToReturned[at]);
        String words = comparison.sent.words(at, at + 1);
        JsonObject deletion = Tags.deletion(sent);
        JsonObject suggested = Tags.insertion(stored);
        if (suggested != null && Tags.insertion(sent) == null && !missing && !words.isBlank()) {
            partlyAgreed.add(SuggestionKeys.id(suggested));
        }
        if (deletion != null) {
            JsonObject kept = Tags.deletion(returned);
            add(at, Tags.deletion(stored), missing ? Fate.ACCEPTED
                    : kept == null || Differences.isOwn(kept, deletion) ? Fate.DECLINED : Fate.OPEN, words, "");
        } else if (Tags.insertion(sent) != null) {
            Fate ofMissing = comparison.decided.get(at) && !comparison.isNewWord(nextReturned) ? Fate.DECLINED
                    : Fate.REPLACED;
            add(at, Tags.insertion(stored),
                    missing ? ofMissing : Tags.insertion(returned) == null ? Fate.ACCEPTED : Fate.OPEN, "", words);
        } else if (Tags.first(sent, SuggestionKeys.FORMAT) != null) {
            add(at, Tags.first(stored, SuggestionKeys.FORMAT), missing ? Fate.REPLACED : ofFormat(sent, returned),
                    words,
                    words);
        } else {
            direct = null;
        }
        nextReturned = missing ? nextReturned : comparison.sentToReturned[at] + 1;
    }

    /* A change of theirs can stay tracked after its suggestion is decided. It is no edit of ours. */
    private static boolean isTheirs(JsonObject sent) {
        JsonObject tag = Tags.deletion(sent) != null ? Tags.deletion(sent) : Tags.insertion(sent);
        return tag != null && (Owner.of(tag) == Owner.THEIRS || Owner.of(tag) == Owner.DISPUTED);
    }

    private boolean isStruckInsertion(int at) {
        JsonObject sent = comparison.sent.attributes(at);
        return Tags.insertion(sent) != null && Tags.deletion(sent) != null;
    }

    private static Fate ofFormat(JsonObject sent, JsonObject returned) {
        if (Tags.first(returned, SuggestionKeys.FORMAT) != null) {
            return Fate.OPEN;
        }
        JsonObject suggested = Attributes.difference(SuggestionKeys.baseAttributes(sent), Tags.without(sent));
        return Attributes.names(suggested).stream().allMatch(key -> Objects.equals(sent.get(key), returned.get(key)))
                ? Fate.ACCEPTED : Fate.DECLINED;
    }

    private void add(int at, @Nullable JsonObject tag, Fate fate, String before, String after) {
        boolean boundary = comparison.sent.isBoundary(at);
        Change change = tag == null ? direct : suggestions.get(SuggestionKeys.id(tag));
        if (tag == null && Tags.insertsOrDeletes(comparison.sent.attributes(at))
                && (!comparison.direct.get(at) || isTheirs(comparison.sent.attributes(at)))) {
            return;
        } else if (change == null) {
            change = new Change(tag == null ? null : SuggestionKeys.id(tag));
            changes.add(change);
        }
        direct = tag == null ? change : null;
        if (tag != null) {
            suggestions.put(SuggestionKeys.id(tag), change);
        }
        if (tag != null && fate == Fate.ACCEPTED && isStruckInsertion(at)) {
            change.lostInserted = true;
        } else {
            (boundary ? change.ofBoundaries : change.ofWords).add(fate);
        }
        change.insertionStays |= fate == Fate.ACCEPTED && !boundary && !after.isEmpty();
        change.before.append(before);
        change.after.append(after);
    }
}
