package dev.thalweg.spring.internal.inbox;

import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.spring.Inbox;
import dev.thalweg.spring.Notifier;
import java.util.function.Supplier;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Decides when a notice is stored.
 *
 * @param inbox is looked up late, because the functions of the {@link Inbox} may use the beans that send notices
 */
public record NoticeSender(Supplier<RunningInbox> inbox) implements Notifier {
    private static final System.Logger LOG = SafeLog.of(Inbox.class);

    @Override
    public void send(String userId, String documentId, String nodeId, String key) {
        send(new Inbox.Notice(inbox.get().onlyTenant(), userId, documentId, nodeId, key));
    }

    @Override
    public void send(Inbox.Notice notice) {
        InboxWriter writer = inbox.get().writerFor(notice);
        if (!TransactionSynchronizationManager.isActualTransactionActive()
                || !TransactionSynchronizationManager.isSynchronizationActive()) {
            writer.add(notice);
            return;
        }
        // Not afterCommit, which is no longer called if another synchronization registers this one in its own.
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCompletion(int status) {
                if (status == STATUS_COMMITTED) {
                    // This thread still has its connection. If all such threads waited for another, none would get one.
                    Thread.startVirtualThread(() -> store(writer, notice));
                }
            }
        });
    }

    private static void store(InboxWriter writer, Inbox.Notice notice) {
        try {
            writer.add(notice);
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.ERROR, "The inbox could not store the notice " + SafeLog.value(notice.key())
                    + " for the user " + SafeLog.value(notice.userId()), e);
        }
    }
}
