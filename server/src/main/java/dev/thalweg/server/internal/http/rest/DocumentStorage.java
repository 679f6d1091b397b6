package dev.thalweg.server.internal.http.rest;

import dev.thalweg.container.internal.replica.Decision;
import dev.thalweg.driver.DocumentService.StoredSummary;
import dev.thalweg.history.internal.Authors;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.internal.Reasons;
import dev.thalweg.protocol.internal.ReservedIds;
import dev.thalweg.rules.internal.EditAuthor;
import dev.thalweg.rules.internal.Rules;
import dev.thalweg.server.Limit;
import dev.thalweg.server.internal.http.history.HistoryLimits;
import dev.thalweg.server.internal.session.Committer;
import dev.thalweg.server.internal.session.Loads;
import dev.thalweg.server.internal.session.RecentMessages;
import dev.thalweg.server.internal.session.RuleCheck;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.server.storage.internal.ServerStore;
import dev.thalweg.server.storage.internal.StagedObjects;
import dev.thalweg.server.storage.internal.StoredLock;
import dev.thalweg.storage.GitBlob;
import dev.thalweg.storage.GitObject;
import dev.thalweg.storage.ProtocolState;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.CopiedSummary;
import dev.thalweg.storage.internal.Scribe;
import dev.thalweg.storage.internal.SummaryStore;
import java.util.List;
import java.util.UUID;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Creates service documents and reads them while they may be open. Blocks. */
public final class DocumentStorage {
    /*
     * Maximum length of a response, unless a single message is longer. Clients request the rest, as they do after a
     * page with the maximum number of messages.
     */
    private static final int MAX_CHARACTERS = 16 * 1024 * 1024;

    private static final int MAX_ID = 200;

    private final ServerStore store;
    private final Committer committer;
    private final Writes writes;
    private final LongSupplier clock;
    private final RecentMessages recent;
    private final HistoryLimits limits;
    private final Loads loads;
    private final int page;
    private final @Nullable RuleCheck rules;
    private volatile long maxAttachment = Limit.MAX_ATTACHMENT.defaultValue();

    /**
     * @param clock returns milliseconds since 1970
     * @param page maximum number of messages in one response
     */
    public DocumentStorage(ServerStore store, Committer committer, LongSupplier clock, RecentMessages recent,
            int page, @Nullable RuleCheck rules, Loads loads) {
        this.loads = loads;
        this.rules = rules;
        this.recent = recent;
        this.page = page;
        this.store = store;
        this.committer = committer;
        this.writes = new Writes(committer);
        this.clock = clock;
        limits = new HistoryLimits(store, clock);
    }

    /**
     * Returns the id of a new document.
     *
     * @param wished empty for a random one
     * @throws ProtocolException if it is not valid
     */
    public static String idFor(String wished) throws ProtocolException {
        requireValid(ReservedIds.shared(wished));
        return wished.isEmpty() ? UUID.randomUUID().toString() : wished;
    }

    private static void requireValid(String id) throws ProtocolException {
        if (id.length() > MAX_ID) {
            throw new ProtocolException("id of " + id.length() + " characters, the limit is " + MAX_ID);
        }
        for (int i = 0; i < id.length(); i++) {
            char c = id.charAt(i);
            if (c <= ' ' || c == '/' || c == '\\' || c == '?' || c == '#' || c == '%' || c >= 0x7f) {
                throw new ProtocolException("id must be printable ASCII without spaces and any of /\\?#%");
            }
        }
    }

    /** Returns milliseconds since 1970. */
    public double now() {
        return clock.getAsLong();
    }

    /** Throws if the quota of a tenant does not permit another document. */
    public void requireQuota(String tenantId) throws Refusal {
        writes.requireQuota(tenantId, true);
    }

    /**
     * Creates a document.
     *
     * @param summary its content
     * @throws Refusal if it exists or does not fit into the quota, or if a rule does not accept it
     */
    public void create(DocumentKey key, SummaryNode.Tree summary, ProtocolState state, EditAuthor author)
            throws Refusal, ProtocolException, StoreException {
        create(key, summary, state, author, null);
    }

    /**
     * Does the same with attachments of another document of the tenant.
     *
     * @param sourceScopes those of a token with which the author may read that document
     */
    public void createCopy(DocumentKey key, CopiedSummary summary, List<String> sourceScopes, ProtocolState state,
            EditAuthor author) throws Refusal, ProtocolException, StoreException {
        create(key, summary.tree(), state, author, new CopiedAttachments(this,
                new DocumentKey(key.tenantId(), summary.source()), sourceScopes, summary.attachments().values()));
    }

    private void create(DocumentKey key, SummaryNode.Tree summary, ProtocolState state, EditAuthor author,
            @Nullable CopiedAttachments copied) throws Refusal, ProtocolException, StoreException {
        requireMissing(key);
        if (ReservedIds.isReserved(key.documentId())) {
            // Otherwise no deletion would find it, and a later document with that id would get it.
            existing(new DocumentKey(key.tenantId(), ReservedIds.shared(key.documentId())));
        }
        writes.requireStore();
        double now = now();
        StagedObjects objects = new StagedObjects(store, key);
        SummaryStore summaries = new SummaryStore(objects);
        Scribe scribe;
        try {
            scribe = Scribe.create(summaries, key.documentId(), summary, state, now, Authors.creator(author.user()));
        } catch (IllegalArgumentException e) {
            // Another request may have created it since the first check.
            requireMissing(key);
            throw e;
        }
        if (rules != null && rules.applies(key)) {
            // It is read back, because storing can change it, for example by resolving references.
            StoredSummary first = new StoredSummary(scribe.latest(),
                    summaries.readWithoutAttachments(summaries.commit(scribe.latest()).tree()));
            switch (rules.checkNew(key, first, author)) {
                case Decision.Accept accept -> {}
                case Decision.Reject reject -> throw new Refusal(Rules.REJECTED_DOCUMENT, reject.rejection().cause());
                case Decision.Defer defer -> throw new Refusal(503, defer.reason(), (int) defer.seconds(),
                        defer.cause());
                case Decision.Duplicate duplicate -> throw new Refusal(409, duplicate.reason());
            }
        }
        try {
            StoreWrite.Create create = new StoreWrite.Create(key, objects.objects(), scribe.latest(), now);
            if (copied == null) {
                writes.withinQuota(create);
            } else {
                copied.create(create, committer);
            }
        } catch (StoreException | Refusal e) {
            requireMissing(key);
            throw e;
        }
        if (copied == null && summary.entries().containsKey(".blobs")) {
            store.externalBlobs().moveLater(store, key);
        }
    }

    private void requireMissing(DocumentKey key) throws Refusal, StoreException {
        if (store.header(key) != null) {
            throw new Refusal(409, "Document " + key.documentId() + " exists already");
        }
    }

    /** Creates an empty document unless it exists. */
    public void createIfMissing(DocumentKey key) throws Refusal, ProtocolException, StoreException {
        if (store.header(key) == null) {
            try {
                create(key, SummaryNode.Tree.EMPTY, ProtocolState.initial(),
                        new EditAuthor(JsonObject.EMPTY, List.of()));
            } catch (Refusal e) {
                if (store.header(key) == null) {
                    throw e;
                }
            }
        }
    }

    /** Returns the store, for reading. */
    public ServerStore store() {
        return store;
    }

    /** Returns what limits the loads of documents. */
    public Loads loads() {
        return loads;
    }

    /** Returns what tokens with a limited history may read. */
    public HistoryLimits limits() {
        return limits;
    }

    /**
     * Returns the first messages of a range for a token; both ends are exclusive.
     *
     * @param after negative for the oldest message that the token may read
     * @throws Refusal if there is no such document, if they have been deleted, or if the token may not read them
     */
    public List<LoggedMessage> history(DocumentKey key, List<String> scopes, int after, int before)
            throws Refusal, StoreException, ProtocolException {
        int oldest = limits.oldest(key, scopes);
        if (after >= 0 && after < oldest && after + 1 < before) {
            // With this status, clients load the latest summary and keep their pending edits.
            throw new Refusal(410, "This token may not read the operations up to " + oldest
                    + ": load the document again");
        }
        List<LoggedMessage> messages = history(key, after, before);
        return after < 0 && !messages.isEmpty() && messages.getFirst().sequenceNumber() <= oldest
                ? history(key, oldest, before) : messages;
    }

    /** Returns a page of sequenced messages; both ends are exclusive. */
    public List<LoggedMessage> messages(DocumentKey key, int after, int before) throws StoreException {
        return messages(key, after, before, MAX_CHARACTERS);
    }

    /** Returns such a page with a maximum length of its JSON, unless a single message is longer. */
    public List<LoggedMessage> messages(DocumentKey key, int after, int before, int characters) throws StoreException {
        List<LoggedMessage> messages = recent.after(key, after, before, page, characters);
        return messages.isEmpty() || isLost(key, messages.getLast()) ? store.page(key, after, before, page, characters)
                : messages;
    }

    /* After a failover, a shared database can lack a message, or have another document with the same name. */
    private boolean isLost(DocumentKey key, LoggedMessage message) throws StoreException {
        int number = message.sequenceNumber();
        return store.isShared() && !store.messages(key, number - 1, number + 1, 1).contains(message);
    }

    /**
     * Returns the first messages of a range; both ends are exclusive.
     *
     * @throws Refusal if there is no such document, or if they have been deleted
     */
    public List<LoggedMessage> history(DocumentKey key, int after, int before) throws Refusal, StoreException {
        List<LoggedMessage> messages = messages(key, after, before);
        if (!messages.isEmpty() && messages.get(0).sequenceNumber() == after + 1) {
            return messages;
        }
        int head = existing(key).headSequenceNumber();
        if (messages.isEmpty() && head > after) {
            // They may have been written since the first attempt.
            messages = messages(key, after, before);
        }
        int first = messages.isEmpty() ? Math.min(before, head + 1) : messages.get(0).sequenceNumber();
        if (after >= 0 && first > after + 1) {
            // Fluid's and Thalweg's clients then load the latest summary instead of repeating the request.
            throw new Refusal(410, "The operations " + (after + 1) + " to " + (first - 1)
                    + " have been deleted, because a summary contains them: load the document again");
        }
        return messages;
    }

    /**
     * Returns the properties of a document.
     *
     * @throws Refusal if there is none
     */
    public DocumentStore.Header existing(DocumentKey key) throws Refusal, StoreException {
        DocumentStore.Header header = store.header(key);
        if (header == null) {
            throw new Refusal(404, "No such document: " + key.documentId());
        }
        return header;
    }

    /**
     * Throws if there is no such document. Unlike {@link #existing}, it does not make the store insert the latest
     * messages of all documents.
     */
    public void requireExisting(DocumentKey key) throws Refusal, StoreException {
        if (store.ref(key, key.documentId()) == null) {
            existing(key);
        }
    }

    /**
     * Stores a summary, which becomes the latest when the service accepts a summarize message with it.
     *
     * @param parent the commit that handles in the tree refer to, or null if there are none
     * @return the id of its tree
     */
    public String upload(DocumentKey key, SummaryNode.Tree tree, @Nullable String parent)
            throws Refusal, ProtocolException, StoreException {
        requireWritable(key, false);
        StagedObjects staged = new StagedObjects(store, key);
        String id = new SummaryStore(staged).write(tree, parent);
        writes.withinQuota(new StoreWrite.Put(key, staged.objects()));
        return id;
    }

    /**
     * Throws if a document is missing or locked, or if the store is full.
     *
     * @param attachment whether the write is one, which the parts that a lock exempts may need
     */
    void requireWritable(DocumentKey key, boolean attachment) throws Refusal, StoreException {
        DocumentStore.Header header = existing(key);
        try {
            StoredLock lock = StoredLock.of(header);
            if (lock.locked() && (!attachment || lock.except().isEmpty())) {
                throw new Refusal(403, Reasons.documentLocked());
            }
        } catch (ProtocolException e) {
            throw new StoreException("the checkpoint of " + key + " is damaged", e);
        }
        writes.requireStore();
    }

    /** Throws if the store is full, or if a tenant has no space. */
    public void requireSpace(String tenantId) throws Refusal {
        String full = store.full();
        if (full != null) {
            throw new Refusal(507, full);
        }
        writes.requireQuota(tenantId, false);
    }

    /** Stores objects of the service, also for a locked document. */
    public void put(DocumentKey key, List<GitObject> objects) throws StoreException {
        writes.make(new StoreWrite.Put(key, objects));
    }

    /** Sets the size of the largest attachment in bytes. */
    public void limitAttachments(long bytes) {
        maxAttachment = bytes;
    }

    /** Throws if an attachment is too large. One that the document has is accepted, because a restore stores it again. */
    void requireSize(DocumentKey key, GitBlob attachment) throws Refusal, StoreException {
        int size = attachment.body().length;
        if (size > maxAttachment && store.objectInfo(key, attachment.id()) == null) {
            throw tooLarge(size, maxAttachment);
        }
    }

    static Refusal tooLarge(long size, long limit) {
        return new Refusal(413, "The attachment has " + size + " bytes, more than the limit of " + limit + " bytes");
    }

    /** Stores an attachment and returns its id. */
    public String attach(DocumentKey key, byte[] bytes) throws Refusal, StoreException {
        requireWritable(key, true);
        GitBlob blob = new GitBlob(bytes);
        requireSize(key, blob);
        return keep(key, blob, true);
    }

    /**
     * Stores a blob if it fits into the quota, and returns its id.
     *
     * @param attachment false if it can be a part of a summary, which must not depend on a bucket
     */
    String keep(DocumentKey key, GitBlob blob, boolean attachment) throws Refusal, StoreException {
        // It is hashed first, because the writes of all documents would otherwise wait for that.
        String id = blob.id();
        Writes.Action write = () -> {
            if (!attachment || !committer.putExternal(store.externalBlobs(), key, blob)) {
                writes.make(new StoreWrite.Put(key, List.of(blob)));
            }
        };
        try {
            writes.withinQuota(key.tenantId(), blob.body().length, 0, write);
        } catch (Refusal full) {
            // A restore or a repeated upload needs no space. The write keeps the bytes from being deleted as unused.
            if (store.objectInfo(key, id) == null) {
                throw full;
            }
            write.run();
        }
        return id;
    }
}
