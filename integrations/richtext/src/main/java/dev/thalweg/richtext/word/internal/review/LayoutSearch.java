package dev.thalweg.richtext.word.internal.review;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.ComputedLabels;
import dev.thalweg.richtext.internal.Diff;
import dev.thalweg.richtext.internal.Parts;
import dev.thalweg.richtext.word.internal.read.ChangeKind;
import dev.thalweg.richtext.word.internal.read.Entries;
import dev.thalweg.richtext.word.internal.read.FlatText;
import dev.thalweg.richtext.word.internal.read.LiveContent;
import dev.thalweg.richtext.word.internal.read.Tags;
import dev.thalweg.richtext.word.internal.store.LayoutDifferences;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Finds the {@link LayoutDifferences} of a returned file: the new ones, and those that the sent file already had. */
final class LayoutSearch {
    private final Comparison comparison;
    private final FlatText sent;
    private final FlatText returned;
    private final FlatText shown;
    private final @Nullable LayoutDifferences earlier;
    private final LayoutDifferences found = new LayoutDifferences();
    /* What the proposals have: returned characters that they insert, and stored ones that they delete or format. */
    private final BitSet inserted = new BitSet();
    private final BitSet changed = new BitSet();

    LayoutSearch(Comparison comparison) {
        this.comparison = comparison;
        earlier = comparison.layout;
        sent = comparison.sent;
        returned = comparison.returned;
        shown = comparison.snapshot.shown;
    }

    LayoutDifferences find(ReturnedFile file) {
        for (Proposal proposal : file.proposals().values()) {
            proposal.steps.forEach(step -> changed.set(step.from(), step.to()));
            proposal.insertions().forEach(step -> inserted.set(step.returnedFrom(), step.returnedTo()));
        }
        findRenumbered(file.sent().live, file.returned().live);
        findExtra();
        findMissing();
        for (int at = 0; at < returned.length(); at++) {
            findFormat(at);
        }
        return found;
    }

    private void findRenumbered(LiveContent ofSent, LiveContent ofReturned) {
        if (ofSent.updatedLabels.isEmpty()) {
            return;
        }
        ComputedLabels labels = ComputedLabels.withSuggestions(sent.contents(UnaryOperator.identity()));
        ofSent.updatedLabels.stream().filter(at -> labels.at(at).equals(ofSent.shownLabels.get(at))
                && labels.at(at).equals(ofReturned.shownLabels.get(comparison.sentToReturned[at])))
                .forEach(at -> found.renumbered.set(comparison.sentToReturned[at]));
    }

    private int source(int at) {
        return sent.source(comparison.returnedToSent[at]);
    }

    /* A comparison can leave out an empty paragraph itself, or one of its bounds with that of a neighbour. */
    private static BitSet emptyParagraphs(FlatText text, IntPredicate unmatched) {
        BitSet starts = new BitSet();
        for (int at = 0; at + 1 < text.length(); at++) {
            if (text.isBoundary(at) && text.isBoundary(at + 1) && unmatched.test(at) && unmatched.test(at + 1)) {
                IntStream.of(at, at + 1, at - 1)
                        .filter(start -> Rewriting.startsEmpty(text, start) && !starts.get(start)
                                && !Tags.insertsOrDeletes(text.attributes(start))
                                && !Tags.insertsOrDeletes(text.attributes(start + 1)))
                        .findFirst().ifPresent(starts::set);
                at++;
            }
        }
        return starts;
    }

    private void findExtra() {
        emptyParagraphs(returned, at -> {
            int sentAt = comparison.returnedToSent[at];
            return source(at) == FlatText.NONE && !inserted.get(at) && !Tags.insertsOrDeletes(sent.attributes(sentAt))
                    && (sentAt == Diff.NONE || earlier == null || !earlier.extra.get(sentAt, sentAt + 2).isEmpty());
        }).stream().forEach(start -> found.extra.set(start, start + 2));
    }

    private void findMissing() {
        int[] shownToSent = comparison.shownToSent;
        IntUnaryOperator position = at -> at < 0 || at >= shown.length() || shownToSent[at] == Diff.NONE ? Diff.NONE
                : comparison.sentToReturned[shownToSent[at]];
        BitSet starts = emptyParagraphs(shown,
                at -> position.applyAsInt(at) == Diff.NONE && !changed.get(shown.source(at))
                        && !Tags.insertsOrDeletes(sent.attributes(shownToSent[at]))
                        && (earlier == null || shownToSent[at] != Diff.NONE));
        for (int from = starts.nextSetBit(0), to; from >= 0; from = starts.nextSetBit(to)) {
            to = from;
            while (starts.get(to)) {
                to += 2;
            }
            int before = IntStream.of(from - 1, from - 2).map(position).max().orElseThrow();
            int after = IntStream.of(to, to + 1).map(position).max().orElseThrow();
            if (before != Diff.NONE && story(shown.lineStart(from - 1)).equals(story(from))) {
                found.missing.merge(returned.lineEnd(before), (to - from) / 2, Integer::sum);
            } else if (after != Diff.NONE && story(to).equals(story(from))) {
                found.missing.merge(returned.lineStart(after), (to - from) / 2, Integer::sum);
            }
        }
        if (earlier != null) {
            earlier.missing.forEach((sentAt, count) -> {
                if (comparison.sentToReturned[sentAt] != Diff.NONE) {
                    found.missing.merge(comparison.sentToReturned[sentAt], count, Integer::sum);
                }
            });
        }
    }

    /* Returns the cell and the note of a shown block. */
    private List<?> story(int start) {
        JsonObject marker = Parts.combine(shown.attributes(start));
        List<JsonObject> path = Entries.of(marker);
        return List.of(path.stream().limit(Entries.cellDepth(path)).map(Entries::id).toList(),
                Attributes.string(marker, ComputedLabels.NOTE_ID, ""));
    }

    private void findFormat(int at) {
        int sentAt = comparison.returnedToSent[at];
        Predicate<String> layout = Rewriting.layoutAttributes(returned, at);
        if (layout == null || source(at) == FlatText.NONE
                || shown.startsBlock(source(at)) != returned.startsBlock(at)) {
            return;
        }
        // Most spaces only have the format of their word, and would make the record as long as the text.
        if (!returned.startsBlock(at) && !returned.isBoundary(at - 1) && !returned.words(at - 1, at).isBlank()
                && returned.attributes(at).equals(returned.attributes(at - 1))
                && shown.attributes(source(at)).equals(shown.attributes(source(at - 1)))) {
            return;
        }
        JsonObject own = Attributes.filter(returned.attributes(at), layout);
        JsonObject before = Attributes.filter(sent.attributes(sentAt), layout);
        JsonObject wanted = Attributes
                .filter(earlier == null ? Parts.combine(Tags.without(shown.attributes(source(at))))
                        : Attributes.changed(before, earlier.formats.getOrDefault(sentAt, JsonObject.EMPTY)), layout);
        // What they have changed here is a suggestion, or else a decision about our tracked format.
        boolean answered = changed.get(comparison.sentToStored(sentAt))
                || (ChangeKind.FORMAT.tag(sent, sentAt) != null && ChangeKind.FORMAT.tag(returned, at) == null);
        JsonObject differences = Attributes.filter(Attributes.difference(own, wanted),
                key -> !answered || Objects.equals(own.get(key), before.get(key)));
        if (differences.size() > 0) {
            found.formats.put(at, differences);
        }
    }
}
