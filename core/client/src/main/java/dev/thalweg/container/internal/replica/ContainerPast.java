package dev.thalweg.container.internal.replica;

import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.container.internal.edits.Channel;
import dev.thalweg.container.internal.edits.DataStore;
import dev.thalweg.container.internal.format.ChunkReassembler;
import dev.thalweg.container.internal.format.MessageDecoder;
import dev.thalweg.container.internal.format.StoredComments;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.PositionalKernel;
import dev.thalweg.dds.internal.RepeatedContent;
import dev.thalweg.dds.internal.RetainingKernel;
import dev.thalweg.dds.ormap.OrMapEvent;
import dev.thalweg.dds.ormap.OrMapMode;
import dev.thalweg.dds.ormap.SharedOrMap;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonNumber;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.storage.ProtocolState;
import dev.thalweg.storage.SummaryNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes the summary of a temporary {@link ContainerReplica} without what was deleted from the document. The replica cannot be
 * used for anything else afterwards.
 */
public final class ContainerPast {
    private final ContainerReplica replica;
    private final ContainerRuntime container;
    private final ChunkReassembler chunks = new ChunkReassembler();
    private final List<RepeatedContent> repetitions = new ArrayList<>();
    private @Nullable References references;
    /* The sequence number of the last followed message, or 0. */
    private int followed;
    /* The sequence number before the first one. */
    private int point;
    /* The last followed message that has edited or repeated what was deleted at the point and had not returned. */
    private int lastEditOfDeleted;

    ContainerPast(ContainerReplica replica) {
        this.replica = replica;
        container = replica.container;
    }

    /**
     * Forgets the edits up to a sequence number, which contain what they have deleted. This must be the first call.
     *
     * @param until no operation that is applied to the summary may refer to an earlier state
     * @return why no summary can be written, or null if one can
     */
    public @Nullable String forgetEdits(int until) {
        String refusal = container.operations.insideBatch() ? "a batch has been sequenced only partially"
                : replica.summaries().unreadable();
        refusal = refusal == null ? replica.unreadable(null) : refusal;
        int minimum = Math.max(until, container.minimumSequenceNumber());
        for (DataStore store : container.stores.all().values()) {
            for (Channel channel : store.channels().values()) {
                SharedObject<?, ?> object = channel.object();
                PositionalKernel kernel = refusal == null ? ChannelDriver.positional(object) : null;
                if (kernel != null) {
                    kernel.forgetEditsUntil(minimum);
                    channel.changed();
                }
                if (refusal == null && object != null) {
                    refusal = ChannelDriver.prepareSummary(object, minimum);
                }
            }
        }
        return refusal;
    }

    /** Returns the removed entries that maps retain. Messages that are {@linkplain #follow followed} update the result. */
    public ErasableEntries erasableEntries() {
        Map<String, Map<String, Integer>> byPath = new HashMap<>();
        for (Channel channel : container.stores.channels()) {
            RetainingKernel kernel = ChannelDriver.retaining(channel.object());
            Map<String, JsonValue> values = kernel == null ? Map.of() : kernel.erasableEntries();
            if (!values.isEmpty() && channel.object() instanceof SharedOrMap map) {
                byPath.put(channel.path(), watch(map, values));
            }
        }
        return new ErasableEntries(byPath);
    }

    private Map<String, Integer> watch(SharedOrMap map, Map<String, JsonValue> values) {
        Map<String, Integer> keys = new HashMap<>();
        values.keySet().forEach(key -> keys.put(key, ErasableEntries.NEVER));
        var _ = map.subscribe(event -> {
            if (event instanceof OrMapEvent.Opened opened
                    && keys.getOrDefault(opened.key(), 0) == ErasableEntries.NEVER) {
                // A count continues from the retained one.
                if (map.mode() == OrMapMode.TALLY || opened.value().equals(values.get(opened.key()))) {
                    keys.remove(opened.key());
                } else {
                    keys.put(opened.key(), followed);
                }
            }
        });
        return keys;
    }

    /**
     * Erases removed entries of this point or of an earlier one, and returns whether it still had some. This must precede
     * the calls that search for references, because the entries can contain handles.
     */
    public boolean erase(ErasableEntries entries) {
        boolean erased = false;
        for (Channel channel : container.stores.channels()) {
            Set<String> keys = new HashSet<>();
            Set<String> overwritten = new HashSet<>();
            entries.byPath().getOrDefault(channel.path(), Map.of()).forEach((key, until) -> {
                if (until > container.sequenceNumber()) {
                    keys.add(key);
                    if (until != ErasableEntries.NEVER) {
                        overwritten.add(key);
                    }
                }
            });
            RetainingKernel kernel = ChannelDriver.retaining(channel.object());
            if (kernel != null && !keys.isEmpty()) {
                kernel.erase(keys, overwritten);
                channel.changed();
                erased = true;
            }
        }
        return erased;
    }

    /**
     * Returns the numbers of removed entries that structures retain, by the key of the part or else by the path.
     * Structures without any are left out.
     */
    public Map<String, Integer> retainedEntries() {
        Map<SharedObject<?, ?>, String> parts = new HashMap<>();
        container.initialObjects().forEach((key, object) -> parts.put(object, key));
        Map<String, Integer> counts = new TreeMap<>();
        for (Channel channel : container.stores.channels()) {
            RetainingKernel kernel = ChannelDriver.retaining(channel.object());
            int count = kernel == null ? 0 : kernel.removedEntries();
            if (count > 0) {
                counts.put(parts.getOrDefault(channel.object(), channel.path()), count);
            }
        }
        return counts;
    }

    /** Keeps the structures and attachments that a later message uses. Messages must be passed in order. */
    public void keepWhatIsUsedBy(SequencedMessage message) throws ProtocolException {
        read(message, operation -> Garbage.uses(operation, references()::reach));
    }

    /** Returns the local ids of the attachments that nothing refers to, and that have one of some storage ids. */
    public Set<String> unreferencedAttachments(Set<String> storageIds) {
        Set<String> names = unreferenced();
        names.removeIf(name -> {
            String storageId = container.parts.blobs.find(name);
            return storageId == null || storageId.equals(name) || !storageIds.contains(storageId);
        });
        return names;
    }

    /**
     * Reads a message up to the point of this replica. These must be passed in order, and before any later one.
     *
     * @param attached receives the local ids of the attachments that it adds
     * @param used     receives what can be the id of a structure or an attachment to which it refers
     */
    public void recall(SequencedMessage message, Consumer<String> attached, Consumer<String> used)
            throws ProtocolException {
        read(message, operation -> {
            References.mentions(operation.envelope().toJson(), used);
            if (operation.metadata().get("localId") instanceof JsonString name) {
                attached.accept(name.value());
            }
        });
    }

    /** Keeps an attachment although nothing refers to it. */
    public void keep(String localId) {
        references().reach(localId);
    }

    /** Applies the next message, for {@link #lastUseOfDeleted}. No summary can be written afterwards. */
    public void follow(SequencedMessage message) throws ProtocolException {
        References atPoint = references();
        for (Channel channel : followed > 0 ? List.<Channel>of() : container.stores.channels()) {
            PositionalKernel kernel = ChannelDriver.positional(channel.object());
            RepeatedContent watched = kernel == null ? null : kernel.watchRepetitions();
            if (watched != null) {
                repetitions.add(watched);
            }
        }
        point = followed > 0 ? point : container.sequenceNumber();
        followed = message.sequenceNumber();
        List<ReplicaOperation> operations = new ArrayList<>();
        read(message, operations::add);
        // A restore brings back a structure and removes content from it in one message, so nobody sees that content.
        for (ReplicaOperation operation : operations) {
            References.mentions(Garbage.target(operation), id -> {
                if (atPoint.isUnreached(id)) {
                    lastEditOfDeleted = message.sequenceNumber();
                }
            });
        }
        operations.forEach(operation -> Garbage.refers(operation, atPoint::reach));
        var _ = replica.apply(message);
        repetitions.forEach(each -> each.applied(message.sequenceNumber()));
        // Nor does anybody see what an undo brings back into a structure that has been deleted since the point.
        container.handles.renew();
        for (ReplicaOperation operation : operations) {
            Channel channel = container.stores.resolve(Garbage.target(operation));
            if (channel != null && channel.attachedAt() <= point && mayRepeatDeleted(operation.edit())
                    && channel.key() == null && container.handles.isDetached(channel)) {
                lastEditOfDeleted = followed;
            }
        }
    }

    /* Returns whether an edit may bring back what its structure had lost at the point. */
    private boolean mayRepeatDeleted(@Nullable JsonValue operation) {
        if (!(operation instanceof JsonObject edit)) {
            return false;
        }
        if (edit.get("ops") instanceof JsonArray group) {
            for (JsonValue each : group.values()) {
                if (mayRepeatDeleted(each)) {
                    return true;
                }
            }
        }
        return edit.has("undoes") && edit.has("value") || edit.get("revives") instanceof JsonArray name
                && name.size() > 0 && name.get(0) instanceof JsonNumber removal && removal.value() > 0
                && removal.value() <= point;
    }

    /**
     * Returns the sequence number of the last followed operation that edits or repeats what had been deleted before the
     * first one; or 0 if there is none. An edit counts until the message in which its structure returns, and a
     * repetition counts unless its content has returned since.
     */
    public int lastUseOfDeleted() {
        int last = lastEditOfDeleted;
        for (RepeatedContent each : repetitions) {
            last = Math.max(last, each.last());
        }
        return last;
    }

    private void read(SequencedMessage message, Consumer<ReplicaOperation> operations) throws ProtocolException {
        String clientId = String.valueOf(message.clientId());
        if (message.type() != MessageType.OP || !(MessageDecoder.decode(message, clientId,
                chunks) instanceof MessageDecoder.Content.Envelopes content)) {
            return;
        }
        for (MessageDecoder.Envelope envelope : content.envelopes()) {
            // A comment does not use its text.
            if (StoredComments.replace(envelope.value(),
                    comment -> StoredComments.without(comment, "text")) instanceof JsonObject value) {
                operations
                        .accept(new ReplicaOperation(value, envelope.metadata(), message.sequenceNumber(), clientId));
            }
        }
    }

    /** Returns the ids of the structures and attachments that nothing refers to, and that are not kept. */
    public Set<String> unreferenced() {
        return references().unreached();
    }

    /** Returns the storage ids of the attachments among these, and the names of those that have been removed. */
    public Set<String> unusedAttachments() {
        Set<String> ids = unreferenced();
        ids.removeIf(name -> !name.equals(container.parts.blobs.find(name)));
        for (JsonValue removed : replica.garbage.removed().values()) {
            String name = removed instanceof JsonString path ? new Handle(path.value()).blobName() : null;
            if (name != null && container.parts.blobs.find(name) == null) {
                ids.add(name);
            }
        }
        return ids;
    }

    private References references() {
        if (references == null) {
            references = new References(container);
        }
        return references;
    }

    /** Returns the quorum at the last applied message. */
    public ProtocolState protocol() {
        return container.quorum.state(container.sequenceNumber(), container.minimumSequenceNumber());
    }

    /**
     * Returns a summary without its protocol state. Its handles refer to the summary from which the replica was loaded.
     *
     * @param removed those of them that are {@link #unreferenced} are left out, and operations must not use them
     */
    public SummaryNode.Tree write(Set<String> removed) {
        for (String id : removed.isEmpty() ? removed : unreferenced()) {
            if (removed.contains(id)) {
                replica.garbage.remove(references(), id);
            }
        }
        // What has forgotten its edits counts as changed by the last message, which the loaded summary may contain.
        return replica.summaries().write(Math.min(replica.base.sequenceNumber(), container.sequenceNumber() - 1),
                replica.base.tree());
    }
}
