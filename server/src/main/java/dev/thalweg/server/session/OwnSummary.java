package dev.thalweg.server.session;

import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.internal.Replica;
import dev.thalweg.container.internal.ReplicaSummaries;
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
import dev.thalweg.sequencing.Sequencer;
import dev.thalweg.sequencing.Ticket;
import dev.thalweg.server.Limit;
import dev.thalweg.server.session.internal.DocumentTask.OpenDocument;
import dev.thalweg.server.session.internal.SummaryControl;
import dev.thalweg.server.session.internal.SummaryResult;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StagedObjects;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.server.storage.Version;
import dev.thalweg.storage.GitObject;
import dev.thalweg.storage.GitTree;
import dev.thalweg.storage.SummaryBuilder;
import dev.thalweg.storage.SummaryNode;
import dev.thalweg.storage.SummaryStore;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Writes one summary from the replica, in a task of the document. Blocks. */
/*
 * Clients learn the parent of their next summary from a proposal and its acknowledgement, and Fluid's clients accept a
 * proposal only from a member of the quorum. So the service joins, proposes, acknowledges and leaves. These four messages
 * are one write, and nothing is sequenced between the summarized state and them.
 */
final class OwnSummary {
    private static final Client CLIENT = ContainerServices.SUMMARIZER
            .granted(JsonObject.of("id", JsonValue.of("thalweg-service")), Scopes.ALL);
    /* The folders of the root whose entries the writer looks at. */
    private static final Set<String> OPENED = Set.of(SummaryCheck.CHANNELS, "gc");

    private final SessionContext context;
    private final OpenDocument document;
    private final Ordering.Round round;
    private final DocumentKey key;

    OwnSummary(SessionContext context, OpenDocument document, Ordering.Round round) {
        this.context = context;
        this.document = document;
        this.round = round;
        key = document.key();
    }

    /** Returns why the service cannot summarize a document until a client has done so, or null if it can. */
    static @Nullable String unreadable(OpenDocument document, Version latest) throws StoreException {
        Replica replica = document.replica();
        if (replica != null && !replica.summaries().loadedFrom().equals(latest.id())
                && replica.summaries().unreadable() != null) {
            // The latest summary may contain what this replica has ignored.
            document.discardReplica();
            replica = document.replica();
        }
        return replica == null ? document.unreadable() : replica.summaries().unreadable();
    }

    SummaryResult write() throws StoreException, ProtocolException {
        Version latest = Version.latest(context.replicas().store(), key);
        String unreadable = latest == null ? "it has no summary" : unreadable(document, latest);
        if (latest == null || unreadable != null) {
            return new SummaryResult.Unreadable(String.valueOf(unreadable));
        }
        ReplicaSummaries replica = Objects.requireNonNull(document.replica()).summaries();
        String notNow = context.committer().full(key.tenantId(), false);
        notNow = notNow == null ? replica.prepare(latest.sequenceNumber()) : notNow;
        if (notNow != null) {
            return new SummaryResult.Postponed(notNow);
        }
        StagedObjects staged = new StagedObjects(context.replicas().store(), key);
        SummaryStore objects = new SummaryStore(staged);
        String tree = objects.write(replica.write(latest.sequenceNumber(), outline(objects, latest)), latest.id());
        int reference = document.sequenceNumber();
        RawJson contents = RawJson.of(new JsonString(MessageBody.summarizeContents(new MessageBody.Summarize(tree,
                latest.id(), "Summary @" + reference, List.of(latest.id()))).toJson()));
        String clientId = UUID.randomUUID().toString();
        // It follows the join.
        SequencedMessage expected = new SequencedMessage(clientId, reference + 2, 0, 1, reference,
                MessageType.SUMMARIZE, contents, null, null, null, round.now);
        SummaryVerdict verdict = context.summaries().judge(key, staged, expected, round.now);
        if (verdict.commit() != null) {
            String failure = store(verdict.objects());
            if (failure != null) {
                return new SummaryResult.Postponed(failure);
            }
            verdict = context.summaries().confirm(key, expected, verdict);
        }
        String refusal = verdict.commit() == null ? verdict.answer().contents().toJson()
                : sequence(clientId, expected, verdict);
        return refusal != null ? new SummaryResult.Postponed(refusal)
                : new SummaryResult.Written(verdict.objects().stream().mapToLong(each -> each.body().length).sum());
    }

    private @Nullable String sequence(String clientId, SequencedMessage expected, SummaryVerdict verdict) {
        Sequencer sequencer = round.sequencer();
        round.append(sequencer.join(clientId, CLIENT, round.now));
        Ticket ticket = sequencer.ticket(clientId, new DocumentMessage(1, expected.referenceSequenceNumber(),
                MessageType.SUMMARIZE, expected.contents(), null, null), round.now);
        if (ticket instanceof Ticket.Sequenced proposal) {
            round.append(proposal.message());
            round.answer(proposal.message(), verdict);
        }
        round.append(sequencer.leave(clientId, round.now));
        round.checkpoint = true;
        return ticket instanceof Ticket.Refused refused ? refused.nack().message() : null;
    }

    /* Returns why the objects were not stored, or null. */
    private @Nullable String store(List<GitObject> objects) {
        SummaryControl.Times times = context.replicas().summaries().times();
        long millis = times == null ? context.replicas().limits().get(Limit.SUMMARY_TIME) : times.waitMillis();
        CompletableFuture<@Nullable String> stored = new CompletableFuture<>();
        context.committer().submit(new StoreWrite.Put(key, objects),
                failure -> stored.complete(failure == null ? null : failure.reason()));
        return stored.completeOnTimeout("it was not stored within " + millis + " ms", millis, TimeUnit.MILLISECONDS)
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
