package dev.thalweg.server.http;

import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.rules.internal.EditAuthor;
import dev.thalweg.server.http.internal.rest.DocumentStorage;
import dev.thalweg.server.http.internal.rest.Refusal;
import dev.thalweg.server.session.Committer;
import dev.thalweg.server.session.RecentMessages;
import dev.thalweg.server.session.internal.Loads;
import dev.thalweg.server.session.internal.RuleCheck;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.storage.ProtocolState;
import dev.thalweg.storage.SummaryNode;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Creates service documents and reads them while they may be open. Blocks. */
public final class StoredDocuments {
    private final DocumentStorage storage;

    /**
     * @param clock returns milliseconds since 1970
     * @param page maximum number of messages in one response
     */
    public StoredDocuments(DocumentStore store, Committer committer, LongSupplier clock, RecentMessages recent,
            int page) {
        this(store, committer, clock, recent, page, null,
                new Loads(store, task -> Thread.ofPlatform().daemon().start(task), Runtime.getRuntime().maxMemory()));
    }

    /** Creates documents only if rules accept them. Not API. */
    public StoredDocuments(DocumentStore store, Committer committer, LongSupplier clock, RecentMessages recent,
            int page, @Nullable RuleCheck rules, Loads loads) {
        storage = new DocumentStorage(store, committer, clock, recent, page, rules, loads);
    }

    /** Returns the implementation, which routes and sockets use. Not API. */
    public DocumentStorage storage() {
        return storage;
    }

    /**
     * Returns the id of a new document.
     *
     * @param wished empty for a random one
     * @throws ProtocolException if it is not valid
     */
    public static String idFor(String wished) throws ProtocolException {
        return DocumentStorage.idFor(wished);
    }

    /** Throws if the quota of a tenant does not permit another document. */
    public void requireQuota(String tenantId) throws RestException {
        try {
            storage.requireQuota(tenantId);
        } catch (Refusal e) {
            throw new RestException(e);
        }
    }

    /**
     * Creates a document.
     *
     * @param summary its content
     * @throws RestException if it exists
     */
    public void create(DocumentKey key, SummaryNode.Tree summary, ProtocolState state)
            throws RestException, ProtocolException, StoreException {
        create(key, summary, state, JsonObject.EMPTY);
    }

    /**
     * Creates a document for a user, whom rules see as the author.
     *
     * @throws RestException if it exists, or if a rule does not accept it
     */
    public void create(DocumentKey key, SummaryNode.Tree summary, ProtocolState state, JsonObject user)
            throws RestException, ProtocolException, StoreException {
        create(key, summary, state, new EditAuthor(user, List.of()));
    }

    /** Does the same for the user and the scopes of a token. Not API. */
    public void create(DocumentKey key, SummaryNode.Tree summary, ProtocolState state, EditAuthor author)
            throws RestException, ProtocolException, StoreException {
        try {
            storage.create(key, summary, state, author);
        } catch (Refusal e) {
            throw new RestException(e);
        }
    }

    /**
     * Returns the first messages of a range; both ends are exclusive.
     *
     * @throws RestException if there is no such document, or if they have been deleted
     */
    public List<LoggedMessage> history(DocumentKey key, int after, int before) throws RestException, StoreException {
        try {
            return storage.history(key, after, before);
        } catch (Refusal e) {
            throw new RestException(e);
        }
    }

    /**
     * Returns the properties of a document.
     *
     * @throws RestException if there is none
     */
    public DocumentStore.Header existing(DocumentKey key) throws RestException, StoreException {
        try {
            return storage.existing(key);
        } catch (Refusal e) {
            throw new RestException(e);
        }
    }

    /**
     * Stores a summary, which becomes the latest when the service accepts a summarize message with it.
     *
     * @param parent the commit that handles in the tree refer to, or null if there are none
     * @return the id of its tree
     */
    public String upload(DocumentKey key, SummaryNode.Tree tree, @Nullable String parent)
            throws RestException, ProtocolException, StoreException {
        try {
            return storage.upload(key, tree, parent);
        } catch (Refusal e) {
            throw new RestException(e);
        }
    }

    /** Stores an attachment and returns its id. */
    public String attach(DocumentKey key, byte[] bytes) throws RestException, StoreException {
        try {
            return storage.attach(key, bytes);
        } catch (Refusal e) {
            throw new RestException(e);
        }
    }
}
