package dev.thalweg.restore.internal;

import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.container.Resolved;
import dev.thalweg.container.internal.format.StoredComments;
import dev.thalweg.container.internal.replica.ContainerParts;
import dev.thalweg.container.internal.replica.ContainerReplica;
import dev.thalweg.container.internal.replica.MemoryEstimate;
import dev.thalweg.container.internal.replica.SimulatedEdit;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.cell.SharedCell;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.directory.SharedDirectory;
import dev.thalweg.dds.internal.PositionalKernel;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.dds.ormap.OrMapMode;
import dev.thalweg.dds.ormap.SharedOrMap;
import dev.thalweg.dds.pncounter.SharedPnCounter;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNull;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.internal.Reason;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Restores the parts of a document, and all data structures that their earlier content refers to. Those that garbage
 * collection has removed are created again. The service refuses their old handles for good, so they get new ones.
 */
final class Structures {
    /** The start of the label of intervals that belong to another part than their string, such as anchors of comments. */
    private static final String ANCHORS = "part:";
    private static final int BYTES_TO_MATCH_CHARACTER = 16;
    static final String REMOVED_PLACE = "the selected place, which does not exist in both states";

    private final Container earlier;
    private final ContainerParts earlierParts;
    private final Container present;
    private final Lineage lineage;
    private final Copies copies;
    private final RestoreMemory memory;
    /* Null for a real restore. A draft can choose the ids of what it creates, but cannot attach anything again. */
    private final @Nullable SimulatedEdit draft;
    private final Set<String> restored = new LinkedHashSet<>();
    private final Set<SharedObject<?, ?>> parts;
    private final Map<SharedObject<?, ?>, Handle> handles = new HashMap<>();
    private final Map<String, Handle> stores = new HashMap<>();
    private final ArrayDeque<Pair> due = new ArrayDeque<>();
    private final Set<Reason> omitted = new LinkedHashSet<>();
    private final List<BooleanSupplier> cancellations = new ArrayList<>();
    /* Whether the structures behind handles keep their present content, if they still exist. */
    private boolean onlyRemoved;

    private Structures(ContainerReplica earlier, Container present, Lineage lineage, @Nullable SimulatedEdit draft) {
        this.earlier = earlier.container();
        earlierParts = earlier.parts();
        this.present = present;
        this.lineage = lineage;
        this.draft = draft;
        copies = new Copies(earlier, present);
        memory = RestoreMemory.of(earlier);
        memory.countOperations(present);
        parts = new HashSet<>(this.earlier.initialObjects().values());
    }

    /**
     * Makes the edits. Must be called in a transaction.
     *
     * @param cancellations receives the tests of {@link Place#repeatIf}
     * @return what was left out
     */
    static List<Reason> restore(Restorer.Request request, Container present, Lineage lineage,
            List<BooleanSupplier> cancellations) {
        Structures structures = new Structures(request.earlier(), present, lineage, null);
        structures.restore(request);
        cancellations.addAll(structures.cancellations);
        return List.copyOf(structures.omitted);
    }

    /** Makes the same edits in a draft, and returns what was left out. */
    static List<Reason> simulate(Restorer.Request request, SimulatedEdit draft, Lineage lineage) {
        Structures structures = new Structures(request.earlier(), draft.container(), lineage, draft);
        structures.restore(request);
        return List.copyOf(structures.omitted);
    }

    /**
     * Gives a draft the content of all parts of another state, with the same handles.
     *
     * @return what was left out
     */
    static List<Reason> compare(ContainerReplica wanted, SimulatedEdit draft) {
        Structures structures = new Structures(wanted, draft.container(), Lineage.COMPARISON, draft);
        structures.restore(List.copyOf(names(wanted, draft.container())), LinkedParts.NONE);
        return List.copyOf(structures.omitted);
    }

    /** Returns the names of the parts of both states. */
    static Set<String> names(ContainerReplica earlier, Container present) {
        Set<String> names = new LinkedHashSet<>(earlier.parts().roots().keySet());
        names.addAll(present.initialObjects().keySet());
        return names;
    }

    /** Returns the data structures of a document that can be read. */
    static List<SharedObject<?, ?>> all(Container container) {
        List<SharedObject<?, ?>> objects = new ArrayList<>();
        container.observeObjects(objects::add).cancel();
        objects.removeIf(object -> !(container.resolve(container.handle(object)) instanceof Resolved.Structure));
        return objects;
    }

    private void restore(Restorer.Request request) {
        Selection only = request.only();
        Revert revert = request.revert();
        if (revert != null) {
            onlyRemoved = true;
            revert.apply(present, request.link(), this::value, omitted::add, draft != null);
            restoreDue();
            return;
        } else if (only == null) {
            restore(request.parts(), request.link());
            return;
        }
        restored.add(only.part());
        SharedObject<?, ?> now = only.in(present);
        boolean isPart = now != null && now.equals(present.initialObjects().get(only.part()));
        if (!isPart && present.initialObjects().containsValue(now)) {
            throw new RestoreRefused(400, "The structure " + present.path(Objects.requireNonNull(now))
                    + " is another part than '" + only.part() + "'");
        }
        if (now == null) {
            omit(only.part(), REMOVED_PLACE);
        } else if (!isPart || !request.link().restore(only.part(), only, earlier, present, omitted::add)) {
            SharedObject<?, ?> then = only.in(earlier);
            Pair pair = new Pair(only.part(), then == null ? empty(now) : then, now, then == null);
            pair.select(only, isPart);
            due.add(pair);
            restoreDue();
        }
    }

    private void restore(@Nullable List<String> chosen, LinkedParts link) {
        Map<String, Handle> roots = earlierParts.roots();
        Map<String, SharedObject<?, ?>> now = present.initialObjects();
        restored.addAll(chosen != null ? chosen : roots.keySet());
        if (chosen == null) {
            restored.addAll(now.keySet());
            leaveComments(now);
        }
        for (String name : restored) {
            if (link.restore(name, null, earlier, present, omitted::add)) {
                continue;
            }
            Handle root = roots.get(name);
            SharedObject<?, ?> added = now.get(name);
            if (root != null) {
                // A handle of a part leads nowhere otherwise, because that part may not have been chosen.
                if (earlier.resolve(root) instanceof Resolved.Structure part) {
                    structure(name, root, part.object());
                } else {
                    handle(name, root);
                }
            } else if (added != null && readable(name, present.handle(added))) {
                due.add(new Pair(name, empty(added), added, true));
            }
        }
        restoreDue();
    }

    private void restoreDue() {
        while (!due.isEmpty()) {
            due.remove().restore();
        }
    }

    private void omit(String part, String what) {
        omitted.add(Omissions.inexact(part, "", what));
    }

    private void nextId(String id) {
        if (draft != null) {
            draft.nextId(id);
        }
    }

    /* A discussion is about all versions, and rules do not let a user delete the comments of others. */
    private void leaveComments(Map<String, SharedObject<?, ?>> now) {
        Set<String> labels = new HashSet<>();
        for (Container container : List.of(earlier, present)) {
            for (SharedObject<?, ?> object : all(container)) {
                if (object instanceof SharedString string) {
                    labels.addAll(string.getIntervalCollectionLabels());
                }
            }
        }
        Map<String, SharedObject<?, ?>> then = earlier.initialObjects();
        now.forEach((name, part) -> {
            if (labels.contains(ANCHORS + name) && !(part instanceof SharedString) || hasComments(part)) {
                restored.remove(name);
                if (!part.snapshot().equals(then.getOrDefault(name, empty(part)).snapshot())) {
                    omitted.add(Omissions.comments(name));
                }
            }
        });
    }

    /* Their anchors are gone if their texts have been removed for good. */
    private static boolean hasComments(SharedObject<?, ?> part) {
        if (part instanceof SharedMap map) {
            for (String key : map.keys()) {
                if (map.get(key) instanceof JsonObject value && StoredComments.isComment(value)) {
                    return true;
                }
            }
        }
        return false;
    }

    static SharedObject<?, ?> empty(SharedObject<?, ?> like) {
        return like.type().create(like.id(), "00000000-0000-4000-8000-000000000000");
    }

    /* Trees count only what differs, and the other structures are compared in place. */
    private static long bytesToMatch(SharedObject<?, ?> object) {
        return object instanceof SharedString string ? (long) BYTES_TO_MATCH_CHARACTER * string.getLength()
                : object instanceof SharedMatrix ? MemoryEstimate.ofContent(object) : 0;
    }

    private JsonValue value(String part, JsonValue value) {
        Handle handle = Handle.read(value);
        if (handle != null) {
            Handle valid = handle(part, handle);
            return valid == null ? JsonNull.NULL
                    : valid.equals(handle) ? value : ((JsonObject) value).with("url", JsonValue.of(valid.path()));
        }
        // Garbage collection also takes a path in a string for a reference. Comments name their text that way.
        if (value instanceof JsonString text && text.value().length() > 1 && text.value().startsWith("/")) {
            Handle path = new Handle(text.value());
            if (earlier.resolve(path) instanceof Resolved.Structure found && missing(path)) {
                return JsonValue.of(structure(part, path, found.object()).path());
            }
            // An image of a rich text has such a path, and the service would reject it like the handle.
            if (earlier.resolve(path) instanceof Resolved.Attachment && handle(part, path) == null) {
                return JsonNull.NULL;
            }
        }
        if (value instanceof JsonObject object) {
            JsonObject.Builder members = JsonObject.builder();
            for (int i = 0; i < object.size(); i++) {
                members.put(object.name(i), value(part, object.value(i)));
            }
            return members.build();
        }
        return value instanceof JsonArray array
                ? new JsonArray(array.values().stream().map(element -> value(part, element)).toList())
                : value;
    }

    /* Returns the handle that is valid now, or null if its target is lost. */
    private @Nullable Handle handle(String part, Handle handle) {
        return switch (earlier.resolve(handle)) {
            case Resolved.Structure found ->
                    parts.contains(found.object()) ? handle : structure(part, handle, found.object());
            case Resolved.Store found -> {
                Handle store = store(part, found.id());
                yield missing(handle) ? store : handle;
            }
            case Resolved.Foreign found -> {
                omit(part, found.path() + " of type " + found.type() + ", which cannot be read");
                yield missing(handle) ? null : handle;
            }
            case Resolved.Attachment ignored -> {
                boolean lost = missing(handle) && draft == null;
                if (lost) {
                    omit(part, "the attachment " + handle.path() + ", which has been deleted");
                }
                yield lost ? null : handle;
            }
            case Resolved.Missing ignored -> handle;
        };
    }

    private boolean missing(Handle handle) {
        return present.resolve(handle) instanceof Resolved.Missing;
    }

    private boolean readable(String part, Handle handle) {
        if (present.resolve(handle) instanceof Resolved.Foreign found) {
            omit(part, found.path() + " of type " + found.type() + ", which cannot be read");
            return false;
        }
        return true;
    }

    private Handle structure(String part, Handle handle, SharedObject<?, ?> object) {
        if (!handles.containsKey(object)) {
            Handle own = earlier.handle(object);
            String storeId = own.path().substring(1, own.path().length() - object.id().length() - 1);
            if (!missing(own) && onlyRemoved) {
                handles.put(object, own);
            } else if (!missing(own)) {
                add(part, object, own);
            } else if (missing(new Handle("/" + storeId))) {
                store(part, storeId);
            } else {
                Handle copy = copies.of(own);
                nextId(object.id());
                add(part, object, copy != null ? copy : present.handle(present.create(object.type())));
            }
        }
        return missing(handle) ? handles.getOrDefault(object, handle) : handle;
    }

    private Handle store(String part, String id) {
        Handle own = new Handle("/" + id);
        ContainerParts.Store store = stores.containsKey(id) ? null : earlierParts.store(id);
        if (store != null) {
            stores.put(id, own);
            if (missing(own)) {
                recreate(part, id, store);
            }
            store.channels().forEach(channel -> handle(part, new Handle(own.path() + "/" + channel)));
        }
        return stores.getOrDefault(id, own);
    }

    private void recreate(String part, String id, ContainerParts.Store store) {
        List<SharedObject<?, ?>> objects = new ArrayList<>();
        ContainerSchema.Builder channels = ContainerSchema.builder();
        for (String channel : store.channels()) {
            if (earlier.resolve(new Handle("/" + id + "/" + channel)) instanceof Resolved.Structure found) {
                objects.add(found.object());
                channels.object(channel, found.object().type());
            }
        }
        Handle copy = copies.of(new Handle("/" + id));
        nextId(id);
        Handle created = copy != null ? copy : present.addStore(store.packagePath(), channels.build());
        stores.put(id, created);
        objects.forEach(object -> add(part, object, new Handle(created.path() + "/" + object.id())));
    }

    private void add(String part, SharedObject<?, ?> object, Handle handle) {
        handles.put(object, handle);
        if (readable(part, handle) && present.resolve(handle) instanceof Resolved.Structure found) {
            due.add(new Pair(part, object, found.object(), !handle.equals(earlier.handle(object))));
        }
    }

    /** Both states of a data structure. */
    private final class Pair implements Place {
        private final String part;
        private final SharedObject<?, ?> then;
        private final SharedObject<?, ?> now;
        /* Whether the present structure has not arisen from the earlier one. */
        private final boolean unrelated;
        /* The place to restore, with its path below this structure. Null for all of it. */
        private @Nullable Selection only;

        Pair(String part, SharedObject<?, ?> then, SharedObject<?, ?> now, boolean unrelated) {
            this.part = part;
            this.then = then;
            this.now = now;
            this.unrelated = unrelated;
        }

        /* Behind a handle, a path does not tell where the structure begins, except for the one key of a map. */
        void select(Selection selection, boolean isPart) {
            List<String> path = selection.path();
            boolean hasKeys = now instanceof SharedMap || now instanceof SharedOrMap;
            if (path.isEmpty() || now instanceof SharedString || now instanceof SharedCell
                    || now instanceof SharedCounter || now instanceof SharedPnCounter) {
                return;
            } else if (isPart && (hasKeys || now instanceof SharedDirectory || now instanceof SharedTree)) {
                only = selection;
            } else if (hasKeys) {
                only = new Selection(part, List.of(path.get(path.size() - 1)), List.of(), null);
            } else {
                throw new RestoreRefused(400, "The content of type " + now.type().attributes().type() + " at " + path
                        + " in '" + part + "' can be restored only with its whole part");
            }
        }

        void restore() {
            if (!lineage.comparesOnly()) {
                copies.search(then, now);
            }
            Lineage known = unrelated ? Lineage.empty() : lineage;
            String reason = Lineage.isNeeded(now) ? known.unknownBecause() : null;
            JsonValue before = reason == null ? null : PositionalKernel.comparable(now);
            try (RestoreMemory.Item matching = memory.item()) {
                matching.set(memory.isLimited() ? bytesToMatch(then) + bytesToMatch(now) : 0);
                edit(known);
            }
            if (before != null && !before.equals(PositionalKernel.comparable(now))) {
                omit("concurrent edits of whatever had to be replaced as a whole, because " + reason);
            }
        }

        private void edit(Lineage known) {
            List<String> path = only == null ? List.of() : only.path();
            switch (now) {
                case SharedMap map -> ValueRestore.map((SharedMap) then, map, path, this);
                case SharedDirectory directory -> ValueRestore.directory((SharedDirectory) then, directory, path, this);
                case SharedCell cell -> ValueRestore.cell((SharedCell) then, cell, this);
                case SharedCounter counter ->
                        ValueRestore.counter(((SharedCounter) then).value(), counter.value(), counter::increment);
                case SharedPnCounter counter ->
                        ValueRestore.counter(((SharedPnCounter) then).value(), counter.value(), counter::update);
                case SharedOrMap map when map.mode() == OrMapMode.REGISTER ->
                        ValueRestore.registers((SharedOrMap) then, map, path, this);
                case SharedString string ->
                        StringRestore.apply((SharedString) then, string, known, this, this::isAnchors);
                case SharedMatrix matrix -> MatrixRestore.apply((SharedMatrix) then, matrix, known, this);
                case SharedTree tree -> editTree((SharedTree) then, tree, known);
                default -> leave();
            }
        }

        private void editTree(SharedTree earlierTree, SharedTree tree, Lineage known) {
            FirstContents.First first = lineage.firstContent(present.path(tree));
            // Without an edit, the content need not be an initial value, so the tree becomes empty if it can.
            if (first == null || earlierTree.initialized()
                    || !first.withEdit() && tree.schema().root().kind() == FieldSchema.Kind.OPTIONAL) {
                TreeRestore.apply(earlierTree, tree, only, known, this);
                return;
            }
            TreeRestore.apply(first.copy(), tree, only, lineage, this);
            if (!first.withEdit() && only == null) {
                omit("the initialization of the tree, whose schema requires content. It has its first content again");
            }
        }

        private boolean isAnchors(String label) {
            String owner = label.startsWith(ANCHORS) ? label.substring(ANCHORS.length()) : null;
            return owner != null && !restored.contains(owner) && present.initialObjects().containsKey(owner);
        }

        private void leave() {
            JsonValue content = then.snapshot();
            if (!content.equals(now.snapshot())) {
                omit("the content of type " + now.type().attributes().type() + ", which is not restored");
            }
            follow(content);
        }

        /* Nothing would refer to a copy, so only what still exists is restored. */
        private void follow(JsonValue value) {
            Handle handle = Handle.read(value);
            if (handle != null && !missing(handle)) {
                handle(part, handle);
            } else if (value instanceof JsonObject object) {
                for (int i = 0; i < object.size(); i++) {
                    follow(object.value(i));
                }
            } else if (value instanceof JsonArray array) {
                array.values().forEach(this::follow);
            }
        }

        @Override
        public JsonValue value(JsonValue earlierValue) {
            return Structures.this.value(part, earlierValue);
        }

        @Override
        public RestoreMemory memory() {
            return memory;
        }

        @Override
        public void repeatIf(BooleanSupplier cancelled) {
            cancellations.add(cancelled);
        }

        @Override
        public void omit(String what) {
            String where = present.initialObjects().containsValue(now) ? "" : " at " + present.path(now);
            omitted.add(Omissions.inexact(part, where, what));
        }
    }
}
