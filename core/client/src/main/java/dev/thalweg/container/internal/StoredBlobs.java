package dev.thalweg.container.internal;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.UnsentEdit;
import dev.thalweg.container.internal.edits.StoredOperation;
import dev.thalweg.container.internal.edits.UnsentEdits;
import dev.thalweg.container.internal.work.StoredBatch;
import dev.thalweg.container.internal.work.StoredCopy;
import dev.thalweg.dds.Handle;
import dev.thalweg.json.JsonBoolean;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.protocol.internal.Reasons;
import dev.thalweg.storage.internal.Blobs;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The blobs that were added without a connection. They are uploaded before any pending batch is sent, so that other
 * clients can read a blob when they receive its handle.
 */
/*
 * A blob that the service refuses leaves its batch and becomes an unsent edit, so that the other edits can be sent. If
 * the refusal may end, the edit is marked for DeferredBlobs and is not handed over.
 */
public final class StoredBlobs {
    private static final String ENVELOPE = "{\"type\":\"blobAttach\"}";
    private static final String BLOBS = "/_blobs/";
    /** Failed uploads in a row, each on a working connection, after which a blob counts as refused for now. */
    private static final int MAX_FAILURES = 3;

    private final ContainerRuntime container;
    private final StoredBatches batches;
    /* The bytes by local id, until the blob is a part of the document. */
    private final Map<String, byte[]> waiting;
    /* The local ids of the pending blobs that have been neither uploaded nor refused. */
    private final Set<String> due = new LinkedHashSet<>();
    private final Map<String, String> storageIds = new HashMap<>();
    /* When the pending blobs were uploaded, oldest first. */
    private final Map<String, Double> uploadTimes = new LinkedHashMap<>();
    private final Map<String, Failure> refusals = new HashMap<>();
    private boolean uploading;
    private int failures;
    /* The uploads that began with a connection. The store has nothing of them. */
    private int running;

    StoredBlobs(ContainerRuntime container, StoredBatches batches) {
        this.container = container;
        this.batches = batches;
        waiting = container.parts.blobs.waiting;
    }

    /** Uploads a blob. If the service cannot be reached, it is added to the pending edits instead. */
    void upload(byte[] bytes, Outcome<Handle> outcome) {
        byte[] content = bytes.clone();
        Runnable keep = () -> {
            String localId = container.services.ids().uuid();
            add(localId, Blobs.encode(content), null);
            outcome.succeeded(Handle.blob(localId));
        };
        if (!container.connection.sends()) {
            container.submissions.afterEdit(keep);
            return;
        }
        running++;
        container.parts.blobs.upload(container.service(), bytes, new Outcome<>() {
            @Override
            public void succeeded(Handle handle) {
                running--;
                outcome.succeeded(handle);
            }

            @Override
            public void failed(Failure failure) {
                running--;
                if (failure.retryable() && !isRefusal(failure) && container.writable()) {
                    keep.run();
                } else {
                    outcome.failed(failure);
                }
            }
        });
    }

    /** Returns whether a call of {@link #upload} has not ended. */
    public boolean hasRunningUploads() {
        return running > 0;
    }

    /**
     * Adds a blob to the pending edits.
     *
     * @param content   its bytes in Base64
     * @param storageId null if it has yet to be uploaded, which takes a new connection
     */
    public void add(String localId, String content, @Nullable String storageId) {
        if (storageId != null) {
            storageIds.put(localId, storageId);
            uploadTimes.put(localId, container.services.timers().now());
        } else if (container.connection.sends()) {
            container.connection.reconnect(Failure.temporary(0, "a blob could not be uploaded"));
        }
        container.flush();
        batches.submit(operation(localId, content, storageId));
        container.flush();
    }

    /** Makes the blob of a pending operation readable, if it has one. */
    void add(StoredOperation operation) {
        if (operation.bytes != null) {
            waiting.put(operation.localId(), Blobs.decode(operation.bytes));
            if (!storageIds.containsKey(operation.localId())) {
                due.add(operation.localId());
            }
        }
    }

    public void remove(String localId) {
        waiting.remove(localId);
    }

    /** Returns whether all blobs have been uploaded or refused, and uploads the next one if not. */
    boolean prepare() {
        while (!uploadTimes.isEmpty()) {
            String oldest = uploadTimes.keySet().iterator().next();
            if (waiting.containsKey(oldest)
                    && !container.parts.blobs.mayBeDeleted(uploadTimes.getOrDefault(oldest, 0.0))) {
                break;
            }
            // The service may have deleted its bytes. A blob that is no longer pending is skipped below.
            uploadTimes.remove(oldest);
            due.add(oldest);
        }
        while (!due.isEmpty()) {
            String localId = due.iterator().next();
            byte[] bytes = waiting.get(localId);
            if (bytes != null) {
                if (!uploading) {
                    uploading = true;
                    container.services.timers().schedule(0, () -> send(localId, bytes));
                }
                return false;
            }
            // It was rolled back, or another client has sent it.
            due.remove(localId);
        }
        return true;
    }

    private void send(String localId, byte[] bytes) {
        container.service().createBlob(bytes, new Outcome<>() {
            @Override
            public void succeeded(String storageId) {
                storageIds.put(localId, storageId);
                uploadTimes.put(localId, container.services.timers().now());
                next();
            }

            @Override
            public void failed(Failure failure) {
                boolean connected = container.connectionState() == ConnectionState.CATCHING_UP;
                if (isRefusal(failure) || exceedsQuota(failure) || connected && ++failures >= MAX_FAILURES) {
                    refusals.put(localId, failure);
                    next();
                    return;
                }
                uploading = false;
                if (connected) {
                    container.connection.reconnect(failure);
                }
            }

            private void next() {
                uploading = false;
                failures = 0;
                due.remove(localId);
                container.connection.advanced();
            }
        });
    }

    /** Returns an operation with the storage id of its blob, or null if that is not needed or was refused. */
    @Nullable
    StoredOperation uploaded(StoredOperation operation) {
        if (operation.bytes == null) {
            // The program that waited for such an upload has ended, and the service may have deleted the bytes since.
            return operation.localId().isEmpty() || container.parts.blobs.missingAt < 0 && isUsed(operation.localId())
                    ? operation
                    : null;
        }
        Failure refusal = refusals.remove(operation.localId());
        if (refusal != null) {
            refused(operation.unsent(""), refusal);
            return null;
        }
        String storageId = storageIds.get(operation.localId());
        // Without one, a copy of the store has added the blob to the document.
        return storageId == null ? null : operation(operation.localId(), operation.bytes, storageId);
    }

    private boolean isUsed(String localId) {
        for (StoredBatch batch : batches.copy.batches) {
            for (StoredOperation operation : batch.operations) {
                if (operation.text.contains(localId)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Keeps a blob that the service has refused among the unsent edits, and reports the failure. */
    public void refused(UnsentEdit blob, Failure failure) {
        String key = failure.key();
        UnsentEdit edit = UnsentEdits.refusedBlob(blob, failure.code(), !isFinal(failure),
                Reason.of(Reasons.uploadRefused(failure.message()), key == null ? "reasonUnsendable" : key));
        batches.copy.addUnsent(List.of(edit));
        batches.store.refused(failure(edit));
    }

    private static StoredOperation operation(String localId, String content, @Nullable String storageId) {
        JsonObject metadata = JsonObject.of("localId", JsonValue.of(localId));
        return new StoredOperation(StoredOperation.REPEATABLE, ENVELOPE,
                storageId == null ? metadata : metadata.with("blobId", JsonValue.of(storageId)), content);
    }

    /** Returns whether the service will never accept a blob: it is invalid or too large. */
    public static boolean isFinal(Failure failure) {
        return failure.code() == 400 || failure.code() == 413;
    }

    /* A new connection changes neither the rights nor a full disk. */
    private static boolean isRefusal(Failure failure) {
        return isFinal(failure) || failure.code() == 403 || failure.code() == 507;
    }

    /* Later edits must not wait for such a blob. The status alone can also mean too many requests. */
    public static boolean exceedsQuota(Failure failure) {
        return Reason.STORAGE_FULL.equals(failure.key());
    }

    /** Returns the content of an unsent blob in Base64, or null if the edit is no stored blob. */
    public static @Nullable String content(UnsentEdit edit) {
        return edit.path().startsWith(BLOBS) && edit.operation() instanceof JsonObject ? bytes(edit) : null;
    }

    /** Returns the content of an unsent blob in Base64. */
    public static String bytes(UnsentEdit blob) {
        return StoredOperation.string(blob.operation(), "bytes");
    }

    public static String localId(UnsentEdit blob) {
        return blob.path().substring(BLOBS.length());
    }

    /** Returns whether an edit is a blob that is uploaded again instead of being handed over. */
    public static boolean isDeferred(UnsentEdit edit) {
        return edit.operation() instanceof JsonObject operation
                && operation.get(UnsentEdits.RETRY) instanceof JsonBoolean retry
                && retry.value() && content(edit) != null;
    }

    /** Returns a blob with or without the mark of {@link #isDeferred}. */
    public static UnsentEdit deferred(UnsentEdit blob, boolean retry) {
        return new UnsentEdit(blob.path(), ((JsonObject) blob.operation()).with(UnsentEdits.RETRY, JsonValue.of(retry)),
                blob.reason(), List.of(), blob.labels());
    }

    /** Has the deferred blobs of a copy handed over, because their document is gone. */
    public static void giveUp(StoredCopy copy) {
        List<UnsentEdit> blobs = new ArrayList<>(copy.unsent);
        blobs.removeIf(edit -> !isDeferred(edit));
        copy.removeUnsent(blobs);
        blobs.forEach(blob -> copy.addUnsent(List.of(deferred(blob, false))));
    }

    /** Lets a container read the blobs among unsent edits, whose handles it may have. */
    public static void makeReadable(ContainerRuntime container, List<UnsentEdit> unsent) {
        for (UnsentEdit edit : unsent) {
            String content = content(edit);
            if (content != null && container.parts.blobs.find(localId(edit)) == null) {
                container.parts.blobs.waiting.put(localId(edit), Blobs.decode(content));
            }
        }
    }

    /** Returns why the service has refused the first such blob among unsent edits, or null if there is none. */
    public static @Nullable Failure refusal(List<UnsentEdit> unsent) {
        for (UnsentEdit edit : unsent) {
            if (content(edit) != null && ((JsonObject) edit.operation()).has(UnsentEdits.STATUS)) {
                return failure(edit);
            }
        }
        return null;
    }

    private static Failure failure(UnsentEdit blob) {
        boolean retry = isDeferred(blob);
        int status = ((JsonObject) blob.operation()).get(UnsentEdits.STATUS) instanceof JsonNumber code
                ? (int) code.value() : 0;
        return new Failure(status, "other clients cannot read the blob " + blob.path() + (retry ? " yet" : "")
                + ", because " + blob.reason(), retry, 0, Reason.details(Reason.read(blob.reason(), blob.labels())));
    }
}
