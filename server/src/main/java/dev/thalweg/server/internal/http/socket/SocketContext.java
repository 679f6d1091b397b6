package dev.thalweg.server.internal.http.socket;

import dev.thalweg.jvm.internal.SafeLog;
import dev.thalweg.platform.internal.Reason;
import dev.thalweg.protocol.internal.Reasons;
import dev.thalweg.server.ResourceLimits;
import dev.thalweg.server.auth.internal.OpenConnections;
import dev.thalweg.server.auth.internal.TokenCheck;
import dev.thalweg.server.internal.FatalErrors;
import dev.thalweg.server.internal.http.quota.Budgets;
import dev.thalweg.server.internal.http.quota.JsonMemory;
import dev.thalweg.server.internal.http.quota.Quota;
import dev.thalweg.server.internal.http.rest.DocumentStorage;
import dev.thalweg.server.internal.session.DocumentHost;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/**
 * The components that all WebSockets of a service share.
 *
 * @param threads threads that may block
 * @param clock returns milliseconds since 1970
 * @param open number of WebSockets, including those without a valid token
 * @param listeners the open WebSockets for local-first documents
 * @param connections those with a valid token
 */
public record SocketContext(ResourceLimits limits, Budgets budgets, TokenCheck tokens, DocumentHost documents,
        DocumentStorage stored, Executor threads, LongSupplier clock, FatalErrors fatal, AtomicInteger open,
        Set<SyncSocket> listeners, OpenConnections connections) {
    private static final short TOO_LONG = 1009;
    /* Each event loop handles one message at a time, so such amounts need no accounting. */
    private static final int UNCOUNTED_BYTES = 1024 * 1024;

    /** Handles a message in JSON if there is memory for its values, and otherwise closes its connection. */
    public void parse(ClientPeer peer, String message, Runnable handler) {
        parse(peer, JsonMemory.of(message), handler);
    }

    /** Does the same with an estimate from {@link JsonMemory}. */
    public void parse(ClientPeer peer, long bytes, Runnable handler) {
        Quota memory = budgets.messageMemory();
        if (bytes <= UNCOUNTED_BYTES) {
            handler.run();
        } else if (memory.take("", bytes)) {
            try {
                handler.run();
            } finally {
                memory.release("", bytes);
            }
        } else if (bytes > memory.perTenant()) {
            peer.close(TOO_LONG, "The message has too many values: they need about " + bytes
                    + " bytes of memory, the limit is " + memory.perTenant());
        } else {
            peer.close(ClientPeer.TRY_AGAIN_LATER, "Too many large messages at the same time");
        }
    }

    /** Runs a task on a thread that may block, and logs an unexpected exception. */
    public void block(Runnable task) {
        threads.execute(() -> {
            try {
                task.run();
            } catch (RuntimeException | Error e) {
                if (!fatal.check(e)) {
                    SafeLog.of(SocketContext.class).log(System.Logger.Level.ERROR,
                            "A request of a WebSocket failed", e);
                }
            }
        });
    }

    /**
     * Counts a new WebSocket of a tenant.
     *
     * @return false if the limit has been reached
     */
    public boolean enter(String tenant) {
        return budgets.sockets().take(tenant, 1);
    }

    /** Counts a closed WebSocket. */
    public void leave(String tenant) {
        budgets.sockets().release(tenant, 1);
    }

    /** Returns the reason for rejecting a WebSocket above the limit. */
    public Reason full(String tenant) {
        return Reasons.tooManyConnections(budgets.sockets().of(tenant));
    }
}
