package dev.thalweg.testkit.replication;

import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
import dev.thalweg.replication.Messenger;
import dev.thalweg.replication.internal.Subscribers;
import dev.thalweg.testkit.Rng;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Set;

/**
 * Adds the faults of a simulated network to a messenger over a real one: messages are delayed, lost, duplicated and
 * reordered, and nodes are partitioned. The faults depend on a seed. Timing does not, so two runs with the same seed
 * differ.
 */
public final class FaultyMessenger implements Messenger {
    private final Messenger carrier;
    private final Timers timers;
    private final Rng rng;
    private final Subscribers<Listener> listeners = new Subscribers<>();
    private SimulatedNetwork.Faults faults = new SimulatedNetwork.Faults(0, 0, 0);
    private Set<String> apart = Set.of();

    /** Creates a messenger without faults. */
    public FaultyMessenger(Messenger carrier, Timers timers, Rng rng) {
        this.carrier = carrier;
        this.timers = timers;
        this.rng = rng;
        Subscription _ = carrier.listen(this::received);
    }

    /** Sets the faults of messages that are sent from now on. */
    public void faults(SimulatedNetwork.Faults made) {
        faults = made;
    }

    /** Blocks all messages to and from these nodes until the next call. */
    public void cut(Set<String> nodes) {
        apart = Set.copyOf(nodes);
    }

    @Override
    public String self() {
        return carrier.self();
    }

    @Override
    public void send(String node, byte[] message) {
        int copies = rng.chance(faults.lost()) ? 0 : rng.chance(faults.doubled()) ? 2 : 1;
        for (int i = 0; i < copies; i++) {
            int delay = faults.delay() == 0 ? 0 : rng.below(faults.delay() + 1);
            if (delay == 0) {
                pass(node, message);
            } else {
                Subscription _ = timers.schedule(delay, () -> pass(node, message));
            }
        }
    }

    private void pass(String node, byte[] message) {
        if (!apart.contains(node)) {
            carrier.send(node, message);
        }
    }

    private void received(String node, byte[] message) {
        if (!apart.contains(node)) {
            Queue<Runnable> calls = new ArrayDeque<>();
            listeners.queue(calls, listener -> listener.received(node, message));
            Subscribers.run(calls);
        }
    }

    @Override
    public Subscription listen(Listener listener) {
        return listeners.add(listener);
    }
}
