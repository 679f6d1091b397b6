package dev.thalweg.server.internal.http.history;

import dev.thalweg.json.JsonLimits;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonReader;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.server.internal.http.rest.DocumentStorage;
import dev.thalweg.server.internal.http.rest.Refusal;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.internal.NamedVersion;
import dev.thalweg.server.storage.internal.NamedVersions;
import dev.thalweg.server.storage.internal.ObjectNames;
import dev.thalweg.server.storage.internal.StagedObjects;
import dev.thalweg.storage.GitCommit;
import dev.thalweg.storage.GitObject;
import dev.thalweg.storage.GitTree;
import dev.thalweg.storage.ObjectInfo;
import dev.thalweg.storage.ProtocolState;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.SummaryStore;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Builds and finds the objects of one named version. Blocks. */
/*
 * A version is a summary of its state alone. If the service cannot write that, for example because it does not know a data
 * type, it is an earlier summary together with the later messages, in the folder .logTail, which clients read as a part of
 * any summary. Earlier releases saved all versions in that way.
 */
final class VersionObjects {
    /** The maximum length of the messages after the summary. It is half of what clients parse. */
    static final int MAX_CHARACTERS = 32 * 1024 * 1024;
    private static final String TAIL = ".logTail";
    private static final String ATTACHMENTS = ".blobs";
    private static final String SUMMARY = "summary";
    /* The retention follows only the entries of trees, so the commit is listed like a blob. */
    private static final String COMMIT = "commit";
    /* How the messages of the commits of both forms begin. */
    private static final String STATE = "Named state @";
    private static final String WITH_MESSAGES = "Named version @";

    private final DocumentStorage documents;
    private final DocumentKey key;
    private final StagedObjects staged;
    private final SummaryStore objects;

    VersionObjects(DocumentStorage documents, DocumentKey key) {
        this.documents = documents;
        this.key = key;
        staged = new StagedObjects(documents.store(), key);
        objects = new SummaryStore(staged);
    }

    /** Returns the new objects, which are not stored yet. */
    List<GitObject> added() {
        return staged.objects();
    }

    /**
     * Builds a version.
     *
     * @param base a summary at or before the sequence number, or a named version at it
     * @param state its summary with handles to the base, or null if the service cannot write one
     */
    NamedVersion build(String name, int sequenceNumber, JsonObject user, String base, NamedVersions existing,
            SummaryNode.@Nullable Tree state) throws Refusal, ProtocolException, StoreException {
        NamedVersion same = existing.withId(base);
        GitCommit start = objects.commit(base);
        NamedVersion version = new NamedVersion(base, name, sequenceNumber,
                same == null ? time(sequenceNumber, start) : same.time(), user, "");
        if (state != null) {
            return ofState(version, state);
        }
        List<GitTree.Entry> attachments = new ArrayList<>(same == null ? List.of() : attachments(same));
        return with(version, WITH_MESSAGES,
                same == null ? withMessages(objects.tree(start.tree()), sequenceNumber, attachments) : start.tree(),
                attachments);
    }

    /** Returns a version with another summary, whose handles refer to its present one. */
    NamedVersion ofState(NamedVersion version, SummaryNode.Tree state) throws ProtocolException {
        return with(version, STATE, objects.write(state, version.id()), List.of());
    }

    /** Returns whether a stored version contains nothing but its state. */
    boolean isState(NamedVersion version) throws ProtocolException {
        return objects.commit(version.id()).message().startsWith(STATE);
    }

    /** Returns a stored version after a redaction. Its id stays unless its summary changes. */
    NamedVersion redacted(NamedVersion stored, Redaction redaction) throws ProtocolException, StoreException {
        NamedVersion version = new NamedVersion(stored.id(), stored.name(), stored.sequenceNumber(), stored.time(),
                redaction.user(stored.user()), stored.tree());
        String before = objects.commit(stored.id()).tree();
        String after = redaction.tree(before);
        redaction.takeAdded().forEach(staged::put);
        return after.equals(before) ? version
                : with(version, isState(stored) ? STATE : WITH_MESSAGES, after, attachments(stored));
    }

    /*
     * An earlier point can have attachments that were removed since, which would count as damage of the version. Their
     * names stay in the table of the summary, so that reading them fails as it does at that point.
     */
    private String withoutRemovedAttachments(String summary) throws ProtocolException {
        GitTree root = objects.tree(summary);
        GitTree.Entry folder = root.entry(ATTACHMENTS);
        if (folder == null || !folder.folder()) {
            return summary;
        }
        List<GitTree.Entry> stored = new ArrayList<>(objects.tree(folder.id()).entries());
        if (!stored.removeIf(entry -> SummaryNode.Attachment.standsAt(ATTACHMENTS + "/" + entry.name())
                && staged.info(entry.id()) == null)) {
            return summary;
        }
        List<GitTree.Entry> entries = new ArrayList<>(root.entries());
        entries.set(entries.indexOf(folder), new GitTree.Entry(ATTACHMENTS, true, objects.putTree(stored).id()));
        return objects.putTree(entries).id();
    }

    private NamedVersion with(NamedVersion version, String form, String state, List<GitTree.Entry> attachments)
            throws ProtocolException {
        String summary = withoutRemovedAttachments(state);
        // Each version has a commit of its own, because that is its id.
        GitCommit commit = NamedVersions.commit(summary, documents.now(),
                form + version.sequenceNumber() + " " + UUID.randomUUID());
        List<GitTree.Entry> entries = new ArrayList<>(attachments);
        entries.add(new GitTree.Entry(SUMMARY, true, summary));
        entries.add(new GitTree.Entry(COMMIT, false, commit.id()));
        GitTree tree = GitTree.of(entries);
        staged.put(commit);
        staged.put(tree);
        return new NamedVersion(commit.id(), version.name(), version.sequenceNumber(), version.time(), version.user(),
                tree.id());
    }

    /** Returns the tree of the summary of a stored version that contains nothing but its state, or else null. */
    @Nullable
    String state(NamedVersion version) {
        try {
            return isState(version) ? objects.commit(version.id()).tree() : null;
        } catch (ProtocolException | StagedObjects.ReadFailure e) {
            return null;
        }
    }

    private double time(int sequenceNumber, GitCommit summary) throws ProtocolException, StoreException {
        List<LoggedMessage> last = documents.store().messages(key, sequenceNumber - 1, sequenceNumber + 1, 1);
        return last.isEmpty() ? summary.seconds() * 1000 : last.getFirst().read().timestamp();
    }

    /* Returns the id of a summary's tree with the later messages, and adds their attachments to a list. */
    private String withMessages(GitTree summary, int last, List<GitTree.Entry> attachments)
            throws Refusal, ProtocolException, StoreException {
        int first = sequenceNumber(summary);
        if (first >= last) {
            return summary.id();
        }
        ObjectNames names = new ObjectNames();
        Set<String> attached = new HashSet<>();
        // The line breaks keep it from being equal to another blob, with which it would be deleted.
        StringJoiner text = new StringJoiner(",\n", "[\n", "\n]");
        for (int at = first; at < last;) {
            List<LoggedMessage> page = documents.history(key, at, last + 1);
            if (page.isEmpty() || page.getLast().sequenceNumber() != at + page.size()) {
                throw new StoreException("the log of " + key + " has a gap after " + at);
            }
            for (LoggedMessage message : page) {
                requireReadable(message);
                attached.addAll(names.attachments(message));
                at = message.sequenceNumber();
                if (text.add(message.json()).length() > MAX_CHARACTERS) {
                    throw new Refusal(413, "The operations " + (first + 1) + " to " + at + " have " + text.length()
                            + " characters, the limit is " + MAX_CHARACTERS
                            + ". Save a version after the next summary");
                }
            }
        }
        for (String id : attached) {
            ObjectInfo info = staged.info(id);
            if (info != null && info.kind().equals("blob")) {
                attachments.add(new GitTree.Entry(id, false, id));
            }
        }
        String blob = objects.putBlob(text.toString().getBytes(StandardCharsets.UTF_8)).id();
        List<GitTree.Entry> entries = new ArrayList<>(summary.entries());
        entries.removeIf(entry -> entry.name().equals(TAIL));
        entries.add(new GitTree.Entry(TAIL, true,
                objects.putTree(List.of(new GitTree.Entry("logTail", false, blob))).id()));
        return objects.putTree(entries).id();
    }

    /* Clients stop at a message that they cannot read, and would show an earlier state. */
    private static void requireReadable(LoggedMessage message) throws Refusal {
        try {
            var _ = SequencedMessage.read(new JsonReader(message.json(),
                    new JsonLimits(JsonLimits.DEFAULT.maxDepth() - 1, JsonLimits.DEFAULT.maxLength())));
        } catch (ProtocolException e) {
            throw new Refusal(422, "The operation " + message.sequenceNumber() + " cannot be read: " + e.getMessage());
        }
    }

    private int sequenceNumber(GitTree summary) throws ProtocolException {
        GitTree.Entry protocol = summary.entry(ProtocolState.FOLDER);
        if (protocol == null) {
            throw new ProtocolException("the summary has no " + ProtocolState.FOLDER);
        }
        return ProtocolState.read(objects.read(protocol.id())).sequenceNumber();
    }

    private List<GitTree.Entry> attachments(NamedVersion version) throws ProtocolException {
        return objects.tree(version.tree()).entries().stream().filter(entry -> GitObject.isId(entry.name())).toList();
    }

    /** Throws if an object of a stored version is missing. Those that the latest summary has are not checked. */
    void requireComplete(NamedVersion version) throws ProtocolException {
        String latest = staged.ref(key.documentId());
        objects.requireComplete(objects.commit(version.id()).tree(),
                latest == null ? null : objects.commit(latest).tree());
        for (GitTree.Entry attachment : attachments(version)) {
            if (staged.info(attachment.id()) == null) {
                throw new ProtocolException("no attachment " + attachment.id());
            }
        }
    }

    /**
     * Returns the objects of a version that no summary can contain, as far as they can be found.
     *
     * @param alone whether no other version has its sequence number, and so perhaps its messages
     */
    Set<String> own(NamedVersion version, boolean alone) {
        Set<String> ids = new HashSet<>(List.of(version.id(), version.tree()));
        String summary = alone ? entry(version.tree(), SUMMARY) : null;
        String folder = summary == null ? null : entry(summary, TAIL);
        String blob = folder == null ? null : entry(folder, "logTail");
        if (summary != null && folder != null && blob != null) {
            ids.addAll(List.of(summary, folder, blob));
        }
        return ids;
    }

    private @Nullable String entry(String tree, String name) {
        try {
            GitTree.Entry entry = objects.tree(tree).entry(name);
            return entry == null ? null : entry.id();
        } catch (ProtocolException | StagedObjects.ReadFailure e) {
            // A damaged version can be deleted, too. The retention deletes the rest.
            return null;
        }
    }
}
