package dev.thalweg.spring.internal.rows.jpa;

import dev.thalweg.spring.internal.rows.model.Table;
import jakarta.persistence.CascadeType;
import jakarta.persistence.metamodel.Attribute;
import jakarta.persistence.metamodel.EntityType;
import jakarta.persistence.metamodel.ManagedType;
import jakarta.persistence.metamodel.Metamodel;
import jakarta.persistence.metamodel.PluralAttribute;
import jakarta.persistence.metamodel.SingularAttribute;
import jakarta.persistence.metamodel.Type;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.core.annotation.MergedAnnotations;

/** Finds the attributes of a child entity whose data is deleted with its row, although the form does not have it. */
final class UnlinkedAttributes {
    /* By name, because these differ between the versions of Hibernate. */
    private static final Set<String> SOFT_DELETION = Set.of("SoftDelete", "SQLDelete");

    private UnlinkedAttributes() {}

    /** Returns their paths, also those of subclasses. */
    static List<String> of(EntityMapping mapping, Metamodel model) {
        EntityType<?> entity = mapping.entity.type();
        if (isDeletedSoftly(entity.getJavaType())) {
            return List.of();
        }
        return model.getEntities().stream().filter(each -> entity.getJavaType().isAssignableFrom(each.getJavaType()))
                .flatMap(each -> in(each, "", mapping)).distinct().sorted().toList();
    }

    static boolean isDeletedSoftly(Class<?> entity) {
        return Stream.of(entity, entity.getPackage())
                .flatMap(each -> MergedAnnotations.from(each, MergedAnnotations.SearchStrategy.SUPERCLASS).stream())
                .anyMatch(each -> SOFT_DELETION.contains(each.getType().getSimpleName()));
    }

    private static Stream<String> in(ManagedType<?> owner, String outer, EntityMapping mapping) {
        return owner.getAttributes().stream().flatMap(attribute -> {
            String name = Table.join(outer, attribute.getName());
            if (mapping.isLinked(name) || mapping.isSetByOthers(attribute, name)
                    || (attribute instanceof SingularAttribute<?, ?> single && single.isId())) {
                return Stream.of();
            } else if (attribute.getPersistentAttributeType() == Attribute.PersistentAttributeType.EMBEDDED
                    && mapping.table.columns.stream().anyMatch(column -> Table.isWithin(column.name, name))) {
                return in((ManagedType<?>) typeOf(attribute), name, mapping);
            }
            return isDeleted(attribute) ? Stream.of(name) : Stream.of();
        });
    }

    /* The rows on the other side of an association have their own foreign key, so only a cascade deletes them. */
    private static boolean isDeleted(Attribute<?, ?> attribute) {
        MergedAnnotations annotations = EntityMapping.annotations(attribute);
        boolean cascades = annotations.stream().anyMatch(each -> each.getType().getSimpleName().equals("OnDelete")
                || each.getValue("orphanRemoval", Boolean.class).orElse(false)
                || each.getValue("cascade", CascadeType[].class).stream().flatMap(Stream::of)
                        .anyMatch(type -> type == CascadeType.ALL || type == CascadeType.REMOVE));
        return EntityMapping.owningSide(annotations).isEmpty()
                || (cascades && !isDeletedSoftly(typeOf(attribute).getJavaType()));
    }

    private static Type<?> typeOf(Attribute<?, ?> attribute) {
        return attribute instanceof PluralAttribute<?, ?, ?> plural ? plural.getElementType()
                : ((SingularAttribute<?, ?>) attribute).getType();
    }
}
