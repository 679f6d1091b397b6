package dev.thalweg.sync.internal;

import dev.thalweg.eventgraph.EventId;
import dev.thalweg.eventgraph.EventRun;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import java.util.List;
import java.util.function.IntFunction;

/** Limits the size of messages with events, because the number of events says little about it. */
public final class MessageSize {
    /** The approximate size of a small value, and the overhead of any value, in characters. */
    private static final int SMALL = 8;

    /** The approximate size of a run without its ids and operations. */
    private static final int RUN = 64;

    private MessageSize() {}

    /**
     * Returns as many events as fit, but at least one if there are any.
     *
     * @param events returns the first events, given their number
     * @param limit the largest number of events, at least 1
     * @param characters the approximate maximum size as JSON
     */
    public static List<EventRun> take(IntFunction<List<EventRun>> events, int limit, double characters) {
        List<EventRun> taken = events.apply(limit);
        int count = VersionVectors.count(taken);
        double size = size(taken);
        while (size > characters && count > 1) {
            taken = events.apply((int) Math.max(1, Math.min(count - 1, count * characters / size)));
            count = VersionVectors.count(taken);
            size = size(taken);
        }
        return taken;
    }

    /** Returns the approximate size of events as JSON in characters. */
    public static double size(List<EventRun> events) {
        double size = 0;
        for (EventRun run : events) {
            size += RUN + run.first().agent().length();
            for (EventId parent : run.parents()) {
                size += SMALL + parent.agent().length();
            }
            for (JsonValue operation : run.operations()) {
                size += size(operation);
            }
        }
        return size;
    }

    /** Returns the approximate size of a value in characters. */
    public static double size(JsonValue value) {
        double size = SMALL;
        if (value instanceof JsonString text) {
            size += text.value().length();
        } else if (value instanceof JsonArray array) {
            for (JsonValue each : array.values()) {
                size += size(each);
            }
        } else if (value instanceof JsonObject object) {
            for (int i = 0; i < object.size(); i++) {
                size += object.name(i).length() + size(object.value(i));
            }
        }
        return size;
    }
}
