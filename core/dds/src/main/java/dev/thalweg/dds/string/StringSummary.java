package dev.thalweg.dds.string;

import dev.thalweg.dds.sequence.internal.Chunks;
import dev.thalweg.dds.sequence.internal.History;
import dev.thalweg.dds.sequence.internal.Run;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.SummaryBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The summary formats of Fluid's SharedString. The folder {@code content} has the segments in chunks, of which the
 * first is {@code header} and lists the others. The blob {@code header} next to the folder has the intervals.
 *
 * <p>In the default format, the segments are the state at the start of the window, and {@code content/catchupOps} has
 * the operations since. In version 1, they are the present state with tombstones, and name who inserted or removed them
 * in the window.
 */
final class StringSummary {
    private static final String HEADER = "header";
    private static final String CONTENT = "content";
    private static final String OPERATIONS = "catchupOps";
    private static final String OLD_LABEL_PREFIX = "intervalCollections/";
    private static final String WHAT = "a string's summary";
    private static final int CHUNK_LENGTH = 10_000;

    private final Chunks chunks;
    private final SegmentJoiner joiner = new SegmentJoiner();

    private StringSummary(boolean version1) {
        chunks = new Chunks(version1, CHUNK_LENGTH);
    }

    static SummaryNode.Tree write(StringKernel kernel, boolean prefersVersion1) {
        History history = new History(kernel.sequence());
        int sequenceNumber = Math.max(history.start(), kernel.sequence().positions().sequenceNumber());
        // Version 1 cannot describe what an obliterate does to insertions that are still to come.
        boolean version1 = prefersVersion1 && !history.hasObliterates();
        StringSummary writer = new StringSummary(version1);
        if (version1) {
            history.forEachSequenced(writer::add);
        } else {
            history.forEachAtStart(writer::add);
        }
        writer.addJoined();
        SummaryBuilder content = writer.chunks.write(history.start(), sequenceNumber);
        if (!version1) {
            writeOperations(history, content);
        }
        SummaryBuilder summary = new SummaryBuilder();
        JsonObject intervals = intervals(kernel.intervals(), sequenceNumber);
        if (intervals.size() > 0) {
            summary.text(HEADER, intervals.toJson());
        }
        return summary.put(CONTENT, content.build()).build();
    }

    private void add(Run run, JsonObject properties, History.@Nullable Author insertion,
            List<History.Author> removals) {
        if (insertion == null && removals.isEmpty()) {
            joiner.add(run, 0, run.length(), properties);
            return;
        }
        addJoined();
        joiner.add(run, 0, run.length(), properties);
        chunks.add(SegmentJoiner.toJson(joiner.segments().get(0)), run.length(), insertion, removals);
    }

    private void addJoined() {
        joiner.segments()
                .forEach(segment -> chunks.add(SegmentJoiner.toJson(segment), segment.length(), null, List.of()));
    }

    private static void writeOperations(History history, SummaryBuilder content) {
        List<JsonValue> messages = new ArrayList<>();
        for (History.Message message : history.messages()) {
            messages.add(JsonObject.builder().put("clientId", message.clientId())
                    .put("clientSequenceNumber", messages.size() + 1)
                    .put("referenceSequenceNumber", message.reference()).put("sequenceNumber", message.sequenceNumber())
                    .put("minimumSequenceNumber", history.start()).put("type", "op").put("timestamp", 0)
                    .put("contents", StringCodec.write(message.edit())).build());
        }
        if (!messages.isEmpty()) {
            content.text(OPERATIONS, new JsonArray(messages).toJson());
        }
    }

    private static JsonObject intervals(Intervals intervals, int sequenceNumber) {
        JsonObject.Builder collections = JsonObject.builder();
        for (String label : intervals.labels()) {
            List<JsonValue> rows = new ArrayList<>();
            for (IntervalEdit interval : intervals.sequenced(label)) {
                List<JsonValue> row = new ArrayList<>(List.of(Objects.requireNonNull(interval.start()).positionToJson(),
                        Objects.requireNonNull(interval.end()).positionToJson(), JsonValue.of(sequenceNumber),
                        JsonValue.of(IntervalEdit.TYPE),
                        interval.properties().with(IntervalEdit.ID, JsonValue.of(interval.id()))));
                int stickiness = IntervalEdit.stickiness(interval.start(), interval.end());
                if (stickiness != IntervalEdit.DEFAULT_STICKINESS) {
                    row.add(JsonValue.of(stickiness));
                }
                rows.add(new JsonArray(row));
            }
            if (!rows.isEmpty()) {
                collections.put(label, JsonObject.of("type", JsonValue.of("sharedStringIntervalCollection"), "value",
                        JsonObject.builder().put("label", label).put("intervals", new JsonArray(rows))
                                .put("version", 2).build()));
            }
        }
        return collections.build();
    }

    /** Returns true if it is evident without parsing that a summary has no edits in its window. */
    static boolean hasNoEdits(SummaryNode.Tree summary) {
        SummaryNode.Tree content = summary.tree(CONTENT);
        String header = content == null || content.get(OPERATIONS) != null ? null : content.text(HEADER);
        // Both Fluid and this class begin the default format like this.
        return header != null && header.startsWith("{\"chunkStartSegmentIndex\"");
    }

    /**
     * Loads a summary of either format.
     *
     * @throws ProtocolException if it is invalid or incomplete
     */
    static StringKernel read(SummaryNode.Tree summary) throws ProtocolException {
        SummaryNode.Tree content = summary.tree(CONTENT);
        if (content == null) {
            throw new ProtocolException(WHAT + " has no folder " + CONTENT);
        }
        StoredSegments stored = hasNoEdits(summary) && summary.get(HEADER) == null ? StoredSegments.read(content, WHAT)
                : null;
        if (stored != null) {
            return new StringKernel(stored);
        }
        StringKernel kernel = new StringKernel();
        History history = new History(kernel.sequence());
        Chunks.read(content, WHAT, history::startAt, (segment, insertion, removals) -> history
                .append(StringCodec.readSegment(segment, 0), insertion, removals));
        history.finish();
        String operations = content.text(OPERATIONS);
        if (operations != null) {
            readOperations(kernel, JsonCasts.array(JsonValue.parse(operations), OPERATIONS), history.start());
        }
        String intervals = summary.text(HEADER);
        if (intervals != null) {
            readIntervals(kernel.intervals(), JsonCasts.object(JsonValue.parse(intervals), HEADER));
        }
        return kernel;
    }

    private static void readOperations(StringKernel kernel, JsonArray messages, int start) throws ProtocolException {
        int previous = start + 1;
        for (JsonValue value : messages.values()) {
            JsonObject message = JsonCasts.object(value, "a message of " + OPERATIONS);
            int sequenceNumber = message.integer("sequenceNumber", previous, Integer.MAX_VALUE - 1);
            try {
                kernel.remote(kernel.read(message.require("contents")), message.string("clientId"),
                        message.integer("referenceSequenceNumber", start, sequenceNumber), sequenceNumber);
            } catch (IllegalArgumentException e) {
                throw new ProtocolException("operation " + sequenceNumber + " of " + WHAT + ": " + e.getMessage());
            }
            kernel.events.discard();
            previous = sequenceNumber;
        }
    }

    private static void readIntervals(Intervals intervals, JsonObject collections) throws ProtocolException {
        for (int i = 0; i < collections.size(); i++) {
            String key = collections.name(i);
            String label = key.startsWith(OLD_LABEL_PREFIX) ? key.substring(OLD_LABEL_PREFIX.length()) : key;
            JsonValue value = collections.object(key).require("value");
            JsonArray rows = value instanceof JsonArray old ? old : JsonCasts.object(value, key).array("intervals");
            for (JsonValue row : rows.values()) {
                intervals.sequenced(row instanceof JsonArray array ? readInterval(label, array)
                        : IntervalEdit.read(IntervalEdit.Kind.ADD, label, JsonCasts.object(row, "interval")), null);
            }
        }
    }

    private static IntervalEdit readInterval(String label, JsonArray row) throws ProtocolException {
        if (row.size() < 5) {
            throw new ProtocolException("an interval must have at least 5 elements, had " + row.size());
        }
        int stickiness = row.size() > 5 ? JsonCasts.integer(row.get(5), "stickiness", 0, 3)
                : IntervalEdit.DEFAULT_STICKINESS;
        return IntervalEdit.of(IntervalEdit.Kind.ADD, label,
                IntervalEdit.Endpoint.read(row.get(0), (stickiness & 1) == 0 ? Side.BEFORE : Side.AFTER),
                IntervalEdit.Endpoint.read(row.get(1), (stickiness & 2) == 0 ? Side.AFTER : Side.BEFORE),
                JsonCasts.object(row.get(4), "the properties of an interval"));
    }
}
