package dev.thalweg.schema.internal;

import dev.thalweg.dds.string.Segment;
import dev.thalweg.dds.string.SequenceInterval;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.string.Side;
import dev.thalweg.dds.string.StringEdit;
import dev.thalweg.dds.string.WriteOption;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.text.internal.CopiedMentions;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** Copies a string without its review: pending suggestions, the anchors of comments, and the notifications of mentions. */
final class TextCopy {
    private static final String ANCHORS = "part:";

    private TextCopy() {}

    static void copy(SharedString from, SharedString to, UnaryOperator<JsonValue> values) {
        List<StringEdit> edits = new ArrayList<>();
        // For each position of the original, the number of copied ones before it.
        int[] before = new int[from.getLength() + 1];
        int position = 0;
        for (Segment segment : from.getSegments(0, from.getLength())) {
            boolean kept = !SuggestionKeys.isInserted(segment.properties());
            if (kept) {
                JsonObject properties = CopiedMentions
                        .marked((JsonObject) values.apply(SuggestionKeys.baseAttributes(segment.properties())));
                edits.add(new StringEdit.Insert(before[position], segment instanceof Segment.Text text
                        ? new Segment.Text(text.text(), properties)
                        : new Segment.Marker(((Segment.Marker) segment).refType(), properties)));
            }
            for (int end = position + segment.length(); position < end; position++) {
                before[position + 1] = before[position] + (kept ? 1 : 0);
            }
        }
        to.groupOperation(edits);
        for (String label : from.getIntervalCollectionLabels()) {
            if (!label.startsWith(ANCHORS)) {
                from.getIntervalCollection(label).intervals().forEach(each -> add(each, label, before, to, values));
            }
        }
    }

    private static void add(SequenceInterval interval, String label, int[] before, SharedString to,
            UnaryOperator<JsonValue> values) {
        int start = interval.start() < 0 ? 0 : before[interval.start()];
        int end = interval.end() < 0 ? -1 : before[interval.end() + 1] - 1;
        if (start > end) {
            return;
        }
        if (interval.startSide() != Side.BEFORE || interval.endSide() != Side.BEFORE) {
            // The original shows that all clients of the document have this option.
            to.enable(WriteOption.INTERVAL_STICKINESS);
        }
        to.getIntervalCollection(label).add(start, interval.startSide(), end, interval.endSide(),
                ((JsonObject) values.apply(interval.properties())).with("intervalId", JsonValue.of(interval.id())));
    }
}
