package dev.thalweg.container.internal.connection;

import dev.thalweg.container.ContainerOptions;
import dev.thalweg.container.internal.format.SummaryBase;
import dev.thalweg.driver.DocumentService;
import dev.thalweg.driver.DocumentService.StoredSummary;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Ids;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
import dev.thalweg.platform.internal.Backoff;
import dev.thalweg.platform.internal.RetryPolicy;
import dev.thalweg.protocol.MessageBody;
import dev.thalweg.protocol.SequencedMessage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Delivers the messages of a document exactly once and in order. Messages can arrive early, twice, or not at all;
 * missing ones are read from the service's record, with one request at a time.
 *
 * <p>On a new connection, no message is processed until the service has shown that it continues the same {@link LogIdentity}.
 * The request for missed messages begins with the last processed one, so that this takes no additional round trip.
 */
public final class DeltaManager {
    /** Receives the ordered messages. */
    public interface Handler {
        /**
         * Called before a message is processed. Queued operations must be sent now, because their reference sequence
         * number is the current one.
         */
        void aboutToProcess();

        /** Called for each message, in order. */
        void process(SequencedMessage message);

        /** Returns whether processing may continue in a later task if it takes long. */
        default boolean interruptible() {
            return false;
        }

        /** Called in a later task after a {@link DeltaManager#hold} has ended, for other work that has waited for that. */
        default void released() {}

        /** Called when all recorded messages have been processed. */
        void caughtUp();

        /** Called if the recorded messages cannot be read and a retry is useless. */
        void unreadable(Failure failure);
    }

    /** The maximum number of buffered messages that have arrived early. Further ones are read from the record later. */
    private static final int MAX_EARLY = 10_000;

    /**
     * The number of reads without the next message after which the latest summary is checked to find out whether the
     * message was deleted.
     */
    private static final int MAX_GAPS = 4;

    /** The sequence number of the latest edit of another client, or else of the summary that was loaded. */
    public int remoteEditAt;
    /** Is set once, when the layers above exist. */
    @SuppressWarnings("NullAway.Init")
    public Handler handler;
    public final MessageRuns runs;
    private final Timers timers;
    private final LogIdentity history;
    private final Backoff backoff;
    private final Map<Integer, SequencedMessage> early = new HashMap<>();
    private @Nullable DocumentService service;
    private int last;
    private int minimum;
    private int tries;
    /* The number of consecutive reads that did not return the next message. */
    private int gaps;
    private boolean processing;
    private int pauses;
    /* Whether a request waits for the end of a hold. It would return the same messages again and again. */
    private boolean fetchHeld;
    private boolean fetching;
    /*
     * The number of disconnects. Responses to requests from before a disconnect are ignored: a disconnected client must
     * not process new messages, and the next connection sends new requests.
     */
    private int disconnects;
    private boolean catchingUp;
    private boolean complete;
    private boolean joining;
    /* Whether messages are buffered, because the service may have another history. */
    private boolean checking;
    /* The highest sequence number that this connection has delivered, or 0. */
    private int newest;
    /* This client's id while its first connection is not checked, unless the document turns out to have messages. */
    private @Nullable String firstClient;
    private boolean diverged;
    private boolean stopped;
    private @Nullable Subscription retry;

    public DeltaManager(Timers timers, Ids ids, ContainerOptions options, LogIdentity history) {
        runs = new MessageRuns(timers);
        this.timers = timers;
        this.history = history;
        this.backoff = new Backoff(options.initialBackoffMillis(), options.maximumBackoffMillis(), ids);
    }

    /** Sets the document, and the message after which processing begins. */
    public void start(DocumentService service, int sequenceNumber, int minimumSequenceNumber, int tries) {
        this.service = service;
        this.tries = tries;
        last = sequenceNumber;
        minimum = minimumSequenceNumber;
    }

    /** Returns the last processed sequence number. */
    public int sequenceNumber() {
        return last;
    }

    /** What every writer has processed, as far as is known. */
    public int minimumSequenceNumber() {
        return minimum;
    }

    /** Returns whether it is still unknown if the service of the current connection has the same history. */
    public boolean checking() {
        return checking;
    }

    /** Returns whether processing has stopped because the service has lost messages that were processed. */
    public boolean diverged() {
        return diverged;
    }

    /** Processes received messages, or buffers them if earlier ones are missing. */
    public void receive(List<SequencedMessage> messages) {
        runs.run(() -> processOrBuffer(messages));
    }

    private void processOrBuffer(List<SequencedMessage> messages) {
        int disconnectsBefore = disconnects;
        for (SequencedMessage message : messages) {
            if (disconnectsBefore != disconnects) {
                return;
            }
            int sequenceNumber = message.sequenceNumber();
            newest = Math.max(newest, sequenceNumber);
            if (sequenceNumber == last + 1 && early.isEmpty() && !processing && ready() && firstClient == null) {
                process(message);
            } else if (sequenceNumber > last && (early.size() < MAX_EARLY || pauses > 0)) {
                early.putIfAbsent(sequenceNumber, message);
            } else if (checking) {
                compare(message);
            }
        }
        drain();
    }

    /** Processes the next message without a connection. The caller has checked that it continues the history. */
    public void receiveChecked(SequencedMessage message) {
        if (!stopped) {
            process(message);
        }
    }

    /** Called before {@link #catchUp} for a new connection, which may lead to another document than earlier requests. */
    void connected(String clientId) {
        joining = true;
        if (history.last() != null) {
            history.doubt();
        } else if (history.confirmed()) {
            // Only the summary could be compared, which would be an additional request for each new document.
            firstClient = clientId;
        }
    }

    /** Sets whether the messages of the next {@link #catchUp} end with the last recorded one, which saves a request. */
    public void complete(boolean value) {
        complete = value;
    }

    /**
     * Checks the history, reads all recorded messages, then calls {@link Handler#caughtUp}.
     *
     * @param received the messages that came with the connection or the summary
     */
    public void catchUp(List<SequencedMessage> received) {
        int disconnectsBefore = disconnects;
        checking = !history.confirmed();
        // If messages come with a connection, they are the latest ones, and all further ones are broadcast.
        boolean all = complete || joining && !received.isEmpty();
        complete = false;
        joining = false;
        receive(received);
        if (disconnectsBefore != disconnects) {
            return;
        }
        if (all && ready() && early.isEmpty() && !fetching && retry == null) {
            caughtUp();
        } else {
            catchingUp = true;
            fetch();
        }
    }

    /** Pauses processing until the result is cancelled, which may be done twice. Received messages are buffered. */
    public Subscription hold() {
        pauses++;
        boolean[] released = {false};
        return () -> {
            if (!released[0]) {
                released[0] = true;
                release();
                timers.schedule(0, handler::released);
            }
        };
    }

    /** Pauses processing while a task runs. No nack or timer can be due meanwhile, so the handler is not called. */
    public void holdDuring(Runnable task) {
        pauses++;
        try {
            task.run();
        } finally {
            release();
        }
    }

    public boolean held() {
        return pauses > 0;
    }

    private void release() {
        pauses--;
        drain();
        if (pauses == 0 && fetchHeld) {
            fetchHeld = false;
            fetch();
        }
    }

    /** Called when the connection is lost. Missing messages are read after the next connect. */
    void pause() {
        disconnects++;
        fetching = false;
        fetchHeld = false;
        catchingUp = false;
        // The next connection may lead to a history that lacks these messages.
        early.clear();
        history.doubt();
        checking = true;
        firstClient = null;
        newest = 0;
        gaps = 0;
        cancelRetry();
        backoff.reset();
    }

    /** Stops processing permanently. */
    void stop() {
        stopped = true;
        pause();
    }

    private boolean ready() {
        return pauses == 0 && !checking && !stopped;
    }

    /* Ends the check if the message has the sequence number of the last processed one. */
    private void compare(SequencedMessage message) {
        SequencedMessage own = history.last();
        if (own != null && own.sequenceNumber() == message.sequenceNumber()) {
            compared(LogIdentity.same(own, message));
        }
    }

    private void compared(boolean same) {
        if (same) {
            checking = false;
            history.confirm();
        } else {
            diverged = true;
            outdated("the history of the document up to message " + last + " has changed at the service");
        }
    }

    private void outdated(String reason) {
        if (!stopped) {
            stop();
            handler.unreadable(Failure.permanent(Connection.GONE, reason + ": load the document again"));
        }
    }

    private void drain() {
        if (!processing && !early.isEmpty()) {
            runs.run(this::processEarly);
        }
    }

    private void processEarly() {
        while (ready() && !early.isEmpty()) {
            SequencedMessage next = early.get(last + 1);
            if (next == null) {
                break;
            }
            checking = firstClient != null && !isJoinOf(firstClient, next);
            firstClient = null;
            if (checking) {
                fetch();
                return;
            }
            early.remove(last + 1);
            process(next);
            if (early.containsKey(last + 1) && handler.interruptible() && runs.interrupt(this::release)) {
                pauses++;
            }
        }
        if (ready() && !early.isEmpty()) {
            fetch();
        }
    }

    private static boolean isJoinOf(String clientId, SequencedMessage message) {
        try {
            return MessageBody.of(message) instanceof MessageBody.Join join && join.clientId().equals(clientId);
        } catch (ProtocolException e) {
            return false;
        }
    }

    private void process(SequencedMessage message) {
        processing = true;
        try {
            handler.aboutToProcess();
            last = message.sequenceNumber();
            minimum = Math.max(minimum, message.minimumSequenceNumber());
            history.processed(message);
            handler.process(message);
        } finally {
            processing = false;
        }
    }

    private void fetch() {
        DocumentService record = service;
        if (record == null || fetching || stopped || retry != null) {
            return;
        }
        if (pauses > 0) {
            fetchHeld = true;
            return;
        }
        SequencedMessage own = history.last();
        if (checking && own == null) {
            compareSummary(record);
            return;
        }
        fetching = true;
        int disconnectsBefore = disconnects;
        int from = last;
        SequencedMessage repeated = checking || !history.confirmed() ? own : null;
        int to = catchingUp ? Integer.MAX_VALUE : earliest();
        record.deltas(repeated == null ? from : from - 1, to, new Outcome<>() {
            @Override
            public void succeeded(List<SequencedMessage> page) {
                if (disconnectsBefore == disconnects) {
                    fetching = false;
                    fetched(from, repeated, page);
                }
            }

            @Override
            public void failed(Failure failure) {
                if (disconnectsBefore == disconnects) {
                    fetching = false;
                    readFailed(failure);
                }
            }
        });
    }

    private void readFailed(Failure failure) {
        history.doubt();
        // The next page cannot begin with a known message.
        checking |= history.last() == null;
        if (tries == 0 ? failure.retryable() : tries > 1 && RetryPolicy.retriesOpening(failure)) {
            tries = Math.max(0, tries - 1);
            retryIn(Math.max(backoff.next(), failure.retryAfterMillis()));
        } else {
            handler.unreadable(failure);
        }
    }

    /* `repeated` is the processed message with which the page should begin, if any. */
    private void fetched(int from, @Nullable SequencedMessage repeated, List<SequencedMessage> page) {
        boolean overlaps = false;
        if (repeated != null && !page.isEmpty() && page.get(0).sequenceNumber() == from) {
            overlaps = true;
            compared(LogIdentity.same(repeated, page.get(0)));
        } else if (checking) {
            notRecorded(!page.isEmpty());
            return;
        } else if (!page.isEmpty()) {
            history.confirm();
        }
        if (stopped) {
            return;
        }
        for (SequencedMessage message : page) {
            // MAX_EARLY does not apply to these messages, because they fill the gap.
            if (message.sequenceNumber() > last) {
                early.putIfAbsent(message.sequenceNumber(), message);
            }
        }
        boolean progress = early.containsKey(last + 1) || last > from;
        if (progress) {
            backoff.reset();
            gaps = 0;
            drain();
        }
        if (fetching || stopped) {
            return;
        }
        if (catchingUp && !page.isEmpty() && (progress || overlaps)) {
            fetch();
        } else if (pauses == 0 && !early.isEmpty()) {
            // A message was broadcast that is not in the record yet, or has been deleted from it.
            if (++gaps % MAX_GAPS == 0) {
                readSummary(false);
            } else {
                retryIn(backoff.next());
            }
        } else if (catchingUp && page.isEmpty()) {
            caughtUp();
        } else if (catchingUp) {
            retryIn(backoff.next());
        }
    }

    private void caughtUp() {
        catchingUp = false;
        firstClient = null;
        tries = 0;
        handler.caughtUp();
    }

    /*
     * The record lacks the last processed message. Either the history is shorter, or the message was deleted, or it has
     * not been recorded yet: Routerlicious broadcasts messages first.
     */
    private void notRecorded(boolean deleted) {
        if (!deleted && newest > 0 && newest < last) {
            compared(false);
        } else if (deleted || ++gaps % MAX_GAPS == 0) {
            readSummary(deleted);
        } else {
            retryIn(backoff.next());
        }
    }

    /* The id of the latest summary usually proves the history, which saves reading the whole document again. */
    private void compareSummary(DocumentService record) {
        fetching = true;
        int disconnectsBefore = disconnects;
        history.isLatest(record, same -> {
            if (disconnectsBefore != disconnects || stopped) {
                return;
            }
            fetching = false;
            if (same) {
                compared(true);
                drain();
                if (catchingUp) {
                    fetch();
                }
            } else {
                readSummary(false);
            }
        });
    }

    /*
     * Services can delete messages that a summary covers. The summary may contain some of them. Without the others,
     * this replica cannot continue. `deleted` is whether the record begins after the last processed message.
     */
    private void readSummary(boolean deleted) {
        DocumentService record = service;
        if (record == null) {
            return;
        }
        fetching = true;
        int disconnectsBefore = disconnects;
        record.latestSummary(new Outcome<@Nullable StoredSummary>() {
            @Override
            public void succeeded(@Nullable StoredSummary stored) {
                if (disconnectsBefore == disconnects && !stopped) {
                    fetching = false;
                    bridge(stored, deleted);
                }
            }

            @Override
            public void failed(Failure failure) {
                if (disconnectsBefore == disconnects && !stopped) {
                    fetching = false;
                    if (checking) {
                        readFailed(failure);
                    } else {
                        retryIn(Math.max(backoff.next(), failure.retryAfterMillis()));
                    }
                }
            }
        });
    }

    private void bridge(@Nullable StoredSummary stored, boolean deleted) {
        int covered = 0;
        int before = last;
        int disconnectsBefore = disconnects;
        boolean checked = checking;
        if (stored != null) {
            try {
                covered = SummaryBase.of(stored).sequenceNumber();
                if (checking && history.last() == null) {
                    boolean same = history.beganWith(stored);
                    // Otherwise, a later summary may have replaced that of this container.
                    if (same || last == 0) {
                        compared(same);
                    }
                }
            } catch (ProtocolException e) {
                retryIn(backoff.next());
                return;
            }
            receive(SummaryBase.logTail(stored));
            if (disconnectsBefore != disconnects) {
                // One of the messages has ended the connection. The next one is checked again.
                return;
            }
        }
        boolean progress = last > before || checked && !checking;
        if (checking && !deleted && covered < last && newest <= last) {
            compared(false);
        } else if (checking && (deleted || covered >= last)) {
            outdated("the service no longer has message " + last + ", the last one that this client has processed");
        } else if (covered > last && !checked) {
            outdated("the service has deleted the messages " + (last + 1) + " to " + covered
                    + ", which a summary covers");
        } else if (progress) {
            backoff.reset();
            gaps = 0;
        }
        if (!fetching && !stopped) {
            retryIn(progress ? 0 : backoff.next());
        }
    }

    private void retryIn(double millis) {
        cancelRetry();
        retry = timers.schedule(millis, () -> {
            retry = null;
            if (catchingUp || !early.isEmpty()) {
                fetch();
            }
        });
    }

    private void cancelRetry() {
        if (retry != null) {
            retry.cancel();
            retry = null;
        }
    }

    private int earliest() {
        int earliest = Integer.MAX_VALUE;
        for (int sequenceNumber : early.keySet()) {
            earliest = Math.min(earliest, sequenceNumber);
        }
        return earliest;
    }
}
