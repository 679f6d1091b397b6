package dev.thalweg.spring.internal.rows.jpa;

import jakarta.persistence.EntityManager;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import java.util.Objects;
import java.util.function.Consumer;
import org.hibernate.Session;
import org.springframework.orm.jpa.EntityManagerFactoryUtils;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;

/** Callbacks of the current transaction that are closer to the database's commit than those of Spring. */
public final class JpaCommits {
    private JpaCommits() {}

    /** Runs an action after Spring's listeners before the commit, and after the last flush. Its exception rolls back. */
    public static void beforeCommit(PlatformTransactionManager manager, Runnable action) {
        beforeCommit(entities(manager), action);
    }

    static void beforeCommit(EntityManager entities, Runnable action) {
        register(entities, action, committed -> {});
    }

    /** Tells an action whether the transaction is committed, before Hibernate's listeners, which precede Spring's. */
    public static void afterCompletion(PlatformTransactionManager manager, Consumer<Boolean> action) {
        register(entities(manager), () -> {}, action);
    }

    private static EntityManager entities(PlatformTransactionManager manager) {
        return Objects.requireNonNull(EntityManagerFactoryUtils.getTransactionalEntityManager(
                Objects.requireNonNull(((JpaTransactionManager) manager).getEntityManagerFactory())));
    }

    private static void register(EntityManager entities, Runnable before, Consumer<Boolean> after) {
        entities.unwrap(Session.class).getTransaction().registerSynchronization(new Synchronization() {
            @Override
            public void beforeCompletion() {
                before.run();
            }

            @Override
            public void afterCompletion(int status) {
                after.accept(status == Status.STATUS_COMMITTED);
            }
        });
    }
}
