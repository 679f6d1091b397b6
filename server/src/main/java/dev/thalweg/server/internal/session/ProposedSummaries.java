package dev.thalweg.server.internal.session;

import dev.thalweg.container.internal.replica.ContainerReplica;
import dev.thalweg.container.internal.replica.ContainerSummaries.Content;
import dev.thalweg.container.internal.replica.SubstituteSummary;
import dev.thalweg.container.internal.replica.SubstituteSummary.Parent;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.server.storage.Version;
import dev.thalweg.server.storage.internal.StagedObjects;
import dev.thalweg.storage.internal.SummaryStore;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Answers the summaries that the clients of one document propose, one at a time. Its methods are called on the document's
 * loop, and the work is done on other threads.
 */
final class ProposedSummaries {
    private final SessionContext context;
    private final DocumentKey key;
    private final Loop loop;
    private final Ordering ordering;
    private final Predicate<String> isThalweg;
    private final Deque<SequencedMessage> proposals = new ArrayDeque<>();
    private boolean busy;
    private boolean closed;

    /** @param isThalweg whether a client id is that of a connected client of Thalweg */
    ProposedSummaries(SessionContext context, DocumentKey key, Loop loop, Ordering ordering,
            Predicate<String> isThalweg) {
        this.context = context;
        this.key = key;
        this.loop = loop;
        this.ordering = ordering;
        this.isThalweg = isThalweg;
    }

    /** Adds summarize messages that are persisted. */
    void add(List<SequencedMessage> messages) {
        proposals.addAll(messages);
        next();
    }

    /** Returns whether an answer has not been passed to the ordering yet. */
    boolean busy() {
        return busy;
    }

    /** Leaves the waiting proposals to the next session. */
    void close() {
        closed = true;
    }

    private void next() {
        SequencedMessage proposal = busy || closed ? null : proposals.poll();
        if (proposal != null) {
            busy = true;
            boolean ofThalweg = isThalweg.test(String.valueOf(proposal.clientId()));
            work(proposal, () -> {
                if (!context.replicas().summaries().reserved(key)) {
                    judge(proposal);
                } else if (ofThalweg) {
                    substitute(proposal);
                } else {
                    // Fluid's clients would assume that the summary has their state of garbage collection.
                    answer(proposal, Summaries.refusal(proposal,
                            "the document has rules, so only the service writes its summaries"));
                }
            });
        }
    }

    /* The document's own replica may be ahead of the proposal, so a temporary one is loaded. */
    private void substitute(SequencedMessage proposal) throws StoreException {
        StagedObjects staged = new StagedObjects(context.replicas().store(), key);
        SummaryStore objects = new SummaryStore(staged);
        SummaryVerdict verdict;
        try {
            Version latest = Version.latest(context.replicas().store(), key);
            ContainerReplica replica = context.replicas()
                    .read(key, new HashMap<>(), proposal.referenceSequenceNumber());
            verdict = latest == null || replica == null
                    ? Summaries.refusal(proposal, "the document has no previous summary")
                    : context.summaries().judge(key, staged, SubstituteSummary.write(proposal, replica,
                            new Parent(latest.id(), latest.sequenceNumber(), OwnSummary.outline(objects, latest)),
                            objects), context.now());
        } catch (ProtocolException e) {
            verdict = Summaries.refusal(proposal, String.valueOf(e.getMessage()));
        }
        if (verdict.commit() == null) {
            answer(proposal, verdict);
        } else {
            store(proposal, verdict, null);
        }
    }

    private void judge(SequencedMessage proposal) throws StoreException, ProtocolException {
        SummaryVerdict verdict = context.summaries().judge(key, new StagedObjects(context.replicas().store(), key),
                proposal, context.now());
        if (verdict.commit() == null) {
            answer(proposal, verdict);
            return;
        }
        SummaryCheck check = new SummaryCheck(context.replicas(), key, verdict);
        CompletableFuture<@Nullable Content> content = new CompletableFuture<>();
        var _ = content.whenComplete((expected, failure) -> {
            if (failure == null) {
                work(proposal, () -> {
                    String fault = expected == null ? null : check.fault(expected);
                    if (fault == null && check.keepsPlaces) {
                        addPlaces(proposal, verdict);
                    } else {
                        store(proposal, verdict, fault);
                    }
                });
            } else {
                loop.execute(() -> {
                    if (!closed) {
                        failed(proposal, failure);
                    }
                });
            }
        });
        loop.execute(() -> ordering.<@Nullable Content>run(check::expected, content));
    }

    /* Without them, the next replica would decide differently about the edits of limited tokens. */
    private void addPlaces(SequencedMessage proposal, SummaryVerdict without) throws StoreException, ProtocolException {
        StagedObjects staged = new StagedObjects(context.replicas().store(), key);
        ContainerReplica replica = context.replicas().read(key, new HashMap<>(), proposal.referenceSequenceNumber());
        SummaryVerdict verdict = replica == null ? without : context.summaries().judge(key, staged,
                SubstituteSummary.withPlaces(proposal, replica, new SummaryStore(staged)), context.now());
        if (verdict.commit() == null) {
            answer(proposal, verdict);
        } else {
            store(proposal, verdict, null);
        }
    }

    private void store(SequencedMessage proposal, SummaryVerdict verdict, @Nullable String fault) {
        if (fault != null) {
            answer(proposal, Summaries.refusal(proposal, fault));
            return;
        }
        context.committer().submit(new StoreWrite.Put(key, verdict.objects()), failure -> {
            if (failure == null) {
                work(proposal, () -> answer(proposal, context.summaries().confirm(key, proposal, verdict)));
            } else {
                answer(proposal, Summaries.refusal(proposal, "it could not be written"));
            }
        });
    }

    private interface Work {
        void run() throws StoreException, ProtocolException;
    }

    /* Loading a summary can take long, so it does not occupy the workers, which other documents wait for. */
    private void work(SequencedMessage proposal, Work work) {
        context.replicas().threads().execute(() -> {
            try {
                work.run();
            } catch (StoreException | ProtocolException | RuntimeException | StackOverflowError e) {
                failed(proposal, e);
            }
        });
    }

    private void failed(SequencedMessage proposal, Throwable cause) {
        context.monitor().failed(key, "cannot validate a summary of " + key, cause);
        answer(proposal, Summaries.refusal(proposal, "it could not be validated"));
    }

    private void answer(SequencedMessage proposal, SummaryVerdict verdict) {
        loop.execute(() -> {
            busy = false;
            ordering.add(round -> round.answer(proposal, verdict));
            next();
        });
    }
}
