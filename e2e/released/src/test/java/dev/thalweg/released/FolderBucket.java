package dev.thalweg.released;

import dev.thalweg.server.storage.AttachmentStore;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The objects below the prefix of a bucket, as files.
 *
 * @param erased collects the keys whose earlier versions were deleted, too
 */
record FolderBucket(Path folder, Set<String> erased) implements AttachmentStore {
    FolderBucket(Path folder) {
        this(folder, new ConcurrentSkipListSet<>());
    }

    @Override
    public synchronized void put(String key, byte[] bytes) throws IOException {
        Files.write(folder.resolve(key), bytes);
    }

    @Override
    public synchronized @Nullable InputStream open(String key) throws IOException {
        try {
            return new ByteArrayInputStream(Files.readAllBytes(folder.resolve(key)));
        } catch (NoSuchFileException e) {
            return null;
        }
    }

    @Override
    public synchronized boolean copy(String source, String target) throws IOException {
        boolean exists = Files.exists(folder.resolve(source));
        if (exists) {
            put(target, Files.readAllBytes(folder.resolve(source)));
        }
        return exists;
    }

    @Override
    public synchronized void delete(String key) throws IOException {
        Files.deleteIfExists(folder.resolve(key));
    }

    @Override
    public boolean erase(String key) throws IOException {
        delete(key);
        erased.add(key);
        return true;
    }

    @Override
    public synchronized List<String> list(String after) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString()).filter(key -> key.compareTo(after) > 0).sorted()
                    .toList();
        }
    }
}
