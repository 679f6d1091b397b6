package dev.thalweg.server.storage.internal.sqlite;

import dev.thalweg.server.storage.internal.WriteHealth;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/** Whether the disk of a data folder accepts data. Thread-safe. */
final class DiskHealth {
    /* Free disk space in bytes that is reserved for leave messages and for summaries in progress. */
    private static final long RESERVE = 64L * 1024 * 1024;
    private static final long CHECK_NANOS = 1_000_000_000;
    private static final int PROBE_BYTES = 256 * 1024;
    private static final String FULL = "The service's disk is full: less than " + RESERVE / 1024 / 1024
            + " MiB are free";

    private final Path directory;
    private final WriteHealth.Probe database;
    private final WriteHealth writes = new WriteHealth("The service's disk", WriteHealth.PATIENCE_MILLIS, this::probe);
    private volatile long checked = System.nanoTime() - CHECK_NANOS;
    private volatile boolean full;
    /* Whether writes succeed although the file system reports 0 free bytes, because it does not know the number. */
    private volatile boolean unknown;

    /** @param database tests the database on a disk that accepts data */
    DiskHealth(Path directory, WriteHealth.Probe database) {
        this.directory = directory;
        this.database = database;
    }

    WriteHealth writes() {
        return writes;
    }

    /** Returns the reason why clients cannot add data, or null. */
    @Nullable
    String problem() {
        long now = System.nanoTime();
        if (now - checked >= CHECK_NANOS) {
            checked = now;
            long usable = directory.toFile().getUsableSpace();
            full = usable > 0 && usable < RESERVE;
            unknown &= usable == 0;
            if (usable == 0 && !unknown) {
                writes.doubt();
            }
        }
        return full ? FULL : writes.problem();
    }

    private WriteHealth.@Nullable Problem probe() {
        byte[] bytes = new byte[PROBE_BYTES];
        // Zeros need no space on a file system that compresses.
        ThreadLocalRandom.current().nextBytes(bytes);
        try (FileChannel file = FileChannel.open(directory.resolve("probe.tmp"), StandardOpenOption.CREATE,
                StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE)) {
            for (ByteBuffer rest = ByteBuffer.wrap(bytes); rest.hasRemaining();) {
                file.write(rest);
            }
            file.force(false);
        } catch (IOException e) {
            boolean noSpace = directory.toFile().exists() && directory.toFile().getUsableSpace() < RESERVE;
            return new WriteHealth.Problem(noSpace ? FULL : "The service's disk cannot be written", e.toString());
        }
        unknown = directory.toFile().getUsableSpace() == 0;
        return database.run();
    }
}
