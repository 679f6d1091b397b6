package dev.thalweg.spring.internal.rows;

import jakarta.persistence.metamodel.Metamodel;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;

/** Chooses the class of an inserted row, so that an undo never changes it. Thread-safe. */
/*
 * Neither the document nor the table of keys has the class of a deleted row, and earlier releases could not read an entry
 * with one. An undo follows its deletion soon, and on the same instance, so memory is enough for most.
 */
final class RowClasses {
    private record Address(String tenantId, String rootKey, String rowId) {}

    private static final int MAX_REMEMBERED = 10_000;

    private final Set<Table> withSubclasses;
    private final SequencedMap<Address, Class<?>> deleted = new LinkedHashMap<>();

    RowClasses(Collection<EntityMapping> mappings, Metamodel model) {
        withSubclasses = mappings.stream()
                .filter(mapping -> model.getEntities().stream().anyMatch(other -> other != mapping.entity.type()
                        && mapping.entity.type().getJavaType().isAssignableFrom(other.getJavaType())))
                .map(mapping -> mapping.table).collect(Collectors.toUnmodifiableSet());
    }

    static boolean isAbstract(EntityMapping mapping) {
        return Modifier.isAbstract(mapping.entity.type().getJavaType().getModifiers());
    }

    /** @param entity is no proxy */
    synchronized void deleting(String tenantId, Row row, Object entity) {
        if (withSubclasses.contains(row.table)) {
            deleted.putLast(address(tenantId, row), entity.getClass());
            if (deleted.size() > MAX_REMEMBERED) {
                deleted.pollFirstEntry();
            }
        }
    }

    /** @throws Rejected if the class is unknown */
    synchronized Class<?> toInsert(String tenantId, Row row, EntityMapping mapping) {
        Class<?> declared = mapping.entity.type().getJavaType();
        if (row.wasDeleted && withSubclasses.contains(row.table)) {
            Class<?> earlier = deleted.get(address(tenantId, row));
            // A client can reuse the identifier in another list.
            if (earlier == null || !declared.isAssignableFrom(earlier)) {
                throw new Rejected(null, Rejected.NOT_STORED,
                        "This row cannot be added again, because its type is no longer known");
            }
            return earlier;
        } else if (isAbstract(mapping)) {
            throw new Rejected(null, Rejected.NOT_STORED, "Rows cannot be added here, because they need a type");
        }
        return declared;
    }

    private static Address address(String tenantId, Row row) {
        Row root = row;
        while (!root.isRoot()) {
            root = root.parent();
        }
        return new Address(tenantId, root.key(), row.id);
    }
}
