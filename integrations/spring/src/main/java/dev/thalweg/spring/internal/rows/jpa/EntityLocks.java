package dev.thalweg.spring.internal.rows.jpa;

import dev.thalweg.spring.internal.rows.RowStore;
import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import jakarta.persistence.TypedQuery;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.hibernate.dialect.Dialect;
import org.hibernate.dialect.H2Dialect;
import org.hibernate.dialect.MariaDBDialect;
import org.hibernate.dialect.MySQLDialect;
import org.hibernate.dialect.PostgreSQLDialect;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.metamodel.mapping.ForeignKeyDescriptor;
import org.hibernate.metamodel.mapping.JdbcMapping;
import org.hibernate.persister.collection.CollectionPersister;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.persister.entity.UnionSubclassEntityPersister;

/** Locks the rows of JPA entities until the end of the transaction. */
/*
 * Hibernate's own lock is not enough in three cases, for which this class writes SQL. In PostgreSQL, it is FOR NO KEY UPDATE,
 * which admits new children. For an entity with several tables, it fails on an outer join or a union, or skips tables. And
 * for MySQL, it is FOR UPDATE OF, which fails if the server behind MySQL's driver is MariaDB.
 */
final class EntityLocks {
    /** An edit waits only for its root: a job that has locked another row may need the root next, which would be a deadlock. */
    enum Kind {
        ROOT,
        CHANGE,
        /** Also keeps other transactions from inserting rows that refer to the entity. */
        EXCLUSIVE,
        /** For a row that a hook changes. It waits like the update that follows. */
        UPDATE
    }

    private record KeyColumn(String table, String column, JdbcMapping type) {}

    /* A locked root must not occupy one of the few connections for long. */
    private static final int WAIT_SECONDS = 1;

    private EntityLocks() {}

    /** Locks those of some entities that exist, and empties the persistence context. */
    static void lock(EntityManager entities, EntityMapping.Keyed entity, List<String> keys, Kind kind) {
        List<?> typed = keys.stream().flatMap(key -> Stream.ofNullable(RowStore.parse(entity.keyType(), key))).toList();
        if (typed.isEmpty()) {
            return;
        }
        // An entity that was loaded before its lock, for example with its parent, would write its outdated columns back.
        entities.clear();
        SessionImplementor session = entities.unwrap(SessionImplementor.class);
        EntityPersister persister = session.getFactory().getMappingMetamodel()
                .getEntityDescriptor(entity.type().getJavaType());
        List<KeyColumn> tables = tables(persister);
        boolean spansTables = tables.size() > 1 || persister instanceof UnionSubclassEntityPersister;
        Dialect dialect = session.getJdbcServices().getDialect();
        boolean isMySql = dialect instanceof MySQLDialect && !(dialect instanceof MariaDBDialect);
        if (dialect instanceof PostgreSQLDialect && (spansTables || kind == Kind.EXCLUSIVE)) {
            String clause = kind == Kind.EXCLUSIVE ? "for update" : "for no key update";
            tables.forEach(table -> lockWithSql(session, table, typed, clause, kind));
        } else if (isMySql || (spansTables && (dialect instanceof MariaDBDialect || dialect instanceof H2Dialect))) {
            tables.forEach(table -> lockWithSql(session, table, typed, "for update", kind));
        } else {
            lockWithHibernate(entities, entity, typed, kind);
        }
    }

    /** Locks an entity without Hibernate's own queries, which cannot run during a flush. */
    static void lockForUpdate(SessionImplementor session, EntityPersister persister, Object key) {
        Dialect dialect = session.getJdbcServices().getDialect();
        if (dialect instanceof PostgreSQLDialect || dialect instanceof MySQLDialect || dialect instanceof H2Dialect) {
            String clause = dialect instanceof PostgreSQLDialect ? "for no key update" : "for update";
            tables(persister).forEach(table -> lockWithSql(session, table, List.of(key), clause, Kind.UPDATE));
        }
    }

    /** Locks the existing elements of a collection with a table of its own. {@link ElementCounts} does so in PostgreSQL. */
    static void lockElements(SessionImplementor session, CollectionPersister list, Object key, Kind kind) {
        Dialect dialect = session.getJdbcServices().getDialect();
        ForeignKeyDescriptor owner = list.getAttributeMapping().getKeyDescriptor();
        if (dialect instanceof MySQLDialect || dialect instanceof H2Dialect) {
            lockWithSql(session, new KeyColumn(owner.getKeyTable(),
                    owner.getKeyPart().getSelectable(0).getSelectionExpression(), owner.getSingleJdbcMapping()),
                    List.of(key), "for update", kind);
        }
    }

    /* Includes those of subclasses. The main table comes first, as in Hibernate's updates. */
    private static List<KeyColumn> tables(EntityPersister persister) {
        List<KeyColumn> tables = new ArrayList<>();
        JdbcMapping type = persister.getIdentifierMapping().getSingleJdbcMapping();
        persister.visitConstraintOrderedTables((table, keyColumns) -> keyColumns.get()
                .accept((index, column) -> tables
                        .addFirst(new KeyColumn(table, column.getSelectionExpression(), type))));
        return tables;
    }

    private static void lockWithHibernate(EntityManager entities, EntityMapping.Keyed entity, List<?> keys, Kind kind) {
        // With another text, a lock that must not wait cannot get the cached SQL of one that does.
        String alias = kind == Kind.ROOT ? "r" : "e";
        TypedQuery<?> query = KeyQueries.of(entities, "select " + alias + " from " + entity.type().getName() + " "
                + alias + " where " + alias + "." + entity.id().getName() + KeyQueries.IN_KEYS,
                entity.type().getJavaType(), keys).setLockMode(LockModeType.PESSIMISTIC_WRITE);
        if (kind == Kind.ROOT) {
            query.setHint("jakarta.persistence.query.timeout", 1000 * WAIT_SECONDS);
        } else {
            query.setHint("jakarta.persistence.lock.timeout", 0);
        }
        query.getResultList();
    }

    private static void lockWithSql(SessionImplementor session, KeyColumn key, List<?> keys, String clause, Kind kind) {
        String sql = "select 1 from " + key.table + " t where t." + key.column + " in ("
                + String.join(", ", Collections.nCopies(keys.size(), "?")) + ") " + clause
                + (kind == Kind.ROOT || kind == Kind.UPDATE ? "" : " nowait");
        boolean _ = SessionSql.run(session, sql, key.type, keys, statement -> {
            if (kind == Kind.ROOT) {
                statement.setQueryTimeout(WAIT_SECONDS);
            }
            // With a fetch size, PostgreSQL would lock only the first rows.
            statement.setFetchSize(0);
            return statement.execute();
        });
    }
}
