package dev.thalweg.spring.internal.rows.jpa;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * What an attempt to write an edit has found changed at its flush. Later attempts lock that before they load it. So they
 * also succeed beside a busy job, or if the difference was made by the hook's own SQL.
 */
public final class Contended {
    /** An entity or a collection, by Hibernate's name for its class or role, and the key of the entity or the owner. */
    record Target(String name, Object key) {}

    final Set<Target> entities = new LinkedHashSet<>();
    final Set<Target> lists = new LinkedHashSet<>();
}
