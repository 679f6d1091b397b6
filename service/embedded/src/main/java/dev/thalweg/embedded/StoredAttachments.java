package dev.thalweg.embedded;

import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.ExternalBlobs;
import dev.thalweg.service.internal.postgres.AttachmentKeys;
import dev.thalweg.service.internal.postgres.MoveToBucket;
import dev.thalweg.service.internal.postgres.PostgresAttachments;
import dev.thalweg.storage.GitBlob;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/**
 * Moves attachments between the database and the bucket, and finds keys that the database does not know. Users can edit
 * meanwhile. The methods block, possibly for hours, and end when their thread is interrupted. After a failure, another call
 * does the remaining work. Call them on one instance only.
 */
public class StoredAttachments {
    private static final int PAGE = 1000;

    /**
     * The result of a move.
     *
     * @param attachments how many this call has moved
     * @param bytes their total size
     * @param damaged the attachments that were not moved because their bytes are lost or do not match their ids, each as
     *                {@code TENANT/DOCUMENT/ID}
     */
    public record Moved(long attachments, long bytes, List<String> damaged) {
        public Moved {
            damaged = List.copyOf(damaged);
        }
    }

    @FunctionalInterface
    private interface Move {
        void run(DocumentKey document, IntConsumer moved, Consumer<String> damaged) throws StoreException;
    }

    private final ManagedStore store;
    private final PostgresAttachments external;

    /** Applications call {@link EmbeddedService#attachments()} instead. */
    protected StoredAttachments(ManagedStore store, ExternalBlobs blobs) {
        if (!(blobs instanceof PostgresAttachments ofDatabase) || !blobs.hasBucket()) {
            throw new IllegalStateException("the service has no bucket for attachments");
        }
        this.store = store;
        external = ofDatabase;
    }

    /**
     * Moves the attachments of all documents to the bucket, including those of their histories. New attachments go there,
     * too.
     *
     * <p>Each attachment is compared with its hash, and moved in a transaction of its own. The attachments of an
     * imported tenant, and of a duplicate from another tenant, arrive in the database. The service then moves them by
     * itself, unless an outage or a restart interrupts that.
     *
     * @throws StoreException if the database or the bucket fails
     */
    public Moved moveToBucket() throws StoreException {
        external.keys().takeUploads(true);
        return forAll(new MoveToBucket(store, external)::run);
    }

    /**
     * Moves all attachments to the database. From now on, all instances also store new ones there, until
     * {@link #moveToBucket} is called. The bucket keeps its bytes for the deletion delay.
     *
     * @throws StoreException if the database or the bucket fails
     */
    public Moved moveToDatabase() throws StoreException {
        external.keys().takeUploads(false);
        return forAll((document, moved, damaged) -> {
            for (AttachmentKeys.Location location : external.keys().locations(document)) {
                GitBlob blob = external.read(document, location);
                if (blob == null) {
                    damaged.accept(location.id());
                } else if (external.keys().moveBack(document, location.id(), blob.body())) {
                    moved.accept(location.size());
                }
            }
        });
    }

    /**
     * Returns the keys of attachments that the bucket has and the database does not know, without the prefix. A restore or
     * a failover leaves such keys. The service never deletes them by itself.
     */
    public List<String> unknownKeys() throws StoreException {
        return external.unknown(false);
    }

    /**
     * Deletes the {@linkplain #unknownKeys unknown keys} permanently, and returns them. A later state of the database than
     * the restored one then lacks these attachments.
     *
     * <p>It deletes only keys of the form {@code attachment-UUID} directly below the prefix.
     *
     * @throws StoreException also if another database, or a copy or the original of this one, has used the same bucket and
     *             prefix; nothing is deleted then
     */
    public List<String> deleteUnknownKeys() throws StoreException {
        return external.unknown(true);
    }

    /**
     * Lets this installation delete from the bucket again, after it has found that a copy or the original of its database
     * uses the same prefix. Call it when the copy has a prefix of its own, or when the other installation has been given up.
     * It waits up to a minute for an objection. On an installation that may delete, it changes nothing.
     *
     * <p>After a restart, restore or failover of PostgreSQL, an installation waits that minute by itself before it
     * deletes, unless one of its services has kept running. Clients wait two minutes for an erasure.
     *
     * @throws StoreException if the other installation still runs with this prefix, or if the database or the bucket fails
     */
    public void claimPrefix() throws StoreException {
        external.claimPrefix();
    }

    private Moved forAll(Move move) throws StoreException {
        IntSummaryStatistics sizes = new IntSummaryStatistics();
        List<String> damaged = new ArrayList<>();
        List<DocumentKey> page = store.documents(null, PAGE);
        while (!page.isEmpty()) {
            for (DocumentKey document : page) {
                if (Thread.currentThread().isInterrupted()) {
                    throw new StoreException("interrupted while moving attachments");
                }
                move.run(document, sizes, id -> damaged.add(document + "/" + id));
            }
            page = store.documents(page.getLast(), PAGE);
        }
        return new Moved(sizes.getCount(), sizes.getSum(), damaged);
    }
}
