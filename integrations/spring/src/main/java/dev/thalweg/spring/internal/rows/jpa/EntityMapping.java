package dev.thalweg.spring.internal.rows.jpa;

import dev.thalweg.jvm.tree.internal.Leaf;
import dev.thalweg.spring.internal.rows.LinkDefinition;
import dev.thalweg.spring.internal.rows.RowStore;
import dev.thalweg.spring.internal.rows.model.Table;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.ManyToMany;
import jakarta.persistence.OneToMany;
import jakarta.persistence.OrderBy;
import jakarta.persistence.OrderColumn;
import jakarta.persistence.metamodel.Attribute;
import jakarta.persistence.metamodel.EntityType;
import jakarta.persistence.metamodel.ManagedType;
import jakarta.persistence.metamodel.PluralAttribute;
import jakarta.persistence.metamodel.SingularAttribute;
import jakarta.persistence.metamodel.Type;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.hibernate.Hibernate;
import org.hibernate.annotations.ColumnTransformer;
import org.hibernate.annotations.Filter;
import org.jspecify.annotations.Nullable;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/** How one table of a link corresponds to a JPA entity. */
final class EntityMapping {
    /** An entity with a key of one attribute. */
    record Keyed(EntityType<?> type, SingularAttribute<?, ?> id, Class<?> keyType) {
        static Keyed of(EntityType<?> type, String path) {
            for (SingularAttribute<?, ?> each : type.getSingularAttributes()) {
                if (type.hasSingleIdAttribute() && each.isId() && RowStore.isKey(javaType(type, each))) {
                    return new Keyed(type, each, javaType(type, each));
                }
            }
            throw new IllegalArgumentException("'" + path + "' needs a whole number, a UUID or a String as the key of "
                    + type.getName());
        }

        boolean hasFilter() {
            return MergedAnnotations.from(type.getJavaType(), SearchStrategy.SUPERCLASS).isPresent(Filter.class);
        }

        /** Returns whether Hibernate writes a change of a collection by deleting all its rows, and inserting them again. */
        boolean rewrites(String collection) {
            Attribute<?, ?> attribute = attribute(type, collection, collection);
            MergedAnnotations annotations = annotations(attribute);
            return !Set.class.isAssignableFrom(attribute.getJavaType()) && !annotations.isPresent(OrderColumn.class)
                    && !annotations.isPresent(JoinColumn.class) && owningSide(annotations).isEmpty();
        }
    }

    /* Hibernate or Spring Data sets such an attribute, or ignores its changes. Not all are on the class path. */
    private static final Set<String> MANAGED = Set.of("Formula", "ValueGenerationType", "IdGeneratorType",
            "GeneratedValue", "TenantId", "Immutable", "CreatedBy", "CreatedDate", "LastModifiedBy",
            "LastModifiedDate");

    final Table table;
    final Keyed entity;
    /** The attribute of the parent that has these entities; empty for the root. */
    final String collection;
    /** The attribute that refers to the parent; empty if the parent owns the association. */
    final String mappedBy;
    final Map<Table.Column, Keyed> references = new HashMap<>();
    /** For the columns that are no references: the class of the attribute, or of its elements. */
    final Map<Table.Column, Class<?>> types = new HashMap<>();
    /** The columns that Hibernate reads and writes with SQL of the application. */
    final Set<Table.Column> transformed = new HashSet<>();
    /** The columns that an insertion can write, whatever the options of the link permit to users. */
    final Set<Table.Column> storable = new HashSet<>();
    /** For the inverse sides of many-to-many associations: the attribute of the other entity that owns them. */
    final Map<Table.Column, String> owningSides = new HashMap<>();
    /** For each set, the query for pairs of a row's key and an element. */
    final Map<Table.Column, String> setQueries = new HashMap<>();
    /** Selects the key, then the parent's key or the root's tenant, and the single values, for the roots in {@code :keys}. */
    final String query;
    /** Selects only the first two of these. */
    final String ownerQuery;
    private final @Nullable String tenantAttribute;
    private final String alias;
    private final String from;
    private final String where;

    /** Maps a table, and makes those columns read-only that are not safe to write. */
    EntityMapping(LinkDefinition link, Table table, EntityType<?> root, @Nullable EntityMapping parent) {
        this.table = table;
        tenantAttribute = link.tenantAttribute;
        List<String> order = new ArrayList<>();
        String second;
        if (parent == null) {
            entity = Keyed.of(root, link.record.getSimpleName());
            collection = "";
            mappedBy = "";
            alias = "e";
            from = " from " + root.getName() + " e";
            where = " where e." + entity.id.getName() + " in :keys";
            second = "e." + Objects.requireNonNullElse(link.tenantAttribute, entity.id.getName());
        } else {
            collection = StringUtils.unqualify(table.path);
            Attribute<?, ?> list = attribute(parent.entity.type, collection, table.path);
            MergedAnnotations annotations = annotations(list);
            Table.require(
                    annotations.isPresent(OneToMany.class) && Collection.class.isAssignableFrom(list.getJavaType()),
                    table.path, "must be a list or set with @OneToMany");
            entity = Keyed.of((EntityType<?>) ((PluralAttribute<?, ?, ?>) list).getElementType(), table.path);
            mappedBy = annotations.get(OneToMany.class).getString("mappedBy");
            alias = parent.alias + "e";
            from = parent.from + " join " + parent.alias + "." + collection + " " + alias;
            where = parent.where + filtered(entity, alias);
            second = parent.key();
            Table.require(!table.ordered || annotations.isPresent(OrderColumn.class), table.path,
                    "has no @OrderColumn");
            table.ordered = annotations.isPresent(OrderColumn.class);
            order.addAll(table.ordered ? List.of("index(" + alias + ")") : sortedBy(annotations));
        }
        order.add(key());
        ownerQuery = "select " + key() + ", " + second + from + where;
        List<String> selected = new ArrayList<>(List.of(key(), second));
        StringBuilder joins = new StringBuilder();
        for (Table.Column column : table.columns) {
            map(link, column);
            Keyed target = references.get(column);
            String value = alias + "." + column.name;
            if (column.isSet) {
                String element = target == null ? "s" : "s." + target.id.getName();
                setQueries.put(column, "select " + key() + ", " + element + from + " join " + value + " s" + where
                        + (target == null ? "" : filtered(target, "s") + " order by " + element));
                continue;
            }
            if (target != null) {
                String joined = "r" + selected.size();
                joins.append(" left join ").append(value).append(' ').append(joined);
                value = joined + "." + target.id.getName();
            }
            selected.add(value);
        }
        query = "select " + String.join(", ", selected) + from + joins + where + " order by "
                + String.join(", ", order);
    }

    private String key() {
        return alias + "." + entity.id.getName();
    }

    /* A join applies only the filters of its collection, and not those of its entity. */
    private static String filtered(Keyed joined, String alias) {
        String id = joined.id.getName();
        return !joined.hasFilter() ? ""
                : " and exists (select 1 from " + joined.type.getName() + " f where f." + id + " = " + alias + "." + id
                        + ")";
    }

    /* Hibernate also accepts the names of columns there, which a query cannot use. */
    private List<String> sortedBy(MergedAnnotations annotations) {
        String terms = annotations.get(OrderBy.class).getValue("value", String.class).orElse("");
        return Stream.of(terms.split(",", -1)).map(String::strip).filter(term -> has(term.split("[ .]", -1)[0]))
                .map(term -> alias + "." + term).toList();
    }

    /** Returns the entities of a loaded list that a filter has kept out of the form. A new order must not drop them. */
    List<Object> unlisted(Collection<Object> children, List<Object> listed) {
        Set<Object> known = Collections.newSetFromMap(new IdentityHashMap<>());
        known.addAll(listed);
        return !entity.hasFilter() ? List.of()
                : children.stream().filter(child -> child != null && !known.contains(Hibernate.unproxy(child)))
                        .toList();
    }

    boolean has(String attribute) {
        return entity.type.getAttributes().stream().anyMatch(each -> each.getName().equals(attribute));
    }

    /** Returns whether the record has a component for the attribute with a path. */
    boolean isLinked(String name) {
        return table.columns.stream().anyMatch(column -> column.name.equals(name))
                || table.children.stream().anyMatch(list -> StringUtils.unqualify(list.path).equals(name));
    }

    /** Returns whether the link, Hibernate, Spring Data or the database gives a new row the value of an attribute. */
    boolean isSetByOthers(Attribute<?, ?> attribute, String name) {
        return isManaged(attribute, name) || !permits(annotations(attribute), "insertable");
    }

    private boolean isManaged(Attribute<?, ?> attribute, String name) {
        return name.equals(mappedBy) || (tenantAttribute != null && Table.isWithin(tenantAttribute, name))
                || (attribute instanceof SingularAttribute<?, ?> single && single.isVersion())
                || annotations(attribute).stream().anyMatch(each -> MANAGED.contains(each.getType().getSimpleName()));
    }

    private void map(LinkDefinition link, Table.Column column) {
        String path = table.pathOf(column);
        ManagedType<?> owner = entity.type;
        List<String> names = List.of(column.name.split("\\.", -1));
        for (String name : names.subList(0, names.size() - 1)) {
            Attribute<?, ?> outer = attribute(owner, name, path);
            Table.require(outer.getPersistentAttributeType() == Attribute.PersistentAttributeType.EMBEDDED, path,
                    "is in a nested record, which needs an embeddable");
            noteTransformer(column, outer);
            owner = (ManagedType<?>) ((SingularAttribute<?, ?>) outer).getType();
        }
        Attribute<?, ?> attribute = attribute(owner, names.getLast(), path);
        noteTransformer(column, attribute);
        MergedAnnotations annotations = annotations(attribute);
        LinkDefinition.Reference<?> check = link.references.get(path);
        boolean writable = !isManaged(attribute, column.name);
        Optional<String> owningSide = owningSide(annotations);
        Type<?> values;
        if (column.isSet) {
            values = elementType(attribute, path);
            owningSide.ifPresent(name -> {
                Type<?> _ = elementType(attribute((ManagedType<?>) values, name, path), path);
                owningSides.put(column, name);
            });
        } else if (attribute instanceof SingularAttribute<?, ?> single) {
            values = single.getType();
            writable &= owningSide.isEmpty();
            column.isKey = single.isId();
            column.updatable &= !column.isKey;
        } else {
            throw new IllegalArgumentException("'" + path + "' must be a list");
        }
        if (writable && permits(annotations, "insertable")) {
            storable.add(column);
        }
        if (values instanceof EntityType<?> type) {
            Keyed target = Keyed.of(type, path);
            references.put(column, target);
            Table.require(column.type == target.keyType || column.type == String.class, path,
                    "must be the key of " + type.getName() + ", as " + target.keyType.getSimpleName() + " or String");
            Table.require(check == null || check.entity().isAssignableFrom(type.getJavaType()), path,
                    "refers to " + type.getName());
            writable &= check != null;
        } else {
            Table.require(check == null, path, "is no reference to an entity");
            Class<?> stored = column.isSet ? values.getJavaType() : javaType(owner, attribute);
            Table.require(Conversions.exists(column.type, stored), path,
                    "is a " + column.type.getName() + ", but its attribute is a " + stored.getName()
                            + (Leaf.of(stored) == null ? ". Leave the component out, or link an attribute with "
                                    + "one of these types: " + Leaf.NAMES : ". Give the component that type"));
            types.put(column, stored);
        }
        column.insertable &= writable && permits(annotations, "insertable");
        column.updatable &= writable && permits(annotations, "updatable")
                && !entity.type.getJavaType().isAnnotationPresent(org.hibernate.annotations.Immutable.class);
    }

    private void noteTransformer(Table.Column column, Attribute<?, ?> attribute) {
        if (annotations(attribute).isPresent(ColumnTransformer.class)) {
            transformed.add(column);
        }
    }

    static Optional<String> owningSide(MergedAnnotations annotations) {
        return annotations.stream().flatMap(each -> each.getValue("mappedBy", String.class).stream())
                .filter(name -> !name.isEmpty()).findFirst();
    }

    private static Type<?> elementType(Attribute<?, ?> set, String path) {
        MergedAnnotations annotations = annotations(set);
        Table.require((annotations.isPresent(ManyToMany.class) || annotations.isPresent(ElementCollection.class))
                && Collection.class.isAssignableFrom(set.getJavaType()), path,
                "needs a list or set with @ManyToMany or @ElementCollection");
        Table.require(!annotations.isPresent(OrderColumn.class), path,
                "has an @OrderColumn, but the order of single values is not saved");
        return ((PluralAttribute<?, ?, ?>) set).getElementType();
    }

    private static boolean permits(MergedAnnotations annotations, String flag) {
        return annotations.stream().allMatch(each -> each.getValue(flag, Boolean.class).orElse(true));
    }

    private static Attribute<?, ?> attribute(ManagedType<?> owner, String name, String path) {
        for (Attribute<?, ?> each : owner.getAttributes()) {
            if (each.getName().equals(name)) {
                Table.require(each.getJavaMember() != null, path, "is in a CompositeUserType, which a link cannot map");
                return each;
            }
        }
        throw new IllegalArgumentException("'" + path + "' is no attribute of " + owner.getJavaType().getName());
    }

    static MergedAnnotations annotations(Attribute<?, ?> attribute) {
        return MergedAnnotations.from((AnnotatedElement) attribute.getJavaMember());
    }

    /* The metamodel does not resolve the type variables of a mapped superclass. */
    private static Class<?> javaType(ManagedType<?> owner, Attribute<?, ?> attribute) {
        return ClassUtils.resolvePrimitiveIfNecessary(attribute.getJavaMember() instanceof Field field
                ? ResolvableType.forField(field, owner.getJavaType()).toClass() : attribute.getJavaType());
    }
}
