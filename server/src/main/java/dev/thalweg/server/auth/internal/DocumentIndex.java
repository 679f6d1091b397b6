package dev.thalweg.server.auth.internal;

import dev.thalweg.replication.JournalLimits;
import dev.thalweg.replication.StreamExtent;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import java.io.IOException;
import java.util.List;

/** Tells which documents a service has. Blocks. */
public record DocumentIndex(DocumentStore store, SharedJournal journal) {
    /** Returns whether a local-first document exists. */
    public boolean hasLocalFirst(DocumentKey document) throws IOException {
        String stream;
        try {
            stream = JournalLimits.name(document.tenantId() + "/" + document.documentId());
        } catch (IllegalArgumentException e) {
            return false;
        }
        return journal.<StreamExtent>ask((open, outcome) -> open.extent(stream, outcome)).version() > 0;
    }

    /** Returns the first ids of a tenant's local-first documents after an id. */
    public List<String> localFirst(String tenant, String after, int limit) throws IOException {
        String prefix = tenant + "/";
        return journal.<List<String>>ask((open, outcome) -> open.streams(prefix, prefix + after, limit, outcome))
                .stream().map(name -> name.substring(prefix.length())).toList();
    }
}
