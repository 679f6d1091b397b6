package dev.thalweg.container.internal;

import dev.thalweg.container.ChannelTypes;
import dev.thalweg.container.Container;
import dev.thalweg.driver.DocumentService.StoredSummary;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.protocol.SequencedMessage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A document without a connection, which is fed with sequenced messages. It never edits, and is no member of the
 * quorum. It can move between threads, but only one may use it at a time.
 */
public interface Replica {
    /**
     * Loads a document in the state of a summary, without a limit of memory.
     *
     * @throws ProtocolException if the summary cannot be read
     */
    static Replica load(ChannelTypes types, String documentId, StoredSummary summary) throws ProtocolException {
        return types.replica(new Source(documentId, summary, Long.MAX_VALUE, new HashMap<>()));
    }

    /**
     * What a replica is loaded from.
     *
     * @param maxBytes     the {@linkplain #bytes estimate} that one batch may not exceed, and the limit of {@link #size}
     * @param capacity     the estimate that the summary may not exceed
     * @param sessionUsers the users of the ID compressor's sessions by session. The replica updates it. Summaries do
     *                     not contain that, so pass the same map to the next replica of the document
     * @param loaded       receives the replica before it applies any message
     */
    record Source(String documentId, StoredSummary summary, long maxBytes, long capacity,
            Map<String, String> sessionUsers, Consumer<Replica> loaded) {
        /** Creates a source for a replica that nobody follows from its summary on. */
        public Source(String documentId, StoredSummary summary, long maxBytes, long capacity,
                Map<String, String> sessionUsers) {
            this(documentId, summary, maxBytes, capacity, sessionUsers, replica -> {});
        }

        /** Returns a copy with another value of {@code loaded}. */
        public Source whenLoaded(Consumer<Replica> listener) {
            return new Source(documentId, summary, maxBytes, capacity, sessionUsers, listener);
        }

        /** Creates a source whose capacity is {@code maxBytes}. */
        public Source(String documentId, StoredSummary summary, long maxBytes, Map<String, String> sessionUsers) {
            this(documentId, summary, maxBytes, maxBytes, sessionUsers);
        }
    }

    /** Thrown before data is parsed that would need more memory than is permitted. */
    final class TooLarge extends RuntimeException {
        private static final long serialVersionUID = 1L;

        /** Creates an exception for an estimate and its limit, both in bytes. */
        public TooLarge(long bytes, long limit) {
            super("it needs about " + bytes + " bytes of memory, the limit is " + limit);
        }
    }

    /**
     * An operation of the runtime, after chunks were joined, decompressed and split into their members.
     *
     * @param envelope has the members {@code type} and {@code contents} unless it is malformed
     * @param metadata possibly empty
     */
    record Operation(JsonObject envelope, JsonObject metadata, int sequenceNumber, String clientId) {
        /** Returns the type, such as {@code component}, {@code attach} or {@code idAllocation}, or an empty string. */
        public String type() {
            return envelope.get("type") instanceof JsonString type ? type.value() : "";
        }

        /** Returns the path of the structure that it edits, such as {@code /A/_C}, or null if it does something else. */
        public @Nullable String path() {
            JsonObject addressed = addressed();
            return addressed != null && envelope.get("contents") instanceof JsonObject outer
                    && outer.get("address") instanceof JsonString store
                    && addressed.get("address") instanceof JsonString channel
                            ? "/" + store.value() + "/" + channel.value()
                            : null;
        }

        /** Returns the operation of the structure at {@link #path} if that is an object, otherwise null. */
        public @Nullable JsonObject edit() {
            JsonObject addressed = addressed();
            return addressed != null && addressed.get("contents") instanceof JsonObject edit ? edit : null;
        }

        private @Nullable JsonObject addressed() {
            return type().equals("component") && envelope.get("contents") instanceof JsonObject outer
                    && outer.get("contents") instanceof JsonObject inner
                    && inner.get("type") instanceof JsonString kind && kind.value().equals("op")
                    && inner.get("content") instanceof JsonObject content ? content : null;
        }
    }

    /** Why a batch was not applied completely. */
    record Problem(Kind kind, String reason) {
        /** The kinds of problems. If a batch has several, it reports the last of this order. */
        public enum Kind {
            /** Other clients may understand it. The replica has ignored that part, as Thalweg's clients do. */
            UNKNOWN,
            /** It may bring back content that is back already, which its author can tell when it has caught up. */
            OUTDATED,
            /** It uses an id session or a batch id of another user who is connected. */
            FOREIGN,
            /** A recent batch has the same id. */
            DUPLICATE,
            /** It uses something that was {@linkplain Replica#collect removed}. */
            REMOVED,
            /** No correct client sends it. */
            MALFORMED
        }

        /** Returns whether the batch must not be stored. A replica that has applied it must be discarded then. */
        public boolean refuses() {
            return kind != Kind.UNKNOWN;
        }
    }

    /** The messages of one complete batch, which have been decoded. The replica has not changed until it is applied. */
    interface Batch {
        /** Returns the replica to which it belongs. */
        Replica replica();

        /** Returns the operations that could be decoded, in order. */
        List<Operation> operations();

        /** Returns what it adds to the {@linkplain Replica#bytes estimate} of the replica. */
        long bytes();

        /** Returns whether its author had not seen all earlier batches of other clients when it made the batch. */
        boolean concurrent();

        /** Returns whether content that its author may have edited has been removed and brought back meanwhile. */
        boolean missesCopy();

        /**
         * Gives the batch the problem {@link Problem.Kind#OUTDATED}, now or in {@link #apply}, if it destroys an edit that
         * its author has not seen. Only for authors that then return it.
         */
        void checkLateEdits();

        /** Returns the release of its author's application, or 0. */
        int release();

        /** Returns the problem that is known so far, or null. Most are found only by {@link #apply}. */
        @Nullable
        Problem problem();

        /**
         * Applies the batch, unless that has happened or it is known to be refused.
         *
         * @return the same as {@link #problem} afterwards
         */
        @Nullable
        Problem apply();

        /** Returns whether the replica has changed. If the batch is not stored then, the replica must be discarded. */
        boolean applied();
    }

    /** Sees each operation that is applied. An exception ends the call that applies it, and invalidates the replica. */
    interface Observer {
        /** Called before an operation is applied. It may be malformed. */
        default void before(Operation operation) {}

        /** Called afterwards, also if it was ignored. */
        default void after(Operation operation) {}
    }

    /** Returns the state, for reading. */
    Container container();

    /** Returns the sequence number of the last applied message. */
    int sequenceNumber();

    /**
     * Applies a message of the log as a client does, which ignores what it cannot read.
     *
     * @return what was wrong with it, or null
     * @throws IllegalArgumentException if it does not have the next sequence number
     * @throws TooLarge                 if it needs too much memory; the replica must be discarded then
     */
    default @Nullable Problem apply(SequencedMessage message) {
        return apply(message, bytes -> {});
    }

    /**
     * Does the same.
     *
     * @param needs receives the estimated bytes for the message, before each step that needs more. If it throws, the
     *              replica must be discarded
     */
    @Nullable
    Problem apply(SequencedMessage message, LongConsumer needs);

    /**
     * Decodes a batch that is not stored yet. Apply or drop it before any other message is applied.
     *
     * @param messages those of one client, with the next sequence numbers
     * @throws TooLarge if it needs too much memory; the replica is unchanged then
     */
    default Batch prepare(List<SequencedMessage> messages) {
        return prepare(messages, bytes -> {});
    }

    /**
     * Does the same.
     *
     * @param needs receives the estimated bytes for the batch, before each step that needs more. If it throws, the
     *              replica is unchanged
     */
    Batch prepare(List<SequencedMessage> messages, LongConsumer needs);

    /**
     * Notes the structures and attachments that nothing refers to, and removes those to which nothing has referred for
     * a time. Batches that use them are refused from then on. The log does not have this change, so the replica must be
     * discarded unless its summary becomes the latest before another batch is accepted.
     *
     * @param now milliseconds since 1970
     * @return the number of removed structures and attachments
     */
    int collect(double now, double afterMillis);

    /** Returns why a structure is unusable because of invalid data, or null. Unknown formats do not count. */
    @Nullable
    String damage();

    /** Leaves out the operations for which a test holds, which is asked once for each. For repairs. */
    void omit(Predicate<Operation> test);

    /** Returns the means to write and check summaries. */
    ReplicaSummaries summaries();

    /** Returns the means to write this state without what was deleted before it. */
    ReplicaPast past();

    /** Returns the means to restore this state. */
    ReplicaParts parts();

    /** Returns an estimate of its memory in bytes. It grows with each operation. */
    long bytes();

    /** Returns the means to measure and limit its size. */
    ReplicaSize size();

    /**
     * Returns why not all channels of a data store can be read and reached by handles, or null if they can.
     *
     * @param storeId null for all data stores
     */
    @Nullable
    String unreadable(@Nullable String storeId);

    /** Adds an observer for the rest of the replica's life. */
    void observe(Observer observer);

    /** Returns whether the document has data structures other than its parts. */
    boolean hasFurtherStructures();

    /** Returns the one object of a class that lives as long as this replica, such as an index. The first call creates it. */
    <T> T companion(Class<T> type, Function<Replica, T> create);

    /**
     * Makes the summaries of this replica contain the last places of the structures that nothing refers to.
     *
     * @param places returns them, or null to store nothing
     * @return those in the summary from which the replica was loaded, or null
     */
    @Nullable
    JsonObject keepPlaces(Supplier<@Nullable JsonObject> places);
}
