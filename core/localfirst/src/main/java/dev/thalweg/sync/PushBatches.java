package dev.thalweg.sync;

import dev.thalweg.eventgraph.EventRun;
import dev.thalweg.sync.internal.MessageSize;
import dev.thalweg.sync.internal.VersionVectors;
import java.util.List;
import java.util.Map;
import java.util.function.IntSupplier;

/** Selects the events of a client's next push, and adapts the size of pushes to what the connection carries. */
final class PushBatches {
    /*
     * The size of one push in characters. The first ones are so small that a lost request is noticed within a minute.
     */
    private static final double FIRST_PUSH = 128 * 1024;
    private static final double LARGEST_PUSH = 1024 * 1024;
    private static final double SMALLEST_PUSH = 8 * 1024;

    private final SyncDocument<?> document;
    private final int maxEvents;
    private IntSupplier sendable = () -> Integer.MAX_VALUE;
    private double pushSize = FIRST_PUSH;
    private double largestPush = LARGEST_PUSH;

    PushBatches(SyncDocument<?> document, int maxEvents) {
        this.document = document;
        this.maxEvents = maxEvents;
    }

    /** Withholds all but the document's first events, see {@link SyncClient#pushUpTo}. */
    void upTo(IntSupplier events) {
        sendable = events;
    }

    /** Returns the first events that a version vector lacks and that may be sent. */
    List<EventRun> next(Map<String, Integer> known) {
        int limit = maxEvents;
        int allowed = sendable.getAsInt();
        if (allowed < document.size()) {
            // Events are returned in the order of their arrival, so the withheld ones are the last.
            int withheld = VersionVectors.countMissing(document.eventsFrom(allowed), known);
            int enough = (int) Math.min(Integer.MAX_VALUE, 1.0 + limit + withheld);
            limit = Math.min(limit, VersionVectors.count(document.eventsSince(known, enough)) - withheld);
        }
        return limit < 1 ? List.of() : MessageSize.take(count -> document.eventsSince(known, count), limit, pushSize);
    }

    void succeeded() {
        pushSize = Math.min(largestPush, 2 * pushSize);
    }

    void failed() {
        pushSize = Math.max(Math.min(SMALLEST_PUSH, pushSize), pushSize / 2);
    }

    /** Keeps later pushes below the size of a rejected one. The limit may be that of a proxy, which is unknown. */
    void tooLarge(List<EventRun> sent) {
        largestPush = Math.max(1, MessageSize.size(sent) / 2);
        pushSize = largestPush;
    }
}
