package dev.thalweg.richtext.word.internal.review;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Clause;
import dev.thalweg.richtext.internal.ComputedLabels;
import dev.thalweg.richtext.internal.Diff;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.richtext.word.internal.read.ChangeKind;
import dev.thalweg.richtext.word.internal.read.Entries;
import dev.thalweg.richtext.word.internal.read.FlatText;
import dev.thalweg.richtext.word.internal.read.Owner;
import dev.thalweg.richtext.word.internal.read.Tags;
import dev.thalweg.richtext.word.internal.store.ChangeOwners;
import dev.thalweg.richtext.word.internal.store.LayoutDifferences;
import dev.thalweg.richtext.word.internal.write.Snapshot;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Relates the characters of a returned file to those of its export. That is compared as it reads back, so what a file
 * cannot express is missing on both sides, and is no difference.
 */
public final class Comparison {
    final Snapshot snapshot;
    final FlatText sent;
    final FlatText returned;
    /** The position in the other text for each character, or {@link Diff#NONE}. */
    final int[] sentToReturned;
    final int[] returnedToSent;
    final int[] shownToSent;
    /** The sent characters that are gone because the reviewer has decided on their suggestion. */
    final BitSet decided;
    /** The returned characters that are new tracked insertions. */
    final BitSet added = new BitSet();
    final Set<String> unmatchedColumns = new HashSet<>();
    /** See {@link SentFile#direct}. */
    final BitSet direct;
    /** The sent characters of the deletions that we have declined, if the reviewer has rejected that. */
    final BitSet insisted = new BitSet();
    /** See {@link ChangeTracing#names}. */
    final Set<String> names;
    /** See {@link SentFile#layout}. */
    final @Nullable LayoutDifferences layout;
    private final Set<String> sentSignatures;
    /* The characters of the RepeatedInsertions, which do not count as added. */
    private final BitSet repeated = new BitSet();

    Comparison(SentFile file, FlatText returned) {
        snapshot = file.snapshot();
        sent = file.content().text;
        direct = file.direct();
        layout = file.layout();
        this.returned = returned;
        sentSignatures = signatures(sent);
        ChangeTracing tracing = file.content().live.enabled ? new ChangeTracing(sent, returned) : null;
        names = tracing == null ? Set.of() : tracing.names;
        findAddedCharacters(tracing == null ? renamedInsertions() : Set.of());
        findAddedParagraphs();
        sentToReturned = new int[sent.length()];
        if (tracing == null) {
            FlatText old = returned.filter(at -> !added.get(at) && !file.ignored().get(at));
            Alignment whole = new Alignment(sent, old);
            decided = DecidedText.find(sent, old, whole.matching);
            adopt(decided.isEmpty() ? whole : alignUndecided(old), old);
        } else {
            decided = tracing.decided;
            alignTraced(file.ignored());
        }
        matchStruckCharacters();
        for (int from = 0; from < sent.length();) {
            int to = DecidedText.stretchEnd(sent, from, sent.length());
            if (Tags.insertsOrDeletes(sent.attributes(from))
                    && Arrays.stream(sentToReturned, from, to).allMatch(at -> at == Diff.NONE)) {
                decided.set(from, to);
            }
            from = to;
        }
        findInsisted();
        unmatchEditedLabels();
        unmatchFilledParagraphs();
        translateIds();
        returnedToSent = Diff.invert(sentToReturned, returned.length());
        shownToSent = Diff.invert(IntStream.range(0, sent.length()).map(sent::source).toArray(),
                snapshot.shown.length());
    }

    private void alignTraced(BitSet ignored) {
        FlatText old = returned.filter(at -> !added.get(at) && !ignored.get(at));
        adopt(alignUndecided(old), old);
        RepeatedInsertions found = new RepeatedInsertions(sent, returned, added, sentToReturned);
        if (!found.characters.isEmpty()) {
            repeated.or(found.characters);
            added.andNot(repeated);
            old = returned.filter(at -> !added.get(at) && !ignored.get(at) && !found.replaced.get(at));
            adopt(alignUndecided(old), old);
        }
    }

    private Alignment alignUndecided(FlatText old) {
        return new Alignment(sent.filter(at -> !decided.get(at)), old);
    }

    private void adopt(Alignment undecided, FlatText old) {
        unmatchedColumns.clear();
        unmatchedColumns.addAll(undecided.unmatchedColumns);
        for (int i = 0, at = 0; at < sent.length(); at++) {
            sentToReturned[at] = decided.get(at) ? Diff.NONE : old.source(undecided.matching[i++]);
        }
    }

    /** Returns the position of a sent character in the stored text, or {@link FlatText#NONE}. */
    int sentToStored(int sentAt) {
        return snapshot.shown.source(sent.source(sentAt));
    }

    /** Returns whether a tag of the returned file was not in the export. Programs renumber them, so ids do not tell. */
    boolean isNew(@Nullable JsonObject tag) {
        return tag != null && (tag.has(ChangeTracing.NEW) || !sentSignatures.contains(Tags.signature(tag)));
    }

    /*
     * A redline inserts the words of a declined deletion again. If the reviewer rejects that copy, the struck words stand for
     * those of the text again.
     */
    private void findInsisted() {
        BitSet tracked = Tags.insertedOrDeleted(sent);
        for (int from = tracked.nextSetBit(0), to; from >= 0; from = tracked.nextSetBit(to)) {
            to = tracked.nextClearBit(from);
            List<Integer> struck = new ArrayList<>();
            for (int at = from, end; at < to; at = end) {
                end = DecidedText.stretchEnd(sent, at, to);
                JsonObject deletion = Tags.deletion(sent.attributes(at));
                if (deletion != null && Owner.of(deletion) == Owner.DISPUTED) {
                    IntStream.range(at, end).filter(each -> direct.get(each) && sentToReturned[each] != Diff.NONE)
                            .forEach(struck::add);
                } else if (sent.source(at) != FlatText.NONE) {
                    if (deletion == null && struck.size() <= end - at) {
                        insist(struck, at);
                    }
                    struck.clear();
                }
            }
        }
    }

    private void insist(List<Integer> struck, int copy) {
        if (IntStream.range(0, struck.size()).allMatch(i -> direct.get(copy + i) && decided.get(copy + i)
                && sent.charAt(copy + i) == sent.charAt(struck.get(i)))) {
            for (int i = 0; i < struck.size(); i++) {
                sent.moveSource(copy + i, struck.get(i));
                direct.clear(struck.get(i));
                insisted.set(struck.get(i));
            }
        }
    }

    /** Returns the members that record the owners of the changes in the entry of the returned file. */
    JsonObject owners() {
        FlatText text = returned.filter(at -> true);
        ChangeKind.visit(text, (at, kind, tag) -> {
            int sentAt = returnedToSent[at];
            if (kind != ChangeKind.DELETION) {
                return;
            }
            if (sentAt != Diff.NONE && insisted.get(sentAt)) {
                kind.update(text, at, Owner.THEIRS::mark);
            } else if (Owner.of(tag) == Owner.THEIRS && isNew(tag) && !added.get(at)
                    && sentToStored(sentAt) == FlatText.NONE) {
                kind.update(text, at, Owner.DISPUTED::mark);
            }
        });
        for (int from = repeated.nextSetBit(0), to; from >= 0; from = repeated.nextSetBit(to)) {
            to = repeated.nextClearBit(from);
            // As one of theirs, an insertion without a suggestion would count as accepted.
            if (Arrays.stream(returnedToSent, from, to).anyMatch(this::isSentWithoutSuggestion)) {
                IntStream.range(from, to).forEach(at -> ChangeKind.INSERTION.update(text, at, Owner.UNKNOWN::mark));
            }
        }
        return ChangeOwners.write(text, (at, kind) -> null);
    }

    private boolean isSentWithoutSuggestion(int sentAt) {
        return sentAt != Diff.NONE && Tags.insertion(snapshot.shown.attributes(sent.source(sentAt))) == null;
    }

    /** Returns whether a returned character is no boundary, and was not sent. */
    boolean isNewWord(int at) {
        return at < returned.length() && returnedToSent[at] == Diff.NONE && !returned.isBoundary(at);
    }

    static Set<String> signatures(FlatText text) {
        Set<String> signatures = new HashSet<>();
        for (int at = 0; at < text.length(); at = text.runEnd(at)) {
            JsonObject attributes = text.attributes(at);
            Attributes.names(attributes).stream().filter(SuggestionKeys::isReserved)
                    .forEach(key -> signatures.add(Tags.signature(Attributes.object(attributes, key))));
        }
        return signatures;
    }

    /* Word can remove names and times from a file. Exported insertions are then recognized by their words. */
    private Set<String> renamedInsertions() {
        Set<String> remaining = signatures(returned);
        Set<String> renamed = new HashSet<>();
        for (int from = 0; from < sent.length();) {
            int to = DecidedText.stretchEnd(sent, from, sent.length());
            JsonObject tag = Tags.insertion(sent.attributes(from));
            if (tag != null && !remaining.contains(Tags.signature(tag))) {
                renamed.add(sent.substring(from, to));
            }
            from = to;
        }
        return renamed;
    }

    private void findAddedCharacters(Set<String> renamed) {
        for (int from = 0; from < returned.length();) {
            int to = DecidedText.stretchEnd(returned, from, returned.length());
            added.set(from, to,
                    isNew(Tags.insertion(returned.attributes(from)))
                            && !renamed.contains(returned.substring(from, to)));
            from = to;
        }
    }

    /* Pairs each new end of a paragraph with a start, so that the rest consists of whole paragraphs. */
    private void findAddedParagraphs() {
        JsonObject carried = null;
        for (int start = 0; start < returned.length(); start = returned.lineEnd(start) + 1) {
            int end = returned.lineEnd(start);
            JsonObject own = carried;
            carried = added.get(end) ? Tags.insertion(returned.attributes(end)) : null;
            if (carried != null && own == null && added.nextClearBit(start + 1) > end) {
                own = carried;
                carried = null;
            } else if (carried != null && (end + 1 == returned.length() || !cell(start).equals(cell(end + 1)))) {
                added.clear(end);
                carried = null;
            }
            added.set(start, own != null);
            if (own != null) {
                returned.setAttributes(start, returned.attributes(start).with(SuggestionKeys.INSERTION, own));
            }
        }
    }

    private List<JsonObject> cell(int start) {
        List<JsonObject> path = Entries.of(returned.attributes(start));
        return path.subList(0, Entries.cellDepth(path));
    }

    /* The label of a mention or a formula stands for one character. If it is edited, text replaces that character. */
    private void unmatchEditedLabels() {
        for (int from = 0, to = 1; to <= sent.length(); to++) {
            if (sent.source(to) == sent.source(from) && sent.source(from) != FlatText.NONE) {
                continue;
            }
            int first = sent.startsBlock(from) ? from + 1 : from;
            if (to > first + 1 && IntStream.range(first + 1, to)
                    .anyMatch(at -> sentToReturned[at] != sentToReturned[first] + at - first
                            || isStruck(sentToReturned[at]) != isStruck(sentToReturned[first]))) {
                Arrays.fill(sentToReturned, from, to, Diff.NONE);
            }
            from = to;
        }
    }

    /* A deletion and its replacement are compared as one word, so an edit of the latter leaves both unmatched. */
    private void matchStruckCharacters() {
        for (Diff.Gap gap : Diff.gaps(sentToReturned, returned.length())) {
            int at = gap.from();
            int other = gap.otherFrom();
            while (at < gap.to() && other < gap.otherTo() && Tags.deletion(sent.attributes(at)) != null
                    && isStruck(other) && !sent.isBoundary(at) && sent.charAt(at) == returned.charAt(other)) {
                sentToReturned[at++] = other++;
            }
        }
    }

    /** Returns whether a returned character has a deletion. */
    boolean isStruck(int at) {
        return Tags.deletion(returned.attributes(at)) != null;
    }

    /*
     * A clause or a note that was rewritten keeps its stored id, so references must name that. One that then has another
     * target is replaced. One without a target has only lost its clause.
     */
    private void translateIds() {
        Map<String, JsonValue> ids = new HashMap<>();
        List<Integer> matched = sent.markers().stream().filter(at -> sentToReturned[at] != Diff.NONE).toList();
        for (int at : matched) {
            for (String key : List.of(Clause.ID, ComputedLabels.ID)) {
                if (returned.attributes(sentToReturned[at]).get(key) instanceof JsonString own
                        && sent.attributes(at).get(key) instanceof JsonString known) {
                    ids.putIfAbsent(own.value(), known);
                }
            }
        }
        for (int at : returned.markers()) {
            for (String key : List.of(ComputedLabels.NOTE_ID, ComputedLabels.ID, ComputedLabels.TARGET)) {
                JsonValue id = ids.get(Attributes.string(returned.attributes(at), key, ""));
                if (id != null) {
                    returned.setAttributes(at, returned.attributes(at).with(key, id));
                }
            }
        }
        for (int at : matched) {
            JsonObject before = sent.attributes(at);
            JsonObject after = returned.attributes(sentToReturned[at]);
            if (before.has(Schema.EMBED) && Tags.deletion(after) == null
                    && (!Objects.equals(before.get(Schema.EMBED), after.get(Schema.EMBED))
                            || (after.has(ComputedLabels.TARGET) && !Objects.equals(before.get(ComputedLabels.TARGET),
                                    after.get(ComputedLabels.TARGET))))) {
                sentToReturned[at] = Diff.NONE;
            }
        }
    }

    /* Readers show empty cells and paragraphs that are not stored. Words in one need its start and end, too. */
    private void unmatchFilledParagraphs() {
        for (int at = 0; at + 1 < sent.length(); at = sent.lineEnd(at) + 1) {
            if (sent.charAt(at + 1) == '\n' && sentToStored(at) == FlatText.NONE
                    && sentToStored(at + 1) == FlatText.NONE
                    && sentToReturned[at + 1] != sentToReturned[at] + 1) {
                Arrays.fill(sentToReturned, at, at + 2, Diff.NONE);
            }
        }
    }
}
