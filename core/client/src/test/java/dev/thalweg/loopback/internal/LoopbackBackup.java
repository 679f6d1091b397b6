package dev.thalweg.loopback.internal;

import dev.thalweg.driver.SummaryVersion;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.storage.GitCommit;
import dev.thalweg.storage.GitObject;
import dev.thalweg.storage.GitTree;
import dev.thalweg.storage.internal.ObjectStore;
import java.util.List;

/**
 * The stored state of a document in a {@link LoopbackService}.
 *
 * @param summary the commit of its latest summary
 * @param objects has that commit and what it refers to
 */
public record LoopbackBackup(List<SequencedMessage> log, String summary, ObjectStore objects) {
    public static LoopbackBackup of(LoopbackService service, String documentId) {
        LoopbackDocument document = LoopbackService.require(service.document(documentId));
        return new LoopbackBackup(service.log(documentId),
                LoopbackService.require(document.store.objects().ref(documentId)), document.store.objects());
    }

    /** Stops the service, replaces a document by this state, and starts it again. Messages in transit are lost. */
    public void restore(LoopbackService service, String documentId) {
        for (LoopbackLink link : service.links()) {
            if (!link.isCut()) {
                link.cut();
                link.restore();
            }
        }
        LoopbackDocument document = LoopbackService.require(service.document(documentId));
        List<SequencedMessage> stored = document.log();
        stored.clear();
        stored.addAll(log);
        copy(summary, document.store.objects());
        document.store.objects().setRef(documentId, summary);
        List<SummaryVersion> versions = document.versions;
        while (!versions.isEmpty() && !versions.getLast().id().equals(summary)) {
            versions.removeLast();
        }
        if (versions.isEmpty()) {
            versions.add(new SummaryVersion(summary, null, 0));
        }
        service.restart();
    }

    /* The backup can be that of another document. */
    private void copy(String id, ObjectStore target) {
        if (target.get(id) != null) {
            return;
        }
        GitObject object = LoopbackService.require(objects.get(id));
        target.put(object);
        if (object instanceof GitCommit commit) {
            copy(commit.tree(), target);
            commit.parents().forEach(parent -> copy(parent, target));
        } else if (object instanceof GitTree tree) {
            tree.entries().forEach(entry -> copy(entry.id(), target));
        }
    }
}
