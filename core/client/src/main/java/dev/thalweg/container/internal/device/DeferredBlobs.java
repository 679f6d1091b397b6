package dev.thalweg.container.internal.device;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.UnsentEdit;
import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.container.internal.StoredBlobs;
import dev.thalweg.container.internal.work.StoredCopy;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.internal.Backoff;
import dev.thalweg.storage.internal.Blobs;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Uploads the blobs again that the service has refused for now, while later edits are sent without them. */
/*
 * They wait among the unsent edits of the copy, with a mark, so they follow those into other slots and containers. A
 * release that does not know the mark hands them over.
 */
final class DeferredBlobs {
    private static final double FIRST_MILLIS = 2_000;
    private static final double MAX_MILLIS = 300_000;
    /* A user who frees space waits for the upload. But each attempt sends the whole blob, so only the first ones are frequent. */
    private static final double QUOTA_MILLIS = 30_000;
    private static final int QUOTA_ATTEMPTS = 40;

    private final StoredContainer owner;
    private final StoredCopy copy;
    private final Backoff backoff;
    private @Nullable Subscription timer;
    private boolean uploading;
    private int attempts;
    private int quotaRefusals;

    DeferredBlobs(StoredContainer owner) {
        this.owner = owner;
        copy = owner.copy;
        backoff = new Backoff(FIRST_MILLIS, MAX_MILLIS, owner.opening.services.ids());
    }

    /** Makes the blobs pending edits of a new container, which tries them when it connects. */
    void resume() {
        StoredBlobs.makeReadable(owner.container(), copy.unsent);
        List<UnsentEdit> blobs = deferred();
        copy.removeUnsent(blobs);
        blobs.forEach(blob -> owner.batches().blobs.add(StoredBlobs.localId(blob), StoredBlobs.bytes(blob), null));
    }

    /** Plans the next upload, if there is a blob and none is planned. */
    void schedule() {
        if (timer == null && !uploading && canUpload(owner.container()) && !deferred().isEmpty()) {
            double limit = quotaRefusals > 0 && quotaRefusals < QUOTA_ATTEMPTS ? QUOTA_MILLIS : MAX_MILLIS;
            timer = owner.opening.services.timers().schedule(Math.min(limit, backoff.next()), () -> {
                timer = null;
                upload();
            });
        }
    }

    /** Deletes the blobs. An upload that is running then adds nothing to the document. */
    void discard() {
        stop();
        backoff.reset();
        quotaRefusals = 0;
        List<UnsentEdit> blobs = deferred();
        copy.removeUnsent(blobs);
        blobs.forEach(blob -> owner.batches().blobs.remove(StoredBlobs.localId(blob)));
        owner.writer.changed(true);
    }

    void stop() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }

    /* An idle client is connected as a reader. It can upload the bytes, and their operation makes it a writer again. */
    private static boolean canUpload(ContainerRuntime container) {
        return container.connectionState() == ConnectionState.CONNECTED && container.writable();
    }

    private List<UnsentEdit> deferred() {
        List<UnsentEdit> blobs = new ArrayList<>(copy.unsent);
        blobs.removeIf(edit -> !StoredBlobs.isDeferred(edit));
        return blobs;
    }

    private void upload() {
        List<UnsentEdit> blobs = deferred();
        ContainerRuntime container = owner.container();
        if (blobs.isEmpty() || !canUpload(container)) {
            return;
        }
        // In turn, so that a blob that is always refused does not hold back the others.
        UnsentEdit blob = blobs.get(attempts++ % blobs.size());
        uploading = true;
        container.service().createBlob(Blobs.decode(StoredBlobs.bytes(blob)), new Outcome<>() {
            @Override
            public void succeeded(String storageId) {
                uploading = false;
                backoff.reset();
                quotaRefusals = 0;
                if (container == owner.container() && canUpload(container) && copy.removeUnsent(List.of(blob))) {
                    owner.batches().blobs.add(StoredBlobs.localId(blob), StoredBlobs.bytes(blob), storageId);
                }
                schedule();
            }

            @Override
            public void failed(Failure failure) {
                uploading = false;
                quotaRefusals = StoredBlobs.exceedsQuota(failure) ? quotaRefusals + 1 : 0;
                if (StoredBlobs.isFinal(failure) && !container.disposed() && copy.removeUnsent(List.of(blob))) {
                    owner.batches().blobs.refused(blob, failure);
                    owner.writer.changed(true);
                }
                schedule();
            }
        });
    }
}
