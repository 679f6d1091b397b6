package dev.thalweg.container;

import dev.thalweg.dds.Handle;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.storage.Blobs;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The blobs that were added without a connection. They are uploaded before any pending batch is sent. */
final class StoredBlobs {
    private static final String ENVELOPE = "{\"type\":\"blobAttach\"}";

    private final Container container;
    private final StoredBatches batches;
    /* The bytes by local id, until the blob is a part of the document. */
    private final Map<String, byte[]> waiting;
    private final Map<String, String> storageIds = new HashMap<>();
    private final Map<String, String> refusals = new HashMap<>();
    private boolean uploading;

    StoredBlobs(Container container, StoredBatches batches) {
        this.container = container;
        this.batches = batches;
        waiting = container.parts.blobs.waiting;
    }

    /** Uploads a blob. If the service cannot be reached, it is added to the pending edits instead. */
    void upload(byte[] bytes, Outcome<Handle> outcome) {
        String content = Blobs.encode(bytes);
        Runnable keep = () -> {
            if (container.connection.sends()) {
                container.connection.reconnect(Failure.temporary(0, "a blob could not be uploaded"));
            }
            String localId = container.services.ids().uuid();
            container.flush();
            batches.submit(new StoredOperation(StoredOperation.REPEATABLE, ENVELOPE,
                    JsonObject.of("localId", JsonValue.of(localId)), content));
            container.flush();
            outcome.succeeded(Handle.blob(localId));
        };
        if (!container.connection.sends()) {
            keep.run();
            return;
        }
        container.parts.blobs.upload(container.service(), bytes, new Outcome<>() {
            @Override
            public void succeeded(Handle handle) {
                outcome.succeeded(handle);
            }

            @Override
            public void failed(Failure failure) {
                if (failure.retryable() && container.writable()) {
                    keep.run();
                } else {
                    outcome.failed(failure);
                }
            }
        });
    }

    /** Makes the blob of a pending operation readable, if it has one. */
    void add(StoredOperation operation) {
        if (operation.bytes != null) {
            waiting.put(operation.localId(), Blobs.decode(operation.bytes));
        }
    }

    void remove(String localId) {
        waiting.remove(localId);
    }

    /** Returns whether all blobs have been uploaded or refused, and uploads the next one if not. */
    boolean prepare() {
        for (Map.Entry<String, byte[]> blob : waiting.entrySet()) {
            if (!storageIds.containsKey(blob.getKey()) && !refusals.containsKey(blob.getKey())) {
                if (!uploading) {
                    uploading = true;
                    container.services.timers().schedule(0, () -> send(blob.getKey(), blob.getValue()));
                }
                return false;
            }
        }
        return true;
    }

    private void send(String localId, byte[] bytes) {
        container.service().createBlob(bytes, new Outcome<>() {
            @Override
            public void succeeded(String storageId) {
                uploading = false;
                storageIds.put(localId, storageId);
                container.connection.advanced();
            }

            @Override
            public void failed(Failure failure) {
                uploading = false;
                if (failure.code() == 400 || failure.code() == 413) {
                    refusals.put(localId, failure.message());
                    container.connection.advanced();
                } else if (container.connectionState() == ConnectionState.CATCHING_UP) {
                    container.connection.reconnect(failure);
                }
            }
        });
    }

    /** Returns an operation with the storage id of its blob, or reports it and returns null if that was refused. */
    @Nullable
    StoredOperation uploaded(StoredOperation operation) {
        if (operation.bytes == null) {
            return operation;
        }
        String localId = operation.localId();
        String storageId = storageIds.get(localId);
        if (storageId == null) {
            remove(localId);
            batches.copy.addUnsent(List.of(operation.unsent("the service refused it: " + refusals.get(localId))));
            return null;
        }
        return new StoredOperation(operation.kind, ENVELOPE,
                JsonObject.of("localId", JsonValue.of(localId), "blobId", JsonValue.of(storageId)), operation.bytes);
    }
}
