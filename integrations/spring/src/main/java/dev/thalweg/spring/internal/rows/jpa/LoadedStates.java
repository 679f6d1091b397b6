package dev.thalweg.spring.internal.rows.jpa;

import jakarta.persistence.EntityManager;
import jakarta.persistence.FlushModeType;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.hibernate.bytecode.enhance.spi.LazyPropertyInitializer;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.event.spi.PreUpdateEvent;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.type.BasicType;
import org.hibernate.type.ComponentType;
import org.hibernate.type.ManyToOneType;
import org.hibernate.type.Type;
import org.jspecify.annotations.Nullable;

/** Compares the values with which Hibernate has loaded an entity with its row, including those that a form lacks. */
final class LoadedStates {
    /** A column of an embeddable. */
    record Embedded(String expression, Type type, @Nullable Object loaded) {}

    private static final boolean[] CHECKED = {true};

    private LoadedStates() {}

    /** Returns true if they differ. Values without a useful {@code equals}, such as a {@code Blob}, always do. */
    static boolean isOutdated(EntityManager entities, PreUpdateEvent event) {
        SessionImplementor session = entities.unwrap(SessionImplementor.class);
        EntityPersister persister = event.getPersister();
        Object[] loaded = event.getOldState();
        Object[] stored = persister.getDatabaseSnapshot(event.getId(), session);
        if (stored == null) {
            return true;
        }
        Type[] types = persister.getPropertyTypes();
        int[] modified = persister.findModified(stored, loaded, event.getEntity(), session);
        if (modified != null && IntStream.of(modified).anyMatch(i -> !(types[i] instanceof ComponentType))) {
            return true;
        }
        // Hibernate's snapshot lacks the values of embeddables.
        List<Embedded> columns = new ArrayList<>();
        for (int i = 0; i < types.length; i++) {
            if (types[i] instanceof ComponentType && persister.getPropertyUpdateability()[i]
                    && loaded[i] != LazyPropertyInitializer.UNFETCHED_PROPERTY) {
                columns.addAll(columns("e." + persister.getPropertyNames()[i], types[i], loaded[i]));
            }
        }
        if (columns.isEmpty()) {
            return false;
        }
        Object[] values = entities
                .createQuery("select " + expressions(columns) + ", id(e) from "
                        + entities.getMetamodel().entity(persister.getMappedClass()).getName()
                        + " e where id(e) = :key", Object[].class)
                .setParameter("key", event.getId()).setFlushMode(FlushModeType.COMMIT).getResultList().stream()
                .findFirst().orElse(null);
        return values == null || differ(columns, values, session);
    }

    static String expressions(List<Embedded> columns) {
        return columns.stream().map(Embedded::expression).collect(Collectors.joining(", "));
    }

    /** Returns whether the result of their {@link #expressions} has other values than some columns. */
    static boolean differ(List<Embedded> columns, Object[] values, SessionImplementor session) {
        return IntStream.range(0, columns.size())
                .anyMatch(i -> columns.get(i).type.isModified(values[i], columns.get(i).loaded, CHECKED, session));
    }

    /** Returns the columns of an embeddable, or of null, which a query reaches by some path. */
    static List<Embedded> columns(String path, Type type, @Nullable Object value) {
        List<Embedded> columns = new ArrayList<>();
        addColumns(path, type, value, columns);
        return columns;
    }

    private static void addColumns(String path, Type type, @Nullable Object value, List<Embedded> columns) {
        if (type instanceof ComponentType embeddable) {
            for (int i = 0; i < embeddable.getSubtypes().length; i++) {
                addColumns(path + "." + embeddable.getPropertyNames()[i], embeddable.getSubtypes()[i],
                        value == null ? null : embeddable.getPropertyValue(value, i), columns);
            }
        } else if (type instanceof ManyToOneType) {
            columns.add(new Embedded("id(" + path + ")", type, value));
        } else if (type instanceof BasicType<?>) {
            columns.add(new Embedded(path, type, value));
        }
    }
}
