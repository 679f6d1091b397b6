package dev.thalweg.driver;

import dev.thalweg.json.JsonObject;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.storage.SummaryNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The requests for one document of an ordering service. */
public interface DocumentService {
    /** Returns the id of the document. */
    String documentId();

    /** Returns whether the latest request has shown that the client may not write. By default, false. */
    default boolean isReadOnly() {
        return false;
    }

    /** Returns the scopes that the latest request had. By default, and if they are unknown, {@link Scopes#ALL}. */
    default List<String> scopes() {
        return Scopes.ALL;
    }

    /** Returns the user claim that the latest request had. By default, and if it is unknown, it is empty. */
    default JsonObject user() {
        return JsonObject.EMPTY;
    }

    /**
     * Opens a connection to the document's op stream. To reconnect, open a new one.
     *
     * @param listener never notified before this method returns
     */
    DeltaConnection connect(ConnectionRequest request, DeltaListener listener);

    /**
     * Reads persisted sequenced messages.
     *
     * @param from exclusive
     * @param to   exclusive. The service may return only the beginning of the range, but an empty list only if there
     *             are no messages in it
     */
    void deltas(int from, int to, Outcome<List<SequencedMessage>> outcome);

    /** Reads the latest summary; the result is null if there is none. */
    void latestSummary(Outcome<@Nullable StoredSummary> outcome);

    /**
     * Reads the latest summary for a client that connects afterwards, and prepares that connection. By default, only
     * calls {@link #latestSummary}.
     *
     * @param outcome receives null if there is no summary
     * @return releases what was prepared, unless {@link #connect} has used it
     */
    default Subscription load(Outcome<@Nullable Loaded> outcome) {
        latestSummary(Outcome.<@Nullable StoredSummary>then(outcome,
                summary -> outcome.succeeded(summary == null ? null : new Loaded(summary, List.of(), false))));
        return () -> {};
    }

    /**
     * Reads an earlier summary, and perhaps the first messages after it. By default, only calls {@link #summary}.
     *
     * @param last    the sequence number of the last message that is wanted
     * @param outcome receives null if there is no such summary
     */
    default void load(String version, int last, Outcome<@Nullable Loaded> outcome) {
        summary(version, Outcome.<@Nullable StoredSummary>then(outcome,
                summary -> outcome.succeeded(summary == null ? null : new Loaded(summary, List.of(), false))));
    }

    /**
     * Lists the summaries that the service has accepted, latest first. The last one is the content with which the
     * document was created. By default, fails with code 501.
     *
     * @param count the maximum number
     */
    default void versions(int count, Outcome<List<SummaryVersion>> outcome) {
        outcome.failed(Failure.permanent(501, "the service does not list earlier versions"));
    }

    /**
     * Reads an earlier summary; the result is null if there is none. By default, fails with code 501.
     *
     * @param version the id of a {@link SummaryVersion}
     */
    default void summary(String version, Outcome<@Nullable StoredSummary> outcome) {
        outcome.failed(Failure.permanent(501, "the service does not return earlier versions"));
    }

    /**
     * Uploads a summary. It becomes the latest when a summarize message that refers to it is acknowledged.
     *
     * @param tree    the runtime's tree, without {@code .protocol}
     * @param parent  the commit that handles in the tree refer to, or null if there are none
     * @param outcome receives the handle of the uploaded tree
     */
    void uploadSummary(SummaryNode.Tree tree, @Nullable String parent, Outcome<String> outcome);

    /**
     * Stores an attachment blob.
     *
     * @param outcome receives its id in the storage
     */
    void createBlob(byte[] bytes, Outcome<String> outcome);

    /** Reads an attachment blob. */
    void readBlob(String id, Outcome<byte[]> outcome);

    /**
     * A summary with its content. Attachment blobs, and blobs that the storage does not have, are represented by their
     * ids only.
     *
     * @param handle the commit from which it was read
     * @param tree   the whole tree, with {@code .protocol}
     */
    record StoredSummary(String handle, SummaryNode.Tree tree) {}

    /**
     * A summary with the messages that the service has sent along.
     *
     * @param messages the first persisted messages after the summary, in order
     * @param complete whether there were no further ones
     */
    record Loaded(StoredSummary summary, List<SequencedMessage> messages, boolean complete) {}
}
