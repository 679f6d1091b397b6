package dev.thalweg.container.internal.connection;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerEvent;
import dev.thalweg.container.ContainerOptions;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.internal.format.OutboundMessage;
import dev.thalweg.container.internal.format.Rebasing;
import dev.thalweg.driver.DocumentService;
import dev.thalweg.json.JsonObject;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
import dev.thalweg.platform.internal.Backoff;
import dev.thalweg.platform.internal.RetryPolicy;
import dev.thalweg.platform.internal.RetryWait;
import dev.thalweg.protocol.Connected;
import dev.thalweg.protocol.ConnectionMode;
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

    /** The code with which the service refuses a message for its size. */
    public static final int TOO_LARGE = 413;

    /** Is set once, when the layers above exist. */
    @SuppressWarnings("NullAway.Init")
    public ConnectionHandler handler;
    private final ContainerServices services;
    private final Events events;
    private final QuorumState quorum;
    private final AudienceState audience;
    private final DeltaManager deltas;
    private final Timers timers;
    private final ContainerOptions options;
    private final Backoff backoff;
    private ConnectionState state = ConnectionState.DISCONNECTED;
    /** Null while the container is detached. */
    public @Nullable DocumentService service;
    /* The container and its receiver, until the recorded messages have been processed. */
    private @Nullable Container container;
    private @Nullable Outcome<? super Container> loading;
    /** Whether the connection is opened again after it was lost. */
    public boolean wanted;
    /* Whether another container replaces this one soon, which stays offline until then. */
    public boolean outdated;
    private boolean readOnly;
    /** The scopes of the last connection, or those of the token before the first. */
    public List<String> scopes = Scopes.ALL;
    /** The same for the user. */
    public JsonObject user = JsonObject.EMPTY;
    /** The id of this client's user, once it has been connected. */
    public @Nullable String userId;
    private @Nullable ConnectionAttempt attempt;
    private @Nullable Subscription timer;
    public boolean refreshToken;
    private int refusedTokens;
    /*
     * This client has write access but was disconnected by the service after it had sent nothing for minutes. It
     * reconnects as a read-only client until its next edit.
     */
    private boolean idle;
    private final List<Runnable> whenWriting = new ArrayList<>();

    public Connection(ContainerServices services, Events events, QuorumState quorum, AudienceState audience,
            DeltaManager deltas) {
        this.services = services;
        this.events = events;
        this.quorum = quorum;
        this.audience = audience;
        this.deltas = deltas;
        timers = services.timers();
        options = services.options();
        backoff = new Backoff(options.initialBackoffMillis(), options.maximumBackoffMillis(), services.ids());
    }

    /**
     * Sets the document to connect to.
     *
     * @param loaded receives the container when all recorded messages have been processed, or null
     */
    public void start(DocumentService document, Container opened, @Nullable Outcome<? super Container> loaded) {
        service = document;
        container = opened;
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

    /** Returns the same, or whether the client has asked to be a reader. */
    public boolean onlyReads() {
        return services.client().mode() == ConnectionMode.READ || readOnly;
    }

    public boolean closed() {
        return state == ConnectionState.CLOSED;
    }

    /** Returns whether the container is being loaded. */
    public boolean loading() {
        return loading != null;
    }

    public void setReadOnly(boolean denied) {
        boolean before = onlyReads();
        readOnly = denied;
        if (onlyReads() != before) {
            events.readOnlyChanged(denied);
        }
    }

    /** Connects now, and again whenever the connection is lost. */
    public void connect() {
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
        deltas.stop();
    }

    /** Closes the container permanently. */
    public void close(Failure failure) {
        if (state == ConnectionState.CLOSED) {
            return;
        }
        handler.closing();
        disconnect(failure.message());
        change(ConnectionState.CLOSED, failure.message());
        deltas.stop();
        handler.closed(failure);
        events.tell(new ContainerEvent.Closed(failure));
    }

    /** Runs a task that requires write access, immediately or after a reconnect with write access. */
    public void whenWriting(Runnable work) {
        if (sends()) {
            work.run();
        } else {
            whenWriting.add(work);
            write();
        }
    }

    /** Ensures write access because there is something to send: a client that was idle reconnects. */
    public void write() {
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
    public void reconnect(Failure failure, double wait) {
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
        events.tell(new ContainerEvent.ReconnectScheduled(delay, failure));
    }

    /** Resets the back-off, because an operation sent on this connection was acknowledged. */
    public void progress() {
        backoff.reset();
        handler.progress();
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
    public boolean rewind(int clientSequenceNumber) {
        return attempt != null && attempt.rewind(clientSequenceNumber);
    }

    /** Sends a signal. Does nothing without a connection, and waits while it may lead to another document. */
    public void signal(String content, @Nullable String targetClientId) {
        if (attempt != null) {
            attempt.signal(content, targetClientId);
        }
    }

    /** Called when a join has been processed. */
    public void joined(String clientId) {
        if (attempt != null) {
            attempt.joined |= clientId.equals(attempt.clientId);
        }
    }

    /**
     * Called when a leave has been processed. Services disconnect clients with write access that have sent nothing for
     * some minutes.
     */
    public void left(String clientId) {
        if (clientId.equals(clientId())) {
            idle = services.client().interactive() && !handler.hasPending();
            reconnect(Failure.temporary(0, "the service ended the connection"));
        }
    }

    /** Called when a message has been processed. */
    public void advanced() {
        handler.advancing();
        if (state == ConnectionState.CATCHING_UP && attempt != null) {
            attempt.proceed();
        }
        handler.advanced();
    }

    /** Called when all recorded messages have been processed. */
    public void caughtUp() {
        Outcome<? super Container> loaded = loading;
        loading = null;
        if (loaded != null && container != null) {
            idle = services.service() instanceof DeferredJoin deferred && deferred.appliesTo(container);
            connect();
            loaded.succeeded(container);
        } else if (attempt != null) {
            attempt.caughtUp = true;
            advanced();
        }
    }

    /** Called when the recorded messages cannot be read. */
    public void unreadable(Failure failure) {
        Outcome<? super Container> loaded = loading;
        loading = null;
        if (loaded == null && failure.code() == GONE && handler.replace()) {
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
        idle &= !handler.hasPending() && whenWriting.isEmpty();
        ConnectionAttempt opening = new ConnectionAttempt(services, events, quorum, audience, deltas, this, idle);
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
        handler.dropping();
        stopTimer();
        if (old != null) {
            old.close();
        }
        deltas.pause();
        handler.dropped(failure, old != null && old.announced);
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
        scopes.remove(Rebasing.SECOND_RULES);
        userId = services.client().granted(connected.claims().user(), scopes).userId();
        // The connection of a draft has no user before it is merged.
        user = userId.isEmpty() ? user : connected.claims().user();
        change(ConnectionState.CATCHING_UP, "connected");
    }

    /** Called when the current attempt has caught up. That notifies the listeners, after its resubmission. */
    public void ready() {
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
        if (handler.hasPending() || !whenWriting.isEmpty()) {
            write();
        }
    }

    /** Called when the service or the network has ended the current attempt. */
    void ended(Failure failure) {
        int code = failure.code();
        if (code == TOO_LARGE) {
            handler.tooLarge(failure);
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
            events.tell(new ContainerEvent.ConnectionChanged(next, clientId(), reason));
        }
    }

    private void stopTimer() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }
}
