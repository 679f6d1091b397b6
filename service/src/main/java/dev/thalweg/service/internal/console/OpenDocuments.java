package dev.thalweg.service.internal.console;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.service.internal.copy.StoredDocument;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Documents whose current contents are being watched. They remain open for a while, so that each further look applies
 * only the operations since the last one.
 */
final class OpenDocuments implements AutoCloseable {
    private static final int MAX = 16;
    private static final long UNUSED_NANOS = 60_000_000_000L;

    private final DocumentStore store;
    private final Map<DocumentKey, Opened> opened = new LinkedHashMap<>(16, 0.75f, true);

    /** A document. Its monitor protects it. */
    private static final class Opened {
        private @Nullable StoredDocument document;
        private double created;
        private long used = System.nanoTime();
        private boolean closed;

        synchronized void close() {
            closed = true;
            if (document != null) {
                document.close();
                document = null;
            }
        }
    }

    /** Reads something from a document. */
    @FunctionalInterface
    interface Reading<T> {
        T read(StoredDocument document) throws StoreException, ProtocolException;
    }

    OpenDocuments(DocumentStore store) {
        this.store = store;
    }

    /** Applies new operations to a document and reads it. */
    <T> T read(DocumentKey key, Reading<T> reading) throws StoreException, ProtocolException {
        while (true) {
            Opened entry;
            List<Opened> surplus = new ArrayList<>();
            synchronized (opened) {
                entry = opened.computeIfAbsent(key, absent -> new Opened());
                Iterator<Opened> oldest = opened.values().iterator();
                while (opened.size() > MAX) {
                    surplus.add(oldest.next());
                    oldest.remove();
                }
            }
            surplus.forEach(Opened::close);
            synchronized (entry) {
                if (!entry.closed) {
                    return read(key, entry, reading);
                }
            }
        }
    }

    private <T> T read(DocumentKey key, Opened entry, Reading<T> reading) throws StoreException, ProtocolException {
        entry.used = System.nanoTime();
        boolean complete = false;
        try {
            DocumentStore.Header header = store.header(key);
            StoredDocument document = entry.document;
            if (document != null && (header == null || header.created() != entry.created
                    || header.headSequenceNumber() < document.container().sequenceNumber())) {
                // Another process has deleted it, or a failover has lost it or its last operations.
                document.close();
                document = null;
                entry.document = null;
            }
            if (document == null) {
                entry.created = header == null ? 0 : header.created();
                document = StoredDocument.open(store, key);
                entry.document = document;
            } else {
                document.refresh();
            }
            T result = reading.read(document);
            complete = true;
            return result;
        } finally {
            if (!complete) {
                close(key);
            }
        }
    }

    /** Closes a document, for example because it was deleted. */
    void close(DocumentKey key) {
        Opened entry;
        synchronized (opened) {
            entry = opened.remove(key);
        }
        if (entry != null) {
            entry.close();
        }
    }

    /** Closes documents that nobody has read for a while. */
    void closeUnused() {
        List<Opened> unused = new ArrayList<>();
        synchronized (opened) {
            opened.values().removeIf(entry -> {
                boolean old = System.nanoTime() - entry.used > UNUSED_NANOS;
                if (old) {
                    unused.add(entry);
                }
                return old;
            });
        }
        unused.forEach(Opened::close);
    }

    @Override
    public void close() {
        List<Opened> all;
        synchronized (opened) {
            all = new ArrayList<>(opened.values());
            opened.clear();
        }
        all.forEach(Opened::close);
    }
}
