package dev.thalweg.embedded;

import dev.thalweg.embedded.internal.export.TenantArchive;
import dev.thalweg.embedded.internal.tenants.StoredTenant;
import dev.thalweg.embedded.internal.tenants.StoredTenant.State;
import dev.thalweg.embedded.internal.tenants.TenantDeletion;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.ServiceException;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.TokenIssuer;
import dev.thalweg.server.auth.internal.OpenConnections;
import dev.thalweg.server.embedded.DocumentAccess;
import dev.thalweg.server.internal.ServerAccess;
import dev.thalweg.server.internal.http.history.UnusedAttachments;
import dev.thalweg.server.internal.http.rest.AuditLog;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * One of the {@linkplain ThalwegTenants tenants} of an embedded service. Changes apply to all instances. Thread-safe.
 *
 * <p>Methods that use the storage block. If it fails, they throw a retryable {@link ServiceException}, and can be called
 * again. Once the tenant {@linkplain #isDeleted is deleted}, they throw one with the code 404, even if a new tenant has its
 * id.
 */
public final class Tenant {
    private static final int WAIT_SECONDS = 30;

    private final TenantContext context;
    private final TenantDeletion deletion;
    private final String id;
    private final String salt;
    /* Guarded by this, like the next field. The service refers to those that are open. */
    private final Set<ThalwegClient> clients = Collections.newSetFromMap(new WeakHashMap<>());
    private @Nullable ThalwegClient backend;

    Tenant(TenantContext context, TenantDeletion deletion, StoredTenant stored) {
        this.context = context;
        this.deletion = deletion;
        id = stored.id();
        salt = stored.salt();
    }

    /** Returns its id. */
    public String id() {
        return id;
    }

    /**
     * Returns the client that reads, edits and manages all its documents, also while it is suspended. The application
     * shares this client, so do not close it.
     */
    public ThalwegClient client() {
        ThalwegClient client = clientUnlessDeleted();
        if (client == null) {
            throw gone();
        }
        return client;
    }

    synchronized @Nullable ThalwegClient clientUnlessDeleted() {
        if (isDeleted()) {
            return null;
        }
        if (backend == null || backend.isClosed()) {
            backend = open(DocumentAccess.manager(id, context.backend()));
        }
        return backend;
    }

    synchronized ThalwegClient newClient(DocumentAccess access) {
        requireExisting();
        return open(access);
    }

    private ThalwegClient open(DocumentAccess access) {
        ThalwegClient client = isFirst() ? context.clients().open(id, context.server().access(access))
                : context.clients().openOfAddedTenant(id, context.server().access(access));
        clients.add(client);
        return client;
    }

    /* Closing waits for pending edits, which must not delay the changes of other tenants. */
    synchronized void closeClients() {
        clients.forEach(client -> Thread.ofVirtual().name("thalweg-close").start(client::close));
        clients.clear();
    }

    /** Returns what signs the tokens of its users. With the Spring Boot starter, the application does not need it. */
    public TokenIssuer tokenIssuer() {
        return new TokenIssuer(id, context.registry().keys(requireExisting()).getFirst());
    }

    /** Returns its quota. */
    public TenantQuota quota() {
        return TenantQuota.of(requireExisting().quota());
    }

    /** Replaces its quota. Nothing is deleted if it has stored more. */
    public void setQuota(TenantQuota quota) {
        context.update("limit", id, () -> requireExisting().with(quota.limits()));
    }

    /** Measures what it has stored. The time grows with its data. */
    public StorageUsage usage() {
        requireExisting();
        try {
            ManagedStore.Usage usage = ServerAccess.usage(context.server(), id);
            return new StorageUsage(usage.documents(), usage.bytes(), this::unusedAttachmentBytes);
        } catch (StoreException e) {
            throw TenantContext.unavailable("measure", id, e);
        }
    }

    private long unusedAttachmentBytes() {
        requireExisting();
        try {
            return UnusedAttachments.bytesOf(ServerAccess.replicas(context.server()), context.parts().store(), id);
        } catch (StoreException e) {
            throw TenantContext.unavailable("measure", id, e);
        }
    }

    /**
     * Refuses its tokens and disconnects its users, whose devices keep their unsent edits. Its {@link #client()},
     * projections and exports keep working. Returns when this instance has closed their connections and stored their
     * edits. The other instances of a cluster have had half a second for that.
     */
    public void suspend() {
        OpenConnections connections = ServerAccess.connections(context.server());
        List<OpenConnections.Entry> open = connections.withTokens(id);
        context.update("suspend", id, () -> requireExisting().with(State.SUSPENDED));
        TenantContext.attempt("disconnect the users of", id, () -> {
            try {
                connections.closeAll(id, open).get(WAIT_SECONDS, TimeUnit.SECONDS);
            } catch (ExecutionException | TimeoutException e) {
                throw new IOException("their edits were not stored within " + WAIT_SECONDS + " s", e);
            }
        });
    }

    /** Ends its suspension. */
    public void resume() {
        context.update("resume", id, () -> requireExisting().with(State.ACTIVE));
    }

    /** Returns whether it is suspended. */
    public boolean isSuspended() {
        StoredTenant stored = stored();
        return stored != null && stored.state() == State.SUSPENDED;
    }

    /**
     * Invalidates the tokens that a user has received for this tenant, and closes their connections. Takes up to a second.
     *
     * @throws IllegalArgumentException if the id is empty, has more than 256 characters, or is that of the backend
     */
    public void revoke(String userId) {
        TenantContext.attempt("revoke a user of", id, () -> context.server().revoke(id, revocable(userId)));
    }

    /** Does the same as {@link #revoke(String)} for the tokens of one document. */
    public void revoke(String userId, String documentId) {
        TenantContext.attempt("revoke a user of", id, () -> context.server().revoke(id, revocable(userId), documentId));
    }

    /** Does the same as {@link #revoke(String)} for the tokens of all users for one document. The backend keeps its access. */
    public void revokeDocument(String documentId) {
        requireExisting();
        TenantContext.attempt("revoke a document of", id, () -> context.server().revokeDocument(id, documentId));
    }

    private String revocable(String userId) {
        requireExisting();
        if (userId.equals(context.backend())) {
            throw new IllegalArgumentException("'" + userId + "' is the user of the backend, which cannot be revoked");
        }
        return userId;
    }

    /**
     * Writes a ZIP file with its documents of both kinds, and their history, named versions, attachments and locks. Each
     * document is in the state that it has when its turn comes, so suspend the tenant before a final export. Attachments
     * that the storage has lost are left out and logged; {@link #exportTo(OutputStream, BiConsumer)} also reports them.
     *
     * <p>Users can work meanwhile. The export leaves out the documents that they delete, and can fail if the history of
     * a document is erased while it is being read. Each service document is buffered in a temporary file, which not
     * even a killed process leaves behind.
     *
     * @param zip is flushed, but not closed
     * @throws IOException if a document cannot be read or the file cannot be written; the file is incomplete then
     */
    public void exportTo(OutputStream zip) throws IOException {
        exportTo(zip, (document, attachment) -> {});
    }

    /**
     * Like {@link #exportTo(OutputStream)}, and reports each attachment that the file lacks because the storage has lost
     * it.
     *
     * @param missing receives the id of the document and that of the attachment. If it throws, the export ends with that
     *                exception, and the file is incomplete
     */
    public void exportTo(OutputStream zip, BiConsumer<String, String> missing) throws IOException {
        requireExisting();
        AuditLog.tenant("export", id);
        try {
            archive().write(zip, this::requireStored, missing);
        } catch (StoreException e) {
            throw new IOException("cannot export the tenant '" + id + "': " + e.getMessage(), e);
        }
    }

    /**
     * Adds the documents that {@link #exportTo(OutputStream)} has written, for any tenant of any installation. Rules and the quota do not
     * apply. Each document is added completely or not at all, and another call continues after a failure.
     *
     * <p>An export that was unpacked and compressed again is accepted, with or without its folder. A file that is cut
     * off or lacks a document is refused before anything is stored. If the process is killed while the file is being
     * copied, {@code thalweg-import*.zip} stays in the temporary folder.
     *
     * <p>After a failure, keep the tenant suspended until the next call, because an edited document counts as another
     * one. Projections receive the imported documents. With a folder as storage, the edits of all tenants wait while a
     * service document is being added.
     *
     * @param zip is copied to a temporary file, and not closed
     * @throws IOException if the file cannot be read or is damaged, or a document cannot be stored
     * @throws ServiceException with the code 409 if the tenant has another document with the id of one, which is kept
     */
    public void importFrom(InputStream zip) throws IOException {
        requireExisting();
        AuditLog.tenant("import", id);
        try {
            archive().read(zip, this::requireStored);
            // The quota has not counted these writes.
            var _ = ServerAccess.usage(context.server(), id);
        } catch (StoreException | ProtocolException e) {
            throw new IOException("cannot import into the tenant '" + id + "': " + e.getMessage(), e);
        } catch (IllegalArgumentException e) {
            throw TenantContext.refusal(409, String.valueOf(e.getMessage()));
        }
    }

    private TenantArchive archive() {
        return new TenantArchive(context.parts().store(), context.parts().index(), id);
    }

    /**
     * Disconnects its users, closes its clients, and deletes it permanently with all its documents. Projections are
     * notified of each one. Returns when that is done, which takes at least a second. If the call fails or the process
     * ends after the deletion has begun, the service completes it in the background. Further calls wait for that.
     * If a bucket keeps versions of its attachments, {@link EmbeddedService#warnings()} and the log say so.
     *
     * <p>It waits up to 30 seconds until the projections have seen the deletions, and then removes the feeds and
     * revocations of the tenant. A projection that is stopped or failing is notified later, and the ids of the
     * documents remain until then. Apart from these, the service keeps only the id and the quota of the tenant, and
     * hashes that prevent devices from uploading its local-first documents again.
     *
     * <p>A new tenant with the same id refuses the tokens of the deleted one, and the pending edits that devices have
     * of its documents. The exception is a local-first document that never reached the deleted tenant: if its author is
     * admitted to the new one, the device uploads it when the author opens it. Documents that are imported from an
     * export of the deleted tenant are the same ones again, so devices send their pending edits of these.
     *
     * @throws IllegalStateException for the tenant of the builder, which always exists
     */
    public void delete() {
        if (isFirst()) {
            throw new IllegalStateException("the tenant '" + id + "' is the one that the service is configured with,"
                    + " so it cannot be deleted. Suspend it, and delete its documents");
        }
        context.update("delete", id, () -> {
            StoredTenant stored = stored();
            return stored == null ? null : stored.with(State.DELETING);
        });
        StoredTenant marked = stored();
        if (marked != null && marked.state() == State.DELETING) {
            TenantContext.attempt("finish deleting", id, () -> deletion.run(marked));
        }
    }

    /** Returns whether its deletion has begun. When that has ended, {@link ThalwegTenants#find} no longer returns it. */
    public boolean isDeleted() {
        StoredTenant stored = stored();
        return stored == null || stored.state() == State.DELETING;
    }

    private boolean isFirst() {
        return id.equals(context.registry().first());
    }

    private @Nullable StoredTenant stored() {
        StoredTenant stored = context.registry().find(id);
        return stored != null && stored.salt().equals(salt) ? stored : null;
    }

    private StoredTenant requireExisting() {
        StoredTenant stored = stored();
        if (stored == null || stored.state() == State.DELETING) {
            throw gone();
        }
        return stored;
    }

    private void requireStored() throws IOException {
        context.registry().refresh();
        requireExisting();
    }

    private ServiceException gone() {
        return TenantContext.refusal(404, "the tenant '" + id + "' was deleted");
    }

    @Override
    public String toString() {
        return "tenant " + id;
    }
}
