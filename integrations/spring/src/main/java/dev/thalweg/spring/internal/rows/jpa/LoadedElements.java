package dev.thalweg.spring.internal.rows.jpa;

import dev.thalweg.spring.internal.rows.jpa.LoadedStates.Embedded;
import dev.thalweg.spring.internal.rows.model.ValueSets;
import jakarta.persistence.EntityManager;
import jakarta.persistence.FlushModeType;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import org.hibernate.collection.spi.PersistentCollection;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.metamodel.mapping.PluralAttributeMapping;
import org.hibernate.persister.collection.CollectionPersister;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.type.ComponentType;
import org.hibernate.type.Type;

/** Compares the keys, values or embeddables with which Hibernate has loaded a collection with its table. */
final class LoadedElements {
    private final EntityManager entities;
    private final SessionImplementor session;
    private final CollectionPersister persister;
    private final PersistentCollection<?> list;
    private final List<?> loaded;

    /** For a collection that it {@link #canCompare}. */
    LoadedElements(EntityManager entities, CollectionPersister persister, PersistentCollection<?> list) {
        this.entities = entities;
        this.persister = persister;
        this.list = list;
        session = entities.unwrap(SessionImplementor.class);
        loaded = ((Collection<?>) Objects.requireNonNull(list.getStoredSnapshot())).stream().filter(Objects::nonNull)
                .toList();
    }

    /** Returns false for a collection that this transaction has created, and for elements of other kinds. */
    static boolean canCompare(CollectionPersister persister, PersistentCollection<?> list) {
        PluralAttributeMapping mapping = persister.getAttributeMapping();
        return !list.isDirectlyAccessible() && list.getStoredSnapshot() instanceof Collection
                && mapping.getKeyDescriptor().getTargetPart().isEntityIdentifierMapping()
                && (persister.isManyToMany() || mapping.getElementDescriptor().asBasicValuedModelPart() != null
                        || elementType(persister) instanceof ComponentType);
    }

    // Hibernate has no other way from a collection to the type with which LoadedStates compares columns.
    @SuppressWarnings("removal")
    private static Type elementType(CollectionPersister persister) {
        return persister.getElementType();
    }

    boolean areOutdated() {
        if (elementType(persister) instanceof ComponentType type) {
            return !areEqual(type, embeddables(type));
        }
        return !ValueSets.counts(values()).equals(ValueSets.counts(
                persister.isManyToMany() ? loaded.stream().map(session::getContextEntityIdentifier).toList() : loaded));
    }

    /** Returns whether the table has further elements. */
    boolean areIncomplete() {
        List<?> stored = elementType(persister) instanceof ComponentType type ? embeddables(type) : values();
        return stored.size() > loaded.size();
    }

    /* An embeddable need not have equals. */
    private boolean areEqual(ComponentType type, List<Object[]> stored) {
        Collection<Object[]> unmatched = new ArrayDeque<>(stored);
        return loaded.stream().allMatch(element -> take(LoadedStates.columns("e", type, element), unmatched))
                && unmatched.isEmpty();
    }

    private boolean take(List<Embedded> columns, Collection<Object[]> rows) {
        for (Iterator<Object[]> each = rows.iterator(); each.hasNext();) {
            if (!LoadedStates.differ(columns, each.next(), session)) {
                each.remove();
                return true;
            }
        }
        return false;
    }

    /* Hibernate loads no element for a row whose columns are all null. */
    private List<Object[]> embeddables(ComponentType type) {
        List<Embedded> columns = LoadedStates.columns("e", type, null);
        return select(LoadedStates.expressions(columns), Object[].class).stream()
                .filter(row -> LoadedStates.differ(columns, row, session)).toList();
    }

    private List<?> values() {
        return select(persister.isManyToMany() ? "id(e)" : "e", Object.class).stream().filter(Objects::nonNull)
                .toList();
    }

    private <T> List<T> select(String expressions, Class<T> type) {
        EntityPersister owner = persister.getOwnerEntityPersister();
        return entities
                .createQuery("select " + expressions + " from "
                        + entities.getMetamodel().entity(owner.getMappedClass()).getName() + " o join o"
                        + persister.getRole().substring(owner.getEntityName().length()) + " e where id(o) = :key", type)
                .setParameter("key", list.getKey()).setFlushMode(FlushModeType.COMMIT).getResultList();
    }
}
