package dev.thalweg.loopback.internal;

import dev.thalweg.driver.SummaryVersion;
import dev.thalweg.protocol.SequencedMessage;
import java.util.List;

/**
 * The stored state of a document in a {@link LoopbackService}.
 *
 * @param summary the commit of its latest summary
 */
public record LoopbackBackup(List<SequencedMessage> log, String summary) {
    public static LoopbackBackup of(LoopbackService service, String documentId) {
        return new LoopbackBackup(service.log(documentId),
                LoopbackService.require(service.store.objects().ref(documentId)));
    }

    /** Stops the service, replaces a document by this state, and starts it again. Messages in transit are lost. */
    public void restore(LoopbackService service, String documentId) {
        for (LoopbackLink link : service.links()) {
            if (!link.isCut()) {
                link.cut();
                link.restore();
            }
        }
        List<SequencedMessage> stored = LoopbackService.require(service.document(documentId)).log();
        stored.clear();
        stored.addAll(log);
        service.store.objects().setRef(documentId, summary);
        List<SummaryVersion> versions = LoopbackService.require(service.document(documentId)).versions;
        while (!versions.isEmpty() && !versions.getLast().id().equals(summary)) {
            versions.removeLast();
        }
        if (versions.isEmpty()) {
            versions.add(new SummaryVersion(summary, null, 0));
        }
        service.restart();
    }
}
