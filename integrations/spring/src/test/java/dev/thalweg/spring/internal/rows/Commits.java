package dev.thalweg.spring.internal.rows;

import java.sql.SQLException;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Imitates a failure between the database's commit and its answer. */
final class Commits {
    private Commits() {}

    /** Makes the current transaction commit on its connection, and then run an action that throws or halts. */
    static void beforeTheLinkLearns(Runnable failure) {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void beforeCommit(boolean readOnly) {
                try {
                    TransactionSynchronizationManager.getResourceMap().values().stream()
                            .filter(ConnectionHolder.class::isInstance).map(ConnectionHolder.class::cast).findFirst()
                            .orElseThrow().getConnection().commit();
                } catch (SQLException e) {
                    throw new IllegalStateException(e);
                }
                failure.run();
            }
        });
    }
}
