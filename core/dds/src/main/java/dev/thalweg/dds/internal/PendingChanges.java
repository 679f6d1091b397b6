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
 * - `keys` has the lifetimes and deletions of each key, in order.
 * - Spans are the parts between clears. A closed span ends with a clear, and the open span receives new entries. An
 *   entry comes after every pending clear if and only if it is in the open span.
 * - Each span links its lifetimes in the order of their first set, so that a lifetime can be removed from the middle. A
 *   lifetime that is followed by a deletion stays in the span and is skipped by visits.
 *
 * Operations are acknowledged oldest first and rolled back newest first, so the first or last entry of a key is always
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

    /** A pending lifetime or deletion. */
    private abstract static sealed class Entry {
        final Span span;

        Entry(Span span) {
            this.span = span;
        }
    }

    private static final class Deletion extends Entry {
        final KeyedOperation.Delete operation;

        Deletion(Span span, KeyedOperation.Delete operation) {
            super(span);
            this.operation = operation;
        }
    }

    private static final class Lifetime extends Entry {
        final PendingKey key;
        final ArrayDeque<KeyedOperation.Set> sets = new ArrayDeque<>(2);
        @Nullable
        Lifetime previous;
        @Nullable
        Lifetime next;

        Lifetime(Span span, PendingKey key) {
            super(span);
            this.key = key;
        }

        JsonValue value() {
            return sets.getLast().value();
        }
    }

    /** The pending entries of one key. There is at least one. */
    private static final class PendingKey {
        final String name;
        final ArrayDeque<Entry> entries = new ArrayDeque<>(2);
        int deletions;

        PendingKey(String name) {
            this.name = name;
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
        if (pending != null) {
            Entry last = pending.entries.getLast();
            if (last.span == openSpan) {
                return last instanceof Lifetime lifetime ? lifetime.value() : null;
            }
        }
        return clearing() ? null : sequenced;
    }

    /** Visits the visible lifetimes in the order of their first sets. */
    void visit(KeyedValues.Visitor visitor) {
        for (Lifetime lifetime = openSpan.first; lifetime != null; lifetime = lifetime.next) {
            if (lifetime.key.entries.getLast() == lifetime) {
                visitor.visit(lifetime.key.name, lifetime.value());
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
        Entry last = key.entries.peekLast();
        if (last instanceof Lifetime lifetime && last.span == openSpan) {
            lifetime.sets.addLast(operation);
            return;
        }
        Lifetime lifetime = new Lifetime(openSpan, key);
        lifetime.sets.addLast(operation);
        key.entries.addLast(lifetime);
        openSpan.append(lifetime);
    }

    void add(KeyedOperation.Delete operation) {
        PendingKey key = key(operation.key());
        key.entries.addLast(new Deletion(openSpan, operation));
        key.deletions++;
    }

    void add(KeyedOperation.Clear operation) {
        openSpan.end = operation;
        closed.addLast(openSpan);
        openSpan = new Span();
    }

    void acknowledge(KeyedOperation.Set operation) {
        PendingKey key = requireKey(operation.key(), operation);
        if (!(key.entries.peekFirst() instanceof Lifetime lifetime) || lifetime.sets.peekFirst() != operation) {
            throw unexpected(operation);
        }
        lifetime.sets.removeFirst();
        if (lifetime.sets.isEmpty()) {
            key.entries.removeFirst();
            removed(lifetime);
        }
    }

    void acknowledge(KeyedOperation.Delete operation) {
        PendingKey key = requireKey(operation.key(), operation);
        if (!(key.entries.peekFirst() instanceof Deletion deletion) || deletion.operation != operation) {
            throw unexpected(operation);
        }
        key.entries.removeFirst();
        removed(key);
    }

    void acknowledge(KeyedOperation.Clear operation) {
        Span span = closed.peekFirst();
        if (span == null || span.end != operation || span.first != null) {
            throw unexpected(operation);
        }
        closed.removeFirst();
    }

    void rollback(KeyedOperation.Set operation) {
        PendingKey key = requireKey(operation.key(), operation);
        if (!(key.entries.peekLast() instanceof Lifetime lifetime) || lifetime.sets.peekLast() != operation) {
            throw unexpected(operation);
        }
        lifetime.sets.removeLast();
        if (lifetime.sets.isEmpty()) {
            key.entries.removeLast();
            removed(lifetime);
        }
    }

    void rollback(KeyedOperation.Delete operation) {
        PendingKey key = requireKey(operation.key(), operation);
        if (!(key.entries.peekLast() instanceof Deletion deletion) || deletion.operation != operation) {
            throw unexpected(operation);
        }
        key.entries.removeLast();
        removed(key);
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
        int lifetimes = 0;
        for (PendingKey key : keys.values()) {
            require(!key.entries.isEmpty(), "no entries for key", key.name);
            int deletionsOfKey = 0;
            for (Entry entry : key.entries) {
                require(entry.span == openSpan || closed.contains(entry.span), "an entry is in an unknown span: key",
                        key.name);
                if (entry instanceof Lifetime lifetime) {
                    require(!lifetime.sets.isEmpty(), "empty lifetime: key", key.name);
                    sets += lifetime.sets.size();
                    lifetimes++;
                } else {
                    deletionsOfKey++;
                }
            }
            require(deletionsOfKey == key.deletions, "wrong number of deletions: key", key.name);
            deletions += deletionsOfKey;
        }
        int linked = linked(openSpan);
        for (Span span : closed) {
            require(span.end != null, "closed span without", "a clear");
            linked += linked(span);
        }
        require(linked == lifetimes, "spans and keys have different numbers of lifetimes:",
                linked + " and " + lifetimes);
        return sets + deletions + closed.size();
    }

    private static int linked(Span span) {
        int linked = 0;
        Lifetime before = null;
        for (Lifetime lifetime = span.first; lifetime != null; lifetime = lifetime.next) {
            require(lifetime.previous == before && lifetime.span == span, "broken link: key", lifetime.key.name);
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

    private PendingKey requireKey(String name, KeyedOperation operation) {
        PendingKey key = keys.get(name);
        if (key == null) {
            throw unexpected(operation);
        }
        return key;
    }

    private void removed(Lifetime lifetime) {
        lifetime.span.unlink(lifetime);
        forgetIfEmpty(lifetime.key);
    }

    private void removed(PendingKey key) {
        key.deletions--;
        forgetIfEmpty(key);
    }

    private void forgetIfEmpty(PendingKey key) {
        if (key.entries.isEmpty()) {
            keys.remove(key.name);
        }
    }

    private static IllegalStateException unexpected(KeyedOperation operation) {
        return new IllegalStateException("not the expected pending operation: " + operation.toJson().toJson());
    }
}
