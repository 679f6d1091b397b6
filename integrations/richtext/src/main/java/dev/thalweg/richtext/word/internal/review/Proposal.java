package dev.thalweg.richtext.word.internal.review;

import dev.thalweg.json.JsonObject;
import dev.thalweg.richtext.internal.Attributes;
import dev.thalweg.richtext.internal.Schema;
import dev.thalweg.richtext.word.internal.ooxml.Origin;
import dev.thalweg.richtext.word.internal.read.Entries;
import dev.thalweg.richtext.word.internal.read.Tags;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What becomes one suggestion. Its positions are those of the stored text at the point of the export. */
public final class Proposal {
    /** A change of the characters from one position to another. */
    sealed interface Step {
        int from();

        int to();
    }

    /** Inserts a range of the returned text. */
    record Insert(int from, int returnedFrom, int returnedTo, JsonObject attributes) implements Step {
        @Override
        public int to() {
            return from;
        }
    }

    record Delete(int from, int to) implements Step {}

    /** Applies the differences between two sets of attributes. */
    record Format(int from, int to, JsonObject before, JsonObject after) implements Step {}

    /** The tag of its tracked part, or null if nothing of it was tracked. */
    @Nullable
    JsonObject tag;
    final List<Step> steps = new ArrayList<>();

    Proposal(@Nullable JsonObject tag) {
        this.tag = tag;
    }

    /** Adds a step, or extends the last one by it. */
    void add(Step step) {
        Step last = steps.isEmpty() || steps.getLast().to() < step.from() || steps.getLast().from() > step.from() ? null
                : steps.getLast();
        Step joined = switch (step) {
            case Insert next -> last instanceof Insert first && first.returnedTo == next.returnedFrom
                    && first.attributes.equals(next.attributes)
                            ? new Insert(first.from, first.returnedFrom, next.returnedTo, first.attributes) : null;
            case Delete next -> last instanceof Delete first ? new Delete(first.from, next.to) : null;
            case Format next -> last instanceof Format first && first.before.equals(next.before)
                    && first.after.equals(next.after) ? new Format(first.from, next.to, first.before, first.after)
                            : null;
        };
        if (joined == null) {
            steps.add(step);
        } else {
            steps.set(steps.size() - 1, joined);
        }
    }

    boolean isFormat() {
        return steps.getFirst() instanceof Format;
    }

    Stream<Insert> insertions() {
        return steps.stream().filter(Insert.class::isInstance).map(Insert.class::cast);
    }

    /**
     * Returns an id that is the same whenever and by whomever the file is uploaded.
     *
     * @param characters returns what counts for a returned character
     */
    String id(Origin origin, IntFunction<String> characters) {
        Stream<String> content = steps.stream().map(step -> step.from() + " " + step.to() + switch (step) {
            case Insert insert -> "+" + IntStream.range(insert.returnedFrom, insert.returnedTo).mapToObj(characters)
                    .collect(Collectors.joining());
            case Delete ignored -> "-";
            case Format format -> Attributes.names(format.after).stream().sorted().map(key -> key
                    + (key.equals(Schema.IN) ? StoredPaths.shape(Entries.of(format.after)) : format.after.get(key)))
                    .toList();
        });
        return Origin
                .hashOf(Stream.concat(Stream.of(origin.hash(), tag == null ? "" : Tags.name(tag)), content).toArray())
                .substring(0, 16);
    }
}
