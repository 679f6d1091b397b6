package dev.thalweg.spring.internal.rows.jpa;

import org.hibernate.engine.spi.SessionImplementor;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Spring's open-in-view, with which a request keeps its first connection. Loaded only if the application has JPA. */
final class OpenInView {
    private OpenInView() {}

    /** Returns the idle connections of this thread's entity managers to their pools. A later query takes another. */
    static void releaseConnections() {
        if (TransactionSynchronizationManager.isActualTransactionActive()) {
            return;
        }
        for (Object resource : TransactionSynchronizationManager.getResourceMap().values()) {
            if (resource instanceof EntityManagerHolder holder
                    && holder.getEntityManager().getDelegate() instanceof SessionImplementor session
                    && !session.isTransactionInProgress()) {
                session.getJdbcCoordinator().getLogicalConnection().manualDisconnect();
            }
        }
    }
}
