package dev.thalweg.server.internal.session;

import dev.thalweg.container.internal.replica.Decision;
import dev.thalweg.container.internal.replica.ReplicaBatch;
import dev.thalweg.protocol.Client;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.server.storage.DocumentKey;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides on each complete batch of a client before it is stored: operations, proposals and summarize messages, but not
 * noops. Calls for one document come one after another and in the order of the log, on a thread that may block.
 *
 * <p>A check that throws, or takes longer than the limit {@code check-time}, defers the batch. A slow one is interrupted,
 * and may still run during the next call, which gets another replica.
 */
@FunctionalInterface
public interface BatchCheck {
    /**
     * A batch that has valid sequence numbers and follows all accepted messages of its document.
     *
     * @param client     its user and the granted scopes
     * @param declared   the scopes that it has stated, which tell what it can do
     * @param claims     those of the token with which the client connected
     * @param messages   as they are stored if all checks accept them
     * @param edit       the decoded batch, which an earlier check may have applied. A refusal after it was applied costs a
     *                   reload of the replica. Null for a summarize message, and if the service cannot read the batch
     * @param unreadable if the service cannot read the document or the batch, the decision of a check that needs the
     *                   edit; otherwise null
     */
    record Submission(DocumentKey document, String clientId, Client client, List<String> declared,
            TokenClaims claims, List<SequencedMessage> messages, @Nullable ReplicaBatch edit,
            @Nullable Decision unreadable) {}

    /** Called before any check is asked, and so before the batch is applied. */
    default void prepare(Submission submission) {}

    /** Decides on a batch. The replica must not be used after the call. */
    Decision check(Submission submission) throws Exception;
}
