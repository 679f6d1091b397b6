package dev.thalweg.spring.internal.rows.jpa;

import dev.thalweg.platform.internal.Reason;
import dev.thalweg.spring.internal.rows.Rejected;
import dev.thalweg.spring.internal.rows.model.Merge;
import dev.thalweg.spring.internal.rows.restore.Deletion;
import jakarta.persistence.metamodel.EntityType;
import jakarta.persistence.metamodel.Metamodel;
import java.lang.reflect.Modifier;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Chooses the class of a row that is inserted into one list, so that an undo or a restore never changes it. Immutable. */
final class RowClasses {
    private final EntityMapping mapping;
    /* The declared entity and its subclasses. */
    private final List<EntityType<?>> types;

    RowClasses(EntityMapping mapping, Metamodel model) {
        this.mapping = mapping;
        types = model.getEntities().stream().filter(each -> declared().isAssignableFrom(each.getJavaType())).toList();
    }

    static boolean isAbstract(EntityMapping mapping) {
        return Modifier.isAbstract(mapping.entity.type().getJavaType().getModifiers());
    }

    private Class<?> declared() {
        return mapping.entity.type().getJavaType();
    }

    /** Returns the {@link Deletion#type} of an entity, which is no proxy. */
    @Nullable
    String typeOf(Object entity) {
        return types.stream().filter(each -> types.size() > 1 && each.getJavaType() == entity.getClass())
                .map(EntityType::getName).findFirst().orElse(null);
    }

    /** Returns the class of a deleted row, or null if it is unknown. A client can reuse its identifier in another list. */
    @Nullable
    Class<?> of(@Nullable String type) {
        if (type == null && types.size() == 1) {
            return declared();
        }
        return types.stream().filter(each -> each.getName().equals(type)).map(EntityType::getJavaType).findFirst()
                .orElse(null);
    }

    /**
     * @param returning null for a new row
     * @throws Rejected if the class is unknown
     */
    Class<?> toInsert(Merge.@Nullable Return returning) {
        if (returning == null && isAbstract(mapping)) {
            throw new Rejected(null, Rejected.NOT_STORED,
                    Reason.of("Rows cannot be added here, because they need a type", "linkNoAdding"));
        }
        Class<?> type = returning == null ? declared() : of(returning.type());
        if (type == null) {
            throw new Rejected(null, Rejected.NOT_STORED,
                    Reason.of("This row cannot be added again, because its type is no longer known", "linkNoUndo"));
        }
        return type;
    }
}
