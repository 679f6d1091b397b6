package dev.thalweg.spring.internal.rows.jpa;

import dev.thalweg.spring.internal.rows.LinkDefinition;
import dev.thalweg.spring.internal.rows.RowStore;
import dev.thalweg.spring.internal.rows.model.Table;
import jakarta.persistence.EntityManagerFactory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.hibernate.annotations.Filter;
import org.hibernate.engine.spi.FilterDefinition;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.metamodel.mapping.BasicValuedModelPart;
import org.hibernate.metamodel.mapping.ModelPart;
import org.hibernate.metamodel.mapping.PluralAttributeMapping;
import org.hibernate.type.descriptor.converter.spi.BasicValueConverter;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;

/** Stops the start of a link whose documents would show what the application protects. */
final class EntityChecks {
    private static final Set<Class<?>> CIPHERTEXTS = Set.of(String.class, char[].class, byte[].class, Byte[].class);

    private EntityChecks() {}

    /** @throws IllegalArgumentException with the option that the link needs */
    static void require(LinkDefinition link, Collection<EntityMapping> mappings, EntityManagerFactory entities) {
        SessionFactoryImplementor factory = entities.unwrap(SessionFactoryImplementor.class);
        List<String> undeclared = new ArrayList<>();
        for (EntityMapping mapping : mappings) {
            mapping.table.columns.stream().filter(column -> mayBeEncrypted(mapping, column, factory))
                    .map(mapping.table::pathOf)
                    .filter(path -> link.plainText.stream().noneMatch(allowed -> Table.isWithin(path, allowed)))
                    .forEach(undeclared::add);
            if (mapping.table.parent == null && link.tenantScope != null && link.tenantAttribute == null) {
                requireNoTenantFilter(mapping.entity.type().getJavaType(), factory);
            }
        }
        if (!undeclared.isEmpty()) {
            String paths = undeclared.stream().sorted().collect(Collectors.joining("\", \"", "\"", "\""));
            throw new IllegalArgumentException("a converter or a @ColumnTransformer may encrypt " + paths
                    + ", but documents, their history and their backups would have the plain text. Leave such"
                    + " attributes out of the link, or call allowPlainText(" + paths + ")");
        }
    }

    private static boolean mayBeEncrypted(EntityMapping mapping, Table.Column column,
            SessionFactoryImplementor factory) {
        Class<?> type = mapping.types.get(column);
        if (type == null || type.isEnum() || type == Boolean.class) {
            return false;
        }
        // Annotations would not tell: a converter can be auto-applied, or be declared by an owner or in XML.
        ModelPart part = factory.getMappingMetamodel().getEntityDescriptor(mapping.entity.type().getJavaType())
                .findByPath(column.name);
        ModelPart value = part instanceof PluralAttributeMapping set ? set.getElementDescriptor() : part;
        BasicValueConverter<?, ?> converter = value instanceof BasicValuedModelPart basic
                ? basic.getJdbcMapping().getValueConverter() : null;
        return mapping.transformed.contains(column)
                || converter != null && CIPHERTEXTS.contains(converter.getRelationalJavaType().getJavaTypeClass());
    }

    /* A scope runs outside the transaction, so it cannot enable a filter. Hibernate's own tenants need none. */
    private static void requireNoTenantFilter(Class<?> root, SessionFactoryImplementor factory) {
        if (factory.getCurrentTenantIdentifierResolver() != null) {
            return;
        }
        MergedAnnotations.from(root, SearchStrategy.SUPERCLASS).stream(Filter.class).forEach(annotation -> {
            FilterDefinition filter = factory.getFilterDefinition(annotation.getString("name"));
            Table.require(filter.isAutoEnabled() || !hasKeyParameter(filter), root.getName(),
                    "has the @Filter " + filter.getFilterName() + ", which tenantScope does not enable, so each tenant"
                            + " could open the rows of all others. Call tenantAttribute");
        });
    }

    /* A filter for deleted or expired rows has flags or times. */
    private static boolean hasKeyParameter(FilterDefinition filter) {
        return filter.getParameterNames().stream().map(filter::getParameterJdbcMapping)
                .anyMatch(parameter -> parameter == null
                        || RowStore.isKey(parameter.getJavaTypeDescriptor().getJavaTypeClass()));
    }
}
