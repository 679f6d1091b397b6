package dev.thalweg.spring.internal.rows.jpa;

import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.spring.RowLink;
import dev.thalweg.spring.internal.rows.Insertions;
import jakarta.persistence.EntityManagerFactory;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.event.spi.EventType;
import org.hibernate.event.spi.PostInsertEvent;
import org.hibernate.event.spi.PostInsertEventListener;

/** Collects the keys that Hibernate generates for one entity, by transaction. Never blocks or throws. Thread-safe. */
final class GeneratedKeys {
    private static final System.Logger LOG = SafeLog.of(RowLink.class);

    /*
     * Hibernate takes only one listener of a class. One for commits would make it keep all inserted entities until then.
     */
    private record Listener(List<GeneratedKeys> links) implements PostInsertEventListener {
        @Override
        public void onPostInsert(PostInsertEvent event) {
            links.forEach(link -> link.inserted(event));
        }
    }

    private final Class<?> entity;
    private final Consumer<Insertions> committing;
    private final Map<SharedSessionContractImplementor, Insertions> open = Collections
            .synchronizedMap(new WeakHashMap<>());

    private GeneratedKeys(Class<?> entity, Consumer<Insertions> committing) {
        this.entity = entity;
        this.committing = committing;
    }

    /** @param committing is called before other transactions can see the rows */
    static void follow(EntityManagerFactory entities, Class<?> entity, Consumer<Insertions> committing) {
        SessionFactoryImplementor factory = entities.unwrap(SessionFactoryImplementor.class);
        // A job may delete a row, and insert it again with the key that it assigns or derives with @MapsId.
        if (!factory.getMappingMetamodel().getEntityDescriptor(entity).getGenerator().allowAssignedIdentifiers()) {
            listenerOf(factory).links.add(new GeneratedKeys(entity, committing));
        }
    }

    private static synchronized Listener listenerOf(SessionFactoryImplementor factory) {
        var group = factory.getEventEngine().getListenerRegistry().getEventListenerGroup(EventType.POST_INSERT);
        List<PostInsertEventListener> all = new ArrayList<>();
        group.fireEventOnEachListener(all, (listener, found) -> found.add(listener));
        return all.stream().filter(Listener.class::isInstance).map(Listener.class::cast).findFirst().orElseGet(() -> {
            Listener added = new Listener(new CopyOnWriteArrayList<>());
            group.appendListener(added);
            return added;
        });
    }

    private void inserted(PostInsertEvent event) {
        if (entity.isInstance(event.getEntity())) {
            try {
                add(event.getSession(), event.getId().toString());
            } catch (RuntimeException e) {
                LOG.log(Level.WARNING, "The new row " + event.getId() + " of " + entity.getName()
                        + " may get the document of a lost one", e);
            }
        }
    }

    private void add(SharedSessionContractImplementor session, String key) {
        Insertions known = open.get(session);
        Insertions insertions = known != null ? known : new Insertions(session.getTenantIdentifier());
        insertions.keys().add(key);
        if (!session.isTransactionInProgress()) {
            committing.accept(insertions);
            insertions.committed().complete(true);
        } else if (known == null) {
            open.put(session, insertions);
            session.getTransactionCoordinator().getLocalSynchronizations()
                    .registerSynchronization(new Synchronization() {
                        @Override
                        public void beforeCompletion() {
                            committing.accept(insertions);
                        }

                        @Override
                        public void afterCompletion(int status) {
                            open.remove(session);
                            insertions.committed().complete(status == Status.STATUS_COMMITTED);
                        }
                    });
        }
    }
}
