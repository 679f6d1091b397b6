package dev.thalweg.jvm.internal;

import dev.thalweg.container.Container;
import dev.thalweg.jvm.StoredEdit;
import java.time.Instant;

/** The handler of a projection that needs each edit of a document, not only its latest state. */
public interface EditFollower {
    /**
     * The document that is followed.
     *
     * @param addedTenant see {@link LocalFirstService#addedTenant}
     */
    record Source(String tenantId, boolean addedTenant, String documentId, Instant created) {}

    /** Returns the time before which edits do not count, for a projection that was first started at some time. */
    Instant since(Instant firstStart);

    /** Returns false if an operation with this JSON is of no interest. The document is not loaded for such ones. */
    boolean mayConcern(String operation);

    /**
     * Starts to follow a document from the present state of a container.
     *
     * @param point  the sequence number of that state
     * @param missed the time from which edits before this state were deleted before they were followed, or
     *               {@link Instant#MAX} if none were
     */
    Document start(Source source, Container container, int point, Instant missed);

    /** Called at least once when a document, or its tenant, has been deleted. May block. */
    default void deleted(String tenantId, String documentId) {}

    /** Does what {@link #deleted} must do. */
    @FunctionalInterface
    interface Deletions {
        /** Handles the deletion of a document, which may never have been followed. */
        void deleted(String tenantId, String documentId);
    }

    /** Loads the state of a document before the first edit that counts, or else the oldest one. Blocks. */
    @FunctionalInterface
    interface FirstState {
        /** Returns a container that only the caller uses. */
        Container load() throws Exception;
    }

    /** The turn of one document to call the application. */
    interface Portion {
        /** Returns whether the remaining calls should be left to a later turn. */
        boolean isOver();

        /**
         * Calls the application, unless a call with the same key has returned since the position of the document was
         * last stored.
         */
        void callOnce(String key, String userId, ObservedCall.Code<Exception> call) throws Exception;
    }

    /** Follows one document, on one thread at a time. It can be dropped between any two calls. */
    interface Document {
        /**
         * Called when an edit has been applied to the container. The values of its changes are valid during the call.
         *
         * @param counts false for a restore, and for an edit that is too early
         */
        void edited(StoredEdit edit, boolean counts);

        /** Called after the last edit of one call of the projection. May block. */
        void prepare(FirstState first) throws Exception;

        /**
         * Calls the application for the edits so far, and returns whether that is complete. Otherwise, and after an
         * exception, the next call continues.
         */
        boolean deliver(Portion portion) throws Exception;
    }
}
