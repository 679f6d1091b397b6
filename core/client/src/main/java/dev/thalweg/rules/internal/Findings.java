package dev.thalweg.rules.internal;

import dev.thalweg.dds.internal.ChangeSink;
import dev.thalweg.dds.tree.internal.EditedTree;
import dev.thalweg.json.JsonValue;
import dev.thalweg.rules.Change;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Collects the changes of one data structure, with paths that begin inside it. */
final class Findings implements ChangeSink {
    /**
     * A change.
     *
     * @param identifiers those of the nodes on the path
     */
    record Local(Change.Kind kind, List<String> path, int position, Value before, Value after,
            List<String> identifiers, @Nullable Move move) {
        /** Returns a change of the whole structure that has no values. */
        static Local of(Change.Kind kind) {
            return new Local(kind, List.of(), -1, Value.NONE, Value.NONE, List.of(), null);
        }
    }

    /** See {@link ChangeSink#placed}. */
    record Placed(List<String> path, boolean whole) {}

    /** See {@link ChangeSink#replaced}. */
    record Entry(List<String> path, @Nullable JsonValue before, @Nullable JsonValue after) {}

    final List<Entry> entries = new ArrayList<>(0);
    /** The nodes of a tree, or null for other structures. */
    @Nullable
    EditedTree tree;
    final List<Local> changes = new ArrayList<>(1);
    final List<Placed> placed = new ArrayList<>(0);
    /** The parts whose intervals the operations on this string have edited, even without an effect. */
    final List<String> intervalOwners = new ArrayList<>(0);
    /** Whether an operation has edited an interval that belongs to the part of this string. */
    boolean ownIntervals;
    /** The number of operations. */
    int operations;
    /** The number of operations that are placeholders, or edit intervals that belong to a part of their own. */
    int exempt;
    /* The indexes of the changes that are repeated. */
    private final Set<Integer> repetitions = new HashSet<>(0);

    /** Returns whether the author must be permitted to edit the structure itself. */
    boolean needsOwnPart() {
        return exempt == 0 || exempt < operations;
    }

    /** Returns the keys and cells that have another value, each with its first and its last one. */
    List<Entry> netEntries() {
        Map<List<String>, Entry> byPath = new LinkedHashMap<>();
        for (Entry entry : entries) {
            Entry first = byPath.get(entry.path);
            byPath.put(entry.path, first == null ? entry : new Entry(entry.path, first.before, entry.after));
        }
        List<Entry> net = new ArrayList<>(byPath.values());
        net.removeIf(entry -> Objects.equals(entry.before, entry.after));
        return net;
    }

    /** Returns the changes of a tree without those inside a node that an earlier one has added or removed. */
    List<Local> outermost() {
        List<Local> outer = new ArrayList<>(changes.size());
        Set<List<String>> whole = new HashSet<>();
        for (int i = 0; i < changes.size(); i++) {
            Local change = changes.get(i);
            boolean described = change.kind() != Change.Kind.OTHER && change.kind() != Change.Kind.SCHEMA;
            boolean inside = repetitions.contains(i);
            for (int depth = 0; described && depth < change.path().size(); depth++) {
                inside |= whole.contains(change.path().subList(0, depth));
            }
            if (!inside) {
                outer.add(change);
                if (described && change.after().get() != null) {
                    whole.add(change.path());
                }
            }
        }
        return outer;
    }

    @Override
    public void changed(Kind kind, List<String> path, int position, Value before, Value after) {
        changes.add(new Local(kind(kind), path, position, before, after, List.of(), null));
    }

    @Override
    public void replaced(Object place, List<String> path, @Nullable JsonValue before, @Nullable JsonValue after) {
        entries.add(new Entry(path, before, after));
        ChangeSink.super.replaced(place, path, before, after);
    }

    private static Change.Kind kind(Kind kind) {
        return switch (kind) {
            case SET -> Change.Kind.SET;
            case INSERT -> Change.Kind.INSERT;
            case REMOVE -> Change.Kind.REMOVE;
            case MOVE -> Change.Kind.MOVE;
            case FORMAT -> Change.Kind.FORMAT;
            case INTERVAL -> Change.Kind.INTERVAL;
            case SCHEMA -> Change.Kind.SCHEMA;
            case OTHER -> Change.Kind.OTHER;
        };
    }

    @Override
    public void changedNode(Kind kind, Position at, Value before, Value after, @Nullable Move move, boolean repeated) {
        if (repeated) {
            repetitions.add(changes.size());
        }
        changes.add(new Local(kind(kind), at.path(), -1, before, after, at.identifiers(), move));
    }

    @Override
    public void placed(List<String> path, boolean whole) {
        placed.add(new Placed(path, whole));
    }
}
