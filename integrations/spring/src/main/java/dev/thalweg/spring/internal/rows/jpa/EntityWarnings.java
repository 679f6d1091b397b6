package dev.thalweg.spring.internal.rows.jpa;

import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.metamodel.EntityType;
import jakarta.persistence.metamodel.SingularAttribute;
import java.util.ArrayList;
import java.util.List;
import org.hibernate.annotations.DynamicUpdate;
import org.hibernate.annotations.Immutable;

/** Finds what a team must know about its linked entities, although the link can start. */
final class EntityWarnings {
    private EntityWarnings() {}

    static List<String> of(EntityMapping mapping, EntityManagerFactory factory) {
        List<String> warnings = new ArrayList<>(new WrittenColumns(mapping, factory).largeObjects());
        String entity = mapping.entity.type().getJavaType().getName();
        boolean isEdited = mapping.table.parent == null
                || mapping.table.columns.stream().anyMatch(column -> column.updatable && !column.isSet);
        if (isEdited && revertsEdits(mapping.entity.type())) {
            warnings.add("The linked entity " + entity + " has neither @Version nor @DynamicUpdate."
                    + " If other code loads and saves it, Hibernate writes all columns, and reverts the edits that"
                    + " users have saved in between. Add one of these annotations");
        }
        if (mapping.table.parent != null && !mapping.table.readOnly && RowClasses.isAbstract(mapping)) {
            warnings.add("The linked entity " + entity + " is abstract, so users cannot add rows to '"
                    + mapping.table.path + "'. Let your own code add them");
        }
        return warnings;
    }

    private static boolean revertsEdits(EntityType<?> entity) {
        return entity.getSingularAttributes().stream().noneMatch(SingularAttribute::isVersion)
                && !entity.getJavaType().isAnnotationPresent(DynamicUpdate.class)
                && !entity.getJavaType().isAnnotationPresent(Immutable.class);
    }
}
