package dev.thalweg.service.internal.cluster;

import dev.thalweg.server.storage.DocumentKey;
import java.util.concurrent.CompletableFuture;

/** The documents that a node owns, as their entities see them. Thread-safe. */
interface OwnedDocuments {
    /** Handles a request that was sent to the owner of a document. */
    void received(byte[] request);

    /** Returns whether a document is in the memory of this node. */
    boolean isOpen(DocumentKey document);

    /** Closes a document so that another node can continue it. */
    CompletableFuture<Void> handOver(DocumentKey document);

    /** Closes a document that another node may have continued without a handover. */
    void lost(DocumentKey document);
}
