package dev.thalweg.restore.internal;

import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.EditContext;
import dev.thalweg.dds.internal.Original;
import dev.thalweg.dds.string.IntervalCollection;
import dev.thalweg.dds.string.Segment;
import dev.thalweg.dds.string.SequenceInterval;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.string.StringEdit;
import dev.thalweg.dds.string.WriteOption;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Gives a string its earlier text, markers, properties and intervals. The result equals the earlier string in each
 * position, so rich text has the same blocks and marks again.
 */
final class StringRestore {
    private final SharedString earlier;
    private final SharedString string;
    private final Place place;
    private final List<StringEdit> edits = new ArrayList<>();
    /* For each earlier position, that of the same character before the edits, or NONE. */
    private final int[] kept;
    private final Origins origins;
    /* The names of the inserted delimiters whose originals stay for other ones, by their positions. */
    private final Map<Integer, Original> exchanged = new HashMap<>();
    /* One for each insertion among the edits. */
    private final List<@Nullable Original> names = new ArrayList<>();

    private StringRestore(SharedString earlier, SharedString string, Lineage lineage, Place place) {
        this.earlier = earlier;
        this.string = string;
        this.place = place;
        Characters wanted = new Characters(earlier, place::properties);
        Characters present = new Characters(string, properties -> properties);
        origins = lineage.origins(earlier, 0);
        kept = KeptText.complete(wanted, present, origins != Origins.UNKNOWN ? origins.kept.matching(wanted.length())
                : wanted.hasBlocks() && !lineage.comparesOnly() ? BlockMatch.of(wanted, present)
                        : TextMatch.of(wanted, present));
        for (int i = 0; i < kept.length; i++) {
            Original name = kept[i] != Alignment.NONE && wanted.isDelimiter(i) ? origins.name(i) : null;
            int replaced = name == null ? -1 : origins.kept.earlier(kept[i]);
            if (name != null && replaced >= 0 && kept[replaced] == Alignment.NONE) {
                exchanged.put(replaced, new Original(name.removal(), name.position(), kept[i], null));
            }
        }
        compare(wanted, present);
        edits.addAll(RestoredSuggestions.edits(earlier, kept));
    }

    /**
     * Makes the edits.
     *
     * @param anchors selects the labels of intervals that belong to a part which is not restored. These return to their
     *                words, but are neither added nor deleted
     */
    static void apply(SharedString earlier, SharedString string, Lineage lineage, Place place,
            Predicate<String> anchors) {
        StringRestore restore = new StringRestore(earlier, string, lineage, place);
        Map<String, List<SequenceInterval>> before = new LinkedHashMap<>();
        earlier.getIntervalCollectionLabels().forEach(label -> before.put(label, List.of()));
        string.getIntervalCollectionLabels()
                .forEach(label -> before.put(label, string.getIntervalCollection(label).intervals()));
        boolean sameText = earlier.getLength() == string.getLength()
                && Arrays.stream(restore.kept).noneMatch(position -> position == Alignment.NONE);
        Iterator<@Nullable Original> names = restore.names.iterator();
        ChannelDriver.currentEdit(string).with(EditContext.restoring(position -> names.hasNext() ? names.next() : null),
                () -> string.groupOperation(restore.edits));
        // Only an interval that had sides gets them, so the clients of this document can read that.
        string.enable(WriteOption.INTERVAL_STICKINESS);
        before.forEach((label, intervals) -> {
            // Rules let a user move the anchors of others only together with the text.
            if (!anchors.test(label) || !sameText) {
                restore.intervals(label, intervals, anchors.test(label));
            }
        });
    }

    /* The edits go from the start to the end, so all before a position is as it was, and the positions are the earlier ones. */
    /* Compares by identity: the positions of a segment share one object. */
    private void compare(Characters wanted, Characters present) {
        int start = 0;
        int next = 0;
        int gapEnd = 0;
        for (Segment segment : earlier.getSegments(0, kept.length)) {
            JsonObject properties = wanted.properties(start);
            int end = start + segment.length();
            for (int from = start, to; from < end; from = to) {
                int match = kept[from];
                to = from + 1;
                if (match == Alignment.NONE) {
                    int limit = exchanged.containsKey(from) ? to : origins.end(from, end);
                    while (to < limit && kept[to] == Alignment.NONE && !exchanged.containsKey(to)) {
                        to++;
                    }
                    while (gapEnd < kept.length && (gapEnd < from || kept[gapEnd] == Alignment.NONE)) {
                        gapEnd++;
                    }
                    int passed = passed(wanted, from, present, next,
                            gapEnd < kept.length ? kept[gapEnd] : present.length());
                    names.add(exchanged.getOrDefault(from, origins.name(from)));
                    edits.add(new StringEdit.Insert(from + passed, switch (segment) {
                        case Segment.Text text ->
                                new Segment.Text(text.text().substring(from - start, to - start), properties);
                        case Segment.Marker marker -> new Segment.Marker(marker.refType(), properties);
                    }));
                    edits.add(new StringEdit.Remove(from, from + passed));
                    next += passed;
                } else {
                    while (to < end && kept[to] == kept[to - 1] + 1
                            && present.properties(kept[to]) == present.properties(match)) {
                        to++;
                    }
                    // Empty edits are not sent.
                    edits.add(new StringEdit.Remove(from, from + match - next));
                    edits.add(new StringEdit.Annotate(from, to, difference(present.properties(match), properties)));
                    next = match + to - from;
                }
            }
            start = end;
        }
        edits.add(new StringEdit.Remove(start, start + present.length() - next));
    }

    /**
     * Returns how many characters of a gap stand before the tombstone of an insertion. It goes behind them, so that clients
     * with and without that tombstone agree where concurrent edits belong. What is typed into a removed block must not enter
     * another one.
     *
     * @param from the earlier position of the insertion
     * @param next the present position at which the rest of the gap begins
     */
    private int passed(Characters wanted, int from, Characters present, int next, int gapEnd) {
        int end = exchanged.containsKey(from) ? next : Math.min(origins.place(from), gapEnd);
        boolean fits = end > next && (wanted.beginsBlock(from) ? present.beginsBlock(next) && present.endsBlock(end - 1)
                : IntStream.range(next, end).noneMatch(present::isDelimiter));
        return fits ? end - next : 0;
    }

    /* Returns the annotation that turns some properties into others. */
    private static JsonObject difference(JsonObject present, JsonObject wanted) {
        JsonObject.Builder changed = JsonObject.builder();
        for (int i = 0; i < wanted.size(); i++) {
            if (!wanted.value(i).equals(present.get(wanted.name(i)))) {
                changed.put(wanted.name(i), wanted.value(i));
            }
        }
        for (int i = 0; i < present.size(); i++) {
            if (!wanted.has(present.name(i))) {
                changed.put(present.name(i), JsonNull.NULL);
            }
        }
        return changed.build();
    }

    private void intervals(String label, List<SequenceInterval> before, boolean anchors) {
        IntervalCollection collection = string.getIntervalCollection(label);
        Map<String, SequenceInterval> present = new LinkedHashMap<>();
        before.forEach(interval -> present.put(interval.id(), interval));
        for (SequenceInterval wanted : earlier.getIntervalCollection(label).intervals()) {
            SequenceInterval old = present.remove(wanted.id());
            if (old == null && anchors) {
                continue;
            }
            JsonObject properties = place.properties(wanted.properties());
            if (wanted.start() < 0 || wanted.start() > wanted.end() || wanted.end() >= kept.length) {
                // Its text had been removed. No edit can put an interval there.
                SequenceInterval now = collection.getIntervalById(wanted.id());
                if (!anchors && (now == null || now.start() != wanted.start() || now.end() != wanted.end())) {
                    place.omit("the position of the interval " + wanted.id() + " in " + label + ", which had no text");
                }
            } else if (old == null) {
                collection.add(wanted.start(), wanted.startSide(), wanted.end(), wanted.endSide(),
                        properties.with("intervalId", JsonValue.of(wanted.id())));
            } else if (old.start() < 0 || old.end() < 0 || kept[wanted.start()] != old.start()
                    || kept[wanted.end()] != old.end() || wanted.startSide() != old.startSide()
                    || wanted.endSide() != old.endSide()) {
                collection.change(wanted.id(), wanted.start(), wanted.startSide(), wanted.end(), wanted.endSide());
            }
            if (old != null && !old.properties().equals(properties)) {
                collection.change(wanted.id(), difference(old.properties(), properties));
            }
        }
        if (!anchors) {
            present.keySet().forEach(collection::removeIntervalById);
        }
    }
}
