package dev.thalweg.server;

import dev.thalweg.protocol.ServiceConfiguration;
import dev.thalweg.sequencing.internal.SequencerLimits;
import dev.thalweg.sync.SyncLimits;
import dev.thalweg.sync.internal.SyncRequests;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Every limit of the service, with its default and the reason for it. Values are set with {@link ResourceLimits#with};
 * {@code docs/limits.md} describes what a client observes at each limit. Later versions may add constants.
 */
public enum Limit {
    // ---- connections

    /**
     * Connections without a valid token, HTTP and WebSocket together: 1,000. One more closes the oldest of them, so that
     * silent clients cannot lock out others. Connections with a valid token do not count.
     */
    MAX_ANONYMOUS_CONNECTIONS(Unit.COUNT, 1000),
    /** Time from opening a connection to the end of its first request's header: 15 s, for slow mobile networks. */
    HEADER_TIME(Unit.MILLISECONDS, 15_000),
    /** Time between two requests on one connection: 75 s, longer than HTTP clients keep theirs, so that they close it. */
    KEEP_ALIVE_TIME(Unit.MILLISECONDS, 75_000),
    /** WebSockets open at the same time: 10,000, about 0.5 GiB when all of them are busy. */
    MAX_SOCKETS(Unit.COUNT, 10_000),
    /** Time from opening a WebSocket to naming a document: 20 s, enough for a client on a slow mobile network. */
    CONNECT_TIME(Unit.MILLISECONDS, 20_000),
    /** Time without a message until the service pings a Socket.IO client: 25 s, as Fluid's own services do. */
    PING_INTERVAL(Unit.MILLISECONDS, 25_000),
    /** Time that the answer to a ping may take: 20 s, as with Fluid's own services. */
    PING_TIMEOUT(Unit.MILLISECONDS, 20_000),
    /** Bytes of one WebSocket message: 4,000,000, room for the largest message of a Fluid client in any script. */
    MAX_FRAME(Unit.BYTES, 4_000_000),
    /** Messages and signals per second of one connection, on average: 10,000, more than any known client sends. */
    MESSAGE_RATE(Unit.COUNT, 10_000),
    /** Messages and signals of one connection without a pause: 20,000, for clients that were offline. */
    MESSAGE_BURST(Unit.COUNT, 20_000),
    /** Bytes that wait to be sent to one connection before others are slowed down: 8 MiB, seconds of a busy document. */
    MAX_QUEUED(Unit.BYTES, 8 * 1024 * 1024),

    /**
     * Time that more than {@link #MAX_QUEUED} may wait to be sent to one connection: 10 s. Meanwhile the service receives
     * nothing from the other clients of the document, which slows fast writers down.
     */
    SLOW_READER_TIME(Unit.MILLISECONDS, 10_000),
    /**
     * Memory for the compression of WebSockets, mostly outside the heap: an eighth of the heap's size. Each socket counts
     * 48 KiB, and further ones are not compressed.
     */
    COMPRESSION_MEMORY(Unit.BYTES, Runtime.getRuntime().maxMemory() / 8),

    // ---- requests

    /** Bytes of the body of one request: 64 MiB, room for a picture of 48 MiB in base64. */
    MAX_BODY(Unit.BYTES, 64 * 1024 * 1024),
    /**
     * Bytes of one attachment: 1,000,000,000, about as many as a database stores in a row. Over HTTP, {@link #MAX_BODY}
     * applies too.
     */
    MAX_ATTACHMENT(Unit.BYTES, 1_000_000_000),

    /** Time without a byte of a request's body: 30 s, as long as mobile networks are commonly gone. */
    BODY_IDLE_TIME(Unit.MILLISECONDS, 30_000),
    /** Time without a byte of a response being read: 60 s. */
    SEND_IDLE_TIME(Unit.MILLISECONDS, 60_000),
    /** Time that the answer to a request may take: 30 s, after which clients ask again. */
    ANSWER_TIME(Unit.MILLISECONDS, 30_000),
    /**
     * Memory for requests with a token, from the first byte of their body to the last of their response: half of the
     * heap. The other half holds documents.
     */
    REQUEST_MEMORY(Unit.BYTES, Runtime.getRuntime().maxMemory() / 2),
    /** Time that a request waits for this memory: 20 s, which several large uploads at the same time need. */
    MEMORY_WAIT_TIME(Unit.MILLISECONDS, 20_000),
    /** Memory for bodies of requests without a token: one sixteenth of the heap, enough for many small forms. */
    ANONYMOUS_MEMORY(Unit.BYTES, Runtime.getRuntime().maxMemory() / 16),
    /** Requests with a token that are being received or answered: 1,000; the rest of a normal load takes milliseconds. */
    MAX_REQUESTS(Unit.COUNT, 1000),
    /** Threads that answer requests: 8, as many as read the disk at the same time without slowing each other down. */
    REQUEST_THREADS(Unit.COUNT, 8),
    /** Threads that run {@code Endpoint}s of the embedding program: 16, because these may wait for other services. */
    ENDPOINT_THREADS(Unit.COUNT, 16),
    /**
     * The part of sockets, request memory, requests and threads that one tenant gets if there are several: 50 percent, so
     * that no tenant can use up what the others need.
     */
    TENANT_SHARE(Unit.PERCENT, 50),

    // ---- quotas, which can differ between tenants

    /** WebSockets of one tenant at the same time. None of the quotas has a default: most services have one owner. */
    TENANT_SOCKETS(Unit.COUNT, Limit.NONE),
    /** Service documents of one tenant. */
    TENANT_DOCUMENTS(Unit.COUNT, Limit.NONE),
    /** Bytes of the operations, summaries and attachments in the service documents of one tenant. */
    TENANT_BYTES(Unit.BYTES, Limit.NONE),
    /** Messages and signals of all clients of one tenant per second, on average; twice as many without a pause. */
    TENANT_RATE(Unit.COUNT, Limit.NONE),

    // ---- ordered documents

    /** Characters of one operation or signal: 1 Mi, above what Fluid clients split their operations at. */
    MAX_MESSAGE(Unit.CHARACTERS, SequencerLimits.DEFAULT.maxMessageSize()),
    /** Connections to one document: 10,000. */
    MAX_DOCUMENT_CONNECTIONS(Unit.COUNT, 10_000),
    /** Time until clients learn of a new minimum sequence number without an operation: 250 ms. */
    NOOP_TIME(Unit.MILLISECONDS, 250),
    /** Time without a message until a writer leaves the quorum: 5 minutes; it holds back the others' clean-up. */
    WRITER_IDLE_TIME(Unit.MILLISECONDS, 300_000),
    /** Time until a document without connections is unloaded: 30 s, so that a page can be reloaded cheaply. */
    DOCUMENT_IDLE_TIME(Unit.MILLISECONDS, 30_000),
    /** Operations between two checkpoints of a document: 1,000, which are read again when it is loaded. */
    MESSAGES_PER_CHECKPOINT(Unit.COUNT, 1000),
    /** Operations in one response: 2,000, as many as Fluid's clients request at a time. */
    DELTA_PAGE(Unit.COUNT, 2000),
    /** Latest operations of an open document in memory: 1,000, for clients that were disconnected for a moment. */
    RECENT_OPERATIONS(Unit.COUNT, 1000),
    /** Memory for the latest operations of all documents: 32 MiB, 100 documents with 1,000 typical ones. */
    RECENT_MEMORY(Unit.BYTES, 32L * 1024 * 1024),
    /** The block size that the service announces: 64,436 bytes, as in Fluid's development service. */
    BLOCK_SIZE(Unit.BYTES, ServiceConfiguration.DEFAULT.blockSize()),
    /** Time after the last client has left until the service writes a missing summary: 5 s. */
    SUMMARY_IDLE_TIME(Unit.MILLISECONDS, 5000),
    /** Operations without a summary after which it writes one although clients are connected: 1,000. */
    SUMMARY_OPERATIONS(Unit.COUNT, 1000),
    /** Time that storing such a summary may take: 10 minutes, for very large documents. */
    SUMMARY_TIME(Unit.MILLISECONDS, 600_000),
    /**
     * Estimated memory of the service's replicas of documents: three eighths of the heap. Above it the one that was used
     * least recently is dropped, and loaded again for its next edit.
     */
    REPLICA_MEMORY(Unit.BYTES, Runtime.getRuntime().maxMemory() / 8 * 3),
    /**
     * Estimated memory of all restores and previews that are running: half of the heap, because each holds up to four
     * copies of its document. Replicas are dropped to make room for half of what they take.
     */
    RESTORE_MEMORY(Unit.BYTES, Runtime.getRuntime().maxMemory() / 2),
    /** Time that rules may take for one batch: 5 s, during which other edits of the same document wait. */
    CHECK_TIME(Unit.MILLISECONDS, 5000),
    /** Processor time per minute that refused edits may cost a document, to reload its replica: 6 s. */
    REFUSAL_TIME(Unit.MILLISECONDS, 6000),
    /** Characters of a batch of several messages or chunks: 64 Mi, room for a transaction of 32 MB in base64. */
    MAX_BATCH(Unit.CHARACTERS, 64L * 1024 * 1024),
    /** Time without a further message of an incomplete batch: 60 s, enough for one chunk on a slow mobile network. */
    BATCH_IDLE_TIME(Unit.MILLISECONDS, 60_000),
    /**
     * Memory for the incomplete batches of all clients, at a byte per character: one sixteenth of the heap. The batches
     * that are being decoded have as much again.
     */
    BATCH_MEMORY(Unit.BYTES, Runtime.getRuntime().maxMemory() / 16),

    // ---- documents in memory only

    /**
     * Memory for documents that are stored nowhere else ({@code --memory}), once for ordered and once for local-first ones:
     * a quarter of the heap each.
     */
    MEMORY_STORE(Unit.BYTES, Runtime.getRuntime().maxMemory() / 4),

    // ---- local-first documents

    /** Events of one push: 100,000. */
    MAX_PUSH(Unit.COUNT, SyncLimits.DEFAULT.maxPush()),
    /** Events of the answer to one pull: 10,000; clients ask again for the rest. */
    MAX_PULL(Unit.COUNT, SyncLimits.DEFAULT.maxPull()),
    /** Journal records of a document that a snapshot replaces: 1,000. */
    MAX_RECORDS(Unit.COUNT, SyncLimits.DEFAULT.maxRecords()),
    /**
     * Estimated memory of all local-first documents: three eighths of the heap, of which one tenant gets
     * {@link #TENANT_SHARE} for documents in use. Unused documents are unloaded first. Then documents neither grow nor are
     * loaded.
     */
    DOCUMENT_MEMORY(Unit.BYTES, Runtime.getRuntime().maxMemory() / 8 * 3),
    /**
     * Estimated memory of unused documents: a quarter of the heap. Above it the one that was unused first is
     * unloaded, before {@link #DOCUMENT_IDLE_TIME} is over.
     */
    MAX_IDLE_MEMORY(Unit.BYTES, Runtime.getRuntime().maxMemory() / 4),
    /** Presence of all clients of a document: 4 Mi characters, which every client that joins receives. */
    MAX_PRESENCE(Unit.CHARACTERS, SyncRequests.MAX_PRESENCE),
    /** Presence of one client of a document: 1 Mi characters, so that one client cannot take the space of all. */
    MAX_CLIENT_PRESENCE(Unit.CHARACTERS, SyncRequests.MAX_CLIENT_PRESENCE);

    /** The unit of a limit's value. */
    public enum Unit {
        /** A number of things, for example connections. */
        COUNT,
        /** Bytes. */
        BYTES,
        /** UTF-16 code units. */
        CHARACTERS,
        /** Milliseconds. */
        MILLISECONDS,
        /** Percent of another limit. */
        PERCENT
    }

    /** The value of a limit that does not restrict anything. */
    public static final long NONE = Long.MAX_VALUE;

    private final Unit unit;
    private final long defaultValue;

    Limit(Unit unit, long defaultValue) {
        this.unit = unit;
        this.defaultValue = defaultValue;
    }

    /**
     * Returns the limit with a {@link #label}.
     *
     * @throws IllegalArgumentException if there is none
     */
    public static Limit named(String label) {
        for (Limit limit : values()) {
            if (limit.label().equals(label)) {
                return limit;
            }
        }
        throw new IllegalArgumentException("There is no limit '" + label + "'; the limits are "
                + Stream.of(values()).map(Limit::label).collect(Collectors.joining(", ")));
    }

    /** Returns the unit of its value. */
    public Unit unit() {
        return unit;
    }

    /** Returns whether the limit can differ between tenants, see {@link ResourceLimits#with(String, Limit, long)}. */
    public boolean isQuota() {
        return defaultValue == NONE;
    }

    /** Returns its value in {@link ResourceLimits#DEFAULT}. */
    public long defaultValue() {
        return defaultValue;
    }

    /** Returns its name in documentation and on the command line, for example {@code max-sockets}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
