package dev.thalweg.server.internal.session;

import dev.thalweg.container.internal.replica.BatchAssembler;
import dev.thalweg.container.internal.replica.ContainerReplica;
import dev.thalweg.container.internal.replica.Decision;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Subscription;
import dev.thalweg.protocol.DocumentMessage;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.Nack;
import dev.thalweg.protocol.SequencedMessage;
import dev.thalweg.protocol.TokenClaims;
import dev.thalweg.protocol.internal.Rejections;
import dev.thalweg.rules.internal.BatchAdmission;
import dev.thalweg.sequencing.internal.Sequencer;
import dev.thalweg.sequencing.internal.Ticket;
import dev.thalweg.server.Limit;
import dev.thalweg.server.auth.internal.Credential;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.StoreWrite;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sequences, checks and writes the messages of one document. Its methods are called on the document's loop, and only add
 * steps to a queue.
 */
/*
 * The steps are done in rounds, one round at a time, on a thread that may block. A round takes the waiting steps,
 * sequences their messages, applies them to the replica, and submits them as one write. The next round begins when that
 * has completed. So all messages of a round share one disk sync, the sequencer and the replica are ahead of the log by at
 * most one round, and at the beginning of a round they equal the log. Only rounds touch them.
 */
final class Ordering {
    /** A refused batch. */
    record Refusal(Member member, Nack nack) {}

    /** The steps that are written together. Steps use it on its thread; afterwards the session reads it on the loop. */
    final class Round {
        final OpBatch batch = new OpBatch();
        final List<Refusal> refusals = new ArrayList<>(0);
        final List<DocumentLock.Result> locks = new ArrayList<>(0);
        final double now = context.now();
        /** Whether a noop of a client may have raised the minimum sequence number. */
        boolean absorbed;
        /** Whether the write includes a checkpoint even if none is due. */
        boolean checkpoint;
        private boolean ended;
        private boolean holding;

        /** Returns whether it has anything to store. */
        boolean writes() {
            return !batch.isEmpty() || changesLock();
        }

        boolean changesLock() {
            return !locks.isEmpty() && locks.stream().anyMatch(DocumentLock.Result::changed);
        }

        Sequencer sequencer() {
            return sequencer;
        }

        /** Adds the message that was sequenced last. Does nothing for null. */
        void append(@Nullable SequencedMessage message) {
            if (message != null) {
                batch.add(message);
                replica.follow(message);
            }
        }

        /** Adds the answer to a summarize message. An accepted summary becomes the latest with this write. */
        void answer(SequencedMessage proposal, SummaryVerdict judged) {
            SummaryVerdict verdict = judged.commit() == null || latestSummary == null
                    || latestSummary.equals(judged.parent()) ? judged
                            : Summaries.refusal(proposal, "its parent was followed by " + latestSummary + " meanwhile");
            if (verdict.commit() != null) {
                latestSummary = verdict.commit();
                batch.ref(verdict.commit());
            }
            batch.answered(proposal);
            append(sequencer.system(verdict.answer().type(), verdict.answer().contents(), now));
        }

        /** Returns the replica with all messages of this round so far, or null if the document cannot be read. */
        @Nullable
        ContainerReplica replica() throws StoreException {
            return replica.get(batch.messages());
        }
    }

    /** Receives the results of rounds on the loop. */
    interface Results {
        /** @param failure null if the messages of the round are durable */
        void written(Round round, @Nullable StoreException failure);

        /** Called instead after an unexpected exception. Nothing of the round was written. */
        void crashed(Throwable cause);
    }

    /**
     * @param characters of the messages in it
     * @param task       null unless the step must be the first one in its round that sequences anything
     */
    private record Step(Consumer<Round> work, long characters, @Nullable CompletableFuture<?> task) {}

    /** Messages that wait for a {@link SpareReplica}. */
    private record Parked(Sender sender, List<DocumentMessage> messages, long received, long characters) {}

    /** A connection in write mode. */
    private static final class Sender {
        final Member member;
        final TokenClaims claims;
        final IncompleteBatch incomplete;
        /* Set when a batch was refused. The client knows that this holds for all later messages, too. */
        boolean ignored;
        /* The client sequence number with which a rejected batch began, or 0. A message that has it ends `ignored`. */
        int resumeAt;
        /* The number of its entries among the parked messages. */
        int parked;
        /* Whether the checks have decided on one of its edits. The first ones may have been made offline. */
        boolean checked;
        /* Whether it uses Levee's protocol. */
        boolean phoenix;

        Sender(Member member, TokenClaims claims, IncompleteBatch incomplete) {
            this.member = member;
            this.claims = claims;
            this.incomplete = incomplete;
        }
    }

    /* A round ends after about this many characters or steps, so that its first messages do not wait for long. */
    private static final int MAX_CHARACTERS = 1 << 20;
    private static final int MAX_STEPS = 4096;
    /* The most that a character of a message takes while that is parsed alone, as for its marks or its chunk. */
    private static final int PARSED_BYTES = 24;

    private final SessionContext context;
    private final DocumentKey key;
    private final Loop loop;
    private final Results results;
    private final Queue<Step> steps = new ConcurrentLinkedQueue<>();
    private final AtomicLong waiting = new AtomicLong();

    // Used by rounds.
    private final Sequencer sequencer;
    private final DocumentReplica replica;
    private final Admission admission;
    private final CheckTimer checkTimer;
    private final DocumentLock lock;
    private final Map<String, Sender> senders = new HashMap<>();
    /* Oldest first. */
    private final Queue<Parked> parked = new ArrayDeque<>();
    private int sinceCheckpoint;
    /* Null until this session has accepted one. */
    private @Nullable String latestSummary;

    // Used on the loop.
    private boolean starting;
    private boolean running;
    private boolean closed;
    private @Nullable Runnable whenClosed;
    private @Nullable Subscription batchTimer;

    Ordering(SessionContext context, DocumentKey key, Loop loop, LoadedDocument document, Results results) {
        this.context = context;
        this.key = key;
        this.loop = loop;
        sequencer = document.sequencer();
        lock = new DocumentLock(document.lock(), sequencer.sequenceNumber());
        this.results = results;
        replica = new DocumentReplica(context, key);
        admission = new Admission(context, key, replica);
        checkTimer = new CheckTimer(context, loop, admission);
    }

    /** Adds a step. An exception in it ends the session. */
    void add(Consumer<Round> work) {
        add(new Step(work, 0, null));
    }

    /** Adds a connection in write mode to the quorum. */
    void join(Member member, TokenClaims claims) {
        add(round -> {
            senders.put(member.clientId(), new Sender(member, claims, new IncompleteBatch(context.replicas())));
            round.append(sequencer.join(member.clientId(), member.client(), round.now));
        });
    }

    /** Notes that a connection uses Levee's protocol, and the client sequence number with which it begins. */
    void startPhoenix(String clientId, int first) {
        add(round -> {
            Sender sender = senders.get(clientId);
            if (sender != null) {
                sender.phoenix = true;
                sequencer.startAt(clientId, first);
            }
        });
    }

    /**
     * Removes a connection.
     *
     * @param last whether the session may end after it
     */
    void leave(String clientId, boolean last) {
        add(round -> {
            Sender sender = senders.remove(clientId);
            if (sender != null) {
                sender.incomplete.drop();
            }
            round.checkpoint |= last;
            round.append(sequencer.leave(clientId, round.now));
        });
    }

    /** Sequences the messages of a connection, up to the first batch that is refused. */
    void submit(Member member, List<DocumentMessage> messages) {
        long received = System.nanoTime();
        long characters = 0;
        for (DocumentMessage message : messages) {
            characters += BatchAssembler.characters(message);
        }
        long size = characters;
        add(new Step(round -> {
            if (!parks(round, member, messages, received, size)) {
                receive(round, member, messages, received);
                keepSpare(round);
            }
        }, size, null));
    }

    /** Locks or unlocks the document after the steps so far. */
    void lock(LockRequest request, Newcomer caller) {
        add(round -> round.locks.add(lock.request(request, caller, sequencer.sequenceNumber())));
    }

    /** Runs a task, and completes a future on its thread. That fails if the session ends before. */
    <T extends @Nullable Object> void run(DocumentTask<T> task, CompletableFuture<T> result) {
        runInRound(round -> task, result);
    }

    /** Does the same for a task that adds messages to its round. */
    <T extends @Nullable Object> void runInRound(Function<Round, DocumentTask<T>> task, CompletableFuture<T> result) {
        add(new Step(round -> new Running(round).run(task.apply(round), result), 0, result));
    }

    /** Returns the number of characters that wait for a round. */
    long waiting() {
        return waiting.get();
    }

    /** Returns whether all steps are done and written. */
    boolean idle() {
        return !running && steps.isEmpty();
    }

    /** Drops the waiting steps, and calls back when no write is pending, after which another session may read the log. */
    void close(Runnable done) {
        closed = true;
        if (batchTimer != null && !running) {
            batchTimer.cancel();
        }
        for (Step step = steps.poll(); step != null; step = steps.poll()) {
            drop(step);
        }
        if (running) {
            whenClosed = done;
            return;
        }
        replica.discard();
        senders.values().forEach(sender -> sender.incomplete.drop());
        done.run();
    }

    // ---- on the loop

    private void add(Step step) {
        if (closed) {
            drop(step);
            return;
        }
        waiting.addAndGet(step.characters());
        steps.add(step);
        if (!running && !starting) {
            // At the end of this turn of the loop, so that all frames that have arrived are in one round.
            starting = true;
            loop.execute(this::start);
        }
    }

    private void drop(Step step) {
        if (step.task() != null) {
            step.task().completeExceptionally(new StoreException(key + " was closed"));
        }
    }

    private void start() {
        starting = false;
        if (running || closed || steps.isEmpty()) {
            return;
        }
        Round round = new Round();
        context.replicas().threads().execute(() -> onThread(round, () -> work(round)));
        running = true;
        checkTimer.watch();
    }

    private void finished(Round round, @Nullable StoreException failure, @Nullable Throwable crash) {
        running = false;
        checkTimer.stop();
        if (whenClosed != null) {
            close(whenClosed);
        } else if (crash != null) {
            results.crashed(crash);
        } else {
            if (failure == null) {
                // The next round can be sequenced and written during the broadcast.
                start();
            }
            if (round.holding) {
                watchIncomplete();
            }
            results.written(round, failure);
        }
    }

    private void watchIncomplete() {
        if (batchTimer == null) {
            batchTimer = loop.after(Math.max(1, context.replicas().limits().getInt(Limit.BATCH_IDLE_TIME) / 4), () -> {
                batchTimer = null;
                add(this::expire);
            });
        }
    }

    // ---- in a round

    private void onThread(Round round, Runnable work) {
        try {
            work.run();
            write(round);
        } catch (Admission.GivenUp e) {
            // Another thread has finished the round.
        } catch (RuntimeException | Error e) {
            loop.execute(() -> finished(round, null, e));
            if (e instanceof Error error) {
                throw error;
            }
        }
    }

    private void work(Round round) {
        replica.begin();
        for (int count = 0; count < MAX_STEPS && !round.ended && round.batch.characters() < MAX_CHARACTERS; count++) {
            Step next = steps.peek();
            // The queue is emptied when the session ends.
            if (next == null || next.task() != null && round.writes() || !steps.remove(next)) {
                return;
            }
            waiting.addAndGet(-next.characters());
            next.work().accept(round);
        }
    }

    private void write(Round round) {
        OpBatch batch = round.batch;
        checkTimer.decided();
        replica.end(batch.ref() != null);
        if (!round.writes()) {
            loop.execute(() -> finished(round, null, null));
            return;
        }
        sinceCheckpoint += batch.size();
        String checkpoint = null;
        if (round.checkpoint || round.changesLock()
                || sinceCheckpoint >= context.limits().getInt(Limit.MESSAGES_PER_CHECKPOINT)) {
            checkpoint = lock.checkpoint(sequencer);
            sinceCheckpoint = 0;
        }
        context.committer().submitOrWrite(new StoreWrite.Append(key, batch.messages(), checkpoint, batch.ref()),
                failure -> loop.execute(() -> finished(round, failure, null)));
    }

    /* The next refusal can be another user's first one. */
    private void keepSpare(Round round) {
        if (!round.ended && senders.size() > 1 && admission.expectsRefusals() && !replica.isMissing()) {
            var _ = replica.prepareSpare(round.batch.messages(), this::spareLoaded);
        }
    }

    /* A user whose batch was refused waits until the next refusal would not make the others wait. */
    private boolean parks(Round round, Member member, List<DocumentMessage> messages, long received, long characters) {
        Sender sender = senders.get(member.clientId());
        if (sender == null || sender.parked == 0 && !(senders.size() > 1 && mayCostReplica(sender)
                && (!parked.isEmpty() || replica.prepareSpare(round.batch.messages(), this::spareLoaded)))) {
            return false;
        }
        sender.parked++;
        waiting.addAndGet(characters);
        parked.add(new Parked(sender, messages, received, characters));
        return true;
    }

    /* Many clients can return at once. A new one that would wait for a load in any case lets those who are editing go first. */
    private boolean mayCostReplica(Sender sender) {
        return admission.mayCostReplica(sender.member) || !sender.checked && admission.expectsRefusals()
                && (replica.isMissing() || parked.stream().anyMatch(other -> !other.sender().checked));
    }

    /* Called on any thread. */
    private void spareLoaded() {
        wake(true);
    }

    private void wake(boolean waited) {
        try {
            loop.execute(() -> add(round -> unpark(round, waited)));
        } catch (RejectedExecutionException stopped) {
            // The service does not wait for the load of a spare when it stops.
        }
    }

    /* The oldest messages wait for one load at most, because each spare may be evicted or outdated before its use. */
    private void unpark(Round round, boolean waited) {
        Parked next = parked.peek();
        boolean present = next != null && senders.containsKey(next.sender().member.clientId());
        if (next == null || present && !waited && replica.prepareSpare(round.batch.messages(), this::spareLoaded)) {
            return;
        }
        parked.remove();
        next.sender().parked--;
        waiting.addAndGet(-next.characters());
        wake(false);
        // A client that has left sends its pending edits again.
        if (present) {
            receive(round, next.sender().member, next.messages(), next.received());
        }
    }

    private void receive(Round round, Member member, List<DocumentMessage> messages, long received) {
        Sender sender = senders.get(member.clientId());
        for (DocumentMessage message : messages) {
            if (sender == null) {
                round.refusals.add(new Refusal(member,
                        Nack.badRequest("Nonexistent client", sequencer.minimumSequenceNumber(), message)));
                return;
            }
            if (sender.resumeAt > 0 && message.clientSequenceNumber() == sender.resumeAt) {
                sender.ignored = false;
                sender.resumeAt = 0;
            }
            if (sender.ignored) {
                return;
            }
            try (BatchMemory.Share memory = context.replicas().batchMemory().share()) {
                memory.require((long) PARSED_BYTES * BatchAssembler.characters(message));
                switch (sender.incomplete.add(message, received, () -> unreadable(round))) {
                    case IncompleteBatch.Result.Complete batch -> {
                        if (!sequence(round, sender, batch.messages(), received, memory)) {
                            return;
                        }
                    }
                    case IncompleteBatch.Result.Held held -> round.holding = true;
                    case IncompleteBatch.Result.Refused refused ->
                            refuse(round, sender, refused.decision(), message.clientSequenceNumber());
                }
            } catch (BatchMemory.Exhausted e) {
                refuse(round, sender, Admission.NO_MEMORY, message.clientSequenceNumber());
            }
        }
    }

    private static boolean unreadable(Round round) {
        try {
            return round.replica() == null;
        } catch (StoreException | RuntimeException e) {
            // It is tried again, and reported, when the batch is complete.
            return false;
        }
    }

    private void expire(Round round) {
        for (Sender sender : senders.values()) {
            Decision overdue = sender.incomplete.overdue();
            if (overdue != null) {
                refuse(round, sender, overdue, -1);
            }
            round.holding |= !sender.incomplete.isEmpty();
        }
    }

    /* Returns whether further messages of the sender can be sequenced. */
    private boolean sequence(Round round, Sender sender, List<DocumentMessage> batch, long received,
            BatchMemory.Share memory) {
        String clientId = sender.member.clientId();
        Runnable undo = sequencer.savepoint(clientId);
        List<SequencedMessage> messages = new ArrayList<>(batch.size());
        WatershedProposal proposal = sender.phoenix ? WatershedProposal.of(batch, sender.member.client(), sender.claims)
                : null;
        for (DocumentMessage message : batch) {
            Ticket ticket = proposal == null ? sequencer.ticket(clientId, message, round.now)
                    : proposal.ticket(sequencer, clientId, round.now);
            switch (ticket) {
                case Ticket.Sequenced sequenced -> messages.add(sequenced.message());
                case Ticket.Duplicate duplicate -> {
                }
                case Ticket.Absorbed absorbed -> round.absorbed = true;
                case Ticket.Refused refused -> {
                    undo.run();
                    round.refusals.add(new Refusal(sender.member, refused.nack()));
                    return false;
                }
            }
        }
        if (BatchAdmission.isNeeded(messages)) {
            int number = messages.getLast().clientSequenceNumber();
            checkTimer.deciding(timeout -> onThread(round, () -> {
                undo.run();
                refuse(round, sender, admission.givenUp(timeout), number);
            }));
            Decision obstacle = lock.obstacle(sender.member, messages.getFirst().referenceSequenceNumber());
            Decision decision = obstacle != null ? obstacle
                    : admission.decide(sender.member, sender.claims, messages, round.batch.messages(), memory);
            sender.checked = true;
            if (!(decision instanceof Decision.Accept)) {
                undo.run();
                sender.resumeAt = decision instanceof Decision.Reject ? batch.getFirst().clientSequenceNumber() : 0;
                refuse(round, sender, decision, number);
                return false;
            }
        }
        for (SequencedMessage message : messages) {
            if (message.type() == MessageType.OP) {
                lock.edited(clientId, message.sequenceNumber());
                round.batch.editedBy(Credential.user(sender.member.client().user()), message, received);
            }
            if (proposal == null) {
                round.append(message);
            } else {
                proposal.answer(context, key, round, message);
            }
        }
        return true;
    }

    private void refuse(Round round, Sender sender, Decision decision, int clientSequenceNumber) {
        sender.ignored = true;
        sender.incomplete.drop();
        Nack nack = admission.refuse(sender.member, decision, clientSequenceNumber);
        round.refusals.add(new Refusal(sender.member, sender.resumeAt == 0 ? nack
                : Rejections.resumable(nack, sequencer.minimumSequenceNumber(), admission.delay(sender.member))));
        // The nack does not wait until a later step has loaded the replica again.
        round.ended = true;
    }

    /** A task while it runs. */
    private final class Running implements DocumentTask.OpenDocument {
        private final Round round;
        private boolean usedReplica;

        Running(Round round) {
            this.round = round;
        }

        <T extends @Nullable Object> void run(DocumentTask<T> task, CompletableFuture<T> result) {
            try {
                result.complete(task.run(this));
            } catch (Throwable e) {
                if (usedReplica) {
                    replica.discard();
                }
                result.completeExceptionally(e);
                if (e instanceof OutOfMemoryError fatal) {
                    throw fatal;
                }
            }
        }

        @Override
        public DocumentKey key() {
            return key;
        }

        @Override
        public int sequenceNumber() {
            return sequencer.sequenceNumber();
        }

        @Override
        public boolean hasWriters() {
            return !sequencer.clients().isEmpty();
        }

        @Override
        public @Nullable ContainerReplica replica() throws StoreException {
            usedReplica = true;
            return round.replica();
        }

        @Override
        public @Nullable String unreadable() {
            return replica.unreadable();
        }

        @Override
        public SummaryResult summarize() throws StoreException, ProtocolException {
            OwnSummary summary = new OwnSummary(context, key);
            SummaryResult obstacle = summary.capture(this);
            return obstacle != null ? obstacle : summary.write(round);
        }

        @Override
        public void discardReplica() {
            replica.discard();
        }
    }
}
