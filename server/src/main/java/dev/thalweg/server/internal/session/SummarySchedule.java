package dev.thalweg.server.internal.session;

import dev.thalweg.container.internal.replica.ContainerReplica;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.platform.Subscription;
import dev.thalweg.protocol.Client;
import dev.thalweg.protocol.Signal;
import dev.thalweg.server.Limit;
import dev.thalweg.server.internal.session.DocumentTask.OpenDocument;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.LoggedMessage;
import dev.thalweg.server.storage.StoreException;
import dev.thalweg.server.storage.Version;
import dev.thalweg.server.storage.internal.LogReader;
import dev.thalweg.server.storage.internal.StagedObjects;
import dev.thalweg.server.storage.internal.UneditedSummary;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Decides when the service writes the summaries of one open document, and tells its clients. Used on its loop. */
/*
 * A summary saves new clients the operations before it, but stores each changed structure completely. So while clients
 * edit, it waits until the operations are larger than the last summary was. That keeps the stored summaries in proportion
 * to the log, and the operations that a new client reads in proportion to the document.
 *
 * docs/reference/service.md has the conditions. The size of the last summary is that of the parts that it has changed,
 * and counts as zero when a document has just been loaded. A changed part that the service cannot read is looked for
 * CHECK_OPERATIONS after each summary, and once a minute.
 *
 * A summary without edits is marked, so that the history skips its messages, and retention and tokens with a limited
 * history ignore it. Otherwise the views of other users would end the time in which an absent client can reconnect with
 * its edits. Joins and leaves are counted across sessions.
 */
final class SummarySchedule {
    /** Why a task looks at the document. */
    enum Reason {
        /** No summary is due, but clients must learn early if the service cannot write one. */
        CHECK,
        /** It is left to a client of the type summarizer if one is connected. */
        DUE,
        OVERDUE,
        /** All clients have left. */
        IDLE,
        /** Many clients have come and gone. If there are operations too, it is like {@link #DUE}. */
        VISITS;

        /** Returns whether a connected client of the type summarizer takes precedence over the service. */
        boolean yieldsToSummarizer() {
            return this == DUE || this == VISITS;
        }
    }

    /** What a summary would achieve, as a task finds out from the stored document. */
    private enum Purpose {
        /** It removes what nothing refers to, and also covers any edits. */
        COLLECT_GARBAGE,
        /** It covers new operations, or drops what the latest one has kept of deleted content. */
        COVER_EDITS,
        /** It only saves clients the joins and leaves before it, and becomes an {@link UneditedSummary}. */
        COVER_VISITS
    }

    private static final System.Logger LOG = SafeLog.of(SummarySchedule.class);
    private static final long MINUTE = 60_000;
    /* After this many operations, the elected client would have written a summary. */
    private static final int CHECK_OPERATIONS = 100;
    /* Operations of this length in characters count like the usual number of them. */
    private static final int MANY_CHARACTERS = 4 << 20;
    /* A summary is overdue at this multiple of the usual operations, or after this many minutes. */
    private static final int OVERDUE = 10;
    /* A summary above this size in bytes is left out while it is this many times as large as the insertions before it. */
    private static final int SMALL_BYTES = 32 * 1024;
    private static final int OUT_OF_PROPORTION = 8;
    /* A summary is due after this many joins and leaves, and two more for each client, because it lists them all. */
    private static final int MANY_QUORUM_MESSAGES = 200;
    /* Edits do not wait until the summary of a replica with this estimated memory in bytes is stored. */
    private static final int LARGE_REPLICA = 256 * 1024;

    private final SessionContext context;
    private final SummaryControl control;
    private final DocumentKey key;
    private final Loop loop;
    private final Ordering ordering;
    private final Consumer<Signal> announce;
    /* What has happened since the latest summary, as far as this session has seen it. */
    private int operations;
    private long characters;
    private int minutes;
    /* Those since the latest summary, also of earlier sessions, or since the last attempt that they have caused. */
    private int quorumMessages;
    private int clients;
    /* The number of operations before which no further attempt is made, unless time passes. */
    private int nextAttempt;
    private long lastBytes;
    /* It stays set after a client's summary, because the parts that the service cannot read are still being edited. */
    private boolean unreadable;
    private boolean announced;
    private boolean running;
    private boolean idleDue;
    /* Also read by tasks: a client can connect while the summary after the last one waits for its turn. */
    private volatile boolean withoutClients;
    /* Set by a task, before its round is written. */
    private volatile boolean storing;
    private boolean closed;
    private @Nullable Subscription minuteTimer;
    private @Nullable Subscription idleTimer;

    /**
     * @param announce       sends a signal to the clients that {@linkplain #understands understand} it
     * @param quorumMessages the number of those in the log after the latest summary
     */
    SummarySchedule(SessionContext context, DocumentKey key, Loop loop, Ordering ordering, Consumer<Signal> announce,
            int quorumMessages) {
        this.quorumMessages = quorumMessages;
        this.context = context;
        this.key = key;
        this.loop = loop;
        this.ordering = ordering;
        this.announce = announce;
        control = context.replicas().summaries();
        unreadable = control.waitsSince(key) != null;
    }

    /** Returns whether a client is one of Thalweg's. Fluid's clients would pass the signal on to their runtime. */
    static boolean understands(Client client) {
        return String.valueOf(client.environment()).startsWith("thalweg");
    }

    /**
     * Returns why a summary should be written while clients are connected, or null if none should.
     *
     * @param usual     the number of operations after which a small summary is due
     * @param lastBytes the size of what the last one has added to the store, or 0 if that is unknown
     */
    static @Nullable Reason due(int operations, long characters, int minutes, int usual, long lastBytes) {
        if (operations >= (long) OVERDUE * usual || minutes >= OVERDUE) {
            return Reason.OVERDUE;
        }
        boolean many = operations >= usual || characters >= MANY_CHARACTERS;
        return many && characters >= 2 * lastBytes || minutes > 0 && characters >= 4 * lastBytes ? Reason.DUE : null;
    }

    /** Called before a client is added. Returns the signals that it receives with its connection. */
    List<Signal> joining(Client client) {
        withoutClients = false;
        cancelIdle();
        update();
        return announced && understands(client) ? List.of(signal()) : List.of();
    }

    /** Called when the last client has left. */
    void empty() {
        withoutClients = true;
        SummaryControl.Times times = control.times();
        cancelIdle();
        if (times != null && !closed) {
            // The document must still be open then.
            idleTimer = loop.after(Math.min(times.idleMillis(), context.limits().getInt(Limit.DOCUMENT_IDLE_TIME) / 2),
                    () -> {
                        idleTimer = null;
                        idleDue = true;
                        proceed(false);
                    });
        }
    }

    /** Called for messages that are persisted, with the number of clients that are connected. */
    void written(OpBatch batch, int connected) {
        clients = connected;
        if (batch.ref() != null) {
            control.forget(key);
            quorumMessages = 0;
            operations = 0;
            characters = 0;
            minutes = 0;
            nextAttempt = 0;
            cancelMinute();
        }
        update();
        quorumMessages += batch.quorumMessages();
        if (batch.operations() > 0) {
            boolean check = operations < CHECK_OPERATIONS && operations + batch.operations() >= CHECK_OPERATIONS;
            operations += batch.operations();
            characters += batch.characters();
            armMinute();
            proceed(check);
        } else if (hasManyVisits()) {
            proceed(false);
        }
    }

    /* While the timer runs, the operations lead to a summary. */
    private boolean hasManyVisits() {
        return announced && minuteTimer == null && quorumMessages >= MANY_QUORUM_MESSAGES + 2 * clients;
    }

    /** Returns whether a summary is being written, or will be although no client is connected. */
    boolean busy() {
        return running || idleTimer != null;
    }

    /** Returns whether the objects of a summary are being stored, and the step that ends it has not been added yet. */
    boolean storing() {
        return storing;
    }

    /** Starts no further summary. */
    void close() {
        closed = true;
        cancelIdle();
        cancelMinute();
    }

    private void update() {
        boolean writes = control.times() != null && (!unreadable || control.reserved(key));
        if (writes != announced) {
            announced = writes;
            announce.accept(signal());
        }
    }

    private Signal signal() {
        return new Signal(null,
                JsonObject.builder().put("type", "summaries").put("content", announced).build().toJson(), null);
    }

    private void armMinute() {
        if (minuteTimer == null && !closed && control.times() != null) {
            minuteTimer = loop.after(MINUTE, () -> {
                minuteTimer = null;
                minutes++;
                nextAttempt = 0;
                armMinute();
                proceed(true);
            });
        }
    }

    private void proceed(boolean check) {
        SummaryControl.Times times = control.times();
        if (times == null || running || closed) {
            return;
        }
        // Clients that write the summaries have their own timers.
        Reason due = operations < nextAttempt ? null
                : due(operations, characters, announced ? minutes : 0, times.operations(), lastBytes);
        Reason reason = idleDue ? Reason.IDLE : due != null ? due : check && announced ? Reason.CHECK
                : hasManyVisits() ? Reason.VISITS : null;
        if (reason == null) {
            return;
        }
        idleDue = false;
        running = true;
        if (reason == Reason.VISITS) {
            quorumMessages = 0;
        } else if (reason != Reason.CHECK) {
            nextAttempt = operations + Math.min(times.operations(), CHECK_OPERATIONS);
        }
        boolean logIsShort = operations < (long) OVERDUE * times.operations();
        CompletableFuture<@Nullable SummaryResult> result = new CompletableFuture<>();
        var _ = result.whenComplete((outcome, failure) -> loop.execute(() -> finished(reason, outcome, failure)));
        CompletableFuture<Boolean> task = new CompletableFuture<>();
        var unusedFailure = task.exceptionally(result::completeExceptionally);
        ordering.runInRound(round -> document -> attempt(document, round, reason, logIsShort, result), task);
    }

    private void finished(Reason reason, @Nullable SummaryResult result, @Nullable Throwable failure) {
        running = false;
        // Visits say nothing about the summaries that edits need.
        boolean visits = reason == Reason.VISITS;
        switch (result) {
            case SummaryResult.Written written -> lastBytes = visits ? lastBytes : written.bytes();
            case SummaryResult.Unneeded unneeded when visits -> {
            }
            case SummaryResult.Unneeded unneeded -> {
                // Time alone changes nothing about that.
                lastBytes = unneeded.bytes();
                minutes = 0;
                cancelMinute();
            }
            case SummaryResult.Postponed postponed -> log(postponed.reason());
            case SummaryResult.Unreadable refused -> {
                log(refused.reason());
                unreadable = true;
                update();
            }
            case null -> {
                if (failure != null && !closed) {
                    context.monitor().failed(key, "cannot write a summary of " + key, failure);
                    // Clients may succeed where the service fails.
                    unreadable |= !(visits || failure instanceof StoreException
                            || failure instanceof StagedObjects.ReadFailure);
                    update();
                }
            }
        }
        if (idleDue) {
            proceed(false);
        }
    }

    private void log(String reason) {
        LOG.log(System.Logger.Level.INFO, "No summary of {0} was written: {1}", key, reason);
    }

    private void cancelIdle() {
        idleDue = false;
        if (idleTimer != null) {
            idleTimer.cancel();
            idleTimer = null;
        }
    }

    private void cancelMinute() {
        if (minuteTimer != null) {
            minuteTimer.cancel();
            minuteTimer = null;
        }
    }

    // ---- in a task

    /*
     * Completes the result now or later, with null if there was nothing to do. Returns whether it has done so now. While the
     * log is short, a summary that is out of proportion can be left out.
     */
    private boolean attempt(OpenDocument document, Ordering.Round round, Reason reason, boolean logIsShort,
            CompletableFuture<@Nullable SummaryResult> result) throws StoreException, ProtocolException {
        Version latest = context.replicas().loads().latest(key);
        if (latest == null || latest.id().equals(control.waitsSince(key))) {
            return result.complete(null);
        }
        Purpose purpose = purpose(reason, latest);
        if (purpose == null) {
            return result.complete(null);
        }
        String refusal = OwnSummary.unreadable(document, latest);
        if (refusal != null && purpose == Purpose.COVER_VISITS) {
            // Clients write no summary without edits either.
            return result.complete(null);
        }
        if (refusal != null) {
            control.unreadable(key, latest.id(), refusal);
            return result.complete(new SummaryResult.Unreadable(refusal));
        }
        if (purpose == Purpose.COLLECT_GARBAGE) {
            return result.complete(context.replicas().collection().collect(document, context.now()));
        }
        ContainerReplica replica = Objects.requireNonNull(document.replica());
        if (reason == Reason.CHECK
                || reason.yieldsToSummarizer() && !control.reserved(key) && hasSummarizer(replica)) {
            return result.complete(null);
        }
        OwnSummary summary = new OwnSummary(context, key);
        SummaryResult obstacle = summary.capture(document);
        if (obstacle != null) {
            return result.complete(obstacle);
        }
        boolean canBeLeftOut = purpose == Purpose.COVER_VISITS || logIsShort && deletesNothing(replica, latest);
        if (canBeLeftOut && isOutOfProportion(summary.bytes(), latest)) {
            return result.complete(new SummaryResult.Unneeded(summary.bytes()));
        }
        if (purpose == Purpose.COVER_VISITS) {
            summary.markUnedited();
        }
        if (replica.bytes() < LARGE_REPLICA) {
            return result.complete(summary.write(round));
        }
        summary.join(round);
        storing = true;
        context.replicas().threads().execute(() -> store(summary, round.now, result));
        return false;
    }

    /* Returns null if a summary would achieve nothing. */
    private @Nullable Purpose purpose(Reason reason, Version latest) throws StoreException, ProtocolException {
        CollectionControl collection = context.replicas().collection();
        boolean mayCollect = reason == Reason.IDLE && withoutClients && collection.appliesTo(key);
        // A summary keeps what was erased after its minimum sequence number. Without clients, a new one need not.
        if (context.replicas().editedAfter(key, latest.sequenceNumber())
                || reason == Reason.IDLE && keepsEdits(latest)) {
            return mayCollect ? Purpose.COLLECT_GARBAGE : Purpose.COVER_EDITS;
        }
        if (mayCollect && collection.due(key, latest, context.now())) {
            return Purpose.COLLECT_GARBAGE;
        }
        return reason == Reason.VISITS ? Purpose.COVER_VISITS : null;
    }

    /*
     * Without a new summary, deleted content would stay readable for tokens with a limited history, and retention could
     * delete nothing. The latest one has what was deleted after its minimum sequence number.
     */
    private boolean deletesNothing(ContainerReplica replica, Version latest) throws StoreException, ProtocolException {
        return control.keepsHistory() && Insertions.onlyAfter(replica, latest.sequenceNumber()) && !keepsEdits(latest);
    }

    /* Whether the last summary that counts for retention and tokens has operations after its minimum sequence number. */
    private boolean keepsEdits(Version latest) throws StoreException, ProtocolException {
        UneditedSummary counted = UneditedSummary.after(latest, latest.sequenceNumber());
        return context.replicas().edited(key, counted.minimum(), counted.since());
    }

    /* It reads the log, because earlier sessions may have left out their summaries, too. */
    private boolean isOutOfProportion(long bytes, Version latest) throws StoreException {
        if (bytes <= SMALL_BYTES) {
            return false;
        }
        long rest = bytes / OUT_OF_PROPORTION;
        LogReader log = new LogReader(context.replicas().store(), key, latest.sequenceNumber(), LogReader.END)
                .firstPage(CHECK_OPERATIONS);
        for (LoggedMessage message = log.next(); message != null && rest > 0; message = log.next()) {
            rest -= message.json().length();
        }
        return rest > 0;
    }

    /* On another thread. The service leaves the quorum whatever happens. */
    private void store(OwnSummary summary, double now, CompletableFuture<@Nullable SummaryResult> result) {
        Throwable thrown = null;
        try {
            summary.store(now);
        } catch (ProtocolException | RuntimeException | StackOverflowError e) {
            thrown = e;
        }
        Throwable failure = thrown;
        loop.execute(() -> {
            storing = false;
            ordering.add(round -> {
                SummaryResult outcome = summary.finish(round);
                if (failure == null) {
                    result.complete(outcome);
                } else {
                    result.completeExceptionally(failure);
                }
            });
        });
    }

    private static boolean hasSummarizer(ContainerReplica replica) {
        return replica.container().quorum().members().values().stream()
                .anyMatch(member -> "summarizer".equals(member.client().type()));
    }
}
