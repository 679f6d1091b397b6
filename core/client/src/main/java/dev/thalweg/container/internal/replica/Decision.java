package dev.thalweg.container.internal.replica;

import dev.thalweg.platform.internal.Reason;
import dev.thalweg.protocol.Nack;
import dev.thalweg.protocol.internal.Reasons;
import dev.thalweg.protocol.internal.Rejection;
import dev.thalweg.protocol.internal.Rejections;
import org.jspecify.annotations.Nullable;

/**
 * What a service does with a batch, whether it is the real one or the one in memory. Unless the batch is accepted, no
 * later message of the same connection is sequenced.
 */
public sealed interface Decision {
    /** The batch is stored, unless it is malformed or another check decides otherwise. */
    @SuppressWarnings("ClassInitializationDeadlock") // Nothing else creates an Accept.
    Decision ACCEPT = new Accept();

    /** See {@link #ACCEPT}. */
    record Accept() implements Decision {}

    /** The author withdraws the batch and gets the reason. */
    record Reject(Rejection rejection) implements Decision {
        /** Rejects with words that pages show as they are. */
        public Reject(String reason) {
            this(Rejection.of(reason));
        }

        /** Does the same with one of Thalweg's own reasons. */
        public Reject(Reason reason) {
            this(new Rejection(reason, null, null));
        }

        /** Returns the text for the author. */
        public String reason() {
            return rejection.reason();
        }
    }

    /** The author keeps the batch, and sends it again after some seconds. */
    record Defer(Reason cause, double seconds) implements Decision {
        /** Defers with a sentence for developers. */
        public Defer(String reason, double seconds) {
            this(Reasons.busy(reason), seconds);
        }

        /** Returns the sentence. */
        public String reason() {
            return cause.sentence();
        }
    }

    /** The batch is stored already. Its author finds that out when it has reconnected. */
    record Duplicate(String reason) implements Decision {}

    /** Returns the decision for a batch that has a problem, or none. */
    static Decision of(@Nullable ReplicaProblem problem) {
        if (problem == null) {
            return ACCEPT;
        }
        // It can quote any part of the batch.
        int maxLength = 500;
        String reason = problem.reason().length() <= maxLength ? problem.reason()
                : problem.reason().substring(0, maxLength) + "…";
        return switch (problem.kind()) {
            case UNKNOWN -> ACCEPT;
            case OUTDATED -> outdated();
            // A correct client can cause these two by reconnecting, so it must not withdraw the batch.
            case FOREIGN -> new Defer(reason, 5);
            case DUPLICATE -> new Duplicate(reason);
            case REMOVED -> new Reject(Reason.of(reason, "reasonRemoved"));
            case MALFORMED -> new Reject(Reasons.failed("The edit is malformed: " + reason));
        };
    }

    /** Returns the decision for a batch that {@linkplain ReplicaBatch#missesCopy misses a copy}. */
    static Decision outdated() {
        return new Defer(Reasons.outdated(), 0);
    }

    /** Returns the decision for a batch that must be checked, but needs too much memory for that. */
    static Decision tooLarge(ReplicaTooLarge cause) {
        return new Reject(Reasons.tooLarge("The edit is too large to be checked: " + cause.getMessage()));
    }

    /**
     * Returns the decision for a batch that must be checked in a document that cannot be read. Its author must keep it
     * until an operator has solved the problem.
     */
    static Decision unreadable(String reason) {
        return new Defer("The document cannot be checked: " + reason, 30);
    }

    /** Returns the decision for a batch of several messages or chunks that has more characters than a limit. */
    static Decision tooLong(long characters, long limit) {
        return new Reject(new Rejection(Reasons.batchTooLarge(characters, limit), null, Rejection.TOO_LARGE));
    }

    /** Completes the decision of the checks: an accepted batch is applied, and a problem of the batch has priority. */
    default Decision conclude(ReplicaBatch batch) {
        Decision own = of(this instanceof Accept ? batch.apply() : batch.problem());
        return own instanceof Accept ? this : own;
    }

    /**
     * Returns the answer to the author, or null if the batch is accepted.
     *
     * @param clientSequenceNumber that of any message of the batch
     */
    default @Nullable Nack nack(int clientSequenceNumber) {
        return switch (this) {
            case Accept accept -> null;
            case Reject reject -> Rejections.rejected(reject.rejection(), clientSequenceNumber);
            case Defer defer -> Rejections.tryAgain(defer.cause(), defer.seconds());
            case Duplicate duplicate -> new Nack(-1, 409, Nack.Type.BAD_REQUEST, duplicate.reason(), 0, null);
        };
    }
}
