package dev.thalweg.dds.sequence.internal;

import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.internal.Fault;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.SummaryBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The segments of a sequence in a summary of Fluid: blobs of which the first is {@code header} and lists the others. In
 * version 1, segments name who inserted or removed them in the window.
 */
public final class Chunks {
    private static final String HEADER = "header";

    /** Receives the segments of a summary. */
    @FunctionalInterface
    public interface Reader {
        /** Called for each segment, with the parameters of {@link History.Visitor#visit}. */
        void read(JsonValue segment, History.@Nullable Author insertion, List<History.Author> removals)
                throws ProtocolException;
    }

    private static final class Chunk {
        final List<JsonValue> segments = new ArrayList<>();
        int length;
    }

    private final List<Chunk> chunks = new ArrayList<>(List.of(new Chunk()));
    private final boolean version1;
    private final int chunkLength;
    private int length;
    private int count;

    /**
     * Begins to write.
     *
     * @param chunkLength a chunk ends with the segment that reaches this number of units
     */
    public Chunks(boolean version1, int chunkLength) {
        this.version1 = version1;
        this.chunkLength = chunkLength;
    }

    /** Appends a segment, with the parameters of {@link History.Visitor#visit}. */
    public void add(JsonValue segment, int units, History.@Nullable Author insertion, List<History.Author> removals) {
        if (chunks.get(chunks.size() - 1).length >= chunkLength && (version1 || chunks.size() == 1)) {
            chunks.add(new Chunk());
        }
        Chunk chunk = chunks.get(chunks.size() - 1);
        chunk.segments
                .add(insertion == null && removals.isEmpty() ? segment : withAuthors(segment, insertion, removals));
        chunk.length += units;
        length += units;
        count++;
    }

    private static JsonValue withAuthors(JsonValue segment, History.@Nullable Author insertion,
            List<History.Author> removals) {
        JsonObject.Builder json = JsonObject.builder().put("json", segment);
        if (insertion != null) {
            json.put("seq", insertion.sequenceNumber()).put("client", insertion.clientId());
        }
        if (!removals.isEmpty()) {
            List<String> clients = new ArrayList<>();
            removals.forEach(removal -> clients.add(removal.clientId()));
            json.put("removedSeq", removals.get(0).sequenceNumber()).put("removedClient", clients.get(0))
                    .put("removedClientIds", JsonArray.ofStrings(clients));
        }
        return json.build();
    }

    /**
     * Returns the blobs.
     *
     * @param start          the start of the window
     * @param sequenceNumber at least that of every edit
     */
    public SummaryBuilder write(int start, int sequenceNumber) {
        SummaryBuilder content = new SummaryBuilder();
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
            content.text(name(i), json.build().toJson());
            index += chunk.segments.size();
        }
        return content;
    }

    private JsonObject metadata(int start, int sequenceNumber) {
        List<JsonValue> names = new ArrayList<>();
        for (int i = 0; i < chunks.size(); i++) {
            names.add(JsonObject.of("id", JsonValue.of(name(i))));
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

    private String name(int index) {
        return index == 0 ? HEADER : version1 ? "body_" + (index - 1) : "body";
    }

    /**
     * Reads the segments of either version.
     *
     * @param what        the summary, for errors
     * @param windowStart receives the argument of {@link History#startAt}, before the first segment is read
     * @throws ProtocolException if the summary is invalid or incomplete
     */
    public static void read(SummaryNode.Tree content, String what, IntConsumer windowStart, Reader reader)
            throws ProtocolException {
        JsonObject header = chunk(content, HEADER, what);
        JsonObject metadata = header.optionalObject("headerMetadata");
        List<String> names = new ArrayList<>();
        if (metadata == null) {
            windowStart.accept(number(header, "chunkSequenceNumber"));
            names.addAll(content.text("body") == null ? List.of(HEADER) : List.of(HEADER, "body"));
        } else {
            windowStart.accept(
                    number(metadata, metadata.has("minSequenceNumber") ? "minSequenceNumber" : "sequenceNumber"));
            for (JsonValue name : metadata.array("orderedChunkMetadata").values()) {
                names.add(JsonCasts.object(name, "chunk metadata").string("id"));
            }
        }
        int count = 0;
        for (String name : names) {
            JsonObject chunk = name.equals(HEADER) ? header : chunk(content, name, what);
            JsonArray segments = chunk.array(chunk.has("version") ? "segments" : "segmentTexts");
            for (int i = 0; i < segments.size(); i++) {
                readSegment(segments.get(i), reader);
            }
            count += segments.size();
        }
        int total = number(metadata == null ? header : metadata, "totalSegmentCount");
        if (count != total) {
            throw new ProtocolException(what + " has " + count + " of " + total + " segments");
        }
    }

    private static JsonObject chunk(SummaryNode.Tree content, String name, String what) throws ProtocolException {
        JsonObject chunk = JsonCasts.object(JsonValue.parse(content.requireText(name, what)), name);
        String version = chunk.optionalString("version");
        if (version != null && !version.equals("1")) {
            throw Fault.UNSUPPORTED.exception(what + " has the unknown version " + version);
        }
        return chunk;
    }

    private static void readSegment(JsonValue segment, Reader reader) throws ProtocolException {
        if (!(segment instanceof JsonObject object && object.has("json"))) {
            reader.read(segment, null, List.of());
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
        reader.read(object.require("json"),
                object.has("seq") ? new History.Author(client == null ? "" : client, number(object, "seq")) : null,
                removals);
    }

    private static int number(JsonObject object, String name) throws ProtocolException {
        return object.integer(name, 0, Integer.MAX_VALUE - 1);
    }
}
