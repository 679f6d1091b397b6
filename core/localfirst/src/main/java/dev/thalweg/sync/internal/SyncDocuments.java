package dev.thalweg.sync.internal;

import dev.thalweg.byzantine.EntryCheck;
import dev.thalweg.eventgraph.DocumentKind;
import dev.thalweg.eventgraph.ListDocument;
import dev.thalweg.eventgraph.TableDocument;
import dev.thalweg.eventgraph.TextDocument;
import dev.thalweg.json.ProtocolException;

/** Creates the documents of hubs, which can be of any kind. */
final class SyncDocuments implements SyncJournal.Documents {
    private final EntryCheck check;

    /** @param check the check for signed entries */
    SyncDocuments(EntryCheck check) {
        this.check = check;
    }

    @Override
    public PersistedDocument<?> create(DocumentKind kind, String agent) {
        return switch (kind) {
            case TABLES -> new EventReplica<>(new TableDocument(agent));
            case TEXT -> new EventReplica<>(new TextDocument(agent));
            case LIST -> new EventReplica<>(new ListDocument(agent));
            case SIGNED -> new SignedLog(agent, check);
        };
    }

    @Override
    public DocumentKind kindOf(byte[] bytes) throws ProtocolException {
        return SignedLog.wrote(bytes) ? DocumentKind.SIGNED : DocumentKind.of(bytes);
    }
}
