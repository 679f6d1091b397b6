package dev.thalweg.topology.internal;

import dev.thalweg.ephemeral.EphemeralState;
import dev.thalweg.ephemeral.EphemeralStore;
import dev.thalweg.json.ProtocolException;
import java.util.ArrayDeque;

/** A simulated connection from one peer to another. Messages arrive in order after a constant delay. */
final class Pipe {
    private record Packet(int arrives, EphemeralState state) {}

    private final int delay;
    private final ArrayDeque<Packet> packets = new ArrayDeque<>();

    /**
     * Creates a connection.
     *
     * @param ping the round-trip time in milliseconds; the delay is half of it in whole ticks, at least one unless the
     *             ping is 0
     */
    Pipe(int ping) {
        delay = ping == 0 ? 0 : Math.max(1, ping / 2 / SimulationSetting.TICK);
    }

    /**
     * Sends a state.
     *
     * @return the tick in which it arrives
     */
    int send(int tick, EphemeralState state) {
        if (!state.isEmpty()) {
            packets.add(new Packet(tick + delay, state));
        }
        return tick + delay;
    }

    /**
     * Merges the messages that have arrived into a store.
     *
     * @return whether they had anything new
     */
    boolean receive(int tick, EphemeralStore store) {
        boolean fresh = false;
        for (Packet next = packets.peek(); next != null && next.arrives() <= tick; next = packets.peek()) {
            packets.poll();
            try {
                fresh |= !store.merge(next.state()).fresh().isEmpty();
            } catch (ProtocolException e) {
                throw new IllegalStateException(e.getMessage(), e);
            }
        }
        return fresh;
    }
}
