package dev.thalweg.spring.internal.rows;

import dev.thalweg.spring.Rows;
import jakarta.persistence.CacheRetrieveMode;
import jakarta.persistence.CacheStoreMode;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.FlushModeType;
import jakarta.persistence.LockModeType;
import jakarta.persistence.metamodel.EntityType;
import jakarta.persistence.metamodel.SingularAttribute;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.hibernate.Hibernate;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.context.ApplicationContext;
import org.springframework.core.CollectionFactory;
import org.springframework.orm.jpa.EntityManagerFactoryUtils;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;

/** The rows of JPA entities. It reads columns, which no cache has, and writes entities, so that their listeners run. */
final class JpaStore implements RowStore {
    private final LinkDefinition link;
    private final EntityManagerFactory factory;
    /* Parents first. */
    private final Map<Table, EntityMapping> mappings = new LinkedHashMap<>();
    private final EntityMapping root;

    JpaStore(LinkDefinition link, Table table, Class<?> entity, PlatformTransactionManager manager) {
        this.link = link;
        factory = Objects.requireNonNull(((JpaTransactionManager) manager).getEntityManagerFactory());
        EntityType<?> type = factory.getMetamodel().entity(entity);
        table.all().forEach(each -> mappings.put(each, new EntityMapping(link, each, type, mappings.get(each.parent))));
        root = mapping(table);
        String tenant = link.tenantAttribute;
        if (tenant != null) {
            Table.require(root.has(tenant.split("\\.", -1)[0]), tenant, "is no attribute of " + entity.getName());
        }
    }

    /** Returns the transaction manager of an entity's persistence unit. */
    static PlatformTransactionManager managerOf(ApplicationContext context, Class<?> entity) {
        return context.getBeanProvider(PlatformTransactionManager.class).orderedStream()
                .filter(each -> each instanceof JpaTransactionManager jpa
                        && Objects.requireNonNull(jpa.getEntityManagerFactory()).getMetamodel().getEntities().stream()
                                .anyMatch(type -> type.getJavaType() == entity))
                .findFirst().orElseThrow(() -> new IllegalArgumentException(
                        entity.getName() + " is no entity of a JpaTransactionManager bean"));
    }

    static @Nullable DataSource dataSource(PlatformTransactionManager manager) {
        return manager instanceof JpaTransactionManager jpa ? jpa.getDataSource() : null;
    }

    private EntityMapping mapping(Table table) {
        return Objects.requireNonNull(mappings.get(table));
    }

    private EntityManager entities() {
        return Objects.requireNonNull(EntityManagerFactoryUtils.getTransactionalEntityManager(factory));
    }

    @Override
    public Class<?> keyType() {
        return root.entity.keyType();
    }

    @Override
    public Map<String, Row> load(String tenantId, Collection<String> keys) {
        List<?> typed = keys.stream().map(key -> RowStore.key(keyType(), key)).toList();
        Map<Table, Map<String, Row>> loaded = new HashMap<>();
        for (EntityMapping mapping : mappings.values()) {
            Map<String, Row> parents = loaded.get(mapping.table.parent);
            Map<String, Row> rows = new HashMap<>();
            loaded.put(mapping.table, rows);
            for (Object[] values : entities().createQuery(mapping.query, Object[].class).setParameter("keys", typed)
                    .getResultList()) {
                Row row = row(mapping, values);
                String owner = Objects.toString(values[1], "");
                Row parent = parents == null ? null : parents.get(owner);
                if (parent != null) {
                    parent.add(row);
                    rows.put(row.key(), row);
                } else if (parents == null && (link.tenantAttribute == null || owner.equals(tenantId))) {
                    // The tenant is compared here, because a collation may ignore its case.
                    rows.put(row.key(), row);
                }
            }
        }
        return Objects.requireNonNull(loaded.get(root.table));
    }

    private static Row row(EntityMapping mapping, Object[] values) {
        Row row = new Row(mapping.table);
        row.key = values[0].toString();
        int index = 2;
        for (Table.Column column : mapping.table.columns) {
            Object value = values[index++];
            row.set(column, value != null && column.type == String.class ? value.toString() : value);
        }
        return row;
    }

    @Override
    public Merge lock(String tenantId, String key, Function<@Nullable Row, Merge> merge) {
        entities().setFlushMode(FlushModeType.COMMIT);
        entities().setProperty("jakarta.persistence.cache.retrieveMode", CacheRetrieveMode.BYPASS);
        entities().setProperty("jakarta.persistence.cache.storeMode", CacheStoreMode.REFRESH);
        lock(root, List.of(key));
        Set<List<Object>> locked = new HashSet<>(Set.of(List.of(root.table, key)));
        // Only the merge tells which rows are written, and it must be repeated once they are locked.
        while (true) {
            Merge result = merge.apply(load(tenantId, List.of(key)).get(key));
            Set<Row> unlocked = result.touched();
            unlocked.removeIf(row -> !locked.add(List.of(row.table, row.key())));
            if (unlocked.isEmpty()) {
                return result;
            }
            mappings.forEach((table, mapping) -> lock(mapping,
                    unlocked.stream().filter(row -> row.table == table).map(Row::key).toList()));
        }
    }

    /* An entity that was loaded before its lock, for example with its parent, would write its outdated columns back. */
    private void lock(EntityMapping mapping, List<String> keys) {
        if (!keys.isEmpty()) {
            EntityMapping.Keyed entity = mapping.entity;
            entities().clear();
            entities()
                    .createQuery("select e from " + entity.type().getName() + " e where e." + entity.id().getName()
                            + " in :keys", entity.type().getJavaType())
                    .setParameter("keys", keys.stream().map(key -> RowStore.key(entity.keyType(), key)).toList())
                    .setLockMode(LockModeType.PESSIMISTIC_WRITE).getResultList();
        }
    }

    @Override
    public void write(String tenantId, Merge merge) {
        Rows.Write<?> write = new RowWrite<>(tenantId, RowStore.key(keyType(), merge.root.key()), Map.of());
        Object version = version(merge.root);
        merge.updates.stream().collect(Collectors.groupingBy(Difference.Cell::row))
                .forEach((row, cells) -> set(find(row), cells, write));
        merge.inserts.forEach(row -> insert(row, find(merge.root), write));
        for (Merge.Move move : merge.moves) {
            Row row = move.row();
            String mappedBy = mapping(row.table).mappedBy;
            if (mappedBy.isEmpty()) {
                remove(move.from(), row);
                children(row.parent(), row.table).add(find(row));
            } else {
                // If it left the collection, it could be deleted as an orphan.
                Attributes.set(find(row), mappedBy, find(row.parent()));
            }
        }
        if (!merge.moves.isEmpty()) {
            // The deletion of a former parent must not cascade to a moved row.
            entities().flush();
            entities().clear();
        }
        for (Row row : merge.deletes) {
            Object entity = find(row);
            remove(row.parent(), row);
            entities().remove(entity);
        }
        for (Difference.RowList list : merge.orders) {
            List<Object> ordered = list.rows().stream().map(this::find).toList();
            Collection<Object> children = children(list.owner(), list.table());
            // Unlike clear(), this loads the list, so that only the positions that differ are written.
            children.removeIf(child -> true);
            children.addAll(ordered);
        }
        entities().flush();
        // Often only the root has a version. Code that saves it with outdated children must fail, or it reverts this edit.
        if (version != null && version.equals(version(merge.root))) {
            entities().lock(find(merge.root), LockModeType.PESSIMISTIC_FORCE_INCREMENT);
        }
    }

    private @Nullable Object version(Row row) {
        return mapping(row.table).entity.type().getSingularAttributes().stream().filter(SingularAttribute::isVersion)
                .findFirst().map(attribute -> Attributes.get(find(row), attribute.getName())).orElse(null);
    }

    private void insert(Row row, Object rootEntity, Rows.Write<?> write) {
        EntityMapping mapping = mapping(row.table);
        Object entity = BeanUtils.instantiateClass(mapping.entity.type().getJavaType());
        set(entity, row.table.columns.stream().filter(column -> column.insertable && row.get(column) != null)
                .map(column -> new Difference.Cell(row, column)).toList(), write);
        String tenant = link.tenantAttribute == null ? "" : link.tenantAttribute.split("\\.", -1)[0];
        if (mapping.has(tenant) && !tenant.equals(mapping.entity.id().getName())) {
            Attributes.set(entity, tenant, Attributes.get(rootEntity, tenant));
        }
        for (Table child : row.table.children) {
            String name = mapping(child).collection;
            if (Attributes.get(entity, name) == null) {
                Class<?> type = Attributes.typeOf(entity.getClass(), name);
                Attributes.set(entity, name, CollectionFactory.createCollection(type, 1));
            }
        }
        if (!mapping.mappedBy.isEmpty()) {
            Attributes.set(entity, mapping.mappedBy, find(row.parent()));
        }
        Collection<Object> siblings = children(row.parent(), row.table);
        if (siblings.stream().noneMatch(sibling -> sibling == entity)) {
            siblings.add(entity);
        }
        entities().persist(entity);
        row.key = factory.getPersistenceUnitUtil().getIdentifier(entity).toString();
    }

    private void set(Object entity, List<Difference.Cell> cells, Rows.Write<?> write) {
        Map<String, @Nullable Object> values = new LinkedHashMap<>();
        cells.forEach(cell -> values.put(cell.column().name, attributeValue(cell, write)));
        Attributes.set(entity.getClass(), entity, values);
    }

    private @Nullable Object attributeValue(Difference.Cell cell, Rows.Write<?> write) {
        Table table = cell.row().table;
        EntityMapping.Keyed target = mapping(table).references.get(cell.column());
        Object value = cell.value();
        if (target == null || value == null) {
            return value;
        }
        Object key = RowStore.parse(target.keyType(), value.toString());
        Object entity = key == null ? null : Hibernate.unproxy(entities().find(target.type().getJavaType(), key));
        LinkDefinition.Reference<?> check = link.references.get(table.pathOf(cell.column()));
        if (entity == null || check == null || !check.permits(entity, write)) {
            // The same text for both, so that users cannot find out which keys other customers have.
            throw new Rejected(cell.field(), Rejected.INVALID, "This choice is not available");
        }
        return entity;
    }

    private Object find(Row row) {
        EntityMapping.Keyed entity = mapping(row.table).entity;
        return Hibernate.unproxy(Objects.requireNonNull(
                entities().find(entity.type().getJavaType(), RowStore.key(entity.keyType(), row.key()))));
    }

    /* By identity, because two entities can be equal. */
    private void remove(Row parent, Row row) {
        Object entity = find(row);
        children(parent, row.table).removeIf(child -> Hibernate.unproxy(child) == entity);
    }

    @SuppressWarnings("unchecked") // The mapping has checked the attribute.
    private Collection<Object> children(Row parent, Table table) {
        return (Collection<Object>) Objects.requireNonNull(Attributes.get(find(parent), mapping(table).collection));
    }
}
