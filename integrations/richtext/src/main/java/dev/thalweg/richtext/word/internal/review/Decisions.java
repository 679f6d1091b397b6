package dev.thalweg.richtext.word.internal.review;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Diff;
import dev.thalweg.richtext.word.WordFiles.Decision;
import dev.thalweg.richtext.word.internal.ooxml.Omissions;
import dev.thalweg.richtext.word.internal.read.FlatText;
import dev.thalweg.richtext.word.internal.read.Owner;
import dev.thalweg.richtext.word.internal.read.Tags;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the reviewer has decided about the tracked changes of a sent file. The response, its omissions and the proposals
 * all follow this account.
 */
public final class Decisions {
    /*
     * Each character tells the fate of its change, and a change is decided if they agree. The exception is an inserted
     * word that an answer has struck, like the 24 in "72, 24, 48". It is gone after accepting the answer, and also after
     * rejecting the offer. So an offer in the middle of such a chain is declined with its neighbours.
     */

    /** What has become of a character's change. It is replaced if the reviewer has edited the character away. */
    private enum Fate {
        OPEN, ACCEPTED, DECLINED, REPLACED
    }

    /** A suggestion, or adjacent direct edits. */
    private static final class Change {
        final @Nullable String suggestion;
        final StringBuilder before = new StringBuilder();
        final StringBuilder after = new StringBuilder();
        /* The inserted words that it strikes, and its own that are struck. Beside others, they would read as one. */
        final StringBuilder struckBefore = new StringBuilder();
        final StringBuilder struckAfter = new StringBuilder();
        final Set<Fate> ofWords = EnumSet.noneOf(Fate.class);
        /*
         * These count only if there are no words. Word processors do not keep the changes of all paragraph marks, and a
         * file has only one of several deletions of a character.
         */
        final Set<Fate> ofOthers = EnumSet.noneOf(Fate.class);
        /* The suggestions that strike what it inserts, and those with which it shares such a word that is gone. */
        final Set<Change> answers = new LinkedHashSet<>();
        final Set<Change> neighbours = new LinkedHashSet<>();
        boolean inserts;
        boolean deletes;
        boolean insertionStays;
        boolean isTheirs;
        /* If an inserted character is gone that it has struck: the fates of the other characters in that passage. */
        @Nullable
        Set<Fate> aroundLost;
        /* Whether both files have some of its words without tracking. Declining it would remove these, too. */
        boolean partlyAgreed;
        Fate fate = Fate.OPEN;

        Change(@Nullable String suggestion) {
            this.suggestion = suggestion;
        }

        void decide() {
            Set<Fate> fates = EnumSet.copyOf(ofWords.isEmpty() ? ofOthers : ofWords);
            if (aroundLost != null && ofWords.isEmpty()) {
                fates = EnumSet.of(showsAcceptance(aroundLost) || hasRemovedMark() ? Fate.ACCEPTED : Fate.OPEN);
            }
            // Other words in the place of all inserted ones are a counter-offer, which accepts nothing.
            boolean countered = fates.remove(Fate.REPLACED) && !insertionStays;
            if (fates.equals(Set.of(Fate.ACCEPTED)) && !countered) {
                fate = Fate.ACCEPTED;
            } else if (fates.equals(Set.of(Fate.DECLINED)) && !partlyAgreed) {
                fate = Fate.DECLINED;
            }
        }

        boolean hasRemovedMark() {
            return ofOthers.equals(Set.of(Fate.ACCEPTED));
        }

        /*
         * A paragraph that is added at the end of another one takes over its mark, and gives it a new one. Once it is
         * deleted again, the new mark is all that is left of the change, and the earlier paragraph needs it.
         */
        boolean onlyReplacesMark() {
            return ofWords.isEmpty() && !deletes && !partlyAgreed && after.length() == 1 && !answers.isEmpty()
                    && answers.stream().allMatch(each -> each.fate == Fate.ACCEPTED && each.hasRemovedMark());
        }

        boolean endsInTheirWords() {
            return isTheirs || partlyAgreed || (ofWords.contains(Fate.REPLACED) && !insertionStays);
        }

        boolean followsNeighbours() {
            return !partlyAgreed && ofWords.stream().allMatch(Fate.REPLACED::equals);
        }

        Decision toDecision() {
            return new Decision(suggestion, fate == Fate.ACCEPTED,
                    (before.isEmpty() ? struckBefore : before).toString().strip(),
                    (after.isEmpty() ? struckAfter : after).toString().strip());
        }

        /* A direct edit without words would tell an application nothing. */
        boolean isDecision() {
            return fate != Fate.OPEN && (suggestion != null || !(before.toString() + struckBefore + after).isBlank());
        }
    }

    private final Comparison comparison;
    private final FlatText shown;
    private final Set<Change> changes = new LinkedHashSet<>();
    private final Map<String, Change> suggestions = new LinkedHashMap<>();
    /* By shown positions, for the report. */
    private final BitSet accepted = new BitSet();
    private final BitSet declined = new BitSet();
    private @Nullable Change direct;
    private Set<Fate> passage = EnumSet.noneOf(Fate.class);
    private int nextReturned;

    Decisions(Comparison comparison) {
        this.comparison = comparison;
        shown = comparison.snapshot.shown;
        IntStream.range(0, comparison.sent.length()).forEach(this::examine);
        findChains();
        changes.addAll(suggestions.values());
        changes.forEach(Change::decide);
        reachable(changes.stream().filter(each -> each.fate == Fate.DECLINED).toList(),
                each -> each.neighbours.stream().filter(Change::followsNeighbours))
                .forEach(each -> each.fate = Fate.DECLINED);
        changes.stream().filter(Decisions::isOverruled).toList().forEach(each -> each.fate = Fate.OPEN);
        accepted.stream().boxed().toList().forEach(this::reportWithDeletion);
    }

    /**
     * Returns the changes that the reviewer has accepted or declined as a whole. That they have accepted a change of
     * their own must not make an application accept it.
     *
     * @param isTheirs tells whether the suggestion with an id has come from the other side
     */
    public List<Decision> list(Predicate<String> isTheirs) {
        return changes.stream().filter(Change::isDecision)
                .filter(each -> each.fate == Fate.DECLINED || each.suggestion == null
                        || !isTheirs.test(each.suggestion) || each.onlyReplacesMark())
                .map(Change::toDecision).toList();
    }

    /** Returns whether a tag of the shown text is that of a declined suggestion. */
    boolean isDeclined(@Nullable JsonObject tag) {
        return tag != null && changeOf(tag).fate == Fate.DECLINED;
    }

    /** Returns whether a shown character remains if the decisions are applied, and all other suggestions accepted. */
    boolean keeps(JsonObject attributes) {
        return !isDeclined(Tags.insertion(attributes))
                && Tags.deletions(attributes).stream().allMatch(this::isDeclined);
    }

    /** Reports the decided words, also those that are only a part of a change. */
    void report(Omissions omissions) {
        report("accepted: ", accepted, omissions);
        report("declined: ", declined, omissions);
    }

    /** Reports each range of some shown positions. */
    void report(String decision, BitSet positions, Omissions omissions) {
        for (int from = positions.nextSetBit(0), to; from >= 0; from = positions.nextSetBit(to)) {
            to = positions.nextClearBit(from);
            omissions.add("decision", decision + describe(from, to));
        }
    }

    /* The old and the new words of a replacement would read as one. Those that a counter-offer replaces are neither. */
    private String describe(int from, int to) {
        StringBuilder original = new StringBuilder();
        StringBuilder countered = new StringBuilder();
        StringBuilder remaining = new StringBuilder();
        for (int at = from; at < to; at++) {
            JsonObject attributes = shown.attributes(at);
            StringBuilder side = Tags.deletion(attributes) == null ? remaining
                    : Tags.insertion(attributes) == null ? original : countered;
            side.append(shown.words(at, at + 1));
        }
        String before = (original.isEmpty() ? countered : original).toString().strip();
        String after = remaining.toString().strip();
        return before.isEmpty() || after.isEmpty() ? before + after : before + " → " + after;
    }

    private Change changeOf(JsonObject tag) {
        return suggestions.computeIfAbsent(SuggestionKeys.id(tag), Change::new);
    }

    private void examine(int at) {
        JsonObject sent = comparison.sent.attributes(at);
        JsonObject stored = shown.attributes(comparison.sent.source(at));
        boolean missing = comparison.sentToReturned[at] == Diff.NONE;
        JsonObject returned = comparison.returned.attributes(comparison.sentToReturned[at]);
        String words = comparison.sent.words(at, at + 1);
        JsonObject deletion = Tags.deletion(sent);
        JsonObject suggested = Tags.insertion(stored);
        if (suggested != null && Tags.insertion(sent) == null && !missing && !words.isBlank()) {
            changeOf(suggested).partlyAgreed = true;
        }
        if (deletion != null) {
            JsonObject kept = Tags.deletion(returned);
            Fate fate = missing ? Fate.ACCEPTED
                    : kept == null || Differences.isOwn(kept, deletion) ? Fate.DECLINED : Fate.OPEN;
            if (Tags.deletion(stored) == null) {
                add(at, null, fate, words, "");
            } else if (direct != null && missing && suggested == null && Tags.insertion(sent) != null
                    && isTheirs(sent)) {
                // They have countered a direct edit.
                direct.ofWords.add(Fate.REPLACED);
                direct.struckAfter.append(words);
            }
            Tags.deletions(stored).forEach(tag -> add(at, tag, fate, words, ""));
            if (suggested != null && Tags.insertion(sent) != null && !missing) {
                add(at, suggested, Tags.insertsOrDeletes(returned) ? Fate.OPEN : Fate.ACCEPTED, "", words);
            }
            note(at, fate);
        } else if (Tags.insertion(sent) != null) {
            Fate ofMissing = comparison.decided.get(at) && !comparison.isNewWord(nextReturned) ? Fate.DECLINED
                    : Fate.REPLACED;
            Fate fate = missing ? ofMissing : Tags.insertion(returned) == null ? Fate.ACCEPTED : Fate.OPEN;
            add(at, suggested, fate, "", words);
            note(at, fate);
        } else if (Tags.first(sent, SuggestionKeys.FORMAT) != null) {
            add(at, Tags.first(stored, SuggestionKeys.FORMAT), missing ? Fate.REPLACED : ofFormat(sent, returned),
                    words, words);
        } else {
            direct = null;
            passage = EnumSet.noneOf(Fate.class);
        }
        nextReturned = missing ? nextReturned : comparison.sentToReturned[at] + 1;
    }

    /* A declined direct edit and a new deletion become suggestions, so they need no report. */
    private void note(int at, Fate fate) {
        int source = comparison.sent.source(at);
        int returnedAt = comparison.sentToReturned[at];
        if (source != FlatText.NONE && (returnedAt == Diff.NONE ? !comparison.direct.get(at)
                : !comparison.sent.isBoundary(at) && !comparison.isStruck(returnedAt))) {
            accepted.set(source, fate == Fate.ACCEPTED);
            declined.set(source, fate == Fate.DECLINED);
        }
    }

    /* An inserted word that is struck and gone tells nothing by itself. */
    private void reportWithDeletion(int at) {
        JsonObject deletion = Tags.deletion(shown.attributes(at));
        if (deletion != null && Tags.insertion(comparison.sent.attributes(comparison.shownToSent[at])) != null) {
            Set<Fate> around = changeOf(deletion).aroundLost;
            declined.set(at, isDeclined(deletion));
            accepted.set(at, !isDeclined(deletion) && (around == null || showsAcceptance(around)));
        }
    }

    private static boolean showsAcceptance(Set<Fate> passage) {
        return passage.contains(Fate.ACCEPTED) || Set.of(Fate.OPEN).containsAll(passage);
    }

    /* A change of theirs can stay tracked after its suggestion is decided. It is no edit of ours. */
    private static boolean isTheirs(JsonObject sent) {
        JsonObject tag = Tags.deletion(sent) != null ? Tags.deletion(sent) : Tags.insertion(sent);
        return tag != null && (Owner.of(tag) == Owner.THEIRS || Owner.of(tag) == Owner.DISPUTED);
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
        JsonObject sent = comparison.sent.attributes(at);
        boolean boundary = comparison.sent.isBoundary(at);
        boolean lost = Tags.insertion(sent) != null && isLost(at);
        if (!lost && (!boundary || fate == Fate.DECLINED)) {
            passage.add(fate);
        }
        if (tag == null && Tags.insertsOrDeletes(sent) && (!comparison.direct.get(at) || isTheirs(sent))) {
            return;
        }
        Change change = tag != null ? changeOf(tag) : direct != null ? direct : new Change(null);
        changes.add(change);
        direct = tag == null ? change : null;
        if (lost) {
            change.aroundLost = passage;
        } else {
            boolean shared = Tags.deletions(shown.attributes(comparison.sent.source(at))).size() > 1;
            (boundary || shared ? change.ofOthers : change.ofWords).add(fate);
        }
        change.insertionStays |= fate == Fate.ACCEPTED && !boundary && !after.isEmpty();
        change.isTheirs |= Tags.deletion(sent) == null && isTheirs(sent);
        (Tags.insertion(sent) == null ? change.before : change.struckBefore).append(before);
        change.after.append(after);
    }

    /* Relates offers to their answers. */
    private void findChains() {
        for (int at : Tags.insertedOrDeleted(shown).stream().toArray()) {
            List<Change> answers = Tags.deletions(shown.attributes(at)).stream().map(this::changeOf).toList();
            answers.forEach(answer -> answer.deletes = true);
            JsonObject insertion = Tags.insertion(shown.attributes(at));
            if (insertion == null) {
                continue;
            }
            Change offer = changeOf(insertion);
            offer.inserts = true;
            offer.answers.addAll(answers);
            if (!answers.isEmpty() && isLost(comparison.shownToSent[at])) {
                offer.struckAfter.append(shown.words(at, at + 1));
                offer.neighbours.addAll(answers);
                answers.forEach(answer -> answer.neighbours.add(offer));
            }
        }
    }

    /* A redline leaves out a new insertion that is struck. A file of theirs lacks the edits that we have not sent. */
    private boolean isLost(int sentAt) {
        return sentAt == Diff.NONE ? comparison.layout == null : comparison.sentToReturned[sentAt] == Diff.NONE
                && Tags.deletion(comparison.sent.attributes(sentAt)) != null;
    }

    /*
     * Returns whether applying a decision would do something else than the reviewer has. A declined replacement passes
     * its changes to a counter-offer that stays. And by accepting their own counter-offer, they have not agreed to the
     * words that it replaces.
     */
    private static boolean isOverruled(Change change) {
        Set<Change> chain = reachable(List.of(change), each -> each.answers.stream().filter(other -> other.inserts));
        if (change.fate == Fate.DECLINED) {
            return chain.stream()
                    .anyMatch(each -> change.deletes ? each.fate != Fate.DECLINED : each.fate == Fate.ACCEPTED);
        }
        return !change.insertionStays
                && chain.stream().anyMatch(each -> !each.equals(change) && each.endsInTheirWords())
                && chain.stream().noneMatch(each -> each.insertionStays && !each.endsInTheirWords());
    }

    private static Set<Change> reachable(List<Change> start, Function<Change, Stream<Change>> next) {
        Set<Change> found = new HashSet<>(start);
        for (Deque<Change> open = new ArrayDeque<>(start); !open.isEmpty();) {
            next.apply(open.pop()).filter(found::add).forEach(open::push);
        }
        return found;
    }
}
