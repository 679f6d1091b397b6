package dev.thalweg.dds.string;

import dev.thalweg.dds.sequence.internal.History;
import dev.thalweg.dds.sequence.internal.Run;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.SummaryBuilder;
import dev.thalweg.storage.SummaryNode;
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
    /* A chunk ends with the segment that reaches this length. */
    private static final int CHUNK_LENGTH = 10_000;

    private static final class Chunk {
        final List<JsonValue> segments = new ArrayList<>();
        int length;
    }

    private final List<Chunk> chunks = new ArrayList<>(List.of(new Chunk()));
    private final SummaryBuilder content = new SummaryBuilder();
    private final SegmentJoiner joiner = new SegmentJoiner();
    private final boolean version1;
    private int length;
    private int count;

    private StringSummary(boolean version1) {
        this.version1 = version1;
    }

    static SummaryNode.Tree write(StringKernel kernel, boolean version1) {
        History history = new History(kernel.sequence);
        int sequenceNumber = Math.max(history.start(), kernel.sequence.positions().sequenceNumber());
        // Version 1 cannot describe what an obliterate does to insertions that are still to come.
        StringSummary writer = new StringSummary(version1 && !history.hasObliterates());
        if (writer.version1) {
            history.forEachSequenced(writer::add);
        } else {
            history.forEachAtStart(writer::add);
        }
        writer.addJoined();
        writer.writeChunks(history.start(), sequenceNumber);
        if (!writer.version1) {
            writer.writeOperations(history);
        }
        SummaryBuilder summary = new SummaryBuilder();
        JsonObject intervals = intervals(kernel.intervals, sequenceNumber);
        if (intervals.size() > 0) {
            summary.text(HEADER, intervals.toJson());
        }
        return summary.put(CONTENT, writer.content.build()).build();
    }

    private void add(Run run, JsonObject properties, History.@Nullable Author insertion,
            List<History.Author> removals) {
        if (insertion == null && removals.isEmpty()) {
            joiner.add(run, 0, run.length(), properties);
            return;
        }
        addJoined();
        joiner.add(run, 0, run.length(), properties);
        JsonObject.Builder json = JsonObject.builder().put("json", SegmentJoiner.toJson(joiner.segments().get(0)));
        if (insertion != null) {
            json.put("seq", insertion.sequenceNumber()).put("client", insertion.clientId());
        }
        if (!removals.isEmpty()) {
            List<String> clients = new ArrayList<>();
            removals.forEach(removal -> clients.add(removal.clientId()));
            json.put("removedSeq", removals.get(0).sequenceNumber()).put("removedClient", clients.get(0))
                    .put("removedClientIds", JsonArray.ofStrings(clients));
        }
        add(json.build(), run.length());
    }

    private void addJoined() {
        joiner.segments().forEach(segment -> add(SegmentJoiner.toJson(segment), segment.length()));
    }

    private void add(JsonValue segment, int units) {
        if (chunks.get(chunks.size() - 1).length >= CHUNK_LENGTH && (version1 || chunks.size() == 1)) {
            chunks.add(new Chunk());
        }
        Chunk chunk = chunks.get(chunks.size() - 1);
        chunk.segments.add(segment);
        chunk.length += units;
        length += units;
        count++;
    }

    private void writeChunks(int start, int sequenceNumber) {
        int index = 0;
        for (int i = 0; i < chunks.size(); i++) {
            Chunk chunk = chunks.get(i);
            JsonObject.Builder json = JsonObject.builder();
            if (version1) {
                json.put("version", "1").put("segmentCount", chunk.segments.size()).put("length", chunk.length)
                        .put("segments", new JsonArray(chunk.segments)).put("startIndex", index);
            } else {
                json.put("chunkStartSegmentIndex", index).put("chunkSegmentCount", chunk.segments.size())
                        .put("chunkLengthChars", chunk.length).put("totalLengthChars", length)
                        .put("totalSegmentCount", count).put("chunkSequenceNumber", start)
                        .put("segmentTexts", new JsonArray(chunk.segments));
            }
            json.putIfPresent("headerMetadata", i == 0 ? metadata(start, sequenceNumber) : null);
            content.text(chunkName(i), json.build().toJson());
            index += chunk.segments.size();
        }
    }

    private JsonObject metadata(int start, int sequenceNumber) {
        List<JsonValue> names = new ArrayList<>();
        for (int i = 0; i < chunks.size(); i++) {
            names.add(JsonObject.of("id", JsonValue.of(chunkName(i))));
        }
        JsonObject.Builder metadata = JsonObject.builder();
        if (version1) {
            metadata.put("minSequenceNumber", start).put("sequenceNumber", sequenceNumber)
                    .put("orderedChunkMetadata", new JsonArray(names));
        } else {
            metadata.put("orderedChunkMetadata", new JsonArray(names)).put("sequenceNumber", start);
        }
        return metadata.put("totalLength", length).put("totalSegmentCount", count).build();
    }

    private String chunkName(int index) {
        return index == 0 ? HEADER : version1 ? "body_" + (index - 1) : "body";
    }

    private void writeOperations(History history) {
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
        StringKernel kernel = new StringKernel();
        int start = readChunks(content, new History(kernel.sequence));
        String operations = content.text(OPERATIONS);
        if (operations != null) {
            readOperations(kernel, JsonCasts.array(JsonValue.parse(operations), OPERATIONS), start);
        }
        String intervals = summary.text(HEADER);
        if (intervals != null) {
            readIntervals(kernel.intervals, JsonCasts.object(JsonValue.parse(intervals), HEADER));
        }
        return kernel;
    }

    /* Returns the start of the window. */
    private static int readChunks(SummaryNode.Tree content, History history) throws ProtocolException {
        JsonObject header = chunk(content, HEADER);
        JsonObject metadata = header.optionalObject("headerMetadata");
        List<String> names = new ArrayList<>();
        int start;
        if (metadata == null) {
            start = number(header, "chunkSequenceNumber");
            names.addAll(content.text("body") == null ? List.of(HEADER) : List.of(HEADER, "body"));
        } else {
            start = number(metadata, metadata.has("minSequenceNumber") ? "minSequenceNumber" : "sequenceNumber");
            for (JsonValue name : metadata.array("orderedChunkMetadata").values()) {
                names.add(JsonCasts.object(name, "chunk metadata").string("id"));
            }
        }
        history.startAt(start);
        int count = 0;
        for (String name : names) {
            JsonObject chunk = name.equals(HEADER) ? header : chunk(content, name);
            JsonArray segments = chunk.array(chunk.has("version") ? "segments" : "segmentTexts");
            for (int i = 0; i < segments.size(); i++) {
                readSegment(segments.get(i), history);
            }
            count += segments.size();
        }
        int total = number(metadata == null ? header : metadata, "totalSegmentCount");
        if (count != total) {
            throw new ProtocolException(WHAT + " has " + count + " of " + total + " segments");
        }
        history.finish();
        return start;
    }

    private static JsonObject chunk(SummaryNode.Tree content, String name) throws ProtocolException {
        JsonObject chunk = JsonCasts.object(JsonValue.parse(content.requireText(name, WHAT)), name);
        String version = chunk.optionalString("version");
        if (version != null && !version.equals("1")) {
            throw new ProtocolException(WHAT + " has the unknown version " + version);
        }
        return chunk;
    }

    private static void readSegment(JsonValue segment, History history) throws ProtocolException {
        if (!(segment instanceof JsonObject object && object.has("json"))) {
            history.append(StringCodec.readSegment(segment, 0), null, List.of());
            return;
        }
        List<History.Author> removals = new ArrayList<>();
        if (object.has("removedSeq")) {
            List<String> clients = object.has("removedClientIds") ? object.array("removedClientIds").strings()
                    : List.of(object.string("removedClient"));
            // The others removed it later. Fluid cannot load catchupOps in which they have the first one's number.
            int first = number(object, "removedSeq");
            int later = Math.min(first + 1, Integer.MAX_VALUE - 1);
            for (String client : clients) {
                removals.add(new History.Author(client, client.equals(clients.get(0)) ? first : later));
            }
        }
        List<String> obliterators = object.optionalArray("movedClientIds").strings();
        JsonArray numbers = object.optionalArray("movedSeqs");
        for (int i = 0; i < obliterators.size(); i++) {
            removals.add(new History.Author(obliterators.get(i), i < numbers.size()
                    ? JsonCasts.integer(numbers.get(i), "movedSeqs", 0, Integer.MAX_VALUE - 1)
                    : number(object, "movedSeq")));
        }
        String client = object.optionalString("client");
        history.append(StringCodec.readSegment(object.require("json"), 0),
                object.has("seq") ? new History.Author(client == null ? "" : client, number(object, "seq")) : null,
                removals);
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

    private static int number(JsonObject object, String name) throws ProtocolException {
        return object.integer(name, 0, Integer.MAX_VALUE - 1);
    }
}
