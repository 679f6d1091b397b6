package dev.thalweg.server.internal.http.history;

import dev.thalweg.container.internal.replica.ContainerPast;
import dev.thalweg.container.internal.replica.ContainerReplica;
import dev.thalweg.container.internal.replica.ReplicaSource;
import dev.thalweg.container.internal.replica.ReplicaTooLarge;
import dev.thalweg.driver.DocumentService.StoredSummary;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.internal.session.Loads;
import dev.thalweg.server.internal.session.Replicas;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.DocumentStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.Version;
import dev.thalweg.server.storage.internal.StagedObjects;
import dev.thalweg.storage.ProtocolState;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.SummaryStore;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Computes the states of one document without what was deleted before them. Blocks.
 *
 * @param store from which the summaries are read
 */
record PastStates(Replicas replicas, DocumentKey key, DocumentStore store) {
    PastStates(Replicas replicas, DocumentKey key) {
        this(replicas, key, replicas.store());
    }

    /**
     * Loads a point, and forgets its edits up to a sequence number.
     *
     * @param base a summary at or before the point, or a named version at it
     * @throws ProtocolException if the service cannot read the document, or cannot summarize it at this point
     */
    ContainerPast load(String base, int point, int until) throws StoreException, ProtocolException {
        SummaryStore objects = new SummaryStore(new StagedObjects(store, key));
        try {
            ContainerReplica replica = replicas.loads().run(Loads.Purpose.HISTORY, key, load -> {
                ContainerReplica loaded = new ContainerReplica(Replicas.TYPES, new ReplicaSource(key.documentId(),
                        new StoredSummary(base,
                                load.counting(objects.objects()).readWithoutAttachments(objects.commit(base).tree())),
                        replicas.maxBytes(), new HashMap<>()));
                replicas.follow(load, key, loaded, point);
                return loaded;
            });
            ContainerPast past = replica.past();
            String refusal = replica.sequenceNumber() == point ? past.forgetEdits(until)
                    : "the log has a gap after " + replica.sequenceNumber();
            if (refusal != null) {
                throw new ProtocolException(refusal);
            }
            return past;
        } catch (ReplicaTooLarge e) {
            throw new ProtocolException(String.valueOf(e.getMessage()));
        }
    }

    /** Returns a complete summary that leaves out some structures and attachments. */
    static SummaryNode.Tree summary(ContainerPast past, Set<String> removed, ProtocolState protocol) {
        Map<String, SummaryNode> entries = new LinkedHashMap<>(past.write(removed).entries());
        entries.put(ProtocolState.FOLDER, protocol.toSummary());
        return new SummaryNode.Tree(entries);
    }

    /** Returns the summary of a named version, with handles to its base, or null if the service cannot write one. */
    SummaryNode.@Nullable Tree version(String base, int point) throws StoreException {
        ContainerPast past = loadIfReadable(base, point);
        if (past == null) {
            return null;
        }
        var _ = past.erase(past.erasableEntries());
        return version(past, point);
    }

    /** Returns the same for a version that is a state already, but null unless it has removed entries of maps. */
    SummaryNode.@Nullable Tree withoutRemovedEntries(String version, int point) throws StoreException {
        ContainerPast past = loadIfReadable(version, point);
        return past != null && past.erase(past.erasableEntries()) ? version(past, point) : null;
    }

    /** See {@link ContainerPast#retainedEntries}. The result is empty if the service cannot read the summary. */
    Map<String, Integer> retainedEntries(Version summary) throws StoreException {
        ContainerPast past = loadIfReadable(summary.id(), summary.sequenceNumber());
        return past == null ? Map.of() : past.retainedEntries();
    }

    private @Nullable ContainerPast loadIfReadable(String base, int point) throws StoreException {
        try {
            return load(base, point, point);
        } catch (ProtocolException unreadable) {
            return null;
        }
    }

    private static SummaryNode.Tree version(ContainerPast past, int point) {
        ProtocolState quorum = past.protocol();
        // Tasks and queues name the members by their connections, so these stay, but not their users.
        List<ProtocolState.Member> members = quorum.members().stream()
                .map(member -> new ProtocolState.Member(member.clientId(),
                        member.client().granted(JsonObject.of("id", JsonValue.of("")), List.of()),
                        member.sequenceNumber()))
                .toList();
        return summary(past, past.unreferenced(),
                new ProtocolState(point, point, members, quorum.proposals(), quorum.values()));
    }
}
