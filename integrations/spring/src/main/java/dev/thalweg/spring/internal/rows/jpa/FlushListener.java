package dev.thalweg.spring.internal.rows.jpa;

import jakarta.persistence.EntityManagerFactory;
import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.event.service.spi.EventListenerRegistry;
import org.hibernate.event.spi.EventType;
import org.hibernate.event.spi.PostCollectionUpdateEvent;
import org.hibernate.event.spi.PostCollectionUpdateEventListener;
import org.hibernate.event.spi.PreCollectionUpdateEvent;
import org.hibernate.event.spi.PreCollectionUpdateEventListener;
import org.hibernate.event.spi.PreUpdateEvent;
import org.hibernate.event.spi.PreUpdateEventListener;

/** Tells the {@link WriteLocks} of the current thread what Hibernate writes. Other threads are not affected. */
/* Hibernate has no such listeners for a single session. */
final class FlushListener
        implements PreUpdateEventListener, PreCollectionUpdateEventListener, PostCollectionUpdateEventListener {
    private static final Set<SessionFactoryImplementor> FACTORIES = Collections.newSetFromMap(new WeakHashMap<>());

    private FlushListener() {}

    /** Adds a listener to a persistence unit, unless it has one. */
    static synchronized void addTo(EntityManagerFactory entities) {
        SessionFactoryImplementor factory = entities.unwrap(SessionFactoryImplementor.class);
        if (FACTORIES.add(factory)) {
            FlushListener listener = new FlushListener();
            EventListenerRegistry registry = factory.getEventEngine().getListenerRegistry();
            registry.getEventListenerGroup(EventType.PRE_UPDATE).appendListener(listener);
            registry.getEventListenerGroup(EventType.PRE_COLLECTION_UPDATE).appendListener(listener);
            registry.getEventListenerGroup(EventType.POST_COLLECTION_UPDATE).appendListener(listener);
        }
    }

    @Override
    public boolean onPreUpdate(PreUpdateEvent event) {
        WriteLocks.ifWriting(locks -> locks.beforeUpdate(event));
        return false;
    }

    @Override
    public void onPreUpdateCollection(PreCollectionUpdateEvent event) {
        WriteLocks.ifWriting(locks -> locks.beforeUpdate(event.getCollection()));
    }

    @Override
    public void onPostUpdateCollection(PostCollectionUpdateEvent event) {
        WriteLocks.ifWriting(locks -> locks.afterUpdate(event.getCollection()));
    }
}
