package dev.thalweg.spring.internal.rows;

import jakarta.persistence.EntityManager;
import jakarta.persistence.FlushModeType;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.hibernate.collection.spi.PersistentCollection;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.metamodel.mapping.PluralAttributeMapping;
import org.hibernate.persister.collection.CollectionPersister;
import org.hibernate.persister.entity.EntityPersister;

/** Compares the keys or values with which Hibernate has loaded a collection with its table. */
final class LoadedElements {
    private LoadedElements() {}

    /** Returns false for a collection that this transaction has created, and for elements of other kinds. */
    static boolean canCompare(CollectionPersister persister, PersistentCollection<?> list) {
        PluralAttributeMapping mapping = persister.getAttributeMapping();
        return !list.isDirectlyAccessible() && list.getStoredSnapshot() instanceof Collection
                && mapping.getKeyDescriptor().getTargetPart().isEntityIdentifierMapping()
                && (persister.isManyToMany() || mapping.getElementDescriptor().asBasicValuedModelPart() != null);
    }

    static boolean isOutdated(EntityManager entities, CollectionPersister persister, PersistentCollection<?> list) {
        SessionImplementor session = entities.unwrap(SessionImplementor.class);
        EntityPersister owner = persister.getOwnerEntityPersister();
        boolean hasKeys = persister.isManyToMany();
        List<?> stored = entities
                .createQuery("select " + (hasKeys ? "id(e)" : "e") + " from "
                        + entities.getMetamodel().entity(owner.getMappedClass()).getName() + " o join o"
                        + persister.getRole().substring(owner.getEntityName().length()) + " e where id(o) = :key",
                        Object.class)
                .setParameter("key", list.getKey()).setFlushMode(FlushModeType.COMMIT).getResultList();
        List<?> loaded = ((Collection<?>) Objects.requireNonNull(list.getStoredSnapshot())).stream()
                .filter(Objects::nonNull).map(each -> hasKeys ? session.getContextEntityIdentifier(each) : each)
                .toList();
        return !ValueSets.counts(stored.stream().filter(Objects::nonNull).toList()).equals(ValueSets.counts(loaded));
    }
}
