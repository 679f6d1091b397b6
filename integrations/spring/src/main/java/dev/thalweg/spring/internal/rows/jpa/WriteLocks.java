package dev.thalweg.spring.internal.rows.jpa;

import dev.thalweg.spring.internal.rows.RowStore;
import dev.thalweg.spring.internal.rows.jpa.Contended.Target;
import jakarta.persistence.EntityManager;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.hibernate.LockMode;
import org.hibernate.SessionEventListener;
import org.hibernate.collection.spi.AbstractPersistentCollection;
import org.hibernate.collection.spi.PersistentCollection;
import org.hibernate.dialect.H2Dialect;
import org.hibernate.dialect.PostgreSQLDialect;
import org.hibernate.engine.spi.PersistenceContext;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.event.spi.PreUpdateEvent;
import org.hibernate.metamodel.MappingMetamodel;
import org.hibernate.metamodel.mapping.PluralAttributeMapping;
import org.hibernate.persister.collection.CollectionPersister;
import org.hibernate.persister.entity.EntityPersister;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.ConcurrencyFailureException;

/** The locks of one transaction that writes entities. It fails if Hibernate would revert another transaction's change. */
/*
 * The rows of the edit are locked before they are loaded. Which others a hook changes is known only at a flush, where they
 * are locked and compared with what was loaded. A difference does not stop the flush, so that the next attempt knows all
 * contended rows, and so that no hook can catch it.
 */
final class WriteLocks {
    private static final ThreadLocal<@Nullable WriteLocks> CURRENT = new ThreadLocal<>();

    private final EntityManager entities;
    private final SessionImplementor session;
    private final MappingMetamodel model;
    private final Set<Class<?>> classes;
    private final Contended contended;
    private final @Nullable ElementCounts counts;
    private final Set<Target> locked = new HashSet<>();
    private final Map<Target, Set<String>> changed = new HashMap<>();
    private @Nullable Target outdated;

    private WriteLocks(EntityManager entities, Set<Class<?>> classes, Contended contended) {
        this.entities = entities;
        this.classes = classes;
        this.contended = contended;
        session = entities.unwrap(SessionImplementor.class);
        model = session.getFactory().getMappingMetamodel();
        counts = session.getJdbcServices().getDialect() instanceof PostgreSQLDialect ? new ElementCounts(session)
                : null;
    }

    /** Watches the entities of some classes until the current transaction ends. */
    static WriteLocks begin(EntityManager entities, Set<Class<?>> classes, Contended contended) {
        WriteLocks locks = new WriteLocks(entities, classes, contended);
        locks.session.addEventListeners(new SessionEventListener() {
            private static final long serialVersionUID = 1L;

            @Override
            public void transactionCompletion(boolean successful) {
                CURRENT.remove();
            }

            /* A transaction whose rollback fails has no completion. */
            @Override
            public void end() {
                CURRENT.remove();
            }
        });
        // Listeners before the commit can change entities, too.
        JpaCommits.beforeCommit(entities, locks::verify);
        CURRENT.set(locks);
        return locks;
    }

    static WriteLocks current() {
        return Objects.requireNonNull(CURRENT.get());
    }

    static void ifWriting(Consumer<WriteLocks> action) {
        WriteLocks locks = CURRENT.get();
        if (locks != null) {
            action.accept(locks);
        }
    }

    /** Locks those of some entities that exist, and empties the persistence context. */
    void lock(EntityMapping.Keyed entity, List<String> keys, EntityLocks.Kind kind) {
        EntityLocks.lock(entities, entity, keys, kind);
        keys.stream().map(key -> RowStore.parse(entity.keyType(), key)).filter(Objects::nonNull)
                .forEach(key -> locked.add(target(persister(entity), key)));
    }

    /** Locks what earlier attempts have found changed. Call it before any entity is changed. */
    void lockContended() {
        for (Target entity : contended.entities) {
            EntityLocks.lockForUpdate(session, model.getEntityDescriptor(entity.name()), entity.key());
            locked.add(entity);
            entities.clear();
        }
        contended.lists.forEach(list -> lockElements(model.getCollectionDescriptor(list.name()), list.key()));
    }

    /** Returns whether a list that Hibernate rewrites is safe without an exclusive lock of its owner. */
    boolean countsElements() {
        return counts != null;
    }

    /** Locks the elements of a list that Hibernate will rewrite. Call it before any entity is changed. */
    void lockElements(EntityMapping.Keyed owner, String key, String attribute) {
        Object typed = RowStore.parse(owner.keyType(), key);
        if (typed != null && persister(owner).findAttributeMapping(attribute) instanceof PluralAttributeMapping list
                && list.getKeyDescriptor().getTargetPart().isEntityIdentifierMapping()) {
            lockElements(list.getCollectionDescriptor(), typed);
        }
    }

    private void lockElements(CollectionPersister list, Object key) {
        if (ElementCounts.canCount(list)) {
            locked.add(new Target(list.getRole(), key));
            if (counts != null) {
                counts.lock(list, key);
            } else {
                lockWithOwner(list, key, EntityLocks.Kind.CHANGE);
            }
            // An owner may have been loaded with its list.
            entities.clear();
        }
    }

    /* In MariaDB, the lock of the owner keeps out new elements. */
    private void lockWithOwner(CollectionPersister list, Object key, EntityLocks.Kind kind) {
        if (list.getAttributeMapping().getKeyDescriptor().getTargetPart().isEntityIdentifierMapping()) {
            EntityLocks.lockForUpdate(session, list.getOwnerEntityPersister(), key);
        }
        EntityLocks.lockElements(session, list, key, kind);
    }

    /** Runs work that flushes. If it has written outdated rows, that replaces its own result, which may depend on them. */
    void verifying(Runnable work) {
        try {
            work.run();
        } catch (RuntimeException e) {
            verify();
            throw e;
        }
        verify();
    }

    private void verify() {
        if (outdated != null) {
            throw new ConcurrencyFailureException(outdated.name() + " with the key " + outdated.key()
                    + " was changed by SQL or by another transaction after it was loaded");
        }
    }

    /** Returns the names of the attributes that Hibernate has updated in an entity. */
    Set<String> changedAttributes(EntityMapping.Keyed entity, String key) {
        return changed.getOrDefault(target(persister(entity), RowStore.key(entity.keyType(), key)), Set.of());
    }

    void beforeUpdate(PreUpdateEvent event) {
        EntityPersister persister = event.getPersister();
        Object entity = event.getEntity();
        Object[] loaded = event.getOldState();
        PersistenceContext context = session.getPersistenceContextInternal();
        // An inner transaction of a hook has its own instances.
        if (loaded == null || !isWatched(entity)
                || context.getEntity(session.generateEntityKey(event.getId(), persister)) != entity) {
            return;
        }
        Target target = target(persister, event.getId());
        int[] dirty = persister.findDirty(event.getState(), loaded, entity, session);
        IntStream.of(dirty == null ? new int[0] : dirty).forEach(i -> changed(target, persister.getPropertyNames()[i]));
        // That mode means that this transaction has inserted the row. The database may have rounded its values.
        if (locked.add(target) && context.getEntry(entity).getLockMode() != LockMode.WRITE) {
            EntityLocks.lockForUpdate(session, persister, event.getId());
            // If the comparison fails for an unusual mapping, the next attempt needs none.
            boolean differs = true;
            try {
                differs = LoadedStates.isOutdated(entities, event);
            } finally {
                if (differs) {
                    contended.entities.add(target);
                    outdated = target;
                }
            }
        }
    }

    void beforeUpdate(PersistentCollection<?> list) {
        if (isWatched(list)) {
            CollectionPersister persister = model.getCollectionDescriptor(list.getRole());
            changed(target(persister.getOwnerEntityPersister(), session.getIdentifier(list.getOwner())),
                    persister.getAttributeMapping().getAttributeName());
            // As for an entity, the next attempt needs no comparison if this one fails.
            boolean differs = true;
            try {
                differs = (counts != null && !counts.beforeUpdate(persister, list))
                        || hasOtherElements(persister, list);
            } finally {
                if (differs) {
                    outdated(list);
                }
            }
        }
    }

    /* Locks and compares a list that only a hook changes. The counts have locked it already. */
    private boolean hasOtherElements(CollectionPersister persister, PersistentCollection<?> list) {
        Target target = ElementCounts.target(list);
        if (!ElementCounts.isRewritten(persister, list) || !LoadedElements.canCompare(persister, list)) {
            return false;
        }
        LoadedElements elements = new LoadedElements(entities, persister, list);
        if (!locked.add(target)) {
            // No lock of H2 keeps out new elements.
            return session.getJdbcServices().getDialect() instanceof H2Dialect && elements.areIncomplete();
        }
        if (counts == null) {
            lockWithOwner(persister, target.key(), EntityLocks.Kind.UPDATE);
        }
        return elements.areOutdated();
    }

    void afterUpdate(PersistentCollection<?> list) {
        if (counts != null && isWatched(list) && !counts.afterUpdate()) {
            outdated(list);
        }
    }

    private void outdated(PersistentCollection<?> list) {
        outdated = ElementCounts.target(list);
        contended.lists.add(outdated);
    }

    private void changed(Target entity, String attribute) {
        changed.computeIfAbsent(entity, absent -> new HashSet<>()).add(attribute);
    }

    private boolean isWatched(PersistentCollection<?> list) {
        return list instanceof AbstractPersistentCollection<?> known && known.getSession() == session
                && isWatched(list.getOwner());
    }

    private boolean isWatched(@Nullable Object entity) {
        return classes.stream().anyMatch(type -> type.isInstance(entity));
    }

    private EntityPersister persister(EntityMapping.Keyed entity) {
        return model.getEntityDescriptor(entity.type().getJavaType());
    }

    private static Target target(EntityPersister persister, Object key) {
        return new Target(persister.getRootEntityName(), key);
    }
}
