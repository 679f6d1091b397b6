package dev.thalweg.spring.internal.rows.jpa;

import dev.thalweg.spring.internal.rows.LinkDefinition;
import dev.thalweg.spring.internal.rows.model.Table;
import jakarta.persistence.EntityManagerFactory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.metamodel.mapping.BasicValuedModelPart;
import org.hibernate.metamodel.mapping.JdbcMapping;
import org.hibernate.metamodel.mapping.ModelPart;
import org.hibernate.metamodel.mapping.PluralAttributeMapping;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.type.CustomType;
import org.hibernate.type.descriptor.converter.spi.BasicValueConverter;

/** Stops the start of a link whose documents would have the plain text of what the application encrypts. */
final class EntityChecks {
    private static final Set<Class<?>> CIPHERTEXTS = Set.of(String.class, char[].class, byte[].class, Byte[].class);
    /* Such as pgp_sym_decrypt and aes_decrypt. Most formulas only calculate. */
    private static final Pattern DECRYPTION = Pattern.compile("(?i)decrypt\\w*\\s*\\(");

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
        }
        if (!undeclared.isEmpty()) {
            String paths = undeclared.stream().sorted().collect(Collectors.joining("\", \"", "\"", "\""));
            throw new IllegalArgumentException("a converter, a custom type or SQL of the entity may encrypt " + paths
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
        // Annotations would not tell: a converter or a type can be auto-applied, or be declared by an owner or in XML.
        EntityPersister entity = factory.getMappingMetamodel().getEntityDescriptor(mapping.entity.type().getJavaType());
        ModelPart part = entity.findByPath(column.name);
        ModelPart value = part instanceof PluralAttributeMapping set ? set.getElementDescriptor() : part;
        return mapping.transformed.contains(column)
                || value instanceof BasicValuedModelPart basic && (isCustom(basic.getJdbcMapping()) || DECRYPTION
                        .matcher(basic.getSelectionExpression() + " " + basic.getContainingTableExpression()).find());
    }

    private static boolean isCustom(JdbcMapping mapping) {
        BasicValueConverter<?, ?> converter = mapping.getValueConverter();
        return mapping instanceof CustomType
                || converter != null && CIPHERTEXTS.contains(converter.getRelationalJavaType().getJavaTypeClass())
                || Stream.of(mapping.getJdbcType(), mapping.getJavaTypeDescriptor())
                        .anyMatch(descriptor -> !descriptor.getClass().getName().startsWith("org.hibernate."));
    }
}
