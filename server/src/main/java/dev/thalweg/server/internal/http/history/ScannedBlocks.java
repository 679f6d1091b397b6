package dev.thalweg.server.internal.http.history;

import dev.thalweg.history.internal.ScannedRange;
import dev.thalweg.server.internal.session.MemoryCache;
import dev.thalweg.server.storage.DocumentKey;
import org.jspecify.annotations.Nullable;

/** Keeps what requests for periods have read of the logs of documents. Thread-safe. */
final class ScannedBlocks {
    private static final long MAX_BYTES = 8 << 20;
    /* Estimates, with the id of the client and the key. */
    private static final int BYTES_PER_RUN = 130;
    private static final int BYTES_PER_BLOCK = 500;

    private record Block(DocumentKey document, int index) {}

    private final MemoryCache<Block, ScannedRange> ranges = new MemoryCache<>(MAX_BYTES);

    ScannedRange.Cache of(DocumentKey document) {
        return new ScannedRange.Cache() {
            @Override
            public @Nullable ScannedRange get(int block) {
                return ranges.get(new Block(document, block));
            }

            @Override
            public void put(int block, ScannedRange range) {
                ranges.put(new Block(document, block), range,
                        BYTES_PER_BLOCK + (long) BYTES_PER_RUN * range.runs().size());
            }
        };
    }
}
