package dev.thalweg.server.internal.session;

import dev.thalweg.bytes.internal.Percent;
import dev.thalweg.container.internal.replica.ContainerReplica;
import dev.thalweg.container.internal.replica.ContainerSummaries.Content;
import dev.thalweg.container.internal.replica.ContainerSummaries.Part;
import dev.thalweg.container.internal.replica.ReplicaSource;
import dev.thalweg.container.internal.replica.ReplicaTooLarge;
import dev.thalweg.driver.DocumentService.StoredSummary;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.server.internal.session.DocumentTask.OpenDocument;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.Version;
import dev.thalweg.server.storage.internal.StagedObjects;
import dev.thalweg.storage.GitTree;
import dev.thalweg.storage.ProtocolState;
import dev.thalweg.storage.internal.CompressedSummary;
import dev.thalweg.storage.internal.SummaryStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a client's summary loads and, with the later messages applied, has the content of the replica. Its methods
 * block, and are called one after another.
 */
/*
 * The parent has passed this check. So only those channels are loaded that differ from the parent's, or that have been
 * edited since. The document waits only while their content is copied from its replica.
 *
 * The content consists of the data stores, channels, values, aliases, attachments and allocated ids. A proposal is the
 * only way to the latest summary; refs that are set through REST are stored separately. These are not compared:
 *
 * - the content of unknown channels, and formats of newer versions, which only other programs can judge;
 * - anything after a sweep of Fluid's garbage collection, or after an operation that the service cannot decode, because
 *   the replica may be wrong. The summary must still load;
 * - the summary of a document that the service cannot load, such as the empty one that Levee's clients begin with;
 * - merge state that only later operations would reveal. Equal values can hide it, so for a document with rules the
 *   service stores its own summary instead.
 */
final class SummaryCheck {
    /** The folder with the data stores of a summary, and with the channels of a data store. */
    static final String CHANNELS = ".channels";

    /** Whether the replica knows last places, which a client's summary lacks. {@link #expected} sets it. */
    boolean keepsPlaces;
    private final Replicas replicas;
    private final DocumentKey key;
    private final SummaryStore objects;
    private final String commit;
    private final GitTree root;
    private final int parentSequenceNumber;
    private final Set<Part> differing = new LinkedHashSet<>();

    /** @param verdict that accepts the summary; its objects need not be stored */
    SummaryCheck(Replicas replicas, DocumentKey key, SummaryVerdict verdict) throws StoreException, ProtocolException {
        this.replicas = replicas;
        this.key = key;
        StagedObjects staged = new StagedObjects(replicas.store(), key);
        verdict.objects().forEach(staged::put);
        objects = new SummaryStore(staged);
        commit = Objects.requireNonNull(verdict.commit());
        root = objects.tree(objects.commit(commit).tree());
        // If it is no longer the parent, the summary is rejected for that reason.
        Version parent = Objects.requireNonNull(Version.latest(replicas.store(), key));
        parentSequenceNumber = parent.sequenceNumber();
        Map<String, GitTree.Entry> after = byName(root.entries());
        Map<String, GitTree.Entry> before = byName(objects.tree(parent.commit().tree()).entries());
        // The marker changes the meaning of all blobs.
        boolean all = after.containsKey(CompressedSummary.MARKER) != before.containsKey(CompressedSummary.MARKER);
        Map<String, GitTree.Entry> storesAfter = entries(after.get(CHANNELS));
        Map<String, GitTree.Entry> storesBefore = entries(before.get(CHANNELS));
        for (String store : differing(storesBefore, storesAfter, all)) {
            differing.add(new Part(store, null));
            for (String channel : differing(entries(entries(storesBefore.get(store)).get(CHANNELS)),
                    entries(entries(storesAfter.get(store)).get(CHANNELS)), all)) {
                differing.add(new Part(store, channel));
            }
        }
    }

    /** Returns the name that clients see. */
    static String name(GitTree.Entry entry) {
        return Objects.requireNonNullElse(Percent.decode(entry.name()), entry.name());
    }

    /** Returns what the summary must lead to, or null if the service cannot read the document. */
    @Nullable
    Content expected(OpenDocument document) throws StoreException {
        ContainerReplica replica = document.replica();
        keepsPlaces = replica != null && replica.summaries().places() != null;
        return replica == null ? null : replica.summaries().content(differing, parentSequenceNumber);
    }

    /** Returns what is wrong with the summary, or null. */
    @Nullable
    String fault(Content expected) throws StoreException {
        for (GitTree.Entry entry : root.entries()) {
            if (ProtocolState.ofService(name(entry)) && !entry.name().equals(ProtocolState.FOLDER)) {
                return "only the service writes " + name(entry);
            }
        }
        try {
            String tree = only(expected.parts());
            return replicas.loads().<@Nullable String, RuntimeException>run(Loads.Purpose.READING, key, load -> {
                ContainerReplica loaded = new ContainerReplica(Replicas.TYPES, new ReplicaSource(key.documentId(),
                        new StoredSummary(commit, load.counting(objects.objects()).readWithoutAttachments(tree)),
                        replicas.maxBytes(), new HashMap<>()));
                replicas.follow(load, key, loaded, expected.sequenceNumber());
                return loaded.summaries().difference(expected);
            });
        } catch (ProtocolException | ReplicaTooLarge e) {
            return "it cannot be loaded: " + e.getMessage();
        }
    }

    /* Returns the id of a tree like the summary's, without the other data stores and channels. */
    private String only(Set<Part> parts) throws ProtocolException {
        return withChannels(root.id(), store -> !parts.contains(new Part(name(store), null)) ? null
                : !store.folder() ? store.id()
                        : withChannels(store.id(),
                                channel -> parts.contains(new Part(name(store), name(channel))) ? channel.id() : null));
    }

    private interface Selection {
        /** Returns the object that takes the place of an entry, or null to leave it out. */
        @Nullable
        String idOf(GitTree.Entry entry) throws ProtocolException;
    }

    private String withChannels(String tree, Selection channels) throws ProtocolException {
        return select(tree,
                entry -> entry.folder() && name(entry).equals(CHANNELS) ? select(entry.id(), channels) : entry.id());
    }

    private String select(String tree, Selection selection) throws ProtocolException {
        List<GitTree.Entry> entries = new ArrayList<>();
        for (GitTree.Entry entry : objects.tree(tree).entries()) {
            String id = selection.idOf(entry);
            if (id != null) {
                entries.add(new GitTree.Entry(entry.name(), entry.folder(), id));
            }
        }
        GitTree selected = GitTree.of(entries);
        objects.objects().put(selected);
        return selected.id();
    }

    private Map<String, GitTree.Entry> entries(GitTree.@Nullable Entry folder) throws ProtocolException {
        return folder == null || !folder.folder() ? Map.of() : byName(objects.tree(folder.id()).entries());
    }

    private static Map<String, GitTree.Entry> byName(List<GitTree.Entry> entries) {
        Map<String, GitTree.Entry> byName = new HashMap<>();
        entries.forEach(entry -> byName.put(name(entry), entry));
        return byName;
    }

    private static Set<String> differing(Map<String, GitTree.Entry> before, Map<String, GitTree.Entry> after,
            boolean all) {
        Set<String> names = new HashSet<>(before.keySet());
        names.addAll(after.keySet());
        names.removeIf(name -> !all && Objects.equals(before.get(name), after.get(name)));
        return names;
    }
}
