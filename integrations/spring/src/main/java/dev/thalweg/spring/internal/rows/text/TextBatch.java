package dev.thalweg.spring.internal.rows.text;

import dev.thalweg.container.internal.format.BatchIds;
import dev.thalweg.container.internal.format.Rebasing;
import dev.thalweg.container.internal.replica.ReplicaBatch;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.server.internal.session.BatchCheck.Submission;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What {@link WrittenBatches} needs to know about a batch that edits a linked text.
 *
 * @param sequenceNumber that of its last message
 * @param stored         a sequence number up to which the service has stored the log
 * @param sequenced      the sequence numbers of the last batches of recent origins, by their ids
 */
public record TextBatch(Ids ids, String clientId, int sequenceNumber, int stored, Map<String, Integer> sequenced) {
    /** The consecutive ids {@code ORIGIN_[N]} of the batches that a client has joined into one; {@code end} is excluded. */
    record Ids(String origin, long first, long end) {
        /* Clients choose ids, and the table has a limit. */
        private static final Pattern ID = Pattern.compile("([\\w+-]{1,200})_\\[(-?\\d{1,9})]");

        static @Nullable Ids of(String id, long count) {
            Matcher parts = ID.matcher(id);
            if (!parts.matches()) {
                return null;
            }
            long first = Long.parseLong(parts.group(2));
            return new Ids(parts.group(1), first, first + Math.clamp(count, 1, Integer.MAX_VALUE));
        }

        String firstId() {
            return BatchIds.id(origin, (int) first);
        }

        long count() {
            return end - first;
        }

        long shared(Ids other) {
            return origin.equals(other.origin) ? Math.max(0, Math.min(end, other.end) - Math.max(first, other.first))
                    : 0;
        }
    }

    /** Returns null if a repetition of the batch could not be recognized. */
    public static @Nullable TextBatch of(Submission submission) {
        ReplicaBatch batch = Objects.requireNonNull(submission.edit());
        Ids ids = Ids.of(batch.id(), batch.count());
        // Other clients, such as Fluid's, may join batches without saying so, and the later ones would be lost.
        if (ids == null || !submission.declared().contains(Rebasing.RETURNS_LATE)) {
            return null;
        }
        SequencedMessage last = submission.messages().getLast();
        // Clients receive only what is stored.
        return new TextBatch(ids, submission.clientId(), last.sequenceNumber(), last.referenceSequenceNumber(),
                batch.replica().container().parts.recent.lastOfOrigins());
    }
}
