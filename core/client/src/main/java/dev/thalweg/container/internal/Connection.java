package dev.thalweg.container.internal;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.ContainerOptions;
import dev.thalweg.container.internal.versions.RenamedComments;
import dev.thalweg.driver.DocumentService;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
import dev.thalweg.platform.internal.Backoff;
import dev.thalweg.platform.internal.RetryPolicy;
import dev.thalweg.platform.internal.RetryWait;
import dev.thalweg.protocol.Connected;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.Scopes;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Connects a container to its service. This class owns the {@link ConnectionState}: it decides when edits can be sent,
 * and opens a new connection, with a new client id, when one is lost.
 */
/*
 *                   open()                accepted()                   ready()
 *   DISCONNECTED ───────────▶ CONNECTING ────────────▶ CATCHING_UP ─────────────▶ CONNECTED
 *        ▲                        │                         │                         │
 *        └────────────────────────┴───────── drop() ────────┴─────────────────────────┘
 *
 *   any state ── close(): dispose() or a permanent error ──▶ CLOSED
 *
 * After drop(), reconnect() opens the next connection when the back-off is over, unless disconnect() was called.
 *
 * A client with write access is ready when it has processed its own join; from then on it receives the same messages as
 * all other clients. A read-only client has no join. It is ready when it has processed all recorded messages. Neither
 * happens before DeltaManager has checked that the service continues the same history.
 *
 * Operations that were in flight when the previous connection was lost may or may not have been sequenced. If they
 * were, then before the leave of that connection. Pending operations are therefore resubmitted only after this leave
 * has been processed; operations that were acknowledged until then are not sent again. If the service does not sequence
 * the leave within `leaveWaitMillis`, they are resubmitted without it.
 *
 * Example: client A sends `set x`, and its connection a1 is lost.
 *
 *   sequenced   A
 *   #7 set x    disconnected, `set x` pending
 *               connects as a2: CATCHING_UP, because a1 is still in the quorum
 *               processes #7, which acknowledges `set x` although it was sent by a1
 *   #8 join a2  waits for the leave of a1
 *   #9 leave a1 ready: CONNECTED, nothing to resubmit
 *
 * Edits that were never sent do not wait for the leave. A batch that is resubmitted without it keeps its `batchId`, as
 * in Fluid's client. If both copies are sequenced, every replica that notices closes the document, because ignoring the
 * second copy would make Fluid's clients and Thalweg's diverge. Reconsider the wait of 30 seconds for a service that
 * needs more time, or that reuses connections.
 */
public final class Connection {
    /** The code of failures after which the document has to be loaded again. */
    public static final int GONE = 410;

    final Nacks nacks;
    final Deferrals deferrals;
    final Reloading reloading;
    final RenamedComments comments = new RenamedComments();
    private final ContainerRuntime container;
    final Timers timers;
    final ContainerOptions options;
    private final Backoff backoff;
    private ConnectionState state = ConnectionState.DISCONNECTED;
    private @Nullable DocumentService service;
    @Nullable
    Outcome<? super ContainerRuntime> loading;
    public boolean wanted;
    /* Whether another container replaces this one soon, which stays offline until then. */
    public boolean outdated;
    private boolean readOnly;
    /** The scopes of the last connection, or those of the token before the first. */
    public List<String> scopes = Scopes.ALL;
    /** The same for the user. */
    public JsonObject user = JsonObject.EMPTY;
    private @Nullable ConnectionAttempt attempt;
    private @Nullable Subscription timer;
    boolean refreshToken;
    private int refusedTokens;
    /*
     * This client has write access but was disconnected by the service after it had sent nothing for minutes. It
     * reconnects as a read-only client until its next edit.
     */
    private boolean idle;
    private final List<Runnable> whenWriting = new ArrayList<>();

    Connection(ContainerRuntime container) {
        this.container = container;
        nacks = new Nacks(container, this);
        deferrals = new Deferrals(container);
        reloading = new Reloading(container);
        timers = container.services.timers();
        options = container.services.options();
        backoff = new Backoff(options.initialBackoffMillis(), options.maximumBackoffMillis(),
                container.services.ids());
    }

    /**
     * Sets the document to connect to.
     *
     * @param loaded receives the container when all recorded messages have been processed, or null
     */
    void start(DocumentService document, @Nullable Outcome<? super ContainerRuntime> loaded) {
        service = document;
        loading = loaded;
        readOnly |= document.isReadOnly();
        scopes = document.scopes();
        user = document.user();
    }

    public ConnectionState state() {
        return state;
    }

    /** Returns the client id of the current connection, or null if the service has not accepted one. */
    public @Nullable String clientId() {
        return attempt == null ? null : attempt.clientId;
    }

    /** Returns whether operations can be sent now. */
    public boolean sends() {
        return state == ConnectionState.CONNECTED && attempt != null && attempt.writes;
    }

    /** Returns whether the service denied write access on the last connection, or the token does before the first. */
    public boolean readOnly() {
        return readOnly;
    }

    public void setReadOnly(boolean denied) {
        boolean before = container.readOnly();
        readOnly = denied;
        if (container.readOnly() != before) {
            container.events.readOnlyChanged(denied);
        }
    }

    /** Connects now, and again whenever the connection is lost. */
    void connect() {
        wanted = !outdated;
        if (wanted && state == ConnectionState.DISCONNECTED) {
            open("connect");
        }
    }

    /** Closes the connection without a reconnect. */
    public void disconnect(String reason) {
        wanted = false;
        stopTimer();
        if (attempt != null) {
            drop(Failure.temporary(0, reason));
        }
    }

    /** Disconnects for good, because another container replaces this one. */
    public void outdate(String reason) {
        outdated = true;
        disconnect(reason);
        container.deltas.stop();
    }

    /** Closes the container permanently. */
    public void close(Failure failure) {
        if (state == ConnectionState.CLOSED) {
            return;
        }
        container.submissions.submitHeld();
        disconnect(failure.message());
        change(ConnectionState.CLOSED, failure.message());
        container.deltas.stop();
        container.summarizer.lost(failure);
        container.parts.blobs.closed(failure);
        container.submissions.returns.end();
        container.stores.close("the container was closed: " + failure.message());
        deferrals.update();
        container.events.tell(new ContainerEvent.Closed(failure));
    }

    /** See {@link Container#propose}. */
    void propose(String key, JsonValue value) {
        if (state != ConnectionState.CONNECTED) {
            throw new IllegalStateException("not connected");
        }
        container.flush();
        JsonObject proposal = JsonObject.builder().put("key", key).put("value", value).build();
        whenWriting(() -> {
            container.noops.sent();
            send(List.of(OutboundMessage.of(MessageType.PROPOSE, proposal.toJson(), null)),
                    container.sequenceNumber());
        });
    }

    /** Runs a task that requires write access, immediately or after a reconnect with write access. */
    void whenWriting(Runnable work) {
        if (sends()) {
            work.run();
        } else {
            whenWriting.add(work);
            write();
        }
    }

    /** Ensures write access because there is something to send: a client that was idle reconnects. */
    void write() {
        ConnectionAttempt reading = attempt;
        if (idle && reading != null && state == ConnectionState.CONNECTED) {
            // Wait until the current message has been processed.
            timers.schedule(0, () -> {
                if (attempt == reading) {
                    reconnect(Failure.temporary(0, "an idle client needs write access again"), 0);
                }
            });
        }
        idle = false;
    }

    /** Closes the current connection and opens another one after the back-off. */
    public void reconnect(Failure failure) {
        reconnect(failure, -1);
    }

    /** Reconnects after a delay in milliseconds. If it is negative, the delay is that of the back-off. */
    void reconnect(Failure failure, double wait) {
        boolean stable = attempt != null && attempt.isStable();
        if (attempt != null) {
            drop(failure);
        }
        if (!wanted || state == ConnectionState.CLOSED) {
            return;
        }
        if (stable) {
            backoff.reset();
        }
        double delay = Math.max(wait < 0 ? backoff.next() : wait, failure.retryAfterMillis());
        stopTimer();
        timer = new RetryWait(timers, delay, failure, backoff, () -> {
            timer = null;
            if (wanted && state == ConnectionState.DISCONNECTED) {
                open(failure.message());
            }
        });
        container.events.tell(new ContainerEvent.ReconnectScheduled(delay, failure));
    }

    /** Resets the back-off, because an operation sent on this connection was acknowledged. */
    public void progress() {
        backoff.reset();
        nacks.progress();
    }

    /** Returns the client sequence number of the next message. */
    public int nextClientSequenceNumber() {
        return attempt == null ? 1 : attempt.clientSequenceNumber + 1;
    }

    /** Assigns client sequence numbers to messages and sends them as one batch. */
    public void send(List<OutboundMessage> outbound, int referenceSequenceNumber) {
        if (attempt == null) {
            throw new IllegalStateException("not connected");
        }
        attempt.send(outbound, referenceSequenceNumber);
    }

    /**
     * Continues with an earlier client sequence number, because the service has ignored the messages from there on.
     * Returns false instead if one of them was a proposal or a summary, whose loss only a disconnect can report.
     */
    boolean rewind(int clientSequenceNumber) {
        return attempt != null && attempt.rewind(clientSequenceNumber);
    }

    /** Sends a signal. Does nothing without a connection, and waits while it may lead to another document. */
    void signal(String content, @Nullable String targetClientId) {
        if (attempt != null) {
            attempt.signal(content, targetClientId);
        }
    }

    /** Called when a join has been processed. */
    void joined(String clientId) {
        if (attempt != null) {
            attempt.joined |= clientId.equals(attempt.clientId);
        }
    }

    /**
     * Called when a leave has been processed. Services disconnect clients with write access that have sent nothing for
     * some minutes.
     */
    void left(String clientId) {
        if (clientId.equals(clientId())) {
            idle = container.services.client().interactive() && container.submissions.count() == 0;
            reconnect(Failure.temporary(0, "the service ended the connection"));
        }
    }

    /** Called when a message has been processed. */
    public void advanced() {
        deferrals.update();
        if (state == ConnectionState.CATCHING_UP && attempt != null) {
            attempt.proceed();
        }
        nacks.proceed();
        reloading.proceed();
    }

    /** Called when all recorded messages have been processed. */
    void caughtUp() {
        Outcome<? super ContainerRuntime> loaded = loading;
        loading = null;
        if (loaded != null) {
            idle = container.services.service() instanceof DeferredJoin deferred && deferred.appliesTo(container);
            connect();
            loaded.succeeded(container);
        } else if (attempt != null) {
            attempt.caughtUp = true;
            advanced();
        }
    }

    /** Called when the recorded messages cannot be read. */
    public void unreadable(Failure failure) {
        Outcome<? super ContainerRuntime> loaded = loading;
        loading = null;
        if (loaded == null && failure.code() == GONE && container.replace()) {
            outdate(failure.message());
            return;
        }
        close(failure);
        if (loaded != null) {
            loaded.failed(failure);
        }
    }

    private void open(String reason) {
        DocumentService document = service;
        if (document == null) {
            throw new IllegalStateException("the document is detached: attach it first");
        }
        stopTimer();
        // The batch of a merge can have lost all its edits, and is sent nevertheless.
        idle &= container.submissions.count() == 0 && whenWriting.isEmpty() && !container.merging;
        ConnectionAttempt opening = new ConnectionAttempt(container, idle);
        attempt = opening;
        change(ConnectionState.CONNECTING, reason);
        if (attempt != opening) {
            return;
        }
        timer = timers.schedule(options.connectWaitMillis(), () -> {
            timer = null;
            if (attempt == opening && state == ConnectionState.CONNECTING) {
                reconnect(Failure.temporary(0, "the service did not answer the connect request"));
            }
        });
        opening.open(document);
    }

    private void drop(Failure failure) {
        ConnectionAttempt old = attempt;
        attempt = null;
        container.submissions.burst.end();
        container.submissions.late.disconnected();
        nacks.disconnected();
        stopTimer();
        if (old != null) {
            old.close();
        }
        container.deltas.pause();
        container.summarizer.lost(failure);
        if (old != null && old.announced) {
            container.stores.connectionChanged(false, null);
        }
        change(ConnectionState.DISCONNECTED, failure.message());
    }

    boolean isCurrent(ConnectionAttempt other) {
        return attempt == other;
    }

    /** Called when the service has accepted the current attempt. */
    void accepted(Connected connected) {
        stopTimer();
        refreshToken = false;
        refusedTokens = 0;
        scopes = new ArrayList<>(connected.claims().scopes());
        nacks.confirmed = scopes.remove(Rebasing.SECOND_RULES);
        String userId = container.services.client().granted(connected.claims().user(), scopes).userId();
        container.restores.userId = userId;
        // The connection of a draft has no user before it is merged.
        user = userId.isEmpty() ? user : connected.claims().user();
        change(ConnectionState.CATCHING_UP, "connected");
    }

    /** Called when the current attempt has caught up. That notifies the listeners, after its resubmission. */
    void ready() {
        state = ConnectionState.CONNECTED;
    }

    /** Runs the tasks of {@link #whenWriting}. */
    void runWritingTasks() {
        List<Runnable> due = List.copyOf(whenWriting);
        whenWriting.clear();
        due.forEach(Runnable::run);
    }

    /** Called when an idle client has caught up without write access. */
    void stayIdle() {
        // An edit during the catch-up has cleared this, also one that is no longer pending.
        idle = true;
        if (container.submissions.count() > 0 || !whenWriting.isEmpty()) {
            write();
        }
    }

    /** Called when the service or the network has ended the current attempt. */
    void ended(Failure failure) {
        int code = failure.code();
        if (code == Nacks.TOO_LARGE) {
            nacks.failed(failure);
        } else if (code == 401 || code == 403) {
            boolean first = !refreshToken;
            refreshToken = true;
            // A revoked token and then no login mean a logout, which a page must show without further attempts.
            refusedTokens = code == 403 ? RetryPolicy.MAX_TOKENS - 1 : refusedTokens + (failure.retryable() ? 0 : 1);
            if (refusedTokens >= RetryPolicy.MAX_TOKENS || code == 403 && !failure.retryable()) {
                close(failure);
            } else {
                reconnect(failure, first ? 0 : -1);
            }
        } else if (failure.retryable()) {
            reconnect(failure);
        } else {
            close(failure);
        }
    }

    private void change(ConnectionState next, String reason) {
        if (state != next && state != ConnectionState.CLOSED) {
            state = next;
            container.events.tell(new ContainerEvent.ConnectionChanged(next, clientId(), reason));
        }
    }

    private void stopTimer() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }
}
