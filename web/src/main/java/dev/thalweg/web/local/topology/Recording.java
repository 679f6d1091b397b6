package dev.thalweg.web.local.topology;

import dev.thalweg.ephemeral.EphemeralEntry;
import dev.thalweg.topology.internal.SentMessage;
import dev.thalweg.topology.internal.Simulation;
import dev.thalweg.topology.internal.SimulationResult;
import dev.thalweg.topology.internal.SimulationSetting;
import dev.thalweg.topology.internal.TickMetrics;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The complete course of a simulation, whose ticks can be shown in any order. The relay, if there is one, is the last
 * node.
 */
final class Recording {
    /** The version of a value that a node has. */
    enum Knowledge {
        /** None. */
        NOTHING,
        /** An older one. */
        OLDER,
        /** The latest one. */
        LATEST,
        /** The latest one, which only its author has. */
        ONLY_HERE,
        /** The author or the node does not participate in the namespace. */
        NOT_ASKED
    }

    /**
     * A message in flight during a tick.
     *
     * @param from the fraction of the distance at the start of the tick
     * @param until the fraction of the distance at the end of the tick
     */
    record Flight(SentMessage message, double from, double until) {}

    private final TopologyType type;
    private final SimulationSetting setting;
    private final Simulation simulation;
    private final SimulationResult result;
    private final List<List<SentMessage>> messages = new ArrayList<>();
    private final List<Knowledge[]> knowledge = new ArrayList<>();

    Recording(TopologyType type, SimulationSetting setting, int seed) {
        this.type = type;
        this.setting = setting;
        simulation = new Simulation(type.topology(setting), setting, seed);
        while (!simulation.isOver()) {
            simulation.step();
            messages.add(simulation.messages());
            knowledge.add(look());
        }
        result = simulation.run();
    }

    TopologyType type() {
        return type;
    }

    SimulationSetting setting() {
        return setting;
    }

    /** Returns the result of the simulation. */
    SimulationResult result() {
        return result;
    }

    TickMetrics metrics(int tick) {
        return result.ticks().get(tick);
    }

    /** Returns the number of nodes: the peers and the relay, if there is one. */
    int nodes() {
        return setting.peers() + (type.hasRelay() ? 1 : 0);
    }

    /** Returns the name of a node. */
    String name(int node) {
        return node == setting.peers() ? "relay" : "p" + node;
    }

    /** Returns the index of the node of a peer or the relay. */
    int node(int peer) {
        return peer == Simulation.RELAY ? setting.peers() : peer;
    }

    /** Whether a node is disconnected from the relay during a tick. */
    boolean isCutOff(int node, int tick) {
        return node < setting.peers() && simulation.isCutOff(node, tick);
    }

    /** Returns the messages that were sent in a tick, in order. */
    List<SentMessage> sent(int tick) {
        return messages.get(tick);
    }

    /** Returns the number of messages that were sent up to the end of a tick. */
    int sentUntil(int tick) {
        int count = 0;
        for (int each = 0; each <= tick; each++) {
            count += metrics(each).messages();
        }
        return count;
    }

    /** Returns the number of entries that were sent up to the end of a tick. */
    int carriedUntil(int tick) {
        int count = 0;
        for (int each = 0; each <= tick; each++) {
            count += metrics(each).carried();
        }
        return count;
    }

    /** Returns the load of each node: the number of messages that it had sent and received at the end of a tick. */
    int[] loads(int tick) {
        int[] loads = new int[nodes()];
        for (int each = 0; each <= tick; each++) {
            for (SentMessage message : sent(each)) {
                loads[node(message.from())]++;
                loads[node(message.to())]++;
            }
        }
        return loads;
    }

    /** Returns the highest number of messages in a tick. */
    int peak() {
        int most = 0;
        for (TickMetrics tick : result.ticks()) {
            most = Math.max(most, tick.messages());
        }
        return most;
    }

    /** Returns the messages in flight during a tick. Those on a cut link arrive after it is restored. */
    List<Flight> flights(int tick) {
        List<Flight> flights = new ArrayList<>();
        for (int began = 0; began <= tick; began++) {
            for (SentMessage message : sent(began)) {
                boolean late = message.arrives() <= tick && began < tick;
                if (!late && !isCutOff(node(message.from()), tick) && !isCutOff(node(message.to()), tick)) {
                    double whole = Math.max(1, message.arrives() - began);
                    flights.add(new Flight(message, (tick - began) / whole, (tick + 1 - began) / whole));
                }
            }
        }
        return flights;
    }

    /** Returns the version that a node has of an author's value at the end of a tick. */
    Knowledge knowledge(int tick, int node, int author, int namespace) {
        return knowledge.get(tick)[at(node, author, namespace)];
    }

    private int at(int node, int author, int namespace) {
        return (namespace * nodes() + node) * setting.peers() + author;
    }

    private Knowledge[] look() {
        Knowledge[] all = new Knowledge[at(0, 0, setting.namespaces().size())];
        for (int namespace = 0; namespace < setting.namespaces().size(); namespace++) {
            String name = setting.namespaces().get(namespace);
            for (int author = 0; author < setting.peers(); author++) {
                EphemeralEntry written = simulation.entries(author, name).get("p" + author);
                boolean shared = false;
                for (int node = 0; node < nodes(); node++) {
                    Knowledge known = asks(author, name) && asks(node, name) ? known(node, name, author, written)
                            : Knowledge.NOT_ASKED;
                    all[at(node, author, namespace)] = known;
                    shared |= node != author && known == Knowledge.LATEST;
                }
                if (written != null && !shared) {
                    all[at(author, author, namespace)] = Knowledge.ONLY_HERE;
                }
            }
        }
        return all;
    }

    private boolean asks(int node, String namespace) {
        if (node == setting.peers()) {
            return true;
        }
        for (String asked : simulation.namespaces(node)) {
            if (asked.equals(namespace)) {
                return true;
            }
        }
        return false;
    }

    private Knowledge known(int node, String namespace, int author, @Nullable EphemeralEntry written) {
        EphemeralEntry entry = simulation.entries(node == setting.peers() ? Simulation.RELAY : node, namespace)
                .get("p" + author);
        return entry == null ? Knowledge.NOTHING : entry.equals(written) ? Knowledge.LATEST : Knowledge.OLDER;
    }
}
