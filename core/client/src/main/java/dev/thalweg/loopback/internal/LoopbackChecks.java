package dev.thalweg.loopback.internal;

import dev.thalweg.container.internal.replica.Decision;
import dev.thalweg.container.internal.replica.ReplicaBatch;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.protocol.Client;
import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.rules.EditRule;
import dev.thalweg.sequencing.internal.Ticket;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.SummaryStore;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the service asks before it stores something. */
/*
 * An interface, because TeaVM includes the methods of a final class even if a program never creates it. With them, a page
 * would download the replica and all data structures.
 */
interface LoopbackChecks {
    void add(EditRule<?> rule);

    /** Returns why a document is not created, or null. */
    @Nullable
    Failure checkNew(String documentId, SummaryNode.Tree summary, long maxBytes, JsonObject user, List<String> scopes);

    /**
     * Returns the proposal that is judged for a client's: the same one, or the service's if the document has rules.
     *
     * @throws ProtocolException with the reason if the service cannot write that summary
     */
    SequencedMessage proposal(LoopbackDocument document, SummaryStore objects, SequencedMessage message)
            throws ProtocolException;

    /** Returns whether a document has rules. */
    boolean applies(String documentId);

    /** Called before any check applies a batch of a document that has rules. */
    void prepare(String documentId, ReplicaBatch batch);

    /** Passes a batch to the rules of a document that has some. Throws what a rule throws. */
    Decision check(String documentId, ReplicaBatch batch, Client client);

    /** Sequences messages in whole batches, which it checks. */
    interface Batches {
        /** Returns the tickets of the batch that a message completes, if there is one. */
        List<Ticket> decide(LoopbackDocument document, LoopbackConnection connection, DocumentMessage message);

        /** Returns a client's proposal with what the checks of limited tokens need in its summary. */
        SequencedMessage withPlaces(LoopbackDocument document, SummaryStore objects, SequencedMessage proposal);
    }
}
