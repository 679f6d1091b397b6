package dev.thalweg.server.internal.http.history;

import dev.thalweg.container.internal.replica.ContainerPast;
import dev.thalweg.container.internal.replica.ErasableEntries;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.JsonWriter;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.RawJson;
import dev.thalweg.protocol.MessageBody;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.internal.Reload;
import dev.thalweg.server.internal.http.rest.DocumentStorage;
import dev.thalweg.server.internal.http.rest.Refusal;
import dev.thalweg.server.internal.session.Replicas;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.server.storage.Version;
import dev.thalweg.server.storage.internal.Commits;
import dev.thalweg.server.storage.internal.LogReader;
import dev.thalweg.server.storage.internal.LogRewrite;
import dev.thalweg.server.storage.internal.NamedVersion;
import dev.thalweg.server.storage.internal.NamedVersions;
import dev.thalweg.server.storage.internal.ObjectBuffer;
import dev.thalweg.server.storage.internal.RefChange;
import dev.thalweg.server.storage.internal.StagedObjects;
import dev.thalweg.server.storage.internal.Versions;
import dev.thalweg.storage.GitCommit;
import dev.thalweg.storage.GitObject;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.SummaryStore;
import dev.thalweg.text.internal.SuggestionKeys;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Changes the stored history of one document, on its owner and while it is closed. For one request. Blocks. */
/*
 * Summaries cannot change, so it stores a new chain of them, and makes that the document's in one transaction. Each step
 * leaves a valid document, and a repeated request completes an interrupted one.
 *
 * An erasure has these steps:
 *
 * 1. Find the first point, at or after the requested one, for which no later operation was made without having seen all
 *    operations up to it. Apply the later operations to that point. If one of them edits an unreferenced structure, or
 *    contains a copy of a tree that was removed before the point, and no later one brings that back, search again from
 *    that operation. The request then fails with 409 unless it was for the latest point.
 * 2. Store the summaries from that point on without what was deleted, and without the surroundings of comments.
 * 3. Move the document's ref, in one transaction with the acknowledgements that name the latest summary, and with the
 *    messages that change.
 * 4. Delete or replace the named versions, and then delete the objects that nothing needs and the earlier messages.
 * 5. In a folder, overwrite appends.log and empty the write-ahead log.
 */
final class HistoryRewrite {
    /* The parents of the summary with which an erased history begins. Without any, it would be that of the creation. */
    private static final List<String> ERASED = List.of("0".repeat(40));
    private static final int MESSAGES_PER_DELETION = 1000;

    private final DocumentStorage documents;
    private final ManagedStore store;
    private final LogRewrite.Store rewriting;
    private final DocumentKey key;
    private final Redaction redaction;
    private final ObjectBuffer buffer;
    private final PastStates states;
    private final List<LoggedMessage> packed;
    /* The summaries, the oldest first. */
    private final List<Version> chain = new ArrayList<>();
    /* For each of them that has been dealt with, the commit that takes its place. */
    private final Map<String, String> commits = new HashMap<>();
    private int head;
    /* What clients are told about the content that they have loaded; null if it has not changed. */
    private @Nullable String reload;
    /* The removed entries that the first summary has. */
    private Map<String, Integer> retained = Map.of();

    HistoryRewrite(DocumentStorage documents, Replicas replicas, DocumentKey key, Redaction redaction)
            throws Refusal, StoreException, ProtocolException {
        this.documents = documents;
        this.key = key;
        this.redaction = redaction;
        rewriting = documents.store().rewriting(Refusal::new);
        store = documents.store().managed();
        buffer = redaction.objects();
        states = new PastStates(replicas, key, buffer);
        head = documents.existing(key).headSequenceNumber();
        Versions summaries = Versions.of(store, key);
        for (Version each = summaries.next(); each != null; each = summaries.next()) {
            chain.add(each);
        }
        Collections.reverse(chain);
        if (chain.isEmpty()) {
            throw new ProtocolException("it has no summary");
        }
        packed = redaction.packedMessages();
    }

    /**
     * Applies the redaction to everything that is stored.
     *
     * @param notice the {@link Reload} for the clients, or null if the content stays
     */
    void redact(@Nullable String notice) throws Refusal, StoreException, ProtocolException {
        reload = notice;
        redactSummaries();
        activate(0);
        moveClientRefs(commit -> store(commit, commit.tree(), commit.parents()));
        var _ = rewriteVersions(0, false);
        new UnusedObjects(store, key).deleteAll(-1);
        rewriting.overwriteJournals();
    }

    /**
     * Erases the history before a point, applies the redaction to the rest, and returns the response of the route.
     *
     * @param all whether the caller has asked for the whole history, so that no later point has to stay
     */
    JsonObject erase(int wanted, boolean all) throws Refusal, StoreException, ProtocolException {
        Version first = chain.getFirst();
        int oldest = first.sequenceNumber();
        if (oldest >= wanted && (oldest == 0 || first.commit().parents().equals(ERASED))) {
            retained = states.retainedEntries(first);
            redactSummaries();
        } else {
            oldest = rebuildSummaries(wanted, all);
        }
        activate(oldest);
        moveClientRefs(commit -> latest());
        List<JsonValue> deleted = rewriteVersions(wanted, true).reversed().stream().<JsonValue>map(NamedVersion::toJson)
                .toList();
        new UnusedObjects(store, key).deleteAll(oldest);
        deleteMessages(oldest);
        rewriting.overwriteJournals();
        JsonObject.Builder counts = JsonObject.builder();
        retained.forEach((structure, count) -> counts.put(structure, count.intValue()));
        return JsonObject.builder().put("oldest", oldest).put("deletedVersions", new JsonArray(deleted))
                .put("retainedEntries", counts.build()).build();
    }

    private void redactSummaries() throws StoreException, ProtocolException {
        List<String> parents = chain.getFirst().commit().parents();
        List<Commits.Entry> stored = storedCommits();
        for (int i = 0; i < chain.size(); i++) {
            Version summary = chain.get(i);
            buffer.readAhead(stored, i);
            commits.put(summary.id(), store(summary.commit(), summary.commit().tree(), parents));
            parents = List.of(replacement(summary));
        }
    }

    /* Returns the point of the new first summary. */
    private int rebuildSummaries(int wanted, boolean all) throws Refusal, StoreException, ProtocolException {
        // Retention deletes messages before the summaries that need them.
        List<LoggedMessage> log = store.messages(key, -1, Integer.MAX_VALUE, 1);
        int complete = log.isEmpty() ? head : log.getFirst().sequenceNumber() - 1;
        int from = Math.max(wanted, chain.stream().mapToInt(Version::sequenceNumber).filter(point -> point >= complete)
                .findFirst().orElse(head));
        ErasurePoint asked = pointFrom(from);
        ErasurePoint start = asked;
        for (int use = lastUseOfDeleted(start); use > 0; use = lastUseOfDeleted(start)) {
            start = pointFrom(use);
        }
        int point = start.point();
        if (point > asked.point() && !all) {
            throw new Refusal(409, "Later operations edit or repeat content that was deleted before " + wanted
                    + ". Nothing was erased. The first point that erases this content is " + point);
        }
        SequencedMessage last = message(point);
        if (point == head && last != null && last.type() == MessageType.OP) {
            // The last message of a log cannot be deleted. A leave follows it when the document is next loaded.
            throw new Refusal(503, "The document is being restarted", 1);
        }
        Version base = base(point);
        ContainerPast past = states.load(base.id(), point, start.lastEdit());
        ErasableEntries entries = past.erasableEntries();
        if (!entries.byPath().isEmpty() && point < head) {
            ContainerPast following = states.load(base.id(), point, start.lastEdit());
            entries = following.erasableEntries();
            follow(following, point);
        }
        reload = past.erase(entries) ? Reload.REQUIRED : null;
        newAttachments(past, point, complete).forEach(past::keep);
        LogReader later = new LogReader(store, key, point, head);
        for (LoggedMessage message = later.next(); message != null; message = later.next()) {
            past.keepWhatIsUsedBy(message.read());
        }
        Set<String> removed = past.unreferenced();
        GitCommit first = NamedVersions.commit(base.commit().tree(),
                last == null ? base.commit().seconds() * 1000 : last.timestamp(), "History erased before " + point);
        String previous = store(first, write(PastStates.summary(past, removed, past.protocol()), base), ERASED);
        retained = past.retainedEntries();
        List<Commits.Entry> stored = storedCommits();
        for (int i = 0; i < chain.size(); i++) {
            Version summary = chain.get(i);
            if (summary.sequenceNumber() > point) {
                buffer.readAhead(stored, i);
                ContainerPast own = states.load(summary.id(), summary.sequenceNumber(), start.lastEdit());
                var _ = own.erase(entries);
                previous = store(summary.commit(), write(PastStates.summary(own, removed, summary.state()), summary),
                        List.of(previous));
            }
            commits.put(summary.id(), previous);
        }
        return point;
    }

    /**
     * Returns the recent attachments to which nothing has ever referred. The edits with their handles may be pending.
     *
     * @param complete the sequence number after which the log has all messages
     */
    private Set<String> newAttachments(ContainerPast past, int point, int complete)
            throws StoreException, ProtocolException {
        Set<String> uploads = UnusedObjects.recentUploads(store, key);
        Set<String> candidates = past.unreferencedAttachments(uploads);
        if (candidates.isEmpty()) {
            return candidates;
        }
        Set<String> attached = new HashSet<>();
        Version first = chain.getFirst();
        if (first.sequenceNumber() >= complete && first.commit().parents().equals(ERASED)) {
            // An earlier erasure has kept these. Other summaries can also have deleted ones.
            attached.addAll(states.load(first.id(), first.sequenceNumber(), first.sequenceNumber())
                    .unreferencedAttachments(uploads));
        }
        LogReader log = new LogReader(store, key, complete, point);
        for (LoggedMessage message = log.next(); message != null; message = log.next()) {
            try {
                past.recall(message.read(), attached::add, candidates::remove);
            } catch (ProtocolException unreadable) {
                // It may refer to any of those so far.
                attached.clear();
            }
        }
        candidates.retainAll(attached);
        return candidates;
    }

    private ErasurePoint pointFrom(int from) throws StoreException, ProtocolException {
        return ErasurePoint.find(store, key, base(from).sequenceNumber(), from);
    }

    /* Such an operation contains the deleted content, or cannot be applied without it. Returns 0 if there is none. */
    private int lastUseOfDeleted(ErasurePoint start) throws StoreException, ProtocolException {
        if (start.point() == head) {
            return 0;
        }
        ContainerPast past = states.load(base(start.point()).id(), start.point(), start.lastEdit());
        follow(past, start.point());
        return past.lastUseOfDeleted();
    }

    private void follow(ContainerPast past, int point) throws StoreException, ProtocolException {
        LogReader later = new LogReader(store, key, point, head);
        for (LoggedMessage message = later.next(); message != null; message = later.next()) {
            past.follow(message.read());
        }
    }

    private List<Commits.Entry> storedCommits() {
        return chain.stream().map(summary -> new Commits.Entry(summary.id(), summary.commit())).toList();
    }

    private Version base(int point) {
        return chain.reversed().stream().filter(summary -> summary.sequenceNumber() <= point).findFirst()
                .orElse(chain.getFirst());
    }

    private @Nullable SequencedMessage message(int sequenceNumber) throws StoreException, ProtocolException {
        List<LoggedMessage> found = store.messages(key, sequenceNumber - 1, sequenceNumber + 1, 1);
        return found.isEmpty() ? null : found.getFirst().read();
    }

    /* Adds a tree with handles to a summary, and returns its id. */
    private String write(SummaryNode.Tree tree, Version base) throws ProtocolException {
        StagedObjects staged = new StagedObjects(buffer, key);
        String id = new SummaryStore(staged).write(tree, base.id());
        buffer.add(staged.objects());
        return id;
    }

    /* Adds a commit like another one, whose tree is the redaction of a stored one, and returns its id. */
    private String store(GitCommit like, String tree, List<String> parents) throws StoreException, ProtocolException {
        GitCommit commit = redaction
                .commit(new GitCommit(tree, parents, like.author(), like.email(), like.seconds(), like.message()));
        if (!commit.equals(like)) {
            buffer.add(redaction.takeAdded());
            buffer.add(List.of(commit));
        }
        // The first new commit also stops a retention run, which could delete objects that the later ones need.
        if (buffer.isFull() || commits.isEmpty()) {
            flush();
        }
        return commit.id();
    }

    private void flush() throws StoreException {
        List<GitObject> objects = buffer.takeAdded();
        if (!objects.isEmpty()) {
            documents.put(key, objects);
        }
    }

    private String replacement(Version summary) {
        return Objects.requireNonNull(commits.get(summary.id()));
    }

    private String latest() {
        return replacement(chain.getLast());
    }

    /* Redacts the messages after a sequence number, and then makes the new summaries those of the document. */
    private void activate(int after) throws Refusal, StoreException, ProtocolException {
        flush();
        // The request that completes an interrupted one may find no content to change.
        tellClients();
        // The chunks of an edit fit together only if all of them change at once, also those in summaries.
        List<LoggedMessage> together = new ArrayList<>(packed);
        together.removeIf(message -> message.sequenceNumber() <= after);
        LogReader log = new LogReader(store, key, after, head);
        for (List<LoggedMessage> page = log.nextPage(); !page.isEmpty(); page = log.nextPage()) {
            List<LoggedMessage> changed = new ArrayList<>();
            // So do the operations that set and remove the key of a suggested deletion.
            page.stream().map(redaction::message).filter(Objects::nonNull).forEach(message -> (!message.shapesQuorum()
                    && message.json().contains(SuggestionKeys.DELETION) ? together : changed).add(message));
            if (!changed.isEmpty()) {
                rewrite(changed, null);
            }
        }
        // The retention may have deleted a part meanwhile.
        SummaryStore objects = new SummaryStore(new StagedObjects(store, key));
        objects.requireComplete(objects.commit(latest()).tree(), null);
        // The service reads the acknowledgements after the latest summary, and needs the commits that they name.
        for (LoggedMessage logged : store.quorumMessages(key, chain.getLast().sequenceNumber(), head + 1)) {
            SequencedMessage message = logged.read();
            if (message.type() == MessageType.SUMMARY_ACK && message.body() instanceof MessageBody.SummaryAck ack) {
                together.add(new LoggedMessage(logged.sequenceNumber(), true,
                        logged.json().replace(ack.handle(), commits.getOrDefault(ack.handle(), latest()))));
            }
        }
        together.sort(Comparator.comparingInt(LoggedMessage::sequenceNumber));
        rewrite(together, new RefChange(key, key.documentId(), chain.getLast().id(), latest(), Set.of()));
        // For those that have loaded the document since the first notice.
        tellClients();
    }

    private void tellClients() throws StoreException, ProtocolException {
        if (reload != null) {
            SequencedMessage last = message(head);
            SequencedMessage noop = new SequencedMessage(null, head + 1,
                    last == null ? chain.getLast().state().minimumSequenceNumber() : last.minimumSequenceNumber(), -1,
                    -1, MessageType.NOOP, RawJson.of(JsonValue.parse(reload)), null, null, null,
                    Math.max(documents.now(), last == null ? 0 : last.timestamp()));
            JsonWriter json = new JsonWriter();
            noop.write(json);
            LoggedMessage logged = LoggedMessage.of(noop, json.toString());
            store.write(List.of(new StoreWrite.Append(key, List.of(logged), null, null)));
            head++;
        }
    }

    private void rewrite(List<LoggedMessage> messages, @Nullable RefChange ref) throws Refusal, StoreException {
        if (!rewriting.rewrite(new LogRewrite(key, head, messages, ref))) {
            throw new Refusal(503, "Another server has changed the document meanwhile", 1);
        }
    }

    @FunctionalInterface
    private interface Target {
        String of(GitCommit commit) throws StoreException, ProtocolException;
    }

    /* Some drivers set refs of their own to the summaries that they upload. */
    private void moveClientRefs(Target target) throws Refusal, StoreException, ProtocolException {
        for (Map.Entry<String, String> ref : store.refs(key).entrySet()) {
            if (!ref.getKey().equals(key.documentId()) && !ref.getKey().equals(NamedVersions.REF)
                    && store.object(key, ref.getValue()) instanceof GitCommit commit) {
                String moved = target.of(commit);
                flush();
                rewrite(List.of(), new RefChange(key, ref.getKey(), ref.getValue(), moved, Set.of()));
            }
        }
    }

    /**
     * Deletes the versions before a point, redacts the others, and returns the deleted ones.
     *
     * @param statesOnly whether those that contain operations or removed entries are replaced by their states
     */
    private List<NamedVersion> rewriteVersions(int from, boolean statesOnly)
            throws Refusal, StoreException, ProtocolException {
        return new VersionNames(documents, key).rewrite(version -> {
            if (version.sequenceNumber() < from) {
                return null;
            }
            NamedVersion kept = version;
            VersionObjects objects = new VersionObjects(documents, key);
            SummaryNode.Tree state = !statesOnly ? null : objects.isState(version)
                    ? states.withoutRemovedEntries(version.id(), version.sequenceNumber())
                    : states.version(version.id(), version.sequenceNumber());
            if (state != null) {
                kept = objects.ofState(version, state);
                documents.put(key, objects.added());
                objects = new VersionObjects(documents, key);
            }
            kept = objects.redacted(kept, redaction);
            if (!objects.added().isEmpty()) {
                documents.put(key, objects.added());
            }
            return kept;
        });
    }

    /* The message at the point lets a client that has seen it continue. An operation can contain what it has deleted. */
    private void deleteMessages(int oldest) throws StoreException, ProtocolException {
        SequencedMessage last = message(oldest);
        int before = last != null && last.type() == MessageType.OP ? oldest + 1 : oldest;
        int deleted;
        do {
            deleted = store.deleteMessages(key, before, MESSAGES_PER_DELETION);
        } while (deleted > 0);
    }
}
