package dev.thalweg.spring.internal.rows;

import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.metamodel.EntityType;
import jakarta.persistence.metamodel.SingularAttribute;
import java.util.ArrayList;
import java.util.List;
import org.hibernate.annotations.DynamicUpdate;
import org.hibernate.annotations.Immutable;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.metamodel.mapping.BasicValuedModelPart;
import org.hibernate.metamodel.mapping.ModelPart;
import org.hibernate.metamodel.mapping.PluralAttributeMapping;

/** Finds what a team must know about its linked entities, although the link can start. */
final class EntityWarnings {
    private EntityWarnings() {}

    static List<String> of(EntityMapping mapping, EntityManagerFactory factory) {
        List<String> warnings = new ArrayList<>();
        String entity = mapping.entity.type().getJavaType().getName();
        if (mapping.table.parent == null && revertsEdits(mapping.entity.type())) {
            warnings.add("The linked entity " + entity + " has neither @Version nor @DynamicUpdate."
                    + " If other code loads and saves it, Hibernate writes all columns, and reverts the edits that"
                    + " users have saved in between. Add one of these annotations");
        }
        if (mapping.table.parent != null && !mapping.table.readOnly && RowClasses.isAbstract(mapping)) {
            warnings.add("The linked entity " + entity + " is abstract, so users cannot add rows to '"
                    + mapping.table.path + "'. Let your own code add them");
        }
        for (Table.Column column : mapping.table.columns) {
            if (mapping.types.get(column) == String.class
                    && (mapping.transformed.contains(column) || hasConverter(mapping, column, factory))) {
                warnings.add("The linked attribute " + entity + "." + column.name + " has a converter or a"
                        + " @ColumnTransformer. If that encrypts it: documents and their history have the plain text."
                        + " Leave the attribute out of the link, or encrypt the service's storage and its backups."
                        + " Existing documents keep its value until you call RowLink.removeUnlinked");
            }
        }
        return warnings;
    }

    private static boolean revertsEdits(EntityType<?> root) {
        return root.getSingularAttributes().stream().noneMatch(SingularAttribute::isVersion)
                && !root.getJavaType().isAnnotationPresent(DynamicUpdate.class)
                && !root.getJavaType().isAnnotationPresent(Immutable.class);
    }

    /* Annotations would not tell: a converter can be auto-applied, or be declared by an owner or in XML. */
    private static boolean hasConverter(EntityMapping mapping, Table.Column column, EntityManagerFactory factory) {
        ModelPart part = factory.unwrap(SessionFactoryImplementor.class).getMappingMetamodel()
                .getEntityDescriptor(mapping.entity.type().getJavaType()).findByPath(column.name);
        ModelPart value = part instanceof PluralAttributeMapping set ? set.getElementDescriptor() : part;
        return value instanceof BasicValuedModelPart basic && basic.getJdbcMapping().getValueConverter() != null;
    }
}
