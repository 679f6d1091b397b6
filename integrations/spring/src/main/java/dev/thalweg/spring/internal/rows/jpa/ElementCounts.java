package dev.thalweg.spring.internal.rows.jpa;

import dev.thalweg.spring.internal.rows.jpa.Contended.Target;
import java.sql.ResultSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.hibernate.collection.spi.PersistentCollection;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.metamodel.mapping.ForeignKeyDescriptor;
import org.hibernate.persister.collection.CollectionPersister;
import org.jspecify.annotations.Nullable;

/** Finds out whether Hibernate's rewrite of a collection deletes an element that it has not loaded. For PostgreSQL. */
/*
 * Hibernate deletes all rows of the owner, and inserts the elements again. The only lock that keeps out new elements also
 * keeps out all other rows that refer to the owner, such as a hook's audit entry in a transaction of its own. So only the
 * existing elements are locked. Their number can then only grow, and is compared before the rewrite, and with what that
 * has deleted. Hibernate does not report the latter, but the statistics of the transaction have it.
 */
final class ElementCounts {
    private record Statistics(long inserted, long deleted) {}

    private record Rewrite(CollectionPersister persister, Target list, long rows, Statistics before) {}

    private static final String STATISTICS = """
            select coalesce(sum(pg_stat_get_xact_tuples_inserted(id)), 0),
              coalesce(sum(pg_stat_get_xact_tuples_deleted(id)), 0)
            from (select cast(to_regclass(?) as oid) as id
              union all select inhrelid from pg_inherits where inhparent = to_regclass(?)) tables""";

    private final SessionImplementor session;
    /* A table can have more rows than Hibernate loads, because of restrictions, duplicates or NULL. */
    private final Map<Target, Long> rows = new HashMap<>();
    private @Nullable Rewrite current;

    ElementCounts(SessionImplementor session) {
        this.session = session;
    }

    static boolean canCount(CollectionPersister persister) {
        return !persister.isOneToMany() && !persister.isInverse() && foreignKey(persister).getJdbcTypeCount() == 1;
    }

    static Target target(PersistentCollection<?> list) {
        return new Target(Objects.requireNonNull(list.getRole()), Objects.requireNonNull(list.getKey()));
    }

    /** Locks and counts the elements of a collection that is not loaded yet. */
    void lock(CollectionPersister persister, Object key) {
        rows.put(new Target(persister.getRole(), key), lockAndCount(persister, key, " nowait"));
    }

    /** Returns whether Hibernate will update a collection by deleting all its rows. */
    static boolean isRewritten(CollectionPersister persister, PersistentCollection<?> list) {
        return loaded(list) > 0 && canCount(persister) && (list.empty() || list.needsRecreate(persister));
    }

    private static int loaded(PersistentCollection<?> list) {
        return switch (list.wasInitialized() ? list.getStoredSnapshot() : null) {
            case Collection<?> elements -> elements.size();
            case Map<?, ?> elements -> elements.size();
            case null, default -> 0;
        };
    }

    /** Returns false if Hibernate is about to rewrite a collection that has another size than when it was loaded. */
    boolean beforeUpdate(CollectionPersister persister, PersistentCollection<?> list) {
        current = null;
        if (!isRewritten(persister, list)) {
            return true;
        }
        Target target = target(list);
        long now = lockAndCount(persister, target.key(), "");
        current = new Rewrite(persister, target, now, statistics(persister));
        return now == loaded(list) || now == rows.getOrDefault(target, -1L);
    }

    /** Returns false if the rewrite has deleted an element that was committed after {@link #beforeUpdate}. */
    boolean afterUpdate() {
        Rewrite rewrite = current;
        current = null;
        if (rewrite == null) {
            return true;
        }
        Statistics after = statistics(rewrite.persister);
        long deleted = after.deleted - rewrite.before.deleted;
        rows.put(rewrite.list, rewrite.rows - deleted + after.inserted - rewrite.before.inserted);
        return deleted <= rewrite.rows;
    }

    private long lockAndCount(CollectionPersister persister, Object key, String wait) {
        ForeignKeyDescriptor owner = foreignKey(persister);
        String sql = "select count(*) from (select 1 from " + owner.getKeyTable() + " t where t."
                + owner.getKeyPart().getSelectable(0).getSelectionExpression() + " = ? for no key update" + wait
                + ") elements";
        return SessionSql.run(session, sql, owner.getSingleJdbcMapping(), List.of(key), statement -> {
            try (ResultSet count = statement.executeQuery()) {
                count.next();
                return count.getLong(1);
            }
        });
    }

    /* Includes the partitions of the table. */
    private Statistics statistics(CollectionPersister persister) {
        ForeignKeyDescriptor owner = foreignKey(persister);
        return SessionSql.run(session, STATISTICS, owner.getSingleJdbcMapping(), List.of(), statement -> {
            statement.setString(1, owner.getKeyTable());
            statement.setString(2, owner.getKeyTable());
            try (ResultSet sums = statement.executeQuery()) {
                sums.next();
                return new Statistics(sums.getLong(1), sums.getLong(2));
            }
        });
    }

    private static ForeignKeyDescriptor foreignKey(CollectionPersister persister) {
        return persister.getAttributeMapping().getKeyDescriptor();
    }
}
