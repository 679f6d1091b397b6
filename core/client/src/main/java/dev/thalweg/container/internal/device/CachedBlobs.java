package dev.thalweg.container.internal.device;

import dev.thalweg.container.internal.edits.AttachmentBlobs;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.Journal;
import dev.thalweg.replication.JournalEntry;
import dev.thalweg.replication.internal.DeviceStore;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Keeps the blobs that a stored document has read or uploaded in its store, so that they can be read offline. */
/*
 * Each blob is a stream PREFIX/SIZE/STORAGE_ID with one record, so the names alone tell how much is in use. A storage id
 * is a hash of the bytes, so tabs need no locks and a record is never outdated. The service has all these blobs, which is
 * why failures are ignored.
 *
 * The copies are deleted when their document leaves the store, and when its edits cannot be written. The copy of an
 * attachment that the service has removed is deleted as soon as the store has no pending or returned work.
 */
final class CachedBlobs implements AttachmentBlobs.Cache {
    /** The limit for the blobs of one document, in bytes. */
    static final int MAX_BYTES = 64 << 20;

    private final StoredContainer owner;
    private final Journal journal;
    private final String prefix;
    /* The size of the blobs whose writes a listing may not show yet. */
    private int writing;

    CachedBlobs(StoredContainer owner) {
        this.owner = owner;
        journal = owner.opening.store.journal;
        prefix = DeviceStore.BLOB + owner.opening.key + "/";
    }

    @Override
    public void read(String storageId, Consumer<byte @Nullable []> result) {
        Outcome<Boolean> missing = DeviceStore.always(() -> result.accept(null));
        if (!isUsable()) {
            missing.succeeded(true);
            return;
        }
        journal.streams(prefix, Outcome.then(missing, streams -> {
            for (String stream : streams) {
                if (storageId(stream).equals(storageId)) {
                    journal.read(stream, 0, 1, Outcome.then(missing, entries -> {
                        if (!entries.isEmpty() && entries.get(0) instanceof JournalEntry.Intact intact) {
                            result.accept(intact.bytes().clone());
                        } else {
                            journal.delete(stream, DeviceStore.always(() -> result.accept(null)));
                        }
                    }));
                    return;
                }
            }
            result.accept(null);
        }));
    }

    @Override
    public void write(String storageId, byte[] bytes) {
        if (!isUsable()) {
            return;
        }
        byte[] copy = bytes.clone();
        journal.streams(prefix, Outcome.then(Outcome.ignored(), streams -> {
            double total = (double) writing + copy.length;
            for (String stream : streams) {
                total += Integer.parseInt(stream.substring(prefix.length(), stream.indexOf('/', prefix.length())));
            }
            if (total <= MAX_BYTES && isUsable() && !owner.writer.isFailing()) {
                writing += copy.length;
                journal.append(prefix + copy.length + "/" + storageId, 0, List.of(copy),
                        DeviceStore.always(() -> writing -= copy.length));
            }
        }));
    }

    /** Deletes the blobs that have none of these storage ids, and then runs a task. */
    void retain(Collection<String> storageIds, Runnable then) {
        Outcome<Boolean> done = DeviceStore.always(then);
        journal.streams(prefix, Outcome.then(done, streams -> DeviceStore.inTurn(streams, (stream, next) -> {
            if (storageIds.contains(storageId(stream))) {
                next.succeeded(true);
            } else {
                journal.delete(stream, DeviceStore.always(() -> next.succeeded(true)));
            }
        }, done)));
    }

    private String storageId(String stream) {
        return stream.substring(stream.indexOf('/', prefix.length()) + 1);
    }

    /* A download can end after the document was closed, or after the store was cleared at a logout. */
    private boolean isUsable() {
        return !owner.container().disposed() && owner.opening.store.failure() == null;
    }
}
