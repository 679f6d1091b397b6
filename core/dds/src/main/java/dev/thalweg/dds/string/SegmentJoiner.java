package dev.thalweg.dds.string;

import dev.thalweg.dds.sequence.internal.Run;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.List;

/** Turns runs into segments, so that the result does not depend on where the runs are divided. */
final class SegmentJoiner {
    private final List<Segment> segments = new ArrayList<>();
    private final StringBuilder text = new StringBuilder();
    private JsonObject textProperties = JsonObject.EMPTY;

    void add(Run run, int from, int to, JsonObject properties) {
        add(run.content(), run.start() + from, run.start() + to, properties);
    }

    /** Adds a range of a text, or a marker. */
    void add(Object units, int from, int to, JsonObject properties) {
        if (units instanceof String content) {
            if (!properties.equals(textProperties)) {
                endText();
                textProperties = properties;
            }
            text.append(content, from, to);
        } else {
            endText();
            segments.add(new Segment.Marker(((StringCodec.MarkerContent) units).refType(), properties));
        }
    }

    /** Removes and returns the segments. */
    List<Segment> segments() {
        endText();
        List<Segment> taken = new ArrayList<>(segments);
        segments.clear();
        return taken;
    }

    private void endText() {
        if (text.length() > 0) {
            segments.add(new Segment.Text(text.toString(), textProperties));
            text.setLength(0);
        }
    }

    /** Returns the content that represents a segment in the sequence. */
    static Object content(Segment segment) {
        return switch (segment) {
            case Segment.Text text -> text.text();
            case Segment.Marker marker -> new StringCodec.MarkerContent(marker.refType());
        };
    }

    static JsonValue toJson(Segment segment) {
        return StringCodec.segment(content(segment), segment.properties());
    }
}
