package dev.thalweg.server.storage.internal;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.Version;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Iterates over a summary and those before it, as {@link Version#previous} does, but reads them in pages. Blocks. */
public final class Versions {
    private final DocumentKey document;
    private final ObjectBuffer buffer;
    private final Commits commits;
    private @Nullable Version current;
    private boolean started;
    private int pageSize = 1;
    private int buffered;

    /** @param latest the first one to return, or null for none */
    public Versions(DocumentStore store, DocumentKey document, @Nullable Version latest) {
        this.document = document;
        buffer = new ObjectBuffer(store, document);
        commits = new Commits(store, document,
                latest == null || latest.commit().parents().isEmpty() ? null : latest.commit().parents().getFirst());
        current = latest;
    }

    /** Begins with the latest summary of a document. */
    public static Versions of(DocumentStore store, DocumentKey document) throws StoreException, ProtocolException {
        return new Versions(store, document, Version.latest(store, document));
    }

    /** Returns the next summary, or null at the end. */
    public @Nullable Version next() throws StoreException, ProtocolException {
        Version later = current;
        if (started && later != null) {
            if (buffered == 0) {
                readPage();
            }
            buffered--;
            current = later.previous(buffer, document);
        }
        started = true;
        return current;
    }

    private void readPage() throws StoreException {
        List<Commits.Entry> page = new ArrayList<>();
        for (int i = 0; i < pageSize; i++) {
            Commits.Entry entry = commits.next();
            if (entry != null) {
                page.add(entry);
            }
        }
        buffer.loadProtocols(page);
        buffered = pageSize;
        pageSize = Math.min(4 * pageSize, ObjectBatches.SIZE);
    }
}
