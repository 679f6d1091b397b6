package dev.thalweg.topology.internal;

import dev.thalweg.ephemeral.EphemeralEntry;
import dev.thalweg.ephemeral.EphemeralState;
import dev.thalweg.ephemeral.EphemeralStore;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Simulates peers that write to ephemeral stores and synchronize them over a {@link Topology}, in discrete ticks, and
 * measures messages and convergence. Deterministic: the same topology, setting and seed give the same result on every
 * platform, and the same as the simulator of mizchi/converge.
 */
public final class Simulation {
    /** The number of the relay of a star, used in place of a peer. */
    public static final int RELAY = -1;

    private static final int VALUES = 1000;

    private final Topology topology;
    private final SimulationSetting setting;
    private final Xorshift random;
    private final EphemeralStore relay = new EphemeralStore("relay");
    private final List<EphemeralStore> peers = new ArrayList<>();
    /* By sender and receiver; the last row and column are the relay. */
    private final List<List<Pipe>> pipes = new ArrayList<>();
    private final List<List<String>> wanted = new ArrayList<>();
    private final List<TickMetrics> ticks = new ArrayList<>();
    private List<SentMessage> messages = new ArrayList<>();
    private int totalMessages;
    private int convergenceTick = -1;

    /**
     * Creates a simulation, which starts before tick 0.
     *
     * @param topology determines which peers exchange messages
     * @param setting the peers and the length of the simulation
     * @param seed the seed for all random decisions; 0 is replaced with 1
     * @throws IllegalArgumentException if the topology refers to unknown peers or namespaces
     */
    public Simulation(Topology topology, SimulationSetting setting, int seed) {
        this.topology = topology;
        this.setting = setting;
        random = new Xorshift(seed);
        int count = setting.peers();
        for (int i = 0; i < count; i++) {
            peers.add(new EphemeralStore("p" + i));
        }
        for (int from = 0; from <= count; from++) {
            List<Pipe> row = new ArrayList<>();
            for (int to = 0; to <= count; to++) {
                row.add(new Pipe((ping(from, to) + ping(to, from)) / 2));
            }
            pipes.add(row);
        }
        for (int i = 0; i < count; i++) {
            wanted.add(topology instanceof Topology.FilteredStar star
                    ? star.subscriptions().getOrDefault(i, setting.namespaces()) : setting.namespaces());
        }
        requireKnown();
    }

    /* The distance to the relay is that of the peer itself. */
    private int ping(int of, int other) {
        return setting.pings().get(of < setting.peers() ? of : Math.min(other, setting.peers() - 1));
    }

    private void requireKnown() {
        Iterable<Integer> named = switch (topology) {
            case Topology.FilteredStar star -> star.subscriptions().keySet();
            case Topology.Partition partition -> partition.peers();
            case Topology.Star star -> List.<Integer>of();
            case Topology.Mesh mesh -> List.<Integer>of();
            case Topology.Gossip gossip -> List.<Integer>of();
        };
        for (int peer : named) {
            if (peer < 0 || peer >= setting.peers()) {
                throw new IllegalArgumentException("unknown peer " + peer + ", there are " + setting.peers());
            }
        }
        for (List<String> namespaces : wanted) {
            if (!setting.namespaces().containsAll(namespaces)) {
                throw new IllegalArgumentException("a peer subscribes to an unknown namespace: " + namespaces);
            }
        }
    }

    /** Returns whether all ticks have been simulated. */
    public boolean isOver() {
        return ticks.size() == setting.ticks();
    }

    /** Returns the messages of the last tick, in order. */
    public List<SentMessage> messages() {
        return List.copyOf(messages);
    }

    /** Returns the entries that a peer, or the {@link #RELAY}, has in a namespace, by the peer that wrote them. */
    public Map<String, EphemeralEntry> entries(int peer, String namespace) {
        return (peer == RELAY ? relay : peers.get(peer)).getAll(namespace);
    }

    /**
     * Returns the namespaces that a peer writes to and in which it is compared: all, unless the topology filters them.
     */
    public List<String> namespaces(int peer) {
        return wanted.get(peer);
    }

    /** Returns whether a peer is disconnected from the relay in a tick. */
    public boolean isCutOff(int peer, int tick) {
        return topology instanceof Topology.Partition cut && tick >= cut.from() && tick < cut.until()
                && cut.peers().contains(peer);
    }

    /** Simulates all remaining ticks. */
    public SimulationResult run() {
        while (!isOver()) {
            step();
        }
        return new SimulationResult(convergenceTick, totalMessages, ticks);
    }

    /**
     * Simulates the next tick.
     *
     * @throws IllegalStateException if there is none
     */
    public TickMetrics step() {
        if (isOver()) {
            throw new IllegalStateException("the simulation has ended after " + ticks.size() + " ticks");
        }
        int tick = ticks.size();
        int writing = setting.ticks() / 2;
        messages = new ArrayList<>();
        if (tick < writing && tick % setting.writeInterval() == 0) {
            write(tick);
        }
        switch (topology) {
            case Topology.Star star -> star(tick);
            case Topology.FilteredStar star -> star(tick);
            case Topology.Partition partition -> star(tick);
            case Topology.Mesh mesh -> mesh(tick);
            case Topology.Gossip gossip -> gossip(tick, gossip);
        }
        TickMetrics metrics = measure(tick);
        ticks.add(metrics);
        totalMessages += messages.size();
        if (convergenceTick < 0 && tick >= writing && metrics.inconsistentPairs() == 0) {
            convergenceTick = tick;
        }
        return metrics;
    }

    private void write(int tick) {
        for (int i = 0; i < peers.size(); i++) {
            EphemeralStore peer = peers.get(i);
            for (String namespace : wanted.get(i)) {
                peer.set(namespace, peer.peer(), JsonValue.of(random.below(VALUES)), tick);
            }
        }
    }

    private static EphemeralState entries(EphemeralStore store, List<String> namespaces) {
        Map<String, Map<String, EphemeralEntry>> entries = new TreeMap<>();
        for (String namespace : namespaces) {
            Map<String, EphemeralEntry> keys = store.getAll(namespace);
            if (!keys.isEmpty()) {
                entries.put(namespace, keys);
            }
        }
        return new EphemeralState(entries, Map.of());
    }

    private Pipe pipe(int from, int to) {
        return pipes.get(from == RELAY ? peers.size() : from).get(to == RELAY ? peers.size() : to);
    }

    private void send(int tick, int from, int to, EphemeralState state) {
        int carried = 0;
        for (Map<String, EphemeralEntry> keys : state.entries().values()) {
            carried += keys.size();
        }
        messages.add(new SentMessage(from, to, carried, pipe(from, to).send(tick, state)));
    }

    private void star(int tick) {
        List<Integer> connected = new ArrayList<>();
        for (int i = 0; i < peers.size(); i++) {
            if (!isCutOff(i, tick)) {
                connected.add(i);
            }
        }
        for (int i : connected) {
            send(tick, i, RELAY, entries(peers.get(i), setting.namespaces()));
        }
        for (int i : connected) {
            pipe(i, RELAY).receive(tick, relay);
        }
        for (int i : connected) {
            send(tick, RELAY, i, entries(relay, wanted.get(i)));
        }
        for (int i : connected) {
            pipe(RELAY, i).receive(tick, peers.get(i));
        }
    }

    private void mesh(int tick) {
        for (int i = 0; i < peers.size(); i++) {
            EphemeralState state = entries(peers.get(i), setting.namespaces());
            for (int j = 0; j < peers.size() && !state.isEmpty(); j++) {
                if (i != j) {
                    send(tick, i, j, state);
                }
            }
        }
        for (int j = 0; j < peers.size(); j++) {
            receive(tick, j);
        }
    }

    private boolean receive(int tick, int peer) {
        boolean fresh = false;
        for (int i = 0; i < peers.size(); i++) {
            fresh |= i != peer && pipe(i, peer).receive(tick, peers.get(peer));
        }
        return fresh;
    }

    private void gossip(int tick, Topology.Gossip gossip) {
        for (int i = 0; i < peers.size(); i++) {
            spread(tick, i, gossip.fanout());
        }
        for (int round = 0; round < gossip.rounds(); round++) {
            List<Integer> learned = new ArrayList<>();
            for (int j = 0; j < peers.size(); j++) {
                if (receive(tick, j)) {
                    learned.add(j);
                }
            }
            for (int j : learned) {
                spread(tick, j, gossip.fanout());
            }
        }
        for (int j = 0; j < peers.size(); j++) {
            receive(tick, j);
        }
    }

    /* Sends the entries of a peer to random others, without repetition. */
    private void spread(int tick, int peer, int fanout) {
        EphemeralState state = entries(peers.get(peer), setting.namespaces());
        if (state.isEmpty()) {
            return;
        }
        List<Integer> others = new ArrayList<>();
        for (int i = 0; i < peers.size(); i++) {
            if (i != peer) {
                others.add(i);
            }
        }
        for (int i = 0; i < Math.min(fanout, others.size()); i++) {
            int drawn = i + random.below(others.size() - i);
            int other = others.get(drawn);
            others.set(drawn, others.get(i));
            send(tick, peer, other, state);
        }
    }

    private TickMetrics measure(int tick) {
        List<Map<String, Map<String, EphemeralEntry>>> held = new ArrayList<>();
        int entries = 0;
        for (EphemeralStore peer : peers) {
            Map<String, Map<String, EphemeralEntry>> all = new TreeMap<>();
            for (String namespace : setting.namespaces()) {
                Map<String, EphemeralEntry> keys = peer.getAll(namespace);
                entries += keys.size();
                all.put(namespace, keys);
            }
            held.add(all);
        }
        int pairs = 0;
        for (int i = 0; i < peers.size(); i++) {
            for (int j = i + 1; j < peers.size(); j++) {
                pairs += agree(held, i, j) ? 0 : 1;
            }
        }
        int carried = 0;
        for (SentMessage message : messages) {
            carried += message.entries();
        }
        return new TickMetrics(tick, messages.size(), carried, pairs, entries);
    }

    private boolean agree(List<Map<String, Map<String, EphemeralEntry>>> held, int i, int j) {
        for (String namespace : wanted.get(i)) {
            if (wanted.get(j).contains(namespace)
                    && !held.get(i).getOrDefault(namespace, Map.of()).equals(held.get(j).get(namespace))) {
                return false;
            }
        }
        return true;
    }
}
