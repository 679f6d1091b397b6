package dev.thalweg.history.internal;

import dev.thalweg.driver.DocumentService.StoredSummary;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.restore.internal.Restorer;
import dev.thalweg.storage.GitCommit;
import dev.thalweg.storage.ProtocolState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a service has kept of one document, for one request. A <em>point</em> is the state after the message with a
 * sequence number; 0 is the content with which the document was created.
 *
 * @param <X> what a read throws
 */
public interface HistorySource<X extends Exception> {
    /** The type of the client that makes the edit of a restore. */
    String RESTORE = Restorer.CLIENT_TYPE;

    /**
     * A stored summary.
     *
     * @param point the last point that it contains
     */
    record Base(String commit, int point) {}

    /** The messages after one sequence number, up to and including another one. */
    record Range(int after, int last) {}

    /** Returns the latest point. */
    int head();

    /** Returns the point from which on all points are kept. It has a summary. */
    int oldest() throws X, ProtocolException, HistoryException;

    /** Returns the latest summary at or before a point, which must not be before {@link #oldest}. */
    Base base(int point) throws X, ProtocolException, HistoryException;

    /** Returns the named versions as the routes show them, the latest point first. The id of each is its commit. */
    List<JsonObject> versions() throws X, ProtocolException;

    /** Returns the first messages after a sequence number, up to and including another one. */
    List<SequencedMessage> messages(int after, int last) throws X, ProtocolException, HistoryException;

    /** Returns the first range that ends after a point and is known to have no operation, or null. */
    default @Nullable Range nextUnedited(int point) throws X, ProtocolException, HistoryException {
        return null;
    }

    /** Returns at least all joins in such a range. */
    List<SequencedMessage> joins(int after, int last) throws X, ProtocolException, HistoryException;

    /** Returns the commit of a summary. */
    GitCommit commit(String id) throws X, ProtocolException;

    /** Returns the quorum of a summary. */
    ProtocolState state(String commit) throws X, ProtocolException;

    /** Returns a summary without the content of its attachments. */
    StoredSummary summary(String commit) throws X, ProtocolException;
}
