package dev.thalweg.spring.internal.rows.jpa;

import dev.thalweg.platform.internal.Reason;
import dev.thalweg.spring.Rows;
import dev.thalweg.spring.internal.rows.Insertions;
import dev.thalweg.spring.internal.rows.LinkDefinition;
import dev.thalweg.spring.internal.rows.Rejected;
import dev.thalweg.spring.internal.rows.RowStore;
import dev.thalweg.spring.internal.rows.RowWrite;
import dev.thalweg.spring.internal.rows.model.Difference;
import dev.thalweg.spring.internal.rows.model.Merge;
import dev.thalweg.spring.internal.rows.model.Row;
import dev.thalweg.spring.internal.rows.model.Table;
import dev.thalweg.spring.internal.rows.model.ValueSets;
import dev.thalweg.spring.internal.rows.restore.DeletedRows;
import jakarta.persistence.CacheRetrieveMode;
import jakarta.persistence.CacheStoreMode;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.FlushModeType;
import jakarta.persistence.LockModeType;
import jakarta.persistence.metamodel.EntityType;
import jakarta.persistence.metamodel.SingularAttribute;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.hibernate.Hibernate;
import org.hibernate.Session;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.context.ApplicationContext;
import org.springframework.core.CollectionFactory;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.EntityManagerFactoryUtils;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;

/** The rows of JPA entities. It reads columns, which no cache has, and writes entities, so that their listeners run. */
public final class JpaStore implements RowStore {
    private record Lock(Table table, String key, EntityLocks.Kind kind) {}

    /* Hibernate deletes all its elements, and inserts them again. */
    private record RewrittenList(Row owner, String name) {}

    private final LinkDefinition link;
    private final EntityManagerFactory factory;
    /* Parents first. */
    private final Map<Table, EntityMapping> mappings = new LinkedHashMap<>();
    private final EntityMapping root;
    /* The classes of the entities that an edit can write. */
    private final Set<Class<?>> entityClasses = new HashSet<>();
    private final BypassedCode bypassed;
    private final @Nullable EntityConstraints constraints;
    private final Map<Table, RowClasses> classes = new HashMap<>();
    private final Map<Table, List<String>> unlinked = new HashMap<>();

    public JpaStore(LinkDefinition link, Table table, Class<?> entity, PlatformTransactionManager manager,
            @Nullable BeanValidation validation) {
        this.link = link;
        link.hooks.forEach(hook -> Table.require(hook.entity().isAssignableFrom(entity), "around",
                "is for " + hook.entity().getName() + ", but the root is a " + entity.getName()));
        factory = Objects.requireNonNull(((JpaTransactionManager) manager).getEntityManagerFactory());
        EntityType<?> type = factory.getMetamodel().entity(entity);
        table.all().forEach(each -> mappings.put(each, new EntityMapping(link, each, type, mappings.get(each.parent))));
        root = mapping(table);
        String tenant = link.tenantAttribute;
        if (tenant != null) {
            Table.require(root.has(tenant.split("\\.", -1)[0]), tenant, "is no attribute of " + entity.getName());
        }
        EntityChecks.require(link, mappings.values(), factory);
        bypassed = new BypassedCode(link, mappings.values(), factory);
        bypassed.require();
        for (EntityMapping mapping : mappings.values()) {
            classes.put(mapping.table, new RowClasses(mapping, factory.getMetamodel()));
            unlinked.put(mapping.table, UnlinkedAttributes.of(mapping, factory.getMetamodel()));
            entityClasses.add(mapping.entity.type().getJavaType());
            mapping.owningSides.keySet().forEach(column -> entityClasses
                    .add(Objects.requireNonNull(mapping.references.get(column)).type().getJavaType()));
        }
        FlushListener.addTo(factory);
        constraints = validation == null ? null : EntityConstraints.of(validation, factory);
        for (Table.Column text : table.texts.values()) {
            if (constraints != null && text.updatable) {
                constraints.requireTypable(entity, text.name);
            }
        }
    }

    /** Returns the transaction manager of an entity's persistence unit. */
    public static PlatformTransactionManager managerOf(ApplicationContext context, Class<?> entity) {
        return context.getBeanProvider(PlatformTransactionManager.class).orderedStream()
                .filter(each -> each instanceof JpaTransactionManager jpa
                        && Objects.requireNonNull(jpa.getEntityManagerFactory()).getMetamodel().getEntities().stream()
                                .anyMatch(type -> type.getJavaType() == entity))
                .findFirst().orElseThrow(() -> new IllegalArgumentException(
                        entity.getName() + " is no entity of a JpaTransactionManager bean"));
    }

    public static @Nullable DataSource dataSource(PlatformTransactionManager manager) {
        return manager instanceof JpaTransactionManager jpa ? jpa.getDataSource() : null;
    }

    private EntityMapping mapping(Table table) {
        return Objects.requireNonNull(mappings.get(table));
    }

    private RowClasses classes(Table table) {
        return Objects.requireNonNull(classes.get(table));
    }

    private EntityManager entities() {
        return Objects.requireNonNull(EntityManagerFactoryUtils.getTransactionalEntityManager(factory));
    }

    @Override
    public List<String> warnings() {
        return Stream.concat(bypassed.warnings(), mappings.values().stream()
                .flatMap(mapping -> Stream.concat(EntityWarnings.of(mapping, factory).stream(),
                        new RequiredAttributes(mapping).warnings(link.tenantScope == null ? factory : null))))
                .toList();
    }

    @Override
    public List<String> warnings(JdbcTemplate jdbc) {
        return mappings.values().stream()
                .flatMap(mapping -> new WrittenColumns(mapping, factory).roundedNumbers(jdbc).stream()).toList();
    }

    @Override
    public void onInsertions(Consumer<Insertions> listener) {
        GeneratedKeys.follow(factory, root.entity.type().getJavaType(), listener);
    }

    @Override
    public Map<String, String> tenantsOf(List<String> keys) {
        return select(root.ownerQuery, keys.stream().map(key -> RowStore.key(keyType(), key)).toList()).stream()
                .filter(pair -> pair[1] != null)
                .collect(Collectors.toMap(pair -> pair[0].toString(), pair -> pair[1].toString()));
    }

    @Override
    public @Nullable String sessionTenant() {
        return entities().unwrap(Session.class).getTenantIdentifier();
    }

    @Override
    public List<String> unlinkedData(Table table) {
        return Objects.requireNonNull(unlinked.get(table));
    }

    @Override
    public boolean isIrreversible(Table table) {
        return table.all().anyMatch(each -> !unlinkedData(each).isEmpty());
    }

    @Override
    public boolean keeps(Table table, Table.Column column) {
        return mapping(table).storable.contains(column);
    }

    @Override
    public boolean canInsert(Row row, @Nullable String type) {
        Class<?> entity = classes(row.table).of(type);
        return entity != null && new RequiredAttributes(mapping(row.table)).areSetBy(row, entity);
    }

    @Override
    public Class<?> keyType() {
        return root.entity.keyType();
    }

    @Override
    public Map<String, Row> load(String tenantId, Collection<String> keys) {
        return load(tenantId, keys, mappings.values());
    }

    @Override
    public @Nullable Row readBack(String tenantId, Merge merge) {
        Set<Table> changed = Stream
                .concat(merge.locked().stream(), merge.sideEffects.stream().map(Difference.Cell::row))
                .map(row -> row.table).collect(Collectors.toSet());
        // A hook can also change rows with SQL.
        return load(tenantId, List.of(merge.root.key()), mappings.values().stream()
                .filter(each -> !link.hooks.isEmpty() || each.table.all().anyMatch(changed::contains)).toList())
                .get(merge.root.key());
    }

    private Map<String, Row> load(String tenantId, Collection<String> keys, Collection<EntityMapping> tables) {
        List<?> typed = keys.stream().map(key -> RowStore.key(keyType(), key)).toList();
        Map<Table, Map<String, Row>> loaded = new HashMap<>();
        for (EntityMapping mapping : tables) {
            Map<String, Row> parents = loaded.get(mapping.table.parent);
            Map<String, Row> rows = new HashMap<>();
            loaded.put(mapping.table, rows);
            for (Object[] values : select(mapping.query, typed)) {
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
            mapping.setQueries.forEach((column, query) -> {
                Map<String, List<Object>> sets = select(query, typed).stream().filter(pair -> pair[1] != null)
                        .collect(Collectors.groupingBy(pair -> pair[0].toString(), Collectors
                                .mapping(pair -> Conversions.toComponent(pair[1], column.type), Collectors.toList())));
                rows.forEach((key, row) -> row.set(column, sets.getOrDefault(key, List.of())));
            });
        }
        return Objects.requireNonNull(loaded.get(root.table));
    }

    /* With @SoftDelete, Hibernate makes a join an outer one, so that an empty list has a row without a key. */
    private List<Object[]> select(String query, List<?> keys) {
        return KeyQueries.of(entities(), query, Object[].class, keys).getResultList().stream()
                .filter(values -> values[0] != null).toList();
    }

    private static Row row(EntityMapping mapping, Object[] values) {
        Row row = new Row(mapping.table);
        row.key = values[0].toString();
        int index = 2;
        for (Table.Column column : mapping.table.columns) {
            if (!column.isSet) {
                Object value = values[index++];
                row.set(column, value == null ? null : Conversions.toComponent(value, column.type));
            }
        }
        return row;
    }

    @Override
    public Merge lock(String tenantId, String key, Contended contended, Function<@Nullable Row, Merge> merge) {
        entities().setFlushMode(FlushModeType.COMMIT);
        entities().setProperty("jakarta.persistence.cache.retrieveMode", CacheRetrieveMode.BYPASS);
        // What is read after a flush may still be rolled back. Hibernate evicts what it writes.
        entities().setProperty("jakarta.persistence.cache.storeMode", CacheStoreMode.BYPASS);
        WriteLocks locks = WriteLocks.begin(entities(), entityClasses, contended);
        locks.lock(root.entity, List.of(key), EntityLocks.Kind.ROOT);
        locks.lockContended();
        Set<Lock> held = new HashSet<>(Set.of(new Lock(root.table, key, EntityLocks.Kind.CHANGE)));
        // Only the merge tells which rows are written, and it must be repeated once they are locked.
        while (true) {
            Merge result = merge.apply(load(tenantId, List.of(key)).get(key));
            Set<RewrittenList> lists = rewrittenLists(result);
            Set<Lock> missing = locks(result, locks.countsElements() ? Set.of() : lists);
            missing.removeAll(held);
            if (missing.isEmpty()) {
                lists.forEach(
                        list -> locks.lockElements(mapping(list.owner.table).entity, list.owner.key(), list.name));
                lockOwningSides(result, locks);
                return result;
            }
            mappings.forEach((table, mapping) -> missing.stream().filter(lock -> lock.table == table)
                    .collect(Collectors.groupingBy(Lock::kind, Collectors.mapping(Lock::key, Collectors.toList())))
                    .forEach((kind, keys) -> locks.lock(mapping.entity, keys, kind)));
            held.addAll(missing);
        }
    }

    private Set<RewrittenList> rewrittenLists(Merge merge) {
        return Stream.concat(
                merge.sets.keySet().stream().map(cell -> new RewrittenList(cell.row(), cell.column().name)),
                merge.resized().stream().map(list -> new RewrittenList(list.owner(), mapping(list.table()).collection)))
                .filter(list -> list.owner.key != null && mapping(list.owner.table).entity.rewrites(list.name))
                .collect(Collectors.toSet());
    }

    /*
     * A child that is inserted after the comparison would be deleted with its parent, or with a list that only its owner's
     * lock protects. Other rows admit new children, which a hook may insert in a transaction of its own.
     */
    private static Set<Lock> locks(Merge merge, Set<RewrittenList> unprotected) {
        Set<Row> exclusive = new HashSet<>(merge.deletes);
        unprotected.forEach(list -> exclusive.add(list.owner));
        return merge.touched().stream()
                .map(row -> new Lock(row.table, row.key(),
                        exclusive.contains(row) ? EntityLocks.Kind.EXCLUSIVE : EntityLocks.Kind.CHANGE))
                .collect(Collectors.toCollection(HashSet::new));
    }

    /* Hibernate may write such a collection as a whole, and would revert what the form of another root has added. */
    private void lockOwningSides(Merge merge, WriteLocks locks) {
        Map<Difference.Cell, ValueSets.Change> sets = new HashMap<>(merge.sets);
        merge.inserts.forEach(row -> sets.putAll(initialSets(merge, row)));
        merge.deletes.forEach(row -> sets.putAll(emptiedSets(row)));
        sets.forEach((cell, change) -> {
            EntityMapping mapping = mapping(cell.row().table);
            String name = mapping.owningSides.get(cell.column());
            if (name != null) {
                EntityMapping.Keyed owner = Objects.requireNonNull(mapping.references.get(cell.column()));
                List<String> keys = Stream.concat(change.added().stream(), change.removed().stream())
                        .map(Object::toString).toList();
                boolean rewrites = owner.rewrites(name);
                locks.lock(owner, keys,
                        rewrites && !locks.countsElements() ? EntityLocks.Kind.EXCLUSIVE : EntityLocks.Kind.CHANGE);
                if (rewrites) {
                    keys.forEach(key -> locks.lockElements(owner, key, name));
                }
            }
        });
    }

    @Override
    public void write(String tenantId, @Nullable Locale locale, Merge merge) {
        Rows.Write<?> write = new RowWrite<>(tenantId, RowStore.key(keyType(), merge.root.key()), locale, Map.of());
        Runnable edit = () -> flushing(FlushModeType.COMMIT, () -> apply(merge, write));
        for (LinkDefinition.Hook<?> hook : link.hooks.reversed()) {
            Runnable inner = edit;
            edit = () -> flushing(FlushModeType.AUTO, () -> {
                hook.write(find(merge.root), inner, write);
                entities().flush();
            });
        }
        WriteLocks locks = WriteLocks.current();
        locks.verifying(edit);
        merge.root.all().filter(row -> row.key != null).forEach(row -> {
            Set<String> changed = locks.changedAttributes(mapping(row.table).entity, row.key());
            row.table.columns.stream()
                    .filter(column -> changed.stream().anyMatch(name -> Table.isWithin(column.name, name)))
                    .forEach(column -> merge.sideEffects.add(new Difference.Cell(row, column)));
        });
    }

    /* The queries of a hook expect a flush, but those in the check of a reference must not write half an edit. */
    private void flushing(FlushModeType mode, Runnable work) {
        FlushModeType earlier = entities().getFlushMode();
        entities().setFlushMode(mode);
        try {
            work.run();
        } finally {
            entities().setFlushMode(earlier);
        }
    }

    private void apply(Merge merge, Rows.Write<?> write) {
        Object version = version(merge.root);
        Runnable check = constraints == null ? () -> {} : constraints.beforeEdit(merge, this::find);
        merge.updates.stream().collect(Collectors.groupingBy(Difference.Cell::row))
                .forEach((row, cells) -> set(find(row), cells, write));
        merge.sets.forEach((cell, change) -> {
            Object entity = find(cell.row());
            changeSet(entity, cell, change, write);
            changeOwningSide(entity, cell, change);
        });
        merge.inserts.forEach(row -> insert(merge, row, write));
        for (Merge.Move move : merge.moves) {
            Row row = move.row();
            String mappedBy = mapping(row.table).mappedBy;
            if (mappedBy.isEmpty()) {
                remove(children(move.from(), row.table), find(row));
                children(row.parent(), row.table).add(find(row));
            } else {
                // If it left the collection, it could be deleted as an orphan.
                Attributes.set(find(row), mappedBy, find(row.parent()));
            }
        }
        if (!merge.moves.isEmpty()) {
            // Neither a hook, the second-level cache nor the deletion of a former parent may find a row in its old list.
            entities().flush();
            merge.moves.stream().filter(move -> !mapping(move.row().table).mappedBy.isEmpty())
                    .flatMap(move -> Stream.of(move.from(), move.row().parent())).distinct()
                    .forEach(parent -> entities().refresh(find(parent)));
        }
        for (Row row : merge.deletes) {
            Object entity = find(row);
            String type = classes(row.table).typeOf(entity);
            if (type != null) {
                merge.deletedTypes.put(row, type);
            }
            emptiedSets(row).forEach((cell, change) -> changeOwningSide(entity, cell, change));
            remove(children(row.parent(), row.table), entity);
            entities().remove(entity);
        }
        for (Difference.RowList list : merge.orders) {
            List<Object> ordered = list.rows().stream().map(this::find).toList();
            Collection<Object> children = children(list.owner(), list.table());
            List<Object> hidden = mapping(list.table()).unlisted(children, ordered);
            // Unlike clear(), this loads the list, so that only the positions that differ are written.
            children.removeIf(child -> true);
            children.addAll(ordered);
            children.addAll(hidden);
        }
        check.run();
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

    private void insert(Merge merge, Row row, Rows.Write<?> write) {
        EntityMapping mapping = mapping(row.table);
        Object entity = BeanUtils.instantiateClass(classes(row.table).toInsert(merge.returning.get(row)));
        for (Table.Column column : mapping.references.keySet()) {
            // A constraint would otherwise complain of the missing value, although the user has chosen one.
            if (keeps(row.table, column) && !inserts(merge, row, column) && !DeletedRows.isBlank(row.get(column))) {
                throw Merge.cannotSet(new Difference.Cell(row, column));
            }
        }
        set(entity, row.table.columns.stream()
                .filter(column -> inserts(merge, row, column) && !column.isSet && row.get(column) != null)
                .map(column -> new Difference.Cell(row, column)).toList(), write);
        String tenant = link.tenantAttribute == null ? "" : link.tenantAttribute.split("\\.", -1)[0];
        if (mapping.has(tenant) && !tenant.equals(mapping.entity.id().getName())) {
            Attributes.set(entity, tenant, Attributes.get(find(merge.root), tenant));
        }
        Map<Difference.Cell, ValueSets.Change> sets = initialSets(merge, row);
        Stream.concat(row.table.children.stream().map(child -> mapping(child).collection),
                mapping.setQueries.keySet().stream().map(column -> column.name))
                .filter(name -> Attributes.get(entity, name) == null).forEach(name -> createCollection(entity, name));
        sets.forEach((cell, change) -> {
            // The author's elements replace the default, which may be immutable.
            createCollection(entity, cell.column().name);
            changeSet(entity, cell, change, write);
        });
        if (!mapping.mappedBy.isEmpty()) {
            Attributes.set(entity, mapping.mappedBy, find(row.parent()));
        }
        if (constraints != null) {
            constraints.checkNew(entity, row, mapping);
        }
        Collection<Object> siblings = children(row.parent(), row.table);
        if (siblings.stream().noneMatch(sibling -> sibling == entity)) {
            siblings.add(entity);
        }
        entities().persist(entity);
        row.key = factory.getPersistenceUnitUtil().getIdentifier(entity).toString();
        sets.forEach((cell, change) -> changeOwningSide(entity, cell, change));
    }

    private static void createCollection(Object entity, String name) {
        Attributes.set(entity, name, CollectionFactory.createCollection(Attributes.typeOf(entity.getClass(), name), 1));
    }

    private boolean inserts(Merge merge, Row row, Table.Column column) {
        Set<Table.Column> readOnly = merge.returningValues(row);
        return column.insertable || (readOnly != null && readOnly.contains(column) && keeps(row.table, column));
    }

    private Map<Difference.Cell, ValueSets.Change> initialSets(Merge merge, Row added) {
        return added.table.columns.stream()
                .filter(column -> column.isSet && inserts(merge, added, column) && !added.elements(column).isEmpty())
                .collect(Collectors.toMap(column -> new Difference.Cell(added, column),
                        column -> new ValueSets.Change(added.elements(column), List.of())));
    }

    private static Map<Difference.Cell, ValueSets.Change> emptiedSets(Row deleted) {
        return deleted.table.columns.stream().filter(column -> column.isSet && column.updatable)
                .collect(Collectors.toMap(column -> new Difference.Cell(deleted, column),
                        column -> new ValueSets.Change(List.of(), deleted.elements(column))));
    }

    private void changeSet(Object entity, Difference.Cell cell, ValueSets.Change change, Rows.Write<?> write) {
        boolean hasKeys = mapping(cell.row().table).references.containsKey(cell.column());
        Function<Object, Object> shown = element -> Row.comparable(Conversions.toComponent(
                hasKeys ? factory.getPersistenceUnitUtil().getIdentifier(element) : element, cell.column().type));
        Collection<Object> elements = collection(entity, cell.column().name);
        Set<Object> removed = ValueSets.counts(change.removed()).keySet();
        elements.removeIf(element -> element != null && removed.contains(shown.apply(element)));
        List<Object> added = new ArrayList<>();
        change.added().forEach(value -> {
            added.add(attributeValue(cell, value, write));
            elements.add(added.getLast());
        });
        if (constraints != null) {
            constraints.checkSet(entity, cell, added, write.locale());
        }
    }

    /* Hibernate does not write the inverse side of an association. */
    private void changeOwningSide(Object entity, Difference.Cell cell, ValueSets.Change change) {
        EntityMapping mapping = mapping(cell.row().table);
        String name = mapping.owningSides.get(cell.column());
        if (name != null) {
            EntityMapping.Keyed target = Objects.requireNonNull(mapping.references.get(cell.column()));
            Function<Object, Stream<Collection<Object>>> owning = key -> Optional.ofNullable(find(target, key))
                    .map(owner -> collection(owner, name)).stream();
            change.removed().stream().flatMap(owning).forEach(elements -> remove(elements, entity));
            change.added().stream().flatMap(owning).forEach(elements -> elements.add(entity));
        }
    }

    private void set(Object entity, List<Difference.Cell> cells, Rows.Write<?> write) {
        Map<String, @Nullable Object> values = new LinkedHashMap<>();
        for (Difference.Cell cell : cells) {
            Object value = cell.value();
            values.put(cell.column().name, value == null ? null : attributeValue(cell, value, write));
        }
        Attributes.set(entity.getClass(), entity, values);
    }

    private Object attributeValue(Difference.Cell cell, Object value, Rows.Write<?> write) {
        Table table = cell.row().table;
        EntityMapping.Keyed target = mapping(table).references.get(cell.column());
        if (target == null) {
            return Conversions.toAttribute(value, Objects.requireNonNull(mapping(table).types.get(cell.column())),
                    cell);
        }
        Object entity = find(target, value);
        LinkDefinition.Reference<?> check = link.references.get(table.pathOf(cell.column()));
        // No user has chosen the read-only reference of a row that returns.
        boolean isChosen = cell.column().insertable || cell.column().updatable;
        if (entity == null || isOfOtherTenant(entity, write.tenantId())
                || (isChosen && (check == null || !check.permits(entity, write)))) {
            // The same text for all, so that users cannot find out which keys other customers have.
            throw new Rejected(cell.field(), Rejected.INVALID, Reason.of("This choice is not available", "linkChoice"));
        }
        return entity;
    }

    /* An entity without the attribute of the tenant, or without a value of it, belongs to all. */
    private boolean isOfOtherTenant(Object entity, String tenantId) {
        // If the root is the tenant itself, the keys of other entities say nothing.
        if (link.tenantAttribute == null || (link.tenantAttribute.equals(root.entity.id().getName())
                && !root.entity.type().getJavaType().isInstance(entity))) {
            return false;
        }
        Object value = entity;
        for (String name : link.tenantAttribute.split("\\.", -1)) {
            value = Attributes.exists(value.getClass(), name) ? Hibernate.unproxy(Attributes.get(value, name)) : null;
            if (value == null) {
                return false;
            }
        }
        return !value.toString().equals(tenantId);
    }

    private Object find(Row row) {
        return Objects.requireNonNull(find(mapping(row.table).entity, row.key()));
    }

    private @Nullable Object find(EntityMapping.Keyed entity, Object key) {
        Object typed = RowStore.parse(entity.keyType(), key.toString());
        return typed == null ? null : Hibernate.unproxy(entities().find(entity.type().getJavaType(), typed));
    }

    /* By identity, because two entities can be equal. */
    private static void remove(Collection<Object> elements, Object entity) {
        elements.removeIf(element -> Hibernate.unproxy(element) == entity);
    }

    private Collection<Object> children(Row parent, Table table) {
        return collection(find(parent), mapping(table).collection);
    }

    @SuppressWarnings("unchecked") // The mapping has checked the attribute.
    private static Collection<Object> collection(Object entity, String name) {
        return (Collection<Object>) Objects.requireNonNull(Attributes.get(entity, name));
    }
}
