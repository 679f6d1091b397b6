package dev.thalweg.spring.internal.rows.jpa;

import jakarta.persistence.EntityManager;
import jakarta.persistence.TypedQuery;
import java.util.List;

/** Creates the queries of JPA that select rows by their keys. */
final class KeyQueries {
    /** The end of the condition in each such query. */
    static final String IN_KEYS = " in :keys";

    private KeyQueries() {}

    /* Hibernate translates a query with a list to SQL for each execution, and caches the SQL of others. */
    static <T> TypedQuery<T> of(EntityManager entities, String query, Class<T> result, List<?> keys) {
        return keys.size() == 1
                ? entities.createQuery(query.replace(IN_KEYS, " = :key"), result).setParameter("key", keys.getFirst())
                : entities.createQuery(query, result).setParameter("keys", keys);
    }
}
