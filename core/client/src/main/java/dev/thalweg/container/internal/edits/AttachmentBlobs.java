package dev.thalweg.container.internal.edits;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.internal.connection.Connection;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.internal.OperationContext;
import dev.thalweg.driver.DocumentService;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Ids;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Timers;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.Blobs;
import dev.thalweg.storage.internal.SummaryBuilder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The attachment blobs of a document. They are stored separately and referenced by handles, so operations do not
 * contain their bytes.
 */
/*
 * A blob is uploaded first. Then an operation adds it to the document and assigns the local id that handles use. The
 * storage id is the hash of the bytes, so equal blobs have the same one. A handle may contain the storage id instead.
 */
public final class AttachmentBlobs implements PendingOp.Owner {
    private static final String REDIRECTS = ".redirectTable";
    /* A service with retention may delete an upload after a day, unless an operation refers to it by then. */
    private static final int MAX_UPLOAD_MILLIS = 12 * 60 * 60 * 1000;

    /** The blobs that have not been uploaded or acknowledged and have handles nevertheless, by local id. */
    public final Map<String, byte[]> waiting = new LinkedHashMap<>();

    /** When the service last lacked the bytes of an upload, in milliseconds; negative if it never has. */
    public double missingAt = -1;
    /** Null without a store. */
    public @Nullable Cache cache;
    /** In a draft: reads a blob by its name, which the document may have received after the draft's state. */
    public @Nullable BiConsumer<String, Outcome<byte[]>> later;

    private final Submissions submissions;
    private final Connection connection;
    private final Timers timers;
    private final Ids ids;
    private final Map<String, String> redirects = new LinkedHashMap<>();
    private final Set<String> stored = new LinkedHashSet<>();
    private final Map<String, Outcome<Handle>> uploads = new LinkedHashMap<>();
    /* When the bytes of those uploads were stored, by local id. */
    private final Map<String, Double> uploadTimes = new LinkedHashMap<>();
    private int changedAt;
    private @Nullable Failure closed;

    /** Has blobs on the device, by storage id. It is an interface so that programs without a store omit its code. */
    public interface Cache {
        /** Passes the bytes of a blob to a function, or null if they are not available. */
        void read(String storageId, Consumer<byte @Nullable []> result);

        /** Keeps a copy of the bytes of a blob, if there is room. */
        void write(String storageId, byte[] bytes);
    }

    public AttachmentBlobs(ContainerServices services, Connection connection, Submissions submissions) {
        this.submissions = submissions;
        this.connection = connection;
        timers = services.timers();
        ids = services.ids();
    }

    /** Returns the sequence number at which a blob was last added, or 0 if none was added since loading. */
    public int changedAt() {
        return changedAt;
    }

    /** Uploads a blob and adds it to the document. */
    public void upload(DocumentService service, byte[] bytes, Outcome<Handle> outcome) {
        upload(service, bytes, null, outcome);
    }

    /** Does the same with the local id that the blob had before it was removed, or with a new one for null. */
    public void upload(DocumentService service, byte[] bytes, @Nullable String name, Outcome<Handle> outcome) {
        service.createBlob(bytes, Outcome.then(outcome, storageId -> {
            Failure ended = closed;
            if (ended != null) {
                outcome.failed(ended);
                return;
            }
            keep(storageId, bytes);
            String localId = name == null ? ids.uuid() : name;
            uploads.put(localId, outcome);
            uploadTimes.put(localId, timers.now());
            // Fluid's clients send this operation in a message of its own.
            submissions.flush();
            submissions.submit(new PendingOp.AttachBlob(AttachmentBlobs.this, localId, storageId));
            submissions.flush();
            failIfReadOnly();
        }));
    }

    /** Returns whether the service may have deleted the bytes that were uploaded at a time. */
    public boolean mayBeDeleted(double uploaded) {
        return uploaded <= missingAt || timers.now() - uploaded > MAX_UPLOAD_MILLIS;
    }

    /** See {@link Container#readBlob}. */
    public void read(Handle handle, Supplier<DocumentService> service, Outcome<byte[]> outcome) {
        String name = handle.blobName();
        String storageId = name == null ? null : find(name);
        byte[] bytes = waiting.get(String.valueOf(name));
        if (bytes != null) {
            outcome.succeeded(bytes.clone());
        } else if (storageId == null && name != null && later != null) {
            later.accept(name, outcome);
        } else if (storageId == null) {
            outcome.failed(missing(handle));
        } else if (cache == null) {
            service.get().readBlob(storageId, outcome);
        } else {
            DocumentService document = service.get();
            cache.read(storageId, cached -> {
                if (cached != null) {
                    outcome.succeeded(cached);
                    return;
                }
                document.readBlob(storageId, Outcome.then(outcome, downloaded -> {
                    keep(storageId, downloaded);
                    outcome.succeeded(downloaded);
                }));
            });
        }
    }

    public static Failure missing(Handle handle) {
        return Failure.permanent(404, "the document has no blob " + handle.path());
    }

    private void keep(String storageId, byte @Nullable [] bytes) {
        if (cache != null && bytes != null) {
            cache.write(storageId, bytes);
        }
    }

    /** Returns the storage id of the blob that a handle names, or null if the document does not contain it. */
    public @Nullable String find(String name) {
        String storageId = redirects.get(name);
        return storageId == null && (stored.contains(name) || waiting.containsKey(name)) ? name : storageId;
    }

    /** Returns the local ids and the storage ids of all blobs. */
    public List<String> names() {
        List<String> names = new ArrayList<>(redirects.keySet());
        names.addAll(stored);
        return names;
    }

    /** Removes a name that nothing refers to, see {@code Garbage}. No summary up to a sequence number lacks it. */
    public void remove(String name, int sequenceNumber) {
        redirects.remove(name);
        stored.remove(name);
        changedAt = sequenceNumber + 1;
    }

    /** Returns the storage ids of all blobs by the names that handles can have. */
    public Map<String, String> storageIds() {
        Map<String, String> all = new LinkedHashMap<>(redirects);
        stored.forEach(id -> all.putIfAbsent(id, id));
        return all;
    }

    /** Processes another client's operation that adds a blob. */
    void attached(JsonObject metadata, int sequenceNumber) throws ProtocolException {
        String storageId = metadata.string("blobId");
        String localId = metadata.optionalString("localId");
        add(localId == null ? storageId : localId, storageId);
        changedAt = sequenceNumber;
    }

    @Override
    public void acknowledge(PendingOp operation, OperationContext context) {
        if (operation instanceof PendingOp.AttachBlob blob) {
            add(blob.localId(), blob.storageId());
            changedAt = context.sequenceNumber();
            uploadTimes.remove(blob.localId());
            Outcome<Handle> outcome = uploads.remove(blob.localId());
            if (outcome != null) {
                outcome.succeeded(Handle.blob(blob.localId()));
            }
        }
    }

    @Override
    public void resubmit(PendingOp operation) {
        Double uploaded = operation instanceof PendingOp.AttachBlob blob ? uploadTimes.get(blob.localId()) : null;
        if (uploaded == null || !mayBeDeleted(uploaded)) {
            submissions.submit(operation);
        } else {
            // Later, because a store then adds it again.
            timers.schedule(0, () -> fail(operation,
                    Failure.temporary(0, "the upload was interrupted for more than 12 hours, or erased; repeat it")));
        }
    }

    @Override
    public void rollback(PendingOp operation) {
        fail(operation, Failure.temporary(0, "the batch with the upload was rolled back"));
    }

    /** Fails the upload that has made an operation, if there is one. */
    public void fail(PendingOp operation, Failure failure) {
        if (operation instanceof PendingOp.AttachBlob blob) {
            uploadTimes.remove(blob.localId());
            Outcome<Handle> outcome = uploads.remove(blob.localId());
            if (outcome != null) {
                outcome.failed(failure);
            }
        }
    }

    /** Fails all pending uploads because the container was closed. */
    public void closed(Failure failure) {
        closed = failure;
        failAll(failure);
    }

    /** Fails the pending uploads if the client has caught up and may not write. They might otherwise never end. */
    public void failIfReadOnly() {
        if (connection.onlyReads() && connection.state() == ConnectionState.CONNECTED) {
            failAll(Failure.permanent(403, "the document has become read-only during the upload"));
        }
    }

    private void failAll(Failure failure) {
        List<Outcome<Handle>> outcomes = new ArrayList<>(uploads.values());
        uploads.clear();
        outcomes.forEach(outcome -> outcome.failed(failure));
    }

    /** Loads the blobs from a summary. */
    void load(SummaryNode.@Nullable Tree tree) throws ProtocolException {
        if (tree == null) {
            return;
        }
        for (Map.Entry<String, SummaryNode> entry : tree.entries().entrySet()) {
            if (!entry.getKey().equals(REDIRECTS)) {
                switch (entry.getValue()) {
                    case SummaryNode.Attachment attachment -> stored.add(attachment.id());
                    case SummaryNode.Blob blob -> stored.add(Blobs.id(blob.bytes()));
                    case SummaryNode.Tree ignored -> {}
                    case SummaryNode.Handle ignored -> {}
                }
            }
        }
        String table = tree.text(REDIRECTS);
        if (table == null) {
            return;
        }
        for (JsonValue value : JsonCasts.array(JsonValue.parse(table), REDIRECTS).values()) {
            List<String> pair = JsonCasts.array(value, REDIRECTS).strings();
            if (pair.size() != 2) {
                throw new ProtocolException(REDIRECTS + ": expected pairs");
            }
            add(pair.get(0), pair.get(1));
        }
    }

    /** Returns the summary tree: the storage ids by number, and the table of local ids that differ from them. */
    public SummaryNode.Tree write() {
        SummaryBuilder folder = new SummaryBuilder();
        int number = 0;
        for (String id : stored) {
            folder.put(Integer.toString(number++), new SummaryNode.Attachment(id));
        }
        List<JsonValue> pairs = new ArrayList<>();
        redirects.forEach((localId, id) -> pairs.add(JsonArray.of(new JsonString(localId), new JsonString(id))));
        if (!pairs.isEmpty()) {
            folder.text(REDIRECTS, new JsonArray(pairs).toJson());
        }
        return folder.build();
    }

    private void add(String localId, String storageId) {
        keep(storageId, waiting.remove(localId));
        stored.add(storageId);
        if (!localId.equals(storageId)) {
            redirects.put(localId, storageId);
        }
    }
}
