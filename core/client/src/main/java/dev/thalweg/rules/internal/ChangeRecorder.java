package dev.thalweg.rules.internal;

import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.Resolved;
import dev.thalweg.container.internal.format.EditMarks;
import dev.thalweg.container.internal.replica.ContainerReplica;
import dev.thalweg.container.internal.replica.ReplicaBatch;
import dev.thalweg.container.internal.replica.ReplicaObserver;
import dev.thalweg.container.internal.replica.ReplicaOperation;
import dev.thalweg.container.internal.replica.ReplicaProblem;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.Marks;
import dev.thalweg.dds.sequence.internal.Sequence;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.internal.Reasons;
import dev.thalweg.rules.Change;
import dev.thalweg.rules.internal.HandleIndex.Location;
import dev.thalweg.rules.internal.HandleIndex.Target;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds out what batches do to a replica. The first use reads the whole document, to learn which structure refers to
 * which. After that, the cost follows the batch.
 */
public final class ChangeRecorder implements ReplicaObserver {
    static final String PART_ALIAS = "part:";
    private static final String PART_LABEL = "part:";
    /* Clients look up the parts in this channel when they load a document. */
    private static final Handle ROOT_DIRECTORY = new Handle("/rootDOId/root");
    private static final Location UNKNOWN = new Location("", List.of(), false);

    final HandleIndex index = new HandleIndex();
    final SuggestionAuthors suggestions = new SuggestionAuthors();
    private final ContainerReplica replica;
    private final Container container;
    private final Map<SharedObject<?, ?>, Structure> structures = new HashMap<>();
    private final Map<String, Target> stores = new HashMap<>();
    private final Set<String> parts = new HashSet<>();
    private @Nullable Target root;
    private boolean indexed;

    /* The batch that is being applied, or the last one, and what it has done so far. */
    private @Nullable ReplicaBatch batch;
    private boolean inBatch;
    private int sequenceNumber;
    private BatchChanges current = new BatchChanges();
    private BatchChanges last = current;
    private final List<Structure> edited = new ArrayList<>();
    private final List<Target> newParts = new ArrayList<>();
    private boolean grown;

    private ChangeRecorder(ContainerReplica replica) {
        this.replica = replica;
        container = replica.container();
        Subscription _ = container.observeObjects(this::add);
        findParts();
        root = target(ROOT_DIRECTORY);
    }

    /**
     * Applies a batch and returns what it has done. A second call for the same batch returns the same.
     *
     * @throws IllegalStateException if other code has applied it
     */
    public static BatchChanges apply(ReplicaBatch batch) {
        return of(batch.replica()).record(batch);
    }

    /**
     * Applies a message of the log and returns what it has done. Unlike rules, the caller gets no change of a tree that
     * the value of an earlier change contains, so each can be applied to the result of the previous one.
     */
    public static BatchChanges apply(ContainerReplica replica, SequencedMessage message) {
        ChangeRecorder recorder = of(replica);
        recorder.dropUnasked();
        recorder.last.expire();
        recorder.current.withoutRepetitions = true;
        recorder.inBatch = true;
        try {
            if (replica.apply(message) != null) {
                recorder.refuse(Reasons.unreadableMessage());
            }
        } finally {
            recorder.inBatch = false;
        }
        recorder.last = recorder.take();
        return recorder.last;
    }

    /** Returns the whole content of a replica as changes. The replica must not be used for batches afterwards. */
    static BatchChanges content(ContainerReplica replica) {
        ChangeRecorder recorder = new ChangeRecorder(replica);
        recorder.structures.values().forEach(structure -> structure.added = true);
        recorder.requireReadable(null);
        return recorder.take();
    }

    /** Returns the recorder of a replica. From now on, it follows all messages. */
    static ChangeRecorder of(ContainerReplica replica) {
        return replica.companion(ChangeRecorder.class, ChangeRecorder::attach);
    }

    /** Returns the data structures and data stores that the document has now, with their handles. */
    Map<Target, Handle> targets() {
        dropUnasked();
        Map<Target, Handle> all = new LinkedHashMap<>();
        container.observeObjects(object -> {
            Structure structure = structures.get(object);
            if (structure != null) {
                all.put(structure, structure.handle);
            }
        }).cancel();
        new TreeMap<>(stores).forEach((id, store) -> {
            if (container.resolve(new Handle("/" + id)) instanceof Resolved.Store) {
                all.put(store, new Handle("/" + id));
            }
        });
        return all;
    }

    private static ChangeRecorder attach(ContainerReplica replica) {
        ChangeRecorder recorder = new ChangeRecorder(replica);
        recorder.index.resolve(recorder::target, false, handle -> {}, (holder, target) -> {});
        recorder.reset();
        recorder.indexed = true;
        replica.observe(recorder);
        Subscription _ = recorder.container.subscribe(recorder::on);
        return recorder;
    }

    private BatchChanges record(ReplicaBatch next) {
        if (next == batch) {
            return last;
        }
        if (next.applied()) {
            throw new IllegalStateException("the batch was applied before its changes were asked for");
        }
        dropUnasked();
        last.expire();
        batch = next;
        inBatch = true;
        ReplicaProblem problem;
        try {
            problem = next.apply();
        } finally {
            inBatch = false;
        }
        if (problem != null) {
            refuse(Reasons.uncheckable(problem.reason()));
        }
        // After such a problem the structures can be in any state, and the replica is discarded.
        last = problem != null && problem.refuses() ? current : take();
        return last;
    }

    /* Messages that nobody asks about, such as those of the log, still change the index. */
    private void dropUnasked() {
        if (current.edits) {
            take().expire();
        }
    }

    void edited(Structure structure) {
        edited.add(structure);
    }

    /** Returns the part to which an interval collection belongs, or null if that is the part of its string. */
    @Nullable
    String intervalOwner(String label) {
        String part = label.startsWith(PART_LABEL) ? label.substring(PART_LABEL.length()) : null;
        return part != null && parts.contains(part) ? part : null;
    }

    void refuse(Reason reason) {
        current.refuse(reason);
    }

    @Override
    public void before(ReplicaOperation operation) {
        if (!inBatch && operation.sequenceNumber() != sequenceNumber) {
            last.expire();
            dropUnasked();
        }
        sequenceNumber = operation.sequenceNumber();
        current.edits |= !operation.type().equals("idAllocation");
        String alias = alias(operation);
        // Handles find a data store by its aliases first, so any other alias could redirect them.
        if (alias != null && (!alias.startsWith(PART_ALIAS) || !parts.contains(alias.substring(PART_ALIAS.length()))
                && container.resolve(new Handle("/" + alias)) instanceof Resolved.Store)) {
            refuse(Reasons.invalidAlias(String.valueOf(alias)));
        }
    }

    @Override
    public void after(ReplicaOperation operation) {
        String alias = alias(operation);
        if (alias != null && alias.startsWith(PART_ALIAS)) {
            findParts();
            if (!parts.contains(alias.substring(PART_ALIAS.length()))) {
                refuse(Reasons.invalidAlias(String.valueOf(alias)));
            }
        }
        grown |= alias != null;
        if (current.withoutRepetitions && EditMarks.in(operation.envelope()).has(Marks.DERIVED)) {
            edited.forEach(Structure::derived);
        }
    }

    static @Nullable String alias(ReplicaOperation operation) {
        return operation.type().equals("alias") && operation.envelope().get("contents") instanceof JsonObject contents
                && contents.get("alias") instanceof JsonString alias ? alias.value() : null;
    }

    private void on(ContainerEvent event) {
        if (event instanceof ContainerEvent.DataStoreAttached store) {
            grown = true;
            requireReadable(store.dataStoreId());
        } else if (event instanceof ContainerEvent.ChannelAttached channel) {
            grown = true;
            String path = "/" + channel.dataStoreId() + "/" + channel.channelId();
            if (!(container.resolve(new Handle(path)) instanceof Resolved.Structure)) {
                refuse(Reasons.unreadableStructure(path, channel.type(), null));
            }
        }
    }

    private void requireReadable(@Nullable String storeId) {
        String reason = replica.unreadable(storeId);
        if (reason != null) {
            refuse(Reasons.failed(reason));
        }
    }

    private void add(SharedObject<?, ?> object) {
        String path = container.path(object);
        Structure structure;
        try {
            structure = new Structure(this, object, new Handle(path));
        } catch (IllegalStateException unreadable) {
            // A tree whose summary cannot be read. The replica reports each operation on it.
            return;
        }
        structure.added = indexed;
        structures.put(object, structure);
        index.contains(store(path.substring(1, path.length() - object.id().length() - 1)), structure, object.id(),
                structure.handle);
    }

    private Target store(String id) {
        return stores.computeIfAbsent(id, _ -> new Target());
    }

    private void findParts() {
        container.initialObjects().forEach((name, object) -> {
            Structure structure = structures.get(object);
            if (structure != null && parts.add(name)) {
                structure.parts = HandleIndex.join(structure.parts, List.of(name));
                structure.newParts = HandleIndex.join(structure.newParts, List.of(name));
                newParts.add(structure);
            }
        });
    }

    @Nullable
    Target target(Handle handle) {
        return switch (container.resolve(handle)) {
            case Resolved.Structure found -> structures.get(found.object());
            case Resolved.Store found -> store(found.id());
            case Resolved.Foreign ignored -> null;
            case Resolved.Attachment ignored -> null;
            case Resolved.Missing ignored -> null;
        };
    }

    /* Ends the batch. */
    private BatchChanges take() {
        Map<Target, Findings> found = new LinkedHashMap<>(2);
        edited.forEach(structure -> found.put(structure, structure.finish()));
        List<Target> stored = new ArrayList<>(newParts);
        index.resolve(this::target, grown,
                handle -> refuse(Reasons.unresolvedHandle(handle.path())),
                (holder, target) -> {
                    stored.add(target);
                    if (indexed && holder == root) {
                        refuse(Reasons.changesParts());
                    }
                });
        if (root != null && found.containsKey(root) || grown && target(ROOT_DIRECTORY) != root) {
            refuse(Reasons.changesParts());
            root = target(ROOT_DIRECTORY);
        }
        Set<Target> exposed = stored.isEmpty() ? Set.of() : HandleIndex.reachable(stored);
        exposed.forEach(target -> found.computeIfAbsent(target, _ -> new Findings()));
        List<Target> placed = new ArrayList<>(0);
        found.forEach((target, own) -> {
            if (target instanceof Structure structure && report(structure, own, exposed.contains(target))) {
                placed.add(target);
            }
        });
        placed.forEach(HandleIndex::placed);
        BatchChanges result = current;
        reset();
        return result;
    }

    private void reset() {
        index.end();
        newParts.forEach(target -> target.newParts = List.of());
        newParts.clear();
        edited.forEach(structure -> structure.edited = false);
        edited.clear();
        grown = false;
        current = new BatchChanges();
    }

    /**
     * Adds the changes of a structure for each of its places: what was edited for the old ones, and its whole content
     * for those that the batch has given it.
     *
     * @param exposed whether it can be reached from a handle that the batch has stored
     * @return whether it has a new place in a part
     */
    private boolean report(Structure structure, Findings own, boolean exposed) {
        List<Location> now = locations(structure, false);
        List<Location> old = select(now, false);
        List<Location> fresh = exposed ? select(now, true) : List.of();
        boolean placed = !fresh.isEmpty();
        if (old.isEmpty()) {
            List<Location> all = locations(structure, true);
            old = select(all, false);
            old = old.isEmpty() && !structure.added ? List.of(UNKNOWN) : old;
            fresh = placed || !exposed ? fresh : select(all, true);
        }
        Set<String> freshParts = fresh.isEmpty() ? Set.of() : new HashSet<>();
        fresh.forEach(location -> freshParts.add(location.part()));
        for (Location location : old) {
            if (structure.edited) {
                add(structure, location, own);
            }
            // Who can store its handle in another part could edit it there, or keep others from doing so.
            if (!fresh.isEmpty() && !freshParts.contains(location.part())) {
                current.require(location.part(), null);
                current.add(structure, location, Findings.Local.of(Change.Kind.OTHER));
            }
        }
        Findings content = fresh.isEmpty() ? own : structure.content();
        for (Location location : fresh) {
            if (indexed && isPart(structure, location)) {
                current.add(structure, location, Findings.Local.of(Change.Kind.SCHEMA));
            }
            add(structure, location, content);
        }
        return placed;
    }

    private void add(Structure structure, Location location, Findings found) {
        if (found.needsOwnPart()) {
            Sequence text = location.fresh() || found.ownIntervals ? null : EditedStrings.of(structure.object);
            if (text == null) {
                current.require(location.part(), null);
            } else {
                current.requireForText(location.part(), text);
            }
        }
        found.intervalOwners.forEach(owner -> current.require(location.part(), owner));
        boolean outermost = current.withoutRepetitions && structure.object instanceof SharedTree;
        if (outermost && !location.fresh() && found.tree != null) {
            current.nodes.put(structure, found.tree);
        }
        for (Findings.Local change : outermost ? found.outermost() : found.changes) {
            String owner = change.kind() == Change.Kind.INTERVAL ? intervalOwner(change.path().get(0)) : null;
            current.add(structure, owner == null ? location
                    : new Location(owner, HandleIndex.join(List.of(location.part()), location.path()),
                            location.fresh(), location.identifiers(), null),
                    change);
        }
        if (isPart(structure, location)) {
            current.written.add(new BatchChanges.Written(location.part(), structure.object, found));
            if (found.tree != null) {
                current.tree(location.part(), found.tree);
            }
        }
    }

    private static boolean isPart(Structure structure, Location location) {
        return location.path().isEmpty() && structure.parts.contains(location.part());
    }

    private List<Location> locations(Structure structure, boolean withErased) {
        List<Location> found = HandleIndex.locations(structure, withErased);
        if (found == null) {
            refuse(Reasons.pathTooLong(structure.object.id(), HandleIndex.MAX_STEPS));
            return List.of();
        }
        return found;
    }

    private static List<Location> select(List<Location> locations, boolean fresh) {
        List<Location> some = new ArrayList<>(locations);
        some.removeIf(location -> location.fresh() != fresh);
        return some;
    }
}
