package dev.thalweg.dds.internal;

import dev.thalweg.json.JsonValue;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The pending operations on the keys and values of a {@link KeyedValues}. Every method except the visits takes constant
 * time, regardless of the number of pending operations.
 */
/*
 * The rule is Fluid's. Pending operations form a list of lifetimes, deletions and clears. A lifetime is a run of sets
 * of one key without a deletion or clear in between. Its position in the list is that of its first set, and it keeps
 * that position when this set is acknowledged. The list can therefore not be derived from the remaining operations. The
 * visible value of a key is determined by the last entry that is a clear or affects the key.
 *
 * Three structures represent the list, so that no operation has to scan it:
 *
 * - `keys` links the sets and deletions of each key, in order. Consecutive sets share their lifetime.
 * - Spans are the parts between clears. A closed span ends with a clear, and the open span receives new entries. An
 *   entry comes after every pending clear if and only if it is in the open span.
 * - Each span links its lifetimes in the order of their first set, so that a lifetime can be removed from the middle. A
 *   lifetime that is followed by a deletion stays in the span and is skipped by visits.
 *
 * Operations are acknowledged oldest first and rolled back newest first, so the first or last write of a key is always
 * the affected one. Operations are compared by identity to verify this.
 */
final class PendingChanges {
    /** A part of the list that ends with a clear, or the open part at the end. */
    private static final class Span {
        private KeyedOperation.@Nullable Clear end;
        private @Nullable Lifetime first;
        private @Nullable Lifetime last;

        void append(Lifetime lifetime) {
            Lifetime before = last;
            lifetime.previous = before;
            if (before == null) {
                first = lifetime;
            } else {
                before.next = lifetime;
            }
            last = lifetime;
        }

        void unlink(Lifetime lifetime) {
            Lifetime before = lifetime.previous;
            Lifetime after = lifetime.next;
            if (before == null) {
                first = after;
            } else {
                before.next = after;
            }
            if (after == null) {
                last = before;
            } else {
                after.previous = before;
            }
        }
    }

    /** A pending set or deletion. */
    private static final class Write {
        final KeyedOperation operation;
        final Span span;
        /* Both are null for a deletion. */
        final @Nullable Lifetime lifetime;
        final @Nullable JsonValue value;
        @Nullable
        Write older;
        @Nullable
        Write newer;

        Write(KeyedOperation operation, Span span, @Nullable Lifetime lifetime, @Nullable JsonValue value) {
            this.operation = operation;
            this.span = span;
            this.lifetime = lifetime;
            this.value = value;
        }
    }

    private static final class Lifetime {
        final PendingKey key;
        @Nullable
        Lifetime previous;
        @Nullable
        Lifetime next;

        Lifetime(PendingKey key) {
            this.key = key;
        }
    }

    /** The pending writes of one key. There is at least one. */
    private static final class PendingKey {
        final String name;
        @Nullable
        Write oldest;
        @Nullable
        Write newest;
        int deletions;

        PendingKey(String name) {
            this.name = name;
        }

        void append(Write write) {
            write.older = newest;
            if (newest == null) {
                oldest = write;
            } else {
                newest.newer = write;
            }
            newest = write;
        }
    }

    private final Map<String, PendingKey> keys = new HashMap<>();
    private final ArrayDeque<Span> closed = new ArrayDeque<>(2);
    private Span openSpan = new Span();

    /** Returns whether a clear is pending. Sequenced values are not visible then. */
    boolean clearing() {
        return !closed.isEmpty();
    }

    /** Returns whether a set or deletion of the key is pending. */
    boolean names(String key) {
        return keys.containsKey(key);
    }

    /** Returns whether a pending operation overrides remote changes of the key. */
    boolean covers(String key) {
        return clearing() || names(key);
    }

    /**
     * Returns whether the key has lost its position among the sequenced keys. This is the case after a pending deletion
     * or clear; a value that was set afterwards has the position of that set.
     */
    boolean displaces(String key) {
        if (clearing()) {
            return true;
        }
        PendingKey pending = keys.get(key);
        return pending != null && pending.deletions > 0;
    }

    /**
     * Returns the visible value of a key, or null.
     *
     * @param sequenced the sequenced value, or null
     */
    @Nullable
    JsonValue read(String key, @Nullable JsonValue sequenced) {
        PendingKey pending = keys.get(key);
        Write last = pending == null ? null : pending.newest;
        if (last != null && last.span == openSpan) {
            return last.value;
        }
        return clearing() ? null : sequenced;
    }

    /** Visits the visible lifetimes in the order of their first sets. */
    void visit(KeyedValues.Visitor visitor) {
        for (Lifetime lifetime = openSpan.first; lifetime != null; lifetime = lifetime.next) {
            Write last = lifetime.key.newest;
            if (last != null && last.value != null && last.lifetime == lifetime) {
                visitor.visit(lifetime.key.name, last.value);
            }
        }
    }

    /** Visits the keys of all lifetimes, including deleted ones, in the order of their first sets. */
    void visitLifetimes(Consumer<String> visitor) {
        for (Span span : closed) {
            visitLifetimes(span, visitor);
        }
        visitLifetimes(openSpan, visitor);
    }

    private static void visitLifetimes(Span span, Consumer<String> visitor) {
        for (Lifetime lifetime = span.first; lifetime != null; lifetime = lifetime.next) {
            visitor.accept(lifetime.key.name);
        }
    }

    void add(KeyedOperation.Set operation) {
        PendingKey key = key(operation.key());
        Lifetime lifetime = key.newest != null && key.newest.span == openSpan ? key.newest.lifetime : null;
        if (lifetime == null) {
            lifetime = new Lifetime(key);
            openSpan.append(lifetime);
        }
        key.append(new Write(operation, openSpan, lifetime, operation.value()));
    }

    void add(KeyedOperation.Delete operation) {
        PendingKey key = key(operation.key());
        key.append(new Write(operation, openSpan, null, null));
        key.deletions++;
    }

    void add(KeyedOperation.Clear operation) {
        openSpan.end = operation;
        closed.addLast(openSpan);
        openSpan = new Span();
    }

    void acknowledge(KeyedOperation.Set operation) {
        remove(operation.key(), operation, true);
    }

    void acknowledge(KeyedOperation.Delete operation) {
        remove(operation.key(), operation, true);
    }

    void acknowledge(KeyedOperation.Clear operation) {
        Span span = closed.peekFirst();
        if (span == null || span.end != operation || span.first != null) {
            throw unexpected(operation);
        }
        closed.removeFirst();
    }

    void rollback(KeyedOperation.Set operation) {
        remove(operation.key(), operation, false);
    }

    void rollback(KeyedOperation.Delete operation) {
        remove(operation.key(), operation, false);
    }

    void rollback(KeyedOperation.Clear operation) {
        Span span = closed.peekLast();
        if (span == null || span.end != operation || openSpan.first != null) {
            throw unexpected(operation);
        }
        closed.removeLast();
        span.end = null;
        openSpan = span;
    }

    /**
     * Returns the number of pending operations. For tests.
     *
     * @throws IllegalStateException if the three structures are inconsistent
     */
    int check() {
        int sets = 0;
        int deletions = 0;
        Map<Lifetime, Span> lifetimes = new HashMap<>();
        for (PendingKey key : keys.values()) {
            require(key.oldest != null, "no writes for key", key.name);
            int deletionsOfKey = 0;
            Write before = null;
            for (Write write = key.oldest; write != null; write = write.newer) {
                require(write.span == openSpan || closed.contains(write.span), "a write is in an unknown span: key",
                        key.name);
                require(write.older == before, "broken link of writes: key", key.name);
                if (write.lifetime == null) {
                    deletionsOfKey++;
                } else {
                    sets++;
                    if (before == null || before.lifetime != write.lifetime) {
                        require(lifetimes.put(write.lifetime, write.span) == null, "split lifetime: key", key.name);
                    }
                }
                before = write;
            }
            require(key.newest == before, "wrong newest write: key", key.name);
            require(deletionsOfKey == key.deletions, "wrong number of deletions: key", key.name);
            deletions += deletionsOfKey;
        }
        int linked = linked(openSpan, lifetimes);
        for (Span span : closed) {
            require(span.end != null, "closed span without", "a clear");
            linked += linked(span, lifetimes);
        }
        require(linked == lifetimes.size(), "spans and keys have different numbers of lifetimes:",
                linked + " and " + lifetimes.size());
        return sets + deletions + closed.size();
    }

    private static int linked(Span span, Map<Lifetime, Span> spans) {
        int linked = 0;
        Lifetime before = null;
        for (Lifetime lifetime = span.first; lifetime != null; lifetime = lifetime.next) {
            require(lifetime.previous == before && spans.get(lifetime) == span, "broken link: key", lifetime.key.name);
            before = lifetime;
            linked++;
        }
        require(span.last == before, "wrong last lifetime in", "a span");
        return linked;
    }

    private static void require(boolean holds, String what, String where) {
        if (!holds) {
            throw new IllegalStateException(what + " " + where);
        }
    }

    private PendingKey key(String name) {
        PendingKey key = keys.get(name);
        if (key == null) {
            key = new PendingKey(name);
            keys.put(name, key);
        }
        return key;
    }

    /* Removes the oldest or the newest write of a key, and its lifetime if that has no other set. */
    private void remove(String name, KeyedOperation operation, boolean oldest) {
        PendingKey key = keys.get(name);
        Write write = key == null ? null : oldest ? key.oldest : key.newest;
        if (key == null || write == null || write.operation != operation) {
            throw unexpected(operation);
        }
        Write neighbour = oldest ? write.newer : write.older;
        if (neighbour == null) {
            keys.remove(name);
        } else if (oldest) {
            neighbour.older = null;
            key.oldest = neighbour;
        } else {
            neighbour.newer = null;
            key.newest = neighbour;
        }
        if (write.lifetime == null) {
            key.deletions--;
        } else if (neighbour == null || neighbour.lifetime != write.lifetime) {
            write.span.unlink(write.lifetime);
        }
    }

    private static IllegalStateException unexpected(KeyedOperation operation) {
        return new IllegalStateException("not the expected pending operation: " + operation.toJson().toJson());
    }
}
