package dev.thalweg.history.internal;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.internal.edits.EditTooLarge;
import dev.thalweg.container.internal.replica.ContainerReplica;
import dev.thalweg.container.internal.replica.MemoryEstimate;
import dev.thalweg.container.internal.replica.ReplicaSource;
import dev.thalweg.container.internal.replica.ReplicaTooLarge;
import dev.thalweg.container.internal.replica.SimulatedEdit;
import dev.thalweg.dds.Handle;
import dev.thalweg.driver.DocumentService.StoredSummary;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.Client;
import dev.thalweg.protocol.ConnectionMode;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.internal.HistoryRequest;
import dev.thalweg.restore.internal.Comparison;
import dev.thalweg.restore.internal.LinkedParts;
import dev.thalweg.restore.internal.RestoreMemory;
import dev.thalweg.restore.internal.RestoreRefused;
import dev.thalweg.restore.internal.Restorer;
import dev.thalweg.restore.internal.Selection;
import dev.thalweg.rules.Change;
import dev.thalweg.rules.Parent;
import dev.thalweg.rules.internal.BatchChanges;
import dev.thalweg.rules.internal.ChangeRecorder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Applies the log of a document to temporary replicas.
 *
 * @param maxBytes the estimated memory that a replica may use
 * @param memory   counts each replica and draft until it is {@linkplain #drop dropped}
 */
public record HistoryReplicas<X extends Exception>(HistorySource<X> source, String documentId, ChannelTypes types,
        long maxBytes, RestoreMemory memory) {
    /** The client that makes the edit of a restore. */
    public static final Client RESTORER = new Client(ConnectionMode.WRITE, true, HistorySource.RESTORE,
            ContainerServices.WRITER.environment(), ContainerServices.WRITER.user(), List.of());

    private static final int UNPROCESSABLE = 422;
    /* The earlier state, the follower of the log, and a draft or the client of the restore. A digest needs both. */
    private static final int COPIES = 3;
    /* A tree typically takes this multiple of the estimate for its stored form. */
    private static final int EXPANSION = 2;
    /* A page of changes ends when it has reached one of these. */
    private static final int PAGE_MESSAGES = 20_000;
    private static final int PAGE_CHARACTERS = 4 * 1024 * 1024;
    /* Says that an edit has done something that its other changes do not describe. */
    private static final JsonObject UNDESCRIBED = JsonObject.builder().put("part", "").put("path", JsonArray.EMPTY)
            .put("kind", "other").build();
    private static final Map<Change.Kind, String> KINDS = Map.of(Change.Kind.SET, "set", Change.Kind.INSERT, "insert",
            Change.Kind.REMOVE, "remove", Change.Kind.MOVE, "move", Change.Kind.FORMAT, "format",
            Change.Kind.INTERVAL, "interval", Change.Kind.SCHEMA, "schema");

    /** Creates one for a request that is no restore. */
    public HistoryReplicas(HistorySource<X> source, String documentId, ChannelTypes types, long maxBytes) {
        this(source, documentId, types, maxBytes, RestoreMemory.unlimited());
    }

    /** Returns the name of a kind of change in the routes. */
    public static String name(Change.Kind kind) {
        return KINDS.getOrDefault(kind, "other");
    }

    /** Returns the kind of change that has a name in the routes. Later versions may send further ones. */
    public static Change.Kind kind(String name) {
        for (Map.Entry<Change.Kind, String> kind : KINDS.entrySet()) {
            if (kind.getValue().equals(name)) {
                return kind.getKey();
            }
        }
        return Change.Kind.OTHER;
    }

    /**
     * Loads a replica in the state of a point.
     *
     * @throws HistoryException if the point is not kept, or the document cannot be read here
     */
    public ContainerReplica replicaAt(int point) throws X, ProtocolException, HistoryException {
        String commit = Points.base(source, point).commit();
        try {
            StoredSummary summary = source.summary(commit);
            CountedCopy copy = new CountedCopy(memory, summary);
            ContainerReplica replica = new ContainerReplica(types,
                    new ReplicaSource(documentId, summary, maxBytes, new HashMap<>()));
            copy.attachTo(replica);
            copy.measure(replica.container());
            follow(replica, point);
            return replica;
        } catch (ProtocolException | ReplicaTooLarge e) {
            throw unreadable(e);
        }
    }

    /** Notes that nothing refers to a replica any more. */
    public static void drop(ContainerReplica replica) {
        CountedCopy.of(replica).drop();
    }

    /** Applies the messages up to a point. */
    void follow(ContainerReplica replica, int point) throws X, ProtocolException, HistoryException {
        CountedCopy copy = CountedCopy.of(replica);
        while (replica.sequenceNumber() < point) {
            for (SequencedMessage message : Points.messages(source, replica.sequenceNumber(), point)) {
                long before = replica.bytes();
                var _ = replica.apply(message, copy::applies);
                requireUsable(replica, message);
                copy.applied(replica.bytes() - before, replica.container());
            }
        }
    }

    /** Loads a draft at a point that {@link #replicaAt} has been able to load, and applies the messages up to another. */
    SimulatedEdit draftAt(int loaded, int point) throws X, ProtocolException, HistoryException {
        return draftAt(loaded, point, _ -> {});
    }

    /** @param counted receives what counts the draft */
    SimulatedEdit draftAt(int loaded, int point, Consumer<CountedCopy> counted)
            throws X, ProtocolException, HistoryException {
        StoredSummary summary = source.summary(Points.base(source, loaded).commit());
        CountedCopy copy = new CountedCopy(memory, summary);
        counted.accept(copy);
        SimulatedEdit draft = new SimulatedEdit(types, documentId, summary);
        for (int at = draft.container().sequenceNumber(); at < point;) {
            for (SequencedMessage message : Points.messages(source, at, point)) {
                long bytes = MemoryEstimate.of(message);
                copy.applies(bytes);
                draft.apply(message);
                copy.applied(bytes, draft.container());
                at = message.sequenceNumber();
            }
        }
        copy.measure(draft.container());
        return draft;
    }

    /** Reserves memory for some copies of the present state, and returns the estimate for one. It parses nothing. */
    long forecast(int copies) throws X, ProtocolException, HistoryException {
        if (!memory.isLimited()) {
            return 0;
        }
        HistorySource.Base base = Points.base(source, source.head());
        long stored = MemoryEstimate.of(source.summary(base.commit()).tree());
        try {
            for (int at = base.point(); at < source.head();) {
                for (SequencedMessage message : Points.messages(source, at, source.head())) {
                    stored += MemoryEstimate.of(message);
                    at = message.sequenceNumber();
                }
            }
        } catch (HistoryException _) {
            // A restore can go on without the log, and whatever needs it reports this again.
        }
        memory.expect(stored * EXPANSION * copies);
        return EXPANSION * stored;
    }

    /** Reads the arguments of a restore, and loads its point. */
    public Restorer.Request restore(JsonObject arguments, LinkedParts link)
            throws X, ProtocolException, HistoryException {
        String digest = arguments.optionalString("digest");
        int earlierPoint = Points.read(source, arguments, "sequenceNumber");
        long client = forecast(digest == null ? COPIES : COPIES + 1);
        ContainerReplica earlier = replicaAt(earlierPoint);
        RestoreLog<X> log = new RestoreLog<>(this, earlier, link);
        memory.item().set(log.presentBytes(client));
        Restorer.Request request = request(arguments, earlier, log, link);
        return digest == null ? request : request.confirmedBy(point -> {
            try {
                return digest
                        .equals(new SimulatedRestore<>(this, request, log, point).answer(Scopes.ALL).string("digest"));
            } catch (HistoryException e) {
                throw new RestoreRefused(e.failure());
            }
        });
    }

    /** Reads the same arguments, and loads that point for a preview. */
    public SimulatedRestore<X> preview(JsonObject arguments, LinkedParts link)
            throws X, ProtocolException, HistoryException {
        int earlierPoint = Points.read(source, arguments, "sequenceNumber");
        var _ = forecast(COPIES);
        ContainerReplica earlier = replicaAt(earlierPoint);
        RestoreLog<X> log = new RestoreLog<>(this, earlier, link);
        return new SimulatedRestore<>(this, request(arguments, earlier, log, link), log, source.head());
    }

    /* A selection is the only element of "parts". */
    private Restorer.Request request(JsonObject arguments, ContainerReplica earlier, RestoreLog<X> log,
            LinkedParts link)
            throws ProtocolException {
        JsonArray parts = arguments.has("parts") ? arguments.array("parts") : null;
        if (parts != null && parts.size() == 1 && parts.values().get(0) instanceof JsonObject place) {
            Selection only = Selection.read(place);
            return new Restorer.Request(documentId, earlier, log, List.of(only.part()), only, null, link,
                    point -> true);
        }
        return new Restorer.Request(documentId, earlier, log, parts == null ? null : parts.strings(), null, null, link,
                point -> true);
    }

    /** Answers the request for a page of the edits between two points. */
    public JsonObject changes(JsonObject arguments) throws X, ProtocolException, HistoryException {
        String node = NodeChanges.read(arguments);
        JsonObject page = changes(Points.read(source, arguments, "from"), Points.read(source, arguments, "to"), node);
        // For 0.2.0: its clients refuse a response that does not repeat the node.
        return node == null ? page : page.with(HistoryRequest.NODE, JsonValue.of(node));
    }

    /** @param node the identifier of the only node whose changes are listed, or null */
    JsonObject changes(int from, int to, @Nullable String node) throws X, ProtocolException, HistoryException {
        if (to < from) {
            throw new HistoryException(400, "from must not be after to, were " + from + " and " + to);
        }
        if (from == to) {
            var _ = Points.base(source, from);
            return JsonObject.of("edits", JsonArray.EMPTY);
        }
        if (from < source.oldest()) {
            return compare(from, Math.min(to, source.oldest()), to, node);
        }
        ContainerReplica replica = replicaAt(from);
        try {
            List<JsonValue> edits = edits(replica, to - from > PAGE_MESSAGES ? from + PAGE_MESSAGES : to, node);
            return JsonObject.builder().put("edits", new JsonArray(edits))
                    .putIfPresent("next", replica.sequenceNumber() < to ? JsonValue.of(replica.sequenceNumber()) : null)
                    .build();
        } catch (ProtocolException | ReplicaTooLarge e) {
            throw unreadable(e);
        }
    }

    /* The operations after a named version have been deleted, so one edit without an author stands for them. */
    private JsonObject compare(int from, int next, int to, @Nullable String node)
            throws X, ProtocolException, HistoryException {
        ContainerReplica earlier = replicaAt(from);
        ContainerReplica later = replicaAt(next);
        try {
            Comparison comparison = Comparison.of(draftAt(from, from), later);
            BatchChanges batch = ChangeRecorder.apply(earlier, comparison.message());
            requireUsable(earlier, comparison.message());
            List<JsonValue> changes = new ArrayList<>(json(batch, node).values());
            if (node == null && !comparison.complete() && !changes.contains(UNDESCRIBED)) {
                changes.add(UNDESCRIBED);
            }
            JsonObject edit = JsonObject.builder().put("sequenceNumber", next).put("time", Points.time(source, next))
                    .put("user", Authors.user(JsonObject.EMPTY)).put("changes", new JsonArray(changes)).build();
            return JsonObject.builder().put("edits", changes.isEmpty() ? JsonArray.EMPTY : JsonArray.of(edit))
                    .putIfPresent("next", next < to ? JsonValue.of(next) : null).build();
        } catch (ProtocolException | ReplicaTooLarge | EditTooLarge e) {
            throw unreadable(e);
        }
    }

    private List<JsonValue> edits(ContainerReplica replica, int last, @Nullable String node)
            throws X, ProtocolException, HistoryException {
        Authors authors = new Authors();
        int from = replica.sequenceNumber();
        List<JsonValue> edits = new ArrayList<>();
        long characters = 0;
        while (replica.sequenceNumber() < last) {
            for (SequencedMessage message : Points.messages(source, replica.sequenceNumber(), last)) {
                authors.note(message);
                JsonArray changes = json(ChangeRecorder.apply(replica, message), node);
                requireUsable(replica, message);
                if (changes.size() > 0) {
                    JsonObject edit = JsonObject.builder().put("sequenceNumber", message.sequenceNumber())
                            .put("time", message.timestamp()).put("user", authors.of(message, source, from).user())
                            .put("changes", changes).build();
                    edits.add(edit);
                    characters += edit.toJson().length();
                    if (characters >= PAGE_CHARACTERS) {
                        return edits;
                    }
                }
            }
        }
        return edits;
    }

    private static JsonArray json(BatchChanges batch, @Nullable String node) {
        List<JsonValue> changes = new ArrayList<>();
        for (Change change : node == null ? batch.changes() : NodeChanges.select(batch.changes(), node)) {
            if (!change.part().equals(LinkedParts.MARKS)) {
                changes.add(json(change));
            }
        }
        if (node == null && batch.refusal() != null) {
            changes.add(UNDESCRIBED);
        }
        return new JsonArray(changes);
    }

    static JsonObject json(Change change) {
        Handle structure = change.structure();
        return JsonObject.builder().put("part", change.part()).put("path", JsonArray.ofStrings(change.path()))
                .putIfPresent("identifiers",
                        change.identifiers().isEmpty() ? null : JsonArray.ofStrings(change.identifiers()))
                .putIfPresent("oldParent", json(change.oldParent()))
                .putIfPresent("newParent", json(change.newParent()))
                .putIfPresent("structure", structure == null ? null : structure.path())
                .putIfPresent("listsContent", change.listsContent() ? JsonValue.of(true) : null)
                .put("kind", name(change.kind()))
                .putIfPresent("position", change.position() < 0 ? null : JsonValue.of(change.position()))
                .putIfPresent("before", change.before()).putIfPresent("after", change.after()).build();
    }

    private static @Nullable JsonObject json(@Nullable Parent parent) {
        return parent == null ? null
                : JsonObject.builder().put("path", JsonArray.ofStrings(parent.path())).putIfPresent("id", parent.id())
                        .build();
    }

    void requireUsable(ContainerReplica replica, SequencedMessage applied) throws ProtocolException {
        if (replica.container().disposed() || replica.sequenceNumber() != applied.sequenceNumber()) {
            throw new ProtocolException("the message " + applied.sequenceNumber() + " closes every client");
        }
        if (replica.bytes() > maxBytes) {
            throw new ReplicaTooLarge(replica.bytes(), maxBytes);
        }
    }

    static HistoryException unreadable(Exception cause) {
        return new HistoryException(UNPROCESSABLE, "The service cannot read the document: " + cause.getMessage());
    }
}
