package dev.thalweg.sequencing.internal;

import dev.thalweg.protocol.Client;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.internal.WriteScopes;
import java.util.List;

/** The sequencer's state of one writing client. */
final class Writer {
    final String clientId;
    final List<String> scopes;
    final boolean mayWrite;
    final boolean maySummarize;
    /** Whether it is known to be no summarizer. Checkpoints lack this, because it only explains a refusal. */
    boolean interactive;
    int clientSequenceNumber;
    int referenceSequenceNumber;
    double lastActive;
    /** When an edit last arrived after a pause in which this writer had nothing to confirm. */
    double behindSince;
    /** Set once the client's reference fell below the minimum. Everything it sends is then rejected. */
    boolean refused;
    /** The index in {@link References}, which is the only writer of this field. */
    int place;

    Writer(String clientId, List<String> scopes, int clientSequenceNumber, int referenceSequenceNumber,
            double lastActive) {
        this.clientId = clientId;
        this.scopes = scopes;
        // Which parts an operation changes is checked by the service, which can read it.
        this.mayWrite = WriteScopes.allowAny(scopes);
        this.maySummarize = Scopes.contain(scopes, Scopes.SUMMARY_WRITE);
        this.clientSequenceNumber = clientSequenceNumber;
        this.referenceSequenceNumber = referenceSequenceNumber;
        this.lastActive = lastActive;
    }

    static Writer joined(String clientId, Client client, int referenceSequenceNumber, double now) {
        Writer writer = new Writer(clientId, client.scopes(), 0, referenceSequenceNumber, now);
        writer.interactive = !client.summarizer();
        return writer;
    }
}
