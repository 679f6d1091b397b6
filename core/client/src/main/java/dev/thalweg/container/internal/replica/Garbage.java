package dev.thalweg.container.internal.replica;

import dev.thalweg.container.Resolved;
import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.container.internal.format.DocumentFormat;
import dev.thalweg.container.internal.format.EncodedHandles;
import dev.thalweg.container.internal.format.GarbageState;
import dev.thalweg.container.internal.summary.SummaryWriter;
import dev.thalweg.dds.Handle;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.SummaryBuilder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Removes from the service's replica what nothing has referred to for a time, and recognizes later uses of it.
 *
 * <p>A removal is no operation. Clients that load a later summary lack the structure, and those with an older state
 * keep it, where nothing leads to it. They agree because the service stores no operation that uses it. That is why the
 * paths of removed structures and attachments stay in all summaries, in the list that Fluid's garbage collection has
 * for this purpose and that all clients copy.
 */
/*
 * That list is the blob `gc/__deletedNodes`. Fluid's sweep is not used, because it cannot delete channels, and released
 * clients would stop writing summaries after one. The search reads the whole document once when its clients have left,
 * and needs no index.
 */
final class Garbage implements ReplicaObserver {
    private static final String SEQUENCE_NUMBER = "sequenceNumber";

    /** See {@link ContainerReplica#keepPlaces}. */
    final @Nullable JsonObject storedPlaces;
    Supplier<@Nullable JsonObject> places = () -> null;
    private final ContainerRuntime container;
    private final Set<String> removed = new LinkedHashSet<>();
    /* By id, see References. An operation that mentions one ends its time. */
    private final Map<String, Double> since = new LinkedHashMap<>();
    private boolean complete;

    /**
     * Reads the state from the summary that a container was just loaded from.
     *
     * @throws ProtocolException if the list of removed paths is invalid
     */
    Garbage(ContainerRuntime container, SummaryNode.Tree summary, int sequenceNumber) throws ProtocolException {
        this.container = container;
        SummaryNode.Tree folder = summary.tree(DocumentFormat.GC);
        GarbageState state = GarbageState.read(folder == null ? null : folder.text(GarbageState.BLOB), sequenceNumber);
        since.putAll(state.since());
        complete = state.complete();
        storedPlaces = readPlaces(folder == null ? null : folder.text(SubstituteSummary.PLACES), sequenceNumber);
        String list = folder == null ? null : folder.text(SummaryWriter.DELETED_NODES);
        if (list != null) {
            removed.addAll(JsonCasts.array(JsonValue.parse(list), SummaryWriter.DELETED_NODES).strings());
        }
    }

    /* A blob that is invalid, or that a client has copied from another summary, says nothing. */
    private static @Nullable JsonObject readPlaces(@Nullable String text, int sequenceNumber) {
        try {
            return text != null && JsonValue.parse(text) instanceof JsonObject json
                    && JsonValue.of(sequenceNumber).equals(json.get(SEQUENCE_NUMBER)) ? json : null;
        } catch (ProtocolException e) {
            return null;
        }
    }

    /** See {@link ContainerReplica#collect}. */
    int collect(double now, double afterMillis) {
        References references = new References(container);
        Set<String> unreferenced = references.unreached();
        since.keySet().retainAll(unreferenced);
        for (String id : unreferenced) {
            if (since.computeIfAbsent(id, absent -> now) + afterMillis > now) {
                // Undo can still bring it back, and with it everything that it refers to.
                references.reach(id);
            }
        }
        Set<String> expired = references.unreached();
        for (String id : unreferenced) {
            if (expired.contains(id)) {
                remove(references, id);
            } else if (since.getOrDefault(id, now) + afterMillis <= now) {
                // It waits for a younger one. Otherwise a collection would be due all the time until then.
                since.put(id, now);
            }
        }
        complete = true;
        return expired.size();
    }

    /** Removes a structure or an attachment that a search has not reached. */
    void remove(References references, String id) {
        since.remove(id);
        removed.addAll(references.remove(id));
    }

    /** Returns the paths of the removed structures and attachments. */
    JsonArray removed() {
        return JsonArray.ofStrings(new ArrayList<>(removed));
    }

    /** See {@link ContainerSummaries#places}. */
    @Nullable
    String writePlaces() {
        JsonObject json = places.get();
        return json == null ? null : json.with(SEQUENCE_NUMBER, JsonValue.of(container.sequenceNumber())).toJson();
    }

    /** Returns a summary with the state. */
    SummaryNode.Tree addTo(SummaryNode.Tree summary) {
        SummaryBuilder folder = new SummaryBuilder();
        if (!removed.isEmpty()) {
            folder.text(SummaryWriter.DELETED_NODES, removed().toJson());
        }
        if (complete || !since.isEmpty()) {
            folder.text(GarbageState.BLOB, new GarbageState(since, complete).write(container.sequenceNumber()));
        }
        String lastPlaces = writePlaces();
        if (lastPlaces != null) {
            folder.text(SubstituteSummary.PLACES, lastPlaces);
        }
        SummaryNode.Tree state = folder.build();
        if (state.entries().isEmpty()) {
            return summary;
        }
        Map<String, SummaryNode> entries = new LinkedHashMap<>(summary.entries());
        entries.put(DocumentFormat.GC, state);
        return new SummaryNode.Tree(entries);
    }

    @Override
    public void before(ReplicaOperation operation) {
        complete = false;
        if (!since.isEmpty()) {
            uses(operation, since::remove);
        }
    }

    /** Passes on what can be the id of a structure or an attachment that an operation edits or refers to. */
    static void uses(ReplicaOperation operation, Consumer<String> ids) {
        // A client that edits a structure has its handle, perhaps from outside the document.
        References.mentions(target(operation), ids);
        refers(operation, ids);
    }

    /** Does the same without the structure that it edits. */
    static void refers(ReplicaOperation operation, Consumer<String> ids) {
        References.mentions(operation.envelope().toJson(), ids);
        if (operation.metadata().get("blobId") instanceof JsonString blob) {
            ids.accept(blob.value());
        }
    }

    /** Returns why an operation must be rejected because it uses something that was removed, or null. */
    @Nullable
    String refusal(ReplicaOperation operation) {
        if (removed.isEmpty()) {
            return null;
        }
        String target = target(operation);
        if (isRemoved(target)) {
            return "The edit changes " + target + ", which was deleted and has been removed for good";
        }
        for (Handle stored : EncodedHandles.in(operation.envelope())) {
            if (isRemoved(stored.path())) {
                return "The edit refers to " + stored.path() + ", which was deleted and has been removed for good";
            }
        }
        return null;
    }

    /** Returns the path of the data store or channel that an operation edits, adds or names, or an empty string. */
    static String target(ReplicaOperation operation) {
        String path = operation.path();
        if (path != null || !(operation.envelope().get("contents") instanceof JsonObject contents)) {
            return path == null ? "" : path;
        }
        return switch (operation.type()) {
            case "attach" -> segment(contents, "id");
            case "alias" -> segment(contents, "internalId");
            case "component" -> segment(contents, "address") + (contents.get("contents") instanceof JsonObject inner
                    && inner.get("content") instanceof JsonObject attach ? segment(attach, "id") : "");
            default -> "";
        };
    }

    private static String segment(JsonObject object, String name) {
        return object.get(name) instanceof JsonString id ? "/" + id.value() : "";
    }

    private boolean isRemoved(String path) {
        int slash = path.indexOf('/', 1);
        if (slash < 0) {
            return removed.contains(path);
        }
        String first = path.substring(1, slash);
        String store = "/" + container.stores.aliases().getOrDefault(first, first);
        // The same bytes can be attached again, under the same id.
        return removed.contains(store) || removed.contains(store + path.substring(slash))
                && !(container.resolve(new Handle(path)) instanceof Resolved.Attachment);
    }
}
