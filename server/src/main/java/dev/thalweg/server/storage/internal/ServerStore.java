package dev.thalweg.server.storage.internal;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.storage.GitObject;
import dev.thalweg.storage.ObjectInfo;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The store as the server uses it. An application's store need only be a {@link DocumentStore}, and Thalweg's own stores
 * implement further interfaces. Only this class asks which of these a store has. Where a store lacks one, a method either
 * does without it, returns null so that the caller takes a slower way, or refuses the request with the status 501.
 */
public final class ServerStore implements DocumentStore {
    /** Creates the exception with which a caller responds to its request, such as {@code Refusal::new}. */
    @FunctionalInterface
    public interface Refusing<X extends Exception> {
        X refusal(int status, String message);
    }

    private static final int NOT_IMPLEMENTED = 501;

    private final DocumentStore store;

    private ServerStore(DocumentStore store) {
        this.store = store;
    }

    /** Wraps a store, unless it is wrapped already. */
    public static ServerStore of(DocumentStore store) {
        return store instanceof ServerStore wrapped ? wrapped : new ServerStore(store);
    }

    // ---- what a request may need

    /** Returns whether the store can list, measure and delete its documents. */
    public boolean isManaged() {
        return store instanceof ManagedStore;
    }

    /** Returns the means to list, measure and delete documents. */
    public <X extends Exception> ManagedStore managed(Refusing<X> refusing) throws X {
        return require(ManagedStore.class, "cannot list or delete its documents", refusing);
    }

    /** Does the same for a caller that knows that the store {@link #isManaged}. */
    public ManagedStore managed() {
        return managed((_, message) -> new IllegalStateException(message));
    }

    /** Returns the means to erase data from the history. A store that has them also {@link #isManaged}. */
    public <X extends Exception> LogRewrite.Store rewriting(Refusing<X> refusing) throws X {
        return require(LogRewrite.Store.class, "cannot change the history of documents", refusing);
    }

    /** Returns the means to change the list of named versions. */
    public <X extends Exception> RefChange.Store refChanges(Refusing<X> refusing) throws X {
        return require(RefChange.Store.class, "has no named versions", refusing);
    }

    /** Returns the means to give documents other ids. */
    public <X extends Exception> Renaming.Store renaming(Refusing<X> refusing) throws X {
        return require(Renaming.Store.class, "cannot rename its documents", refusing);
    }

    /** Returns the feeds. */
    public <X extends Exception> Feeds feeds(Refusing<X> refusing) throws X {
        return require(Feeds.Store.class, "has no feeds", refusing).feeds();
    }

    private <T, X extends Exception> T require(Class<T> ability, String lack, Refusing<X> refusing) throws X {
        if (!ability.isInstance(store)) {
            throw refusing.refusal(NOT_IMPLEMENTED, "The store of this service " + lack);
        }
        return ability.cast(store);
    }

    // ---- what every store can do without

    /** Returns whether other services can write to the store, so that a document can change or vanish unnoticed. */
    public boolean isShared() {
        return store instanceof FencedStore;
    }

    /** Returns the metadata of a document, or null. In a shared store, it also {@linkplain FencedStore#claim claims} it. */
    public @Nullable Header claim(DocumentKey document) throws StoreException {
        return store instanceof FencedStore fenced ? fenced.claim(document) : store.header(document);
    }

    /** Overwrites the copies of deleted and replaced data, if the store has files with such copies. */
    public void overwriteJournals() throws StoreException {
        if (store instanceof LogRewrite.Store files) {
            files.overwriteJournals();
        }
    }

    /** Returns the attachments in a bucket, which are {@link ExternalBlobs#NONE} for most stores. */
    public ExternalBlobs externalBlobs() {
        return store instanceof ExternalBlobs.Store external ? external.externalBlobs() : ExternalBlobs.NONE;
    }

    /** Returns the batched reads of a document, or null if the requests to the store cross no network. */
    public ObjectBatches.@Nullable Queries batches(DocumentKey document) {
        return store instanceof ObjectBatches.Store remote ? remote.batches(document) : null;
    }

    /** Returns the means to copy objects inside the store, or null. */
    public @Nullable CopyingStore copies() {
        return store instanceof CopyingStore.Provider provider ? provider.copies() : null;
    }

    /** Returns the means to compress messages, or null. */
    public CompressingStore.@Nullable Compressor compressor() {
        return store instanceof CompressingStore compressing ? compressing.compressor() : null;
    }

    /** Returns the means to make any number of changes in one transaction, or null. */
    public @Nullable TransactionalStore transactions() {
        return store instanceof TransactionalStore transactional ? transactional : null;
    }

    /** Returns what watches the writes to the store's disk or database, or null. */
    public @Nullable WriteHealth writeHealth() {
        return store instanceof WriteHealth.Store watched ? watched.writeHealth() : null;
    }

    // ---- DocumentStore

    @Override
    public void write(List<StoreWrite> group) throws StoreException {
        store.write(group);
    }

    @Override
    public @Nullable Header header(DocumentKey document) throws StoreException {
        return store.header(document);
    }

    @Override
    public List<LoggedMessage> messages(DocumentKey document, int after, int before, int limit) throws StoreException {
        return store.messages(document, after, before, limit);
    }

    @Override
    public List<LoggedMessage> page(DocumentKey document, int after, int before, int limit, int characters)
            throws StoreException {
        return store.page(document, after, before, limit, characters);
    }

    @Override
    public List<LoggedMessage> quorumMessages(DocumentKey document, int after, int before) throws StoreException {
        return store.quorumMessages(document, after, before);
    }

    @Override
    public @Nullable GitObject object(DocumentKey document, String id) throws StoreException {
        return store.object(document, id);
    }

    @Override
    public @Nullable ObjectInfo objectInfo(DocumentKey document, String id) throws StoreException {
        return store.objectInfo(document, id);
    }

    @Override
    public @Nullable String ref(DocumentKey document, String name) throws StoreException {
        return store.ref(document, name);
    }

    @Override
    public @Nullable String full() {
        return store.full();
    }

    @Override
    public boolean durable() {
        return store.durable();
    }

    @Override
    public void close() throws StoreException {
        store.close();
    }
}
