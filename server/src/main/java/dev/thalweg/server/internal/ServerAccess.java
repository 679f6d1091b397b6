package dev.thalweg.server.internal;

import dev.thalweg.server.Limit;
import dev.thalweg.server.ServerException;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.auth.internal.OpenConnections;
import dev.thalweg.server.auth.internal.Revocation;
import dev.thalweg.server.internal.http.connection.ForwardedChannel;
import dev.thalweg.server.internal.http.history.History;
import dev.thalweg.server.internal.session.DocumentTask;
import dev.thalweg.server.internal.session.Documents;
import dev.thalweg.server.internal.session.Replicas;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** What Thalweg's services need of a {@link ThalwegServer} beyond its public methods. */
public final class ServerAccess {
    private ServerAccess() {}

    /** The superclass of {@code ThalwegServer}. */
    public abstract static class Owner {
        protected abstract void revoke(Revocation.Target target) throws ServerException;

        protected abstract void setQuota(String tenantId, Map<Limit, Long> quotas);

        protected abstract ManagedStore.Usage usage(String tenantId) throws StoreException;

        protected abstract void forgetRevocations(String tenantId) throws IOException;

        protected abstract OpenConnections connections();

        protected abstract Replicas replicas();

        protected abstract History history();

        protected abstract <T extends @Nullable Object> CompletableFuture<T> run(DocumentKey document,
                DocumentTask<T> task);

        protected abstract CompletableFuture<Void> standBy(boolean waits);

        protected abstract CompletableFuture<Void> editsReported();

        protected abstract boolean accept(ForwardedChannel channel);
    }

    /** Invalidates some tokens, such as those of one login. */
    public static void revoke(Owner server, Revocation.Target target) throws ServerException {
        server.revoke(target);
    }

    /** Replaces the quotas of a tenant on this node; the settings apply to those that are missing. */
    public static void setQuota(Owner server, String tenantId, Map<Limit, Long> quotas) {
        server.setQuota(tenantId, quotas);
    }

    /** Measures what a tenant has stored. Blocks. */
    public static ManagedStore.Usage usage(Owner server, String tenantId) throws StoreException {
        return server.usage(tenantId);
    }

    /** Removes the stored revocations of a deleted tenant. */
    public static void forgetRevocations(Owner server, String tenantId) throws IOException {
        server.forgetRevocations(tenantId);
    }

    /** Returns the connections of this node to documents of both kinds. */
    public static OpenConnections connections(Owner server) {
        return server.connections();
    }

    /** Returns the replicas of this node's service documents. */
    public static Replicas replicas(Owner server) {
        return server.replicas();
    }

    /** Returns the history of the service documents. */
    public static History history(Owner server) {
        return server.history();
    }

    /** Runs a task on a service document that this node owns, see {@link Documents#run}. */
    public static <T extends @Nullable Object> CompletableFuture<T> run(Owner server, DocumentKey document,
            DocumentTask<T> task) {
        return server.run(document, task);
    }

    /**
     * Sets whether this service leaves all documents to another one that has the same store, and answers 503 for them.
     * From the first call on, it also reads the revocations of the other one.
     *
     * @return completes when the documents that were open are stored and closed
     */
    public static CompletableFuture<Void> standBy(Owner server, boolean waits) {
        return server.standBy(waits);
    }

    /** Completes when the monitor has been told of all edits of service documents that are stored now. */
    public static CompletableFuture<Void> editsReported(Owner server) {
        return server.editsReported();
    }

    /** Handles a connection of another server in this process. Returns false unless it listens. */
    public static boolean accept(Owner server, ForwardedChannel channel) {
        return server.accept(channel);
    }
}
