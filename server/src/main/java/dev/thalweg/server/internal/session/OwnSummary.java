package dev.thalweg.server.internal.session;

import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.internal.replica.ContainerReplica;
import dev.thalweg.container.internal.replica.ContainerSummaries;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.json.RawJson;
import dev.thalweg.protocol.Client;
import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.MessageBody;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.sequencing.internal.Ticket;
import dev.thalweg.server.Limit;
import dev.thalweg.server.internal.session.DocumentTask.OpenDocument;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.server.storage.Version;
import dev.thalweg.server.storage.internal.ObjectRow;
import dev.thalweg.server.storage.internal.StagedObjects;
import dev.thalweg.server.storage.internal.UneditedSummary;
import dev.thalweg.storage.GitCommit;
import dev.thalweg.storage.GitObject;
import dev.thalweg.storage.GitTree;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.internal.Scribe;
import dev.thalweg.storage.internal.SummaryBuilder;
import dev.thalweg.storage.internal.SummaryStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One summary from the replica. Its methods block, and are called one after another. */
/*
 * Clients learn the parent of their next summary from a proposal and its acknowledgement, and Fluid's clients accept a
 * proposal only from a member of the quorum. So the service joins, proposes, acknowledges and leaves.
 *
 * With write(), these four messages are one write, and nothing is sequenced between the summarized state and them. With
 * join(), store() and finish(), edits continue while the objects are stored. The service's membership then keeps the
 * minimum sequence number from passing the summarized state, as that of a client which writes a summary does.
 */
final class OwnSummary {
    private static final Client CLIENT = ContainerServices.SUMMARIZER
            .granted(JsonObject.of("id", JsonValue.of("thalweg-service")), Scopes.ALL);
    /* The folders of the root whose entries the writer looks at. */
    private static final Set<String> OPENED = Set.of(SummaryCheck.CHANNELS, "gc");
    /* Of an entry of a stored folder, besides its name. */
    private static final int ENTRY_BYTES = 27;

    /** @param reference the sequence number of the summarized state */
    private record Captured(Version parent, SummaryNode.Tree tree, int reference) {}

    private record Stored(RawJson proposal, SummaryVerdict verdict) {}

    private final SessionContext context;
    private final DocumentKey key;
    private final String clientId = UUID.randomUUID().toString();
    private @Nullable Captured captured;
    private @Nullable Stored stored;
    private boolean unedited;
    private String refusal = "it was not stored";

    OwnSummary(SessionContext context, DocumentKey key) {
        this.context = context;
        this.key = key;
    }

    /** Returns why the service cannot summarize a document until a client has done so, or null if it can. */
    static @Nullable String unreadable(OpenDocument document, Version latest) throws StoreException {
        ContainerReplica replica = document.replica();
        if (replica != null && !replica.summaries().loadedFrom().equals(latest.id())
                && replica.summaries().unreadable() != null) {
            // The latest summary may contain what this replica has ignored.
            document.discardReplica();
            replica = document.replica();
        }
        return replica == null ? document.unreadable() : replica.summaries().unreadable();
    }

    /** Copies what has changed from the replica, in a task. Returns why there is no summary, or null if there is one. */
    @Nullable
    SummaryResult capture(OpenDocument document) throws StoreException, ProtocolException {
        Version latest = Version.latest(context.replicas().store(), key);
        String unreadable = latest == null ? "it has no summary" : unreadable(document, latest);
        if (latest == null || unreadable != null) {
            return new SummaryResult.Unreadable(String.valueOf(unreadable));
        }
        ContainerSummaries replica = Objects.requireNonNull(document.replica()).summaries();
        // No quota applies, because old operations and unused attachments are deleted only after a summary.
        String notNow = context.committer().full();
        notNow = notNow == null ? replica.prepare(latest.sequenceNumber()) : notNow;
        if (notNow != null) {
            return new SummaryResult.Postponed(notNow);
        }
        SummaryStore objects = new SummaryStore(new StagedObjects(context.replicas().store(), key));
        captured = new Captured(latest, replica.write(latest.sequenceNumber(), outline(objects, latest)),
                document.sequenceNumber());
        return null;
    }

    /** Makes it an {@link UneditedSummary}. No operation may lie between its parent and the captured state. */
    void markUnedited() {
        unedited = true;
    }

    /** Returns about how many bytes it adds to the store, before compression. */
    long bytes() {
        return bytes(Objects.requireNonNull(captured).tree());
    }

    private static long bytes(SummaryNode.Tree tree) {
        long bytes = 0;
        for (Map.Entry<String, SummaryNode> entry : tree.entries().entrySet()) {
            bytes += ENTRY_BYTES + entry.getKey().length() + (entry.getValue() instanceof SummaryNode.Tree folder
                    ? bytes(folder) : entry.getValue() instanceof SummaryNode.Blob blob ? blob.content().length() : 0);
        }
        return bytes;
    }

    /** Does all the rest in the round in which it was captured. */
    SummaryResult write(Ordering.Round round) throws ProtocolException {
        store(round.now);
        if (stored == null) {
            return new SummaryResult.Postponed(refusal);
        }
        join(round);
        return finish(round);
    }

    /** Joins the quorum, in the round in which it was captured. */
    void join(Ordering.Round round) {
        round.append(round.sequencer().join(clientId, CLIENT, round.now));
    }

    /** Stores its objects, on any thread. */
    void store(double now) throws ProtocolException {
        Captured state = Objects.requireNonNull(captured);
        String parent = state.parent().id();
        StagedObjects staged = new StagedObjects(context.replicas().store(), key);
        String tree = new SummaryStore(staged).write(state.tree(), parent);
        RawJson contents = RawJson.of(new JsonString(MessageBody.summarizeContents(
                new MessageBody.Summarize(tree, parent, "Summary @" + state.reference(), List.of(parent))).toJson()));
        // The commit does not depend on the messages that may come between the join and this one.
        SequencedMessage expected = new SequencedMessage(clientId, state.reference() + 2, 0, 1, state.reference(),
                MessageType.SUMMARIZE, contents, null, null, null, now);
        SummaryVerdict verdict = context.summaries().judge(key, staged, expected, now);
        if (verdict.commit() != null && unedited) {
            verdict = marked(verdict, UneditedSummary.after(state.parent(), state.reference()));
        }
        if (verdict.commit() != null) {
            String failure = store(verdict.objects());
            if (failure != null) {
                refusal = failure;
                return;
            }
            verdict = context.summaries().confirm(key, expected, verdict);
        }
        if (verdict.commit() == null) {
            refusal = verdict.answer().contents().toJson();
        } else {
            stored = new Stored(contents, verdict);
        }
    }

    /* The answer still names the former commit, but propose() writes its own. */
    private static SummaryVerdict marked(SummaryVerdict verdict, UneditedSummary mark) {
        List<GitObject> objects = new ArrayList<>();
        String id = null;
        for (GitObject object : verdict.objects()) {
            if (object instanceof GitCommit commit) {
                objects.add(mark.addTo(commit));
                id = objects.getLast().id();
            } else {
                objects.add(object);
            }
        }
        return new SummaryVerdict(verdict.answer(), id, verdict.parent(), objects);
    }

    /** Makes it the latest summary if it was stored, and leaves the quorum in any case. */
    SummaryResult finish(Ordering.Round round) {
        SummaryResult result = stored == null ? new SummaryResult.Postponed(refusal) : propose(round, stored);
        round.append(round.sequencer().leave(clientId, round.now));
        round.checkpoint = true;
        return result;
    }

    private SummaryResult propose(Ordering.Round round, Stored summary) {
        SummaryVerdict verdict = summary.verdict();
        String commit = Objects.requireNonNull(verdict.commit());
        Ticket ticket = round.sequencer().ticket(clientId, new DocumentMessage(1,
                Objects.requireNonNull(captured).reference(), MessageType.SUMMARIZE, summary.proposal(), null, null),
                round.now);
        if (!(ticket instanceof Ticket.Sequenced proposal)) {
            return new SummaryResult.Postponed(
                    ticket instanceof Ticket.Refused refused ? refused.nack().message() : "it was not sequenced");
        }
        round.append(proposal.message());
        round.answer(proposal.message(), new SummaryVerdict(
                new Scribe.Answer(MessageType.SUMMARY_ACK, MessageBody
                        .summaryAckContents(new MessageBody.SummaryAck(commit, proposal.message().sequenceNumber()))),
                commit, verdict.parent(), verdict.objects()));
        if (!commit.equals(round.batch.ref())) {
            return new SummaryResult.Postponed("another summary was accepted meanwhile");
        }
        if (unedited) {
            round.batch.markUnedited();
        }
        return new SummaryResult.Written(verdict.objects().stream().mapToLong(each -> each.body().length).sum());
    }

    /* Returns why the objects were not stored, or null. */
    private @Nullable String store(List<GitObject> objects) {
        SummaryControl.Times times = context.replicas().summaries().times();
        long millis = times == null ? context.replicas().limits().get(Limit.SUMMARY_TIME) : times.waitMillis();
        if (context.replicas().store().durable()) {
            objects.forEach(ObjectRow::prepare);
        }
        CompletableFuture<@Nullable String> written = new CompletableFuture<>();
        context.committer().submit(new StoreWrite.Put(key, objects),
                failure -> written.complete(failure == null ? null : failure.reason()));
        return written.completeOnTimeout("it was not stored within " + millis + " ms", millis, TimeUnit.MILLISECONDS)
                .join();
    }

    /** Returns the names and kinds of a summary's entries, without reading them. */
    static SummaryNode.Tree outline(SummaryStore objects, Version summary) throws ProtocolException {
        return outline(objects, summary.commit().tree(), OPENED);
    }

    private static SummaryNode.Tree outline(SummaryStore objects, String tree, Set<String> opened)
            throws ProtocolException {
        SummaryBuilder outline = new SummaryBuilder();
        for (GitTree.Entry entry : objects.tree(tree).entries()) {
            String name = SummaryCheck.name(entry);
            outline.put(name, entry.folder() && opened.contains(name) ? outline(objects, entry.id(), Set.of())
                    : new SummaryNode.Handle("", !entry.folder()));
        }
        return outline.build();
    }
}
