package dev.thalweg.loopback.internal;

import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * A queue of deliveries in one direction: the messages to or from the service, or the requests or responses. It
 * preserves their order.
 */
final class DeliveryQueue {
    private final Deque<Delivery> queue = new ArrayDeque<>();
    private final DeliveryQueues queues;
    private boolean held;
    private double lastDue;
    private @Nullable Subscription timer;

    private record Delivery(int order, double due, Runnable task) {}

    DeliveryQueue(DeliveryQueues queues) {
        this.queues = queues;
        queues.all.add(this);
    }

    /**
     * Adds a delivery.
     *
     * @param delayMillis the latency, if delivery is automatic
     */
    void send(double delayMillis, Runnable task) {
        Timers timers = queues.automatic;
        lastDue = timers == null ? 0 : Math.max(lastDue, timers.now() + delayMillis);
        queue.add(new Delivery(queues.order++, lastDue, task));
        startTimer();
    }

    void hold(boolean hold) {
        held = hold;
        startTimer();
    }

    void clear() {
        queue.clear();
        lastDue = 0;
        Subscription armed = timer;
        timer = null;
        if (armed != null) {
            armed.cancel();
        }
    }

    int size() {
        return queue.size();
    }

    boolean ready() {
        return !held && !queue.isEmpty();
    }

    /** Returns the position of the first delivery in the order of all deliveries of the service. */
    int order() {
        return queue.getFirst().order;
    }

    void deliver() {
        queue.removeFirst().task.run();
    }

    private void startTimer() {
        Timers timers = queues.automatic;
        if (timers == null || timer != null || !ready()) {
            return;
        }
        timer = timers.schedule(Math.max(0, queue.getFirst().due - timers.now()), this::deliverDue);
    }

    /**
     * Runs the deliveries that are due now. Those that are added meanwhile wait for the next turn, so that every turn
     * ends.
     */
    private void deliverDue() {
        timer = null;
        int due = countDue();
        for (; due > 0 && ready(); due--) {
            deliver();
        }
        startTimer();
    }

    /**
     * Returns the number of due deliveries, at least one if the queue is not empty: a timer that fires a fraction of a
     * millisecond early must not delay the delivery.
     */
    private int countDue() {
        Timers timers = queues.automatic;
        int due = 0;
        for (Delivery delivery : queue) {
            if (due > 0 && timers != null && delivery.due > timers.now()) {
                break;
            }
            due++;
        }
        return due;
    }
}
