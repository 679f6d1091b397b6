package dev.thalweg.service.internal.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.server.storage.AttachmentStore;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.ExternalBlobs;
import dev.thalweg.server.storage.internal.ServerStore;
import dev.thalweg.service.internal.postgres.AttachmentKeys.Location;
import dev.thalweg.storage.GitBlob;
import java.io.InputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** The attachments of a database whose bytes are in a bucket. Thread-safe; blocks. */
/*
 * A key is recorded, then its bytes are written, and then its object is stored. So after a crash at any point, no object
 * lacks its bytes, and the database knows all bytes that have to be deleted.
 */
public final class PostgresAttachments implements ExternalBlobs, AutoCloseable {
    private static final System.Logger LOG = SafeLog.of(PostgresAttachments.class);
    private static final String NO_BUCKET = "The database has attachments in a bucket, but the settings name no bucket";
    private static final String VERSIONS_REMAIN = "The bucket keeps noncurrent versions of erased attachments, because"
            + " the service may not list or delete them";
    private static final Duration REPORT_TIME = Duration.ofHours(1);
    private static final int TICK_SECONDS = 5;
    private static final Duration SWEEP_INTERVAL = Duration.ofMinutes(1);
    private static final Duration LONGEST_UPLOAD = Duration.ofHours(1);

    @FunctionalInterface
    private interface Pages {
        List<String> after(String key) throws StoreException;
    }

    private final DataSource pool;
    private final AttachmentKeys keys;
    /* One at a time, and none after the end. */
    private final ExecutorService mover = new ThreadPoolExecutor(0, 1, 1, TimeUnit.MINUTES, new LinkedBlockingQueue<>(),
            Thread.ofPlatform().name("thalweg-attachment-moves").daemon().factory(),
            new ThreadPoolExecutor.DiscardPolicy());
    private volatile @Nullable Bucket bucket;
    private volatile @Nullable PrefixOwner owner;
    private volatile @Nullable ScheduledExecutorService worker;
    private volatile boolean lacksBucket;
    private volatile long reportVersionsUntil = System.nanoTime();

    public PostgresAttachments(DataSource pool) {
        this.pool = pool;
        keys = new AttachmentKeys(pool);
    }

    public AttachmentKeys keys() {
        return keys;
    }

    /** Sets the bucket, or none for null. That suffices for a command. */
    public void use(@Nullable AttachmentStore store) {
        Bucket created = store == null ? null : new Bucket(store, keys);
        owner = created == null ? null : new PrefixOwner(pool, keys, created);
        bucket = created;
    }

    /**
     * Does the same for a service, which also uploads, watches the bucket, and deletes. It does not wait for the bucket.
     *
     * @param delay how long the bytes of deleted attachments are kept
     */
    public void serve(@Nullable AttachmentStore store, Duration delay) throws StoreException {
        use(store);
        if (store == null) {
            lacksBucket = keys.anyUsed();
        } else {
            watch(bucket(), owner(), delay);
        }
        if (lacksBucket) {
            LOG.log(System.Logger.Level.WARNING, problem());
        }
    }

    private void watch(Bucket watched, PrefixOwner claim, Duration delay) {
        ScheduledExecutorService threads = Executors.newScheduledThreadPool(3,
                Thread.ofPlatform().name("thalweg-attachments").daemon().factory());
        worker = threads;
        var unusedProbes = threads.scheduleWithFixedDelay(() -> {
            if (watched.isDown()) {
                var _ = watched.probe();
            }
        }, TICK_SECONDS, TICK_SECONDS, TimeUnit.SECONDS);
        var unusedClaims = threads.scheduleWithFixedDelay(claim::check, 0, claim.period().toMillis(),
                TimeUnit.MILLISECONDS);
        var unusedSweeps = threads.scheduleWithFixedDelay(() -> {
            try {
                var _ = watched.probe();
                sweep(delay);
            } catch (StoreException | RuntimeException e) {
                // The bucket and the store report their outages.
                LOG.log(System.Logger.Level.DEBUG, "The bytes of deleted attachments cannot be deleted now", e);
            }
        }, 0, Math.min(delay.toMillis(), SWEEP_INTERVAL.toMillis()), TimeUnit.MILLISECONDS);
    }

    private Bucket bucket() throws StoreException {
        Bucket known = bucket;
        if (known == null) {
            lacksBucket = true;
            throw Unavailable.because(NO_BUCKET);
        }
        return known;
    }

    private PrefixOwner owner() throws StoreException {
        var _ = bucket();
        return Objects.requireNonNull(owner);
    }

    /** Ends the block of a database whose claim to the prefix was refused, unless it is refused again. */
    public void claimPrefix() throws StoreException {
        owner().claimAgain();
    }

    @Override
    public boolean hasBucket() {
        return bucket != null;
    }

    @Override
    public @Nullable String problem() {
        Bucket known = bucket;
        if (known == null) {
            return lacksBucket ? NO_BUCKET : null;
        }
        String failure = known.problem();
        failure = failure != null ? failure : Objects.requireNonNull(owner).problem();
        return failure == null && System.nanoTime() - reportVersionsUntil < 0 ? VERSIONS_REMAIN : failure;
    }

    @Override
    public boolean isExternal(DocumentKey document, String id) throws StoreException {
        return hasBucket() && keys.location(document, id) != null;
    }

    /** Returns an attachment, or null if the bucket has lost or damaged it. */
    public @Nullable GitBlob read(DocumentKey document, Location location) throws StoreException {
        GitBlob blob = bucket().<@Nullable GitBlob>call("read", store -> {
            try (InputStream input = store.open(location.key())) {
                byte[] bytes = new byte[location.size()];
                return input == null || input.readNBytes(bytes, 0, bytes.length) < bytes.length || input.read() >= 0
                        ? null : new GitBlob(bytes);
            }
        });
        if (blob != null && hash(blob.body()).equals(location.id())) {
            return blob;
        }
        LOG.log(System.Logger.Level.WARNING, "The attachment {0} of {1} is missing or damaged in the bucket: {2}",
                location.id(), document, location.key());
        return null;
    }

    /* The id of a blob. GitBlob would copy the bytes, and use the slower code that also runs in browsers. */
    private static String hash(byte[] bytes) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-1");
            digest.update(("blob " + bytes.length + "\0").getBytes(UTF_8));
            return HexFormat.of().formatHex(digest.digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-1", e);
        }
    }

    @Override
    public boolean put(DocumentKey document, GitBlob attachment) throws StoreException {
        if (bucket == null || attachment.body().length == 0) {
            return false;
        }
        // Uploading the bytes of a lost attachment brings it back.
        Location existing = keys.location(document, attachment.id());
        if (existing == null ? !keys.takesUpload(document, attachment.id()) : read(document, existing) != null) {
            return false;
        }
        Location location = write(document, attachment);
        if (!keys.finishUpload(document, location)) {
            abandon(location);
            throw Unavailable.because("An erasure, deletion, move or failover has cancelled the upload; repeat it");
        }
        return true;
    }

    @Override
    public void moveLater(ServerStore store, DocumentKey document) {
        if (bucket != null) {
            mover.execute(() -> {
                try {
                    if (keys.takesUploads()) {
                        new MoveToBucket(store.managed(), this).run(document, size -> {}, id -> {});
                    }
                } catch (StoreException e) {
                    LOG.log(System.Logger.Level.WARNING, "Attachments of {0} stay in the database: {1}", document,
                            e.getMessage());
                }
            });
        }
    }

    /** Moves an attachment from the database to the bucket. Returns false if it was deleted or moved meanwhile. */
    boolean move(DocumentKey document, GitBlob attachment) throws StoreException {
        Location location = write(document, attachment);
        // The database is about to lose the only other copy.
        boolean intact = read(document, location) != null;
        if (intact && keys.finishMove(document, location)) {
            return true;
        }
        abandon(location);
        if (!intact) {
            throw Unavailable.because("The bucket has not returned the bytes that it has just stored");
        }
        return false;
    }

    private Location write(DocumentKey document, GitBlob attachment) throws StoreException {
        // Devices repeat their uploads during an outage, which should not add a row each time.
        bucket().requireAvailable();
        Location location = keys.begin(document, attachment.id(), attachment.body().length);
        return bucket().call("store", store -> {
            store.put(location.key(), attachment.body());
            return location;
        });
    }

    private void abandon(Location location) throws StoreException {
        keys.abandon(location.key());
        // The upload does not wait for the right to delete. A sweep finds the key later.
        if (owner().isOwner()) {
            deleteRecorded(List.of(location.key()), true);
        }
    }

    /** Copies attachments to pending keys of another document, and returns these. Lost attachments are left out. */
    public List<Location> copy(List<Location> sources, DocumentKey target) throws StoreException {
        Collection<Location> copies = new ConcurrentLinkedQueue<>();
        if (!sources.isEmpty()) {
            bucket().forEach(sources, source -> {
                Location copy = keys.begin(target, source.id(), source.size());
                if (bucket().call("copy", store -> store.copy(source.key(), copy.key()))) {
                    copies.add(copy);
                }
            });
        }
        return List.copyOf(copies);
    }

    @Override
    public int purge(String tenantId, @Nullable String documentId) throws StoreException {
        String document = documentId == null ? "" : documentId;
        keys.erase(tenantId, document);
        deleteAll(after -> keys.erased(tenantId, document, after), true);
        return keys.countRetained(tenantId, document);
    }

    /** Deletes the bytes that no object has needed for a time, and those that an erasure has left. */
    public void sweep(Duration delay) throws StoreException {
        keys.expire(Collections.max(List.of(delay, LONGEST_UPLOAD)));
        try {
            deleteAll(keys::erased, true);
        } finally {
            deleteAll(after -> keys.due(delay, after), false);
        }
    }

    /* A key that cannot be deleted, for example because it is locked, does not keep the others. */
    private void deleteAll(Pages pages, boolean versions) throws StoreException {
        StoreException failure = null;
        for (List<String> page = pages.after(""); !page.isEmpty(); page = pages.after(page.getLast())) {
            bucket().requireAvailable();
            try {
                deleteRecorded(page, versions);
            } catch (StoreException e) {
                failure = e;
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    private void deleteRecorded(List<String> page, boolean versions) throws StoreException {
        Collection<String> deleted = new ConcurrentLinkedQueue<>();
        Collection<String> retained = new ConcurrentLinkedQueue<>();
        try {
            delete(page, versions, (key, complete) -> (complete ? deleted : retained).add(key));
        } finally {
            keys.deleted(deleted);
            if (!retained.isEmpty()) {
                keys.retained(retained);
                reportVersionsUntil = System.nanoTime() + REPORT_TIME.toNanos();
                retained.forEach(key -> LOG.log(System.Logger.Level.WARNING, "{0}: {1}", VERSIONS_REMAIN, key));
            }
        }
    }

    /**
     * Every deletion of attachments passes here, because a copy of the database must not delete those of its original.
     *
     * @param versions whether those that the bucket keeps are deleted, too
     * @param deleted receives each key, and false if its versions were to be deleted but remain
     */
    private void delete(List<String> doomed, boolean versions, BiConsumer<String, Boolean> deleted)
            throws StoreException {
        owner().require();
        bucket().forEach(doomed, key -> deleted.accept(key, bucket().call("delete", store -> {
            if (versions) {
                return store.erase(key);
            }
            store.delete(key);
            return true;
        })));
    }

    /** Returns the keys of attachments that the bucket has and the database does not know, and optionally deletes them. */
    public List<String> unknown(boolean delete) throws StoreException {
        List<String> unknown = new ArrayList<>();
        Pages pages = after -> bucket().call("list", store -> store.list(after));
        for (List<String> page = pages.after(""); !page.isEmpty(); page = pages.after(page.getLast())) {
            for (String key : page) {
                if (delete && key.startsWith(AttachmentKeys.MARKER) && !key.equals(keys.marker())) {
                    throw new StoreException("Nothing was deleted, because another database has used this bucket and"
                            + " prefix, and may need these keys. If neither that database nor its backups are needed"
                            + " any more, delete its object " + key + " from the bucket, and try again");
                }
            }
            // The database is asked after the bucket, so it knows the uploads that are under way.
            unknown.addAll(keys.unknown(page.stream().filter(AttachmentKeys.KEY.asMatchPredicate()).toList()));
        }
        if (delete) {
            delete(unknown, false, (key, complete) -> {});
        }
        return unknown;
    }

    @Override
    public void close() {
        mover.shutdownNow();
        Optional.ofNullable(worker).ifPresent(ExecutorService::shutdownNow);
        Optional.ofNullable(bucket).ifPresent(Bucket::close);
    }
}
