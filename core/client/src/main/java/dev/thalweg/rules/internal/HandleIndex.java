package dev.thalweg.rules.internal;

import dev.thalweg.dds.Handle;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Knows which data structure refers to which, and so finds the parts and paths of each. */
final class HandleIndex {
    /** The most references that one search follows. Structures that refer to each other can have countless paths. */
    static final int MAX_STEPS = 100_000;

    /** What a handle can refer to: a data structure, or a data store, which refers to its channels. */
    static class Target {
        /** The names of the parts that it is itself. */
        List<String> parts = List.of();
        /** The names among them that the current batch has added. */
        List<String> newParts = List.of();
        /** Whether it was added while this index existed. Otherwise it may have had parts that are unknown here. */
        boolean added;
        private Set<Reference> incoming = Set.of();
        private Set<Reference> outgoing = Set.of();
        /* The last reference of each target that has ceased to refer to this one. An undo can restore it. */
        private Map<Target, Reference> former = Map.of();

        /** Returns the identifiers of the nodes above a place in it. */
        List<String> identifiers(Object place) {
            return List.of();
        }
    }

    /**
     * A place of a structure in the document.
     *
     * @param fresh       whether the current batch has stored one of the handles on the way, or has added the part
     * @param identifiers those of the nodes on the path
     * @param holder      the place of the first handle on the way, or null
     */
    record Location(String part, List<String> path, boolean fresh, List<String> identifiers, @Nullable Holder holder) {
        Location(String part, List<String> path, boolean fresh) {
            this(part, path, fresh, List.of(), null);
        }
    }

    /** A place in the structure of a part. */
    record Holder(Target part, Object place) {}

    /** Where a holder had the handle of a target when it ceased to refer to it. */
    record LastPlace(List<String> path, List<String> identifiers) {}

    /** @param inner the path of the handle inside the value at the place */
    private record Key(Target holder, Object place, List<String> inner, Handle handle) {}

    private static final class Reference {
        final Key key;
        Supplier<List<String>> path;
        @Nullable
        Target target;
        int count;
        boolean fresh = true;

        Reference(Key key, Supplier<List<String>> path) {
            this.key = key;
            this.path = path;
        }
    }

    /** A way from a target up to one that refers to it; {@code below} continues downwards. */
    private record Way(Target target, @Nullable Reference down, @Nullable Way below) {}

    private final Map<Key, Reference> references = new HashMap<>();
    /* References to nothing. What is added later can become their target. */
    private final Set<Reference> dangling = new LinkedHashSet<>();
    private final List<Reference> fresh = new ArrayList<>();

    /** Notes the handles in a value, see {@code ChangeSink.stored}. */
    void stored(Target holder, Object place, JsonValue value, int times, Supplier<List<String>> path) {
        if (value instanceof JsonObject || value instanceof JsonArray) {
            handles(value, new ArrayList<>(),
                    (inner, handle) -> count(new Key(holder, place, inner, handle), times, path));
        }
    }

    private void count(Key key, int times, Supplier<List<String>> path) {
        Reference reference = references.get(key);
        if (reference == null && times > 0) {
            reference = new Reference(key, path);
            references.put(key, reference);
            fresh.add(reference);
        }
        if (reference == null) {
            return;
        }
        reference.count += times;
        if (reference.count <= 0) {
            references.remove(key);
            dangling.remove(reference);
            Target target = reference.target;
            if (target != null) {
                key.holder.outgoing.remove(reference);
                target.incoming.remove(reference);
                erased(target, key.holder, key.handle,
                        new LastPlace(join(path.get(), key.inner), key.holder.identifiers(key.place)));
            }
        }
    }

    /** Notes where a holder has last referred to a target. */
    static void erased(Target target, Target holder, Handle handle, LastPlace place) {
        Reference reference = new Reference(new Key(holder, place, List.of(), handle), place::path);
        reference.fresh = false;
        target.former = target.former.isEmpty() ? new LinkedHashMap<>(2) : target.former;
        target.former.put(holder, reference);
    }

    /** Visits the holders that have ceased to refer to a target. */
    static void lastPlaces(Target target, BiConsumer<Target, LastPlace> visitor) {
        target.former.forEach((holder, reference) -> visitor.accept(holder, (LastPlace) reference.key.place));
    }

    /** Makes a data store refer to one of its channels. */
    void contains(Target store, Target channel, String id, Handle handle) {
        Reference reference = new Reference(new Key(store, id, List.of(id), handle), List::of);
        reference.count = 1;
        link(reference, channel);
        fresh.add(reference);
    }

    /**
     * Finds the targets of the handles that the batch has stored.
     *
     * @param grown   whether the batch has added something that older handles may refer to
     * @param missing receives the new handles that have no target
     * @param linked  receives the holder and the target of each new reference
     */
    void resolve(Function<Handle, @Nullable Target> targets, boolean grown, Consumer<Handle> missing,
            BiConsumer<Target, Target> linked) {
        if (grown) {
            for (Reference reference : List.copyOf(dangling)) {
                if (targets.apply(reference.key.handle) != null) {
                    dangling.remove(reference);
                    reference.fresh = true;
                    fresh.add(reference);
                }
            }
        }
        for (Reference reference : fresh) {
            if (reference.count > 0) {
                Target target = reference.target == null ? targets.apply(reference.key.handle) : reference.target;
                if (target == null) {
                    dangling.add(reference);
                    missing.accept(reference.key.handle);
                } else {
                    link(reference, target);
                    linked.accept(reference.key.holder, target);
                }
            }
        }
    }

    /** Ends a batch. Its references are no longer fresh. */
    void end() {
        fresh.forEach(reference -> reference.fresh = false);
        fresh.clear();
    }

    private static void link(Reference reference, Target target) {
        reference.target = target;
        target.incoming = with(target.incoming, reference);
        reference.key.holder.outgoing = with(reference.key.holder.outgoing, reference);
    }

    /* Most structures have one reference or none, so the sets are created late. */
    private static Set<Reference> with(Set<Reference> set, Reference reference) {
        Set<Reference> more = set.isEmpty() ? new LinkedHashSet<>(2) : set;
        more.add(reference);
        return more;
    }

    /** Returns some targets and all that they refer to, directly or not. */
    static Set<Target> reachable(Collection<Target> from) {
        Set<Target> all = new LinkedHashSet<>(from);
        ArrayDeque<Target> open = new ArrayDeque<>(all);
        while (!open.isEmpty()) {
            for (Reference reference : open.removeFirst().outgoing) {
                if (reference.target != null && all.add(reference.target)) {
                    open.add(reference.target);
                }
            }
        }
        return all;
    }

    /** Forgets where a target was, because it has a new place. */
    static void placed(Target target) {
        target.former = Map.of();
    }

    /**
     * Returns the places of a target, or null if there are too many ways to it.
     *
     * @param last whether to follow the references that were erased, too
     */
    static @Nullable List<Location> locations(Target target, boolean last) {
        List<Location> found = new ArrayList<>(1);
        ArrayDeque<Way> open = new ArrayDeque<>(2);
        open.add(new Way(target, null, null));
        int steps = 0;
        while (!open.isEmpty()) {
            Way way = open.removeFirst();
            for (String part : way.target.parts) {
                found.add(location(part, way));
            }
            Collection<Reference> incoming = way.target.incoming;
            if (last && !way.target.former.isEmpty()) {
                incoming = new ArrayList<>(incoming);
                incoming.addAll(way.target.former.values());
            }
            for (Reference reference : incoming) {
                Way visited = way;
                for (; visited != null && visited.target != reference.key.holder; visited = visited.below) {
                    steps++;
                }
                if (steps > MAX_STEPS) {
                    return null;
                }
                if (visited == null) {
                    open.add(new Way(reference.key.holder, reference, way));
                }
            }
        }
        return found;
    }

    private static Location location(String part, Way top) {
        List<String> path = List.of();
        List<String> identifiers = List.of();
        boolean isFresh = top.target.newParts.contains(part);
        for (Way way = top; way != null && way.down != null; way = way.below) {
            path = join(path, join(way.down.path.get(), way.down.key.inner));
            identifiers = join(identifiers, way.down.key.place instanceof LastPlace last ? last.identifiers()
                    : way.target.identifiers(way.down.key.place));
            isFresh |= way.down.fresh;
        }
        return new Location(part, path, isFresh, identifiers,
                top.down == null || top.down.key.place instanceof LastPlace ? null
                        : new Holder(top.target, top.down.key.place));
    }

    static List<String> join(List<String> first, List<String> second) {
        if (first.isEmpty() || second.isEmpty()) {
            return first.isEmpty() ? second : first;
        }
        List<String> both = new ArrayList<>(first);
        both.addAll(second);
        return both;
    }

    /* Attachments have no changes, so their handles are left out. */
    private static void handles(JsonValue value, List<String> path, BiConsumer<List<String>, Handle> visitor) {
        Handle handle = Handle.read(value);
        if (handle != null && handle.blobName() == null) {
            visitor.accept(List.copyOf(path), handle);
        }
        if (value instanceof JsonObject object) {
            for (int i = 0; i < object.size(); i++) {
                below(object.value(i), object.name(i), path, visitor);
            }
        } else if (value instanceof JsonArray array) {
            for (int i = 0; i < array.size(); i++) {
                below(array.get(i), Integer.toString(i), path, visitor);
            }
        }
    }

    private static void below(JsonValue value, String key, List<String> path,
            BiConsumer<List<String>, Handle> visitor) {
        if (value instanceof JsonObject || value instanceof JsonArray) {
            path.add(key);
            handles(value, path, visitor);
            path.remove(path.size() - 1);
        }
    }
}
