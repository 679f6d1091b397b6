package dev.thalweg.container;

import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Outcome;
import dev.thalweg.platform.Subscription;
import dev.thalweg.protocol.MessageType;
import dev.thalweg.protocol.SequencedMessage;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * A summary policy that writes summaries after a number of operations, after some time, or when nobody edits. Only one
 * client of the document does so at a time. Times are in milliseconds.
 *
 * <p>With {@link #DEFAULT}, the elected client writes a summary after 100 operations, after 60 seconds, or after 30
 * seconds without an edit, as Fluid's clients do, plus a random delay of up to 5 seconds. It pauses while a client of
 * the type {@code summarizer} is connected, which is the second connection of Fluid's elected client. A client whose
 * program has asked for summaries also writes them while the service does.
 *
 * @param maxOperations the number of operations since the last summary after which one is due
 * @param maxMillis     the maximum time between the first of these operations and the summary
 * @param idleMillis    the time without operations after which a summary is due
 * @param jitterMillis  the maximum random delay of a due summary, so that clients do not start simultaneously
 * @param retryMillis   the delay after a failure; doubled after each further one
 */
public record AutomaticSummaries(
        int maxOperations, double maxMillis, double idleMillis, double jitterMillis, double retryMillis)
        implements
            SummaryPolicy {
    /** The defaults of Fluid's clients. */
    public static final AutomaticSummaries DEFAULT = new AutomaticSummaries(100, 60_000, 30_000, 5_000, 10_000);

    private static final int MAX_DOUBLINGS = 6;

    /* The maximum number of operations that are expected while a summary is written. */
    private static final int MAX_DURING_SUMMARY = 10_000;

    public AutomaticSummaries {
        if (maxOperations < 1 || !(maxMillis > 0) || !(idleMillis > 0) || !(jitterMillis >= 0) || !(retryMillis > 0)) {
            throw new IllegalArgumentException(
                    "maxOperations, maxMillis, idleMillis and retryMillis must be positive, and jitterMillis not negative");
        }
    }

    @Override
    public void watch(Summarizing container) {
        Watch watch = new Watch(container);
        container.container().subscribe(watch::on);
        ContainerRuntime.of(container.container()).election.resumed = watch::startTimer;
    }

    private final class Watch {
        private final Summarizing watched;
        /*
         * The sequence numbers of operations that are in no summary. The oldest are dropped if there are too many; the
         * next summary covers them anyway.
         */
        private final ArrayDeque<Integer> operations = new ArrayDeque<>();
        /* The last proposed summary: its sequence number, the last sequence number it covers, and the time. */
        private int proposed;
        private int covered;
        private double proposedAt;
        private int failures;
        private double firstAt;
        private double lastAt;
        private double notBefore;
        private boolean writing;
        private boolean closed;
        private @Nullable Subscription timer;

        Watch(Summarizing watched) {
            this.watched = watched;
        }

        void on(ContainerEvent event) {
            if (event instanceof ContainerEvent.Sequenced sequenced) {
                sequenced(sequenced.message());
            } else if (event instanceof ContainerEvent.SummaryAcknowledged acknowledged) {
                acknowledged(acknowledged.sequenceNumber());
            } else if (event instanceof ContainerEvent.Closed) {
                closed = true;
                cancel();
            } else if (event instanceof ContainerEvent.ConnectionChanged
                    || event instanceof ContainerEvent.QuorumChanged) {
                startTimer();
            }
        }

        private void sequenced(SequencedMessage message) {
            if (message.type() == MessageType.OP) {
                operation(message.sequenceNumber());
            } else if (message.type() == MessageType.SUMMARIZE) {
                proposed = message.sequenceNumber();
                covered = message.referenceSequenceNumber();
                proposedAt = watched.timers().now();
            }
        }

        private void operation(int sequenceNumber) {
            lastAt = watched.timers().now();
            if (operations.isEmpty()) {
                firstAt = lastAt;
            }
            operations.addLast(sequenceNumber);
            if (operations.size() > maxOperations + MAX_DURING_SUMMARY) {
                operations.removeFirst();
            } else if (operations.size() == 1 || operations.size() == maxOperations) {
                cancel();
                startTimer();
            }
        }

        /* The summary may be another client's. Operations after the last one it covers remain. */
        private void acknowledged(int sequenceNumber) {
            while (sequenceNumber == proposed && !operations.isEmpty() && operations.getFirst() <= covered) {
                operations.removeFirst();
            }
            firstAt = proposedAt;
            failures = 0;
            cancel();
            startTimer();
        }

        /*
         * There is one timer, set to the earliest time at which a summary can be due. When it fires, the time is
         * computed again.
         */
        private void startTimer() {
            if (operations.isEmpty() || timer != null || writing || closed) {
                return;
            }
            double now = watched.timers().now();
            double wait = Math.max(due(), notBefore) - now;
            timer = watched.timers().schedule(Math.max(0, wait) + watched.ids().fraction() * jitterMillis, () -> {
                timer = null;
                if (Math.max(due(), notBefore) > watched.timers().now()) {
                    startTimer();
                } else if (!operations.isEmpty() && watched.elected()) {
                    write();
                }
            });
        }

        private double due() {
            return operations.size() >= maxOperations ? lastAt : Math.min(firstAt + maxMillis, lastAt + idleMillis);
        }

        private void write() {
            writing = true;
            watched.summarize(new Outcome<>() {
                @Override
                public void succeeded(SummaryReport report) {
                    writing = false;
                    startTimer();
                }

                @Override
                public void failed(Failure failure) {
                    writing = false;
                    int doublings = Math.min(failures++, MAX_DOUBLINGS);
                    notBefore = watched.timers().now() + retryMillis * (1 << doublings);
                    if (!failure.retryable()) {
                        watched.handOver();
                    }
                    startTimer();
                }
            });
        }

        private void cancel() {
            if (timer != null) {
                timer.cancel();
                timer = null;
            }
        }
    }
}
