package dev.thalweg.service.internal.copy;

import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore.Header;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.server.storage.internal.NamedVersions;
import dev.thalweg.server.storage.internal.ServerStore;
import dev.thalweg.server.storage.internal.TransactionalStore;
import dev.thalweg.server.storage.internal.TransactionalStore.Work;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Copies the service documents of one store to another. An interrupted copy can be repeated: it continues where it
 * ended. In SQLite and PostgreSQL, each document is written in one transaction. The source may be in use; then each
 * document is copied as it is when its turn comes.
 *
 * <p>A damaged document is reported. Its intact parts are copied only if the target does not have it yet.
 */
/*
 * The refs of a document are read first, and written last: its latest summary refers to objects that exist already, and
 * to messages that are in the log.
 */
public final class DocumentCopy {
    /** Rolls back the transaction of a damaged document. */
    private static final class DamagedException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private final ManagedStore source;
    private final ManagedStore target;
    private final Progress progress;

    /** Creates a copy between two open stores. */
    public DocumentCopy(ManagedStore source, ManagedStore target, Progress progress) {
        this.source = source;
        this.target = target;
        this.progress = progress;
    }

    /** Copies all documents. */
    public void run() throws StoreException {
        List<DocumentKey> documents = DocumentReader.documents(source);
        progress.total(documents.size());
        for (DocumentKey document : documents) {
            copy(document);
        }
    }

    private void copy(DocumentKey document) throws StoreException {
        Map<String, String> refs = source.refs(document);
        Header header = source.header(document);
        if (header == null) {
            progress.skipped(document.toString(), "it was deleted meanwhile");
            return;
        }
        Header existing = target.header(document);
        String conflict = existing == null ? null : conflict(document, header, existing);
        if (conflict != null) {
            progress.skipped(document.toString(), conflict);
            return;
        }
        DocumentReader reader = new DocumentReader(source, document);
        Work work = store -> copy(reader, document, header, existing, refs, store);
        boolean copied = true;
        try {
            TransactionalStore transactional = ServerStore.of(target).transactions();
            if (transactional != null) {
                transactional.atomically(work);
            } else {
                work.run(target);
            }
        } catch (DamagedException e) {
            copied = false;
        }
        reader.damage().forEach(damage -> progress.damaged(document.toString(), damage));
        if (copied) {
            progress.copied(document.toString(),
                    header.headSequenceNumber() - (existing == null ? 0 : existing.headSequenceNumber()));
        } else {
            progress.skipped(document.toString(), "it is damaged");
        }
    }

    private static void copy(DocumentReader reader, DocumentKey document, Header header, @Nullable Header existing,
            Map<String, String> refs, ManagedStore target) throws StoreException {
        List<String> ids = reader.ids();
        reader.checkSummary(ids);
        reader.checkNamedVersions(refs.get(NamedVersions.REF), ids);
        String latest = refs.get(document.documentId());
        if (latest == null) {
            throw new DamagedException();
        }
        Map<String, String> known = Map.of(document.documentId(), latest);
        if (existing == null) {
            target.write(List.of(new StoreWrite.Create(document, List.of(), latest, header.created())));
        } else {
            known = target.refs(document);
            ids.removeAll(new HashSet<>(new DocumentReader(target, document).ids()));
        }
        reader.readObjects(ids, objects -> target.write(List.of(new StoreWrite.Put(document, objects))));
        int head = existing == null ? 0 : existing.headSequenceNumber();
        int start = Math.max(head, reader.deleted());
        boolean complete = reader.readMessages(start, header.headSequenceNumber(), page -> {
            if (start > head && page.get(0).sequenceNumber() == start + 1) {
                target.replaceLog(document, page);
            } else {
                target.write(List.of(new StoreWrite.Append(document, page, null, null)));
            }
        });
        if (!complete || existing != null && !reader.damage().isEmpty()) {
            throw new DamagedException();
        }
        List<StoreWrite> writes = new ArrayList<>();
        boolean moved = !latest.equals(known.get(document.documentId()));
        if (moved || existing == null || !Objects.equals(header.checkpoint(), existing.checkpoint())) {
            writes.add(new StoreWrite.Append(document, List.of(), header.checkpoint(), moved ? latest : null));
        }
        for (Map.Entry<String, String> ref : refs.entrySet()) {
            if (!ref.getKey().equals(document.documentId()) && !ref.getValue().equals(known.get(ref.getKey()))) {
                writes.add(new StoreWrite.SetRef(document, ref.getKey(), ref.getValue()));
            }
        }
        if (!writes.isEmpty()) {
            target.write(writes);
        }
    }

    private @Nullable String conflict(DocumentKey document, Header header, Header existing) throws StoreException {
        int common = Math.min(header.headSequenceNumber(), existing.headSequenceNumber());
        List<LoggedMessage> ours = source.messages(document, common - 1, common + 1, 1);
        List<LoggedMessage> theirs = target.messages(document, common - 1, common + 1, 1);
        // One of them may have deleted old messages.
        boolean differ = !ours.isEmpty() && !theirs.isEmpty() && !ours.equals(theirs);
        if (header.created() != existing.created() || differ) {
            return "the target has another document with this name";
        }
        int newer = existing.headSequenceNumber() - header.headSequenceNumber();
        return newer > 0 ? "the target has " + newer + " newer operations" : versionConflict(document);
    }

    /* A copy replaces the named versions of the target, which must not lose any that were saved there. */
    private @Nullable String versionConflict(DocumentKey document) throws StoreException {
        try {
            NamedVersions theirs = NamedVersions.read(target, document);
            NamedVersions ours = theirs.commit() == null ? theirs : NamedVersions.read(source, document);
            return ours.follows(theirs) ? null : "the named versions were changed in the target";
        } catch (ProtocolException e) {
            // Damage of the source is reported later, and that of the target is replaced.
            return null;
        }
    }
}
