package dev.thalweg.richtext.word.internal.review;

import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Diff;
import dev.thalweg.richtext.word.internal.ooxml.Origin;
import dev.thalweg.richtext.word.internal.read.FlatText;
import dev.thalweg.richtext.word.internal.read.ObjectReader;
import dev.thalweg.richtext.word.internal.read.Tags;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Recognizes proposals that the present text already has under another id, as from a redline and its clean copy. */
final class Repetitions {
    private static final int MAX_PARAGRAPH = 5_000;
    private static final int ANCHORS = 3;

    private final FlatText stored;
    private final FlatText returned;
    private final FlatText present;
    private final int[] storedToPresent;
    private final BitSet remaining;
    private final int[] storedToReturned;
    private final int[] returnedToPresent;

    Repetitions(Comparison comparison, FlatText present, int[] storedToPresent, BitSet remaining) {
        stored = comparison.snapshot.stored;
        returned = comparison.returned;
        this.present = present;
        this.storedToPresent = storedToPresent;
        this.remaining = remaining;
        storedToReturned = Diff.invert(IntStream.of(comparison.returnedToSent).map(comparison::sentToStored).toArray(),
                stored.length());
        returnedToPresent = Diff.unmatched(returned.length());
    }

    /** Returns a hash of the words of a file with all changes accepted, which a redline and its clean copy share. */
    static String wording(Comparison comparison) {
        FlatText text = comparison.returned;
        StringBuilder words = new StringBuilder();
        for (int at = 0; at < text.length(); at++) {
            if (!text.startsBlock(at) && Tags.deletion(text.attributes(at)) == null) {
                words.append(text.charAt(at)).append(Attributes.string(text.attributes(at), ObjectReader.NAME, ""));
            }
        }
        return Origin.hashOf(comparison.snapshot.origin.hash(), words).substring(0, 12);
    }

    /** Returns where the present text has a character of a recognized insertion, or {@link Diff#NONE}. */
    int positionOf(int returnedAt) {
        return returnedAt < 0 ? Diff.NONE : returnedToPresent[returnedAt];
    }

    boolean recognize(Proposal proposal) {
        // Only characters are compared, which tell nothing about formats and pictures.
        if (proposal.isFormat() || proposal.insertions()
                .anyMatch(step -> step.attributes().has(ObjectReader.SOURCE)
                        || Tags.deletion(step.attributes()) != null)) {
            return false;
        }
        return hasSameEdit(proposal) || (proposal.tag == null && hasSameParagraphs(proposal));
    }

    private boolean hasSameEdit(Proposal proposal) {
        int[] places = proposal.insertions().mapToInt(Proposal.Insert::from).distinct().toArray();
        if (places.length != 1 || proposal.steps.stream().flatMapToInt(step -> IntStream.range(step.from(), step.to()))
                .anyMatch(at -> remaining.get(at) && Tags.deletion(present.attributes(storedToPresent[at])) == null)) {
            return false;
        }
        int[] own = proposal.insertions().flatMapToInt(step -> IntStream.range(step.returnedFrom(), step.returnedTo()))
                .toArray();
        if (hasInsertion(places[0], own)) {
            return true;
        }
        // A comparison of words can take the space at the other end of an insertion than its author did.
        boolean slides = proposal.tag == null && proposal.steps.stream().allMatch(Proposal.Insert.class::isInstance);
        int first = own[0];
        int last = own[own.length - 1];
        return slides && ((isSpace(first - 1) && isSpace(last)
                && hasInsertion(places[0] - 1, IntStream.range(first - 1, last).toArray()))
                || (isSpace(first) && isSpace(last + 1)
                        && hasInsertion(places[0] + 1, IntStream.rangeClosed(first + 1, last + 1).toArray())));
    }

    private boolean isSpace(int at) {
        return at >= 0 && at < returned.length() && returned.charAt(at) == ' ';
    }

    /* Returns whether the present text has some returned characters at a stored position. */
    private boolean hasInsertion(int place, int[] own) {
        int previous = remaining.previousSetBit(Math.max(0, place) - 1);
        int next = remaining.nextSetBit(Math.max(0, place));
        int from = previous < 0 ? 0 : storedToPresent[previous] + 1;
        int to = Math.min(from + own.length + MAX_PARAGRAPH, next < 0 ? present.length() : storedToPresent[next]);
        Map<String, List<Integer>> bySuggestion = IntStream.range(from, to).boxed().collect(Collectors
                .groupingBy(
                        at -> SuggestionKeys.id(Attributes.object(present.attributes(at), SuggestionKeys.INSERTION))));
        for (List<Integer> other : bySuggestion.values()) {
            if (other.size() == own.length
                    && IntStream.range(0, own.length)
                            .allMatch(i -> returned.charAt(own[i]) == present.charAt(other.get(i)))) {
                IntStream.range(0, own.length).forEach(i -> returnedToPresent[own[i]] = other.get(i));
                return true;
            }
        }
        return false;
    }

    /* A comparison of words can divide a change differently than its author did. */
    private boolean hasSameParagraphs(Proposal proposal) {
        List<Integer> starts = anchors(proposal.steps.getFirst().from() - 1, -1);
        List<Integer> ends = anchors(proposal.steps.getLast().to(), 1);
        if (starts.isEmpty() || ends.isEmpty() || ends.getFirst() - starts.getFirst() > MAX_PARAGRAPH
                || !hasChanged(starts.getLast(), ends.getLast())) {
            return false;
        }
        return starts.stream().anyMatch(from -> ends.stream().anyMatch(to -> isAsReturned(from, to)));
    }

    private boolean hasChanged(int from, int to) {
        return !accepted(present, at -> storedToPresent[at], from, to).equals(accepted(stored, at -> at, from, to));
    }

    private boolean isAsReturned(int from, int to) {
        String now = accepted(present, at -> storedToPresent[at], from, to);
        return now.equals(accepted(returned, at -> storedToReturned[at], from, to)) && hasChanged(from, to);
    }

    /* Returns the nearest characters that all three texts have, and then the nearest such bounds of blocks. */
    private List<Integer> anchors(int start, int direction) {
        List<Integer> found = new ArrayList<>();
        for (int at = start; found.size() < 2 * ANCHORS && Math.abs(at - start) < MAX_PARAGRAPH; at += direction) {
            if (at < 0 || at == stored.length()) {
                found.add(at);
                break;
            }
            boolean common = remaining.get(at) && storedToReturned[at] != Diff.NONE
                    && Tags.deletion(present.attributes(storedToPresent[at])) == null;
            if (common && (found.size() < ANCHORS || stored.isBoundary(at))) {
                found.add(at);
            }
        }
        return found;
    }

    private String accepted(FlatText text, IntUnaryOperator position, int after, int before) {
        StringBuilder characters = new StringBuilder();
        IntStream.range(after < 0 ? 0 : position.applyAsInt(after) + 1,
                before == stored.length() ? text.length() : position.applyAsInt(before))
                .filter(at -> Tags.deletion(text.attributes(at)) == null)
                .forEach(at -> characters.append(text.charAt(at)));
        return characters.toString();
    }
}
