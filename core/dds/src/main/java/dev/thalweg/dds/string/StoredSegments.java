package dev.thalweg.dds.string;

import dev.thalweg.dds.sequence.internal.Chunks;
import dev.thalweg.dds.sequence.internal.History;
import dev.thalweg.dds.sequence.internal.Sequence;
import dev.thalweg.dds.sequence.internal.SequenceEdit;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.SummaryNode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The valid segments of a summary that has no edits in its window. They can be read as a whole, and take a fraction of
 * the memory of a {@link Sequence}.
 */
final class StoredSegments {
    private static final int MAX_SHORT_HEADER = 10_000;
    private static final String ONE_SEGMENT = "{\"chunkStartSegmentIndex\":0,\"chunkSegmentCount\":1,";
    private static final String START = ",\"chunkSequenceNumber\":";
    private static final String SEGMENTS = ",\"segmentTexts\":[";
    private static final String METADATA = "],\"headerMetadata\":{\"orderedChunkMetadata\":[{\"id\":\"header\"}]";

    private final List<SequenceEdit.Insert> segments;
    private final int windowStart;
    private int length;

    private StoredSegments(List<SequenceEdit.Insert> segments, int windowStart) {
        this.segments = segments;
        this.windowStart = windowStart;
        for (int i = 0; i < segments.size(); i++) {
            length += segments.get(i).length();
        }
    }

    /** Reads {@link Chunks}. Returns null if a segment names who has inserted or removed it. */
    static @Nullable StoredSegments read(SummaryNode.Tree content, String what) throws ProtocolException {
        StoredSegments plain = readPlain(content.requireText("header", what));
        if (plain != null) {
            return plain;
        }
        List<SequenceEdit.Insert> segments = new ArrayList<>();
        int[] windowStart = {0};
        boolean[] hasAuthors = {false};
        Chunks.read(content, what, start -> windowStart[0] = start, (segment, insertion, removals) -> {
            segments.add(StringCodec.readSegment(segment, 0));
            hasAuthors[0] |= insertion != null || !removals.isEmpty();
        });
        return hasAuthors[0] ? null : new StoredSegments(segments, windowStart[0]);
    }

    /**
     * Reads a short text without properties, if its header is exactly what Fluid and {@link Chunks} write for it, and
     * otherwise returns null. Comparing the members around the text is much faster than parsing them.
     */
    static @Nullable StoredSegments readPlain(String header) {
        int start = header.length() > MAX_SHORT_HEADER || !header.startsWith(ONE_SEGMENT) ? -1
                : header.indexOf(START, ONE_SEGMENT.length());
        int from = start < 0 ? -1 : header.indexOf(SEGMENTS, start);
        int to = from < 0 ? -1 : header.lastIndexOf(METADATA);
        if (to <= from) {
            return null;
        }
        try {
            int windowStart = JsonCasts.integer(JsonValue.parse(header.substring(start + START.length(), from)),
                    "chunkSequenceNumber", 0, Integer.MAX_VALUE - 1);
            String json = header.substring(from + SEGMENTS.length(), to);
            if (!(json.startsWith("\"") && JsonValue.parse(json) instanceof JsonString text)) {
                return null;
            }
            int length = text.value().length();
            String expected = ONE_SEGMENT + "\"chunkLengthChars\":" + length + ",\"totalLengthChars\":" + length
                    + ",\"totalSegmentCount\":1" + START + windowStart + SEGMENTS + json + METADATA
                    + ",\"sequenceNumber\":" + windowStart + ",\"totalLength\":" + length
                    + ",\"totalSegmentCount\":1}}";
            return header.equals(expected) ? new StoredSegments(List.of(StringCodec.readSegment(text, 0)), windowStart)
                    : null;
        } catch (ProtocolException e) {
            // Reading all of it gives the error that names the place.
            return null;
        }
    }

    int length() {
        return length;
    }

    /** Returns the text without markers. */
    String text() {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < segments.size(); i++) {
            if (segments.get(i).content() instanceof String content) {
                text.append(content);
            }
        }
        return text.toString();
    }

    void addTo(SegmentJoiner joiner) {
        for (SequenceEdit.Insert units : segments) {
            if (units.length() > 0) {
                joiner.add(units.content(), 0, units.length(), units.properties());
            }
        }
    }

    /** Fills an empty sequence. */
    void addTo(Sequence sequence) {
        History history = new History(sequence);
        history.startAt(windowStart);
        segments.forEach(units -> history.append(units, null, List.of()));
        history.finish();
    }
}
