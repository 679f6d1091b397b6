package dev.thalweg.server.storage.internal;

import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;

/** A store that can make any number of changes in one transaction. */
public interface TransactionalStore {
    /** The changes of a transaction. */
    @FunctionalInterface
    interface Work {
        /**
         * Makes the changes, and throws if one of them fails.
         *
         * @param store only for this thread and this call; its reads need not return the changes
         */
        void run(ManagedStore store) throws StoreException;
    }

    /** Makes all changes, or none of them if the work throws or the process ends. Other writes may have to wait. */
    void atomically(Work work) throws StoreException;
}
