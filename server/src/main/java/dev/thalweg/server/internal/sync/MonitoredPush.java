package dev.thalweg.server.internal.sync;

import dev.thalweg.jvm.events.DocumentEdited;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.server.ServerMonitor;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.sync.internal.PushObserver;
import java.time.Instant;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Reports the pushes of a user to the monitor of a service.
 *
 * @param user empty if the token names none
 * @param creating is called for the push that creates the document
 */
record MonitoredPush(ServerMonitor monitor, DocumentKey key, String user, BiConsumer<DocumentKey, String> creating)
        implements
            PushObserver {
    @Override
    public void storing(int events) {
        if (events == 0) {
            report(() -> creating.accept(key, user));
        }
        report(() -> monitor.editingLocalFirst(key, events));
    }

    @Override
    public void stored(int events) {
        report(() -> monitor.edited(new DocumentEdited(key.tenantId(), key.documentId(), true,
                user.isEmpty() ? Set.of() : Set.of(user), events, Instant.ofEpochMilli(System.currentTimeMillis()))));
    }

    /* An exception would leave the hub in the middle of a write. */
    private void report(Runnable call) {
        try {
            call.run();
        } catch (RuntimeException e) {
            SafeLog.of(SyncService.class).log(System.Logger.Level.ERROR,
                    "A monitor has failed for " + key, e);
        }
    }
}
