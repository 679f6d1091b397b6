package dev.thalweg.spring.internal.rows.jpa;

import dev.thalweg.spring.internal.rows.model.Row;
import dev.thalweg.spring.internal.rows.model.Table;
import jakarta.persistence.EntityListeners;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.PrePersist;
import jakarta.persistence.metamodel.SingularAttribute;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.metamodel.mapping.SelectableMapping;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ReflectionUtils;

/** Finds the attributes that a new child entity needs, and that no edit can give it. */
final class RequiredAttributes {
    /* By name, because Bean Validation is optional. */
    private static final Set<String> CONSTRAINTS = Set.of("NotNull", "NotBlank", "NotEmpty");

    private final EntityMapping mapping;
    private final List<SingularAttribute<?, ?>> candidates;

    RequiredAttributes(EntityMapping mapping) {
        this.mapping = mapping;
        candidates = mapping.table.parent == null || hasCallbacks(mapping.entity.type().getJavaType()) ? List.of()
                : mapping.entity.type().getSingularAttributes().stream()
                        .filter(each -> !mapping.isSetByOthers(each, each.getName()))
                        .sorted(Comparator.comparing(SingularAttribute::getName))
                        .<SingularAttribute<?, ?>>map(each -> each).toList();
    }

    /* These can set anything. */
    private static boolean hasCallbacks(Class<?> entity) {
        EntityListeners listeners = AnnotatedElementUtils.findMergedAnnotation(entity, EntityListeners.class);
        return Stream.concat(Stream.of(entity), listeners == null ? Stream.of() : Stream.of(listeners.value()))
                .filter(type -> !type.getName().startsWith("org.springframework.data."))
                .flatMap(type -> Stream.of(ReflectionUtils.getAllDeclaredMethods(type)))
                .anyMatch(method -> method.isAnnotationPresent(PrePersist.class));
    }

    private static boolean isRequired(SingularAttribute<?, ?> attribute) {
        return !attribute.isOptional() || EntityMapping.annotations(attribute).stream()
                .anyMatch(each -> CONSTRAINTS.contains(each.getType().getSimpleName()));
    }

    private Stream<Table.Column> columnsOf(SingularAttribute<?, ?> attribute) {
        return mapping.table.columns.stream().filter(column -> Table.isWithin(column.name, attribute.getName()));
    }

    /**
     * Returns whether a row that returns would leave none of them empty.
     *
     * @param type the class of its entity
     */
    boolean areSetBy(Row row, Class<?> type) {
        List<SingularAttribute<?, ?>> missing = candidates.stream().filter(RequiredAttributes::isRequired)
                .filter(each -> columnsOf(each).allMatch(column -> row.get(column) == null)).toList();
        if (missing.isEmpty()) {
            return true;
        }
        // A setter may derive one attribute from another.
        Map<String, @Nullable Object> values = new HashMap<>();
        mapping.types.forEach((column, attribute) -> {
            if (attribute.isInstance(row.get(column))) {
                values.put(column.name, row.get(column));
            }
        });
        try {
            Object entity = Attributes.set(type, BeanUtils.instantiateClass(type), values);
            return missing.stream().allMatch(each -> Attributes.get(entity, each.getName()) != null);
        } catch (RuntimeException refused) {
            return false;
        }
    }

    /**
     * Returns what the log of the start must say if users can never add a row.
     *
     * @param factory null if the tables cannot be reached without a tenant
     */
    Stream<String> warnings(@Nullable EntityManagerFactory factory) {
        if (mapping.table.readOnly || RowClasses.isAbstract(mapping)) {
            return Stream.of();
        }
        Predicate<SingularAttribute<?, ?>> isRequiredReference = each -> each.isAssociation() && columnsOf(each)
                .anyMatch(column -> (column.component != null && !column.component.optional())
                        || (factory != null && isNotNull(each, factory)));
        return candidates.stream().filter(each -> columnsOf(each).noneMatch(column -> column.insertable))
                .filter(isRequiredReference.or(RequiredAttributes::isRequired))
                .filter(each -> Attributes.get(BeanUtils.instantiateClass(mapping.entity.type().getJavaType()),
                        each.getName()) == null)
                .map(this::warning);
    }

    private String warning(SingularAttribute<?, ?> attribute) {
        String path = Table.join(mapping.table.path, attribute.getName());
        String cure = columnsOf(attribute).findAny().isEmpty() ? "Add it to the record" : "Do not make it readOnly";
        if (attribute.isAssociation()) {
            cure = (columnsOf(attribute).findAny().isEmpty() ? cure + ", and call" : "Call") + " allowReference(\""
                    + path + "\", " + attribute.getJavaType().getSimpleName() + ".class, ...)";
        }
        return "Users cannot add rows to '" + mapping.table.path + "', because they cannot set the required attribute "
                + mapping.entity.type().getJavaType().getName() + "." + attribute.getName() + ". " + cure
                + ", unless the entity sets it itself";
    }

    /* A schema that Hibernate has not generated often has a constraint that the mapping lacks. */
    private boolean isNotNull(SingularAttribute<?, ?> reference, EntityManagerFactory factory) {
        try (Session session = factory.unwrap(SessionFactory.class).openSession()) {
            SelectableMapping key = factory.unwrap(SessionFactoryImplementor.class).getMappingMetamodel()
                    .getEntityDescriptor(mapping.entity.type().getJavaType())
                    .findAttributeMapping(reference.getName()).getSelectable(0);
            String query = "select " + key.getSelectionExpression() + " from " + key.getContainingTableExpression()
                    + " where 1 = 0";
            return session.doReturningWork(connection -> {
                try (PreparedStatement statement = connection.prepareStatement(query);
                        ResultSet none = statement.executeQuery()) {
                    return none.getMetaData().isNullable(1) == ResultSetMetaData.columnNoNulls;
                }
            });
        } catch (RuntimeException unavailable) {
            // A link also starts without its database.
            return false;
        }
    }
}
