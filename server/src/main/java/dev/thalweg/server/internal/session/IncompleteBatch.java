package dev.thalweg.server.internal.session;

import dev.thalweg.container.internal.replica.BatchAssembler;
import dev.thalweg.container.internal.replica.Decision;
import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.internal.Reasons;
import dev.thalweg.server.Limit;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds the messages of one connection until their batch is complete, within the limits of size, memory and time. Used
 * in the rounds of the document's {@link Ordering} only.
 */
final class IncompleteBatch {
    /** What has become of a message. */
    sealed interface Result {
        /** It has completed a batch, which is no longer held. */
        record Complete(List<DocumentMessage> messages) implements Result {}

        /** It waits for the rest of its batch. */
        record Held() implements Result {}

        /** Its batch exceeds a limit. The caller must {@linkplain IncompleteBatch#drop drop} it. */
        record Refused(Decision decision) implements Result {}
    }

    private static final int RETRY_SECONDS = 5;
    /* The service has several copies of a batch while it joins, decodes and stores it. */
    private static final long MAX_FOR_HEAP = Runtime.getRuntime().maxMemory() / 12;

    private final Replicas replicas;
    private final BatchAssembler messages = new BatchAssembler();
    private long heardNanos;

    IncompleteBatch(Replicas replicas) {
        this.replicas = replicas;
    }

    /**
     * Adds the next message.
     *
     * @param receivedNanos the value of {@link System#nanoTime} when it arrived
     * @param unreadable    whether the document has another format. That may use the marks of batches in another way, so
     *                      its messages do not wait
     */
    Result add(DocumentMessage message, long receivedNanos, BooleanSupplier unreadable) {
        long before = messages.characters();
        List<DocumentMessage> complete = messages.add(message);
        if (before == 0 && (complete != null || unreadable.getAsBoolean())) {
            return new Result.Complete(complete == null ? messages.clear() : complete);
        }
        long own = messages.characters();
        long others = replicas.incomplete(own - before) - own;
        long limit = Math.min(replicas.limits().get(Limit.MAX_BATCH), MAX_FOR_HEAP);
        long size = before + BatchAssembler.characters(message);
        heardNanos = receivedNanos;
        if (size > limit) {
            return new Result.Refused(Decision.tooLong(size, limit));
        }
        if (complete != null) {
            return new Result.Complete(complete);
        }
        // One batch alone may exceed this limit. Otherwise it could never be accepted.
        return others > 0 && own + others > replicas.limits().get(Limit.BATCH_MEMORY)
                ? new Result.Refused(new Decision.Defer(Reasons.tooManyLargeEdits(), RETRY_SECONDS))
                : new Result.Held();
    }

    /** Returns whether no message is held. */
    boolean isEmpty() {
        return messages.characters() == 0;
    }

    /** Returns the decision on the held messages if the next one is overdue, or else null. */
    @Nullable
    Decision overdue() {
        long limit = replicas.limits().getInt(Limit.BATCH_IDLE_TIME);
        return isEmpty() || System.nanoTime() - heardNanos < TimeUnit.MILLISECONDS.toNanos(limit) ? null
                : new Decision.Defer(Reasons.batchOverdue(limit), 1);
    }

    /** Forgets the held messages. */
    void drop() {
        replicas.incomplete(-messages.characters());
        messages.clear();
    }
}
