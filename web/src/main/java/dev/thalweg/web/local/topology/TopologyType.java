package dev.thalweg.web.local.topology;

import dev.thalweg.topology.internal.SimulationSetting;
import dev.thalweg.topology.internal.Topology;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** A topology that the panel can show, for any number of peers. */
enum TopologyType {
    STAR("star", "Star", "Every peer sends its entries to a relay, which forwards them to every peer."),
    FILTERED("filtered", "Filtered star",
            "A star whose relay sends each peer only its subscriptions: the first value, the second, or both."),
    PARTITION("partition", "Partition",
            "A star that is disconnected from half of its peers for a while."),
    GOSSIP("gossip", "Gossip",
            "Every peer sends its entries to three random others, which forward new ones up to three times."),
    MESH("mesh", "Mesh", "Every peer sends its entries to every other one.");

    private static final int FANOUT = 3;
    private static final int ROUNDS = 3;
    private static final int EIGHTH = 8;

    private final String id;
    private final String label;
    private final String rule;

    TopologyType(String id, String label, String rule) {
        this.id = id;
        this.label = label;
        this.rule = rule;
    }

    /** Returns the value of {@code data-shape}. */
    String id() {
        return id;
    }

    String label() {
        return label;
    }

    /** Describes in one sentence which nodes send messages to which. */
    String rule() {
        return rule;
    }

    /** Whether the topology has a relay. */
    boolean hasRelay() {
        return switch (this) {
            case STAR, FILTERED, PARTITION -> true;
            case GOSSIP, MESH -> false;
        };
    }

    /** Returns the topology for the parameters of a simulation. */
    Topology topology(SimulationSetting setting) {
        return switch (this) {
            case STAR -> new Topology.Star();
            case FILTERED -> new Topology.FilteredStar(thirds(setting));
            case PARTITION -> new Topology.Partition(setting.ticks() / EIGHTH, setting.ticks() / 2, half(setting));
            case GOSSIP -> new Topology.Gossip(FANOUT, ROUNDS);
            case MESH -> new Topology.Mesh();
        };
    }

    /* One third of the peers subscribes to the first namespace, one third to the last, one third to all. */
    private static Map<Integer, List<String>> thirds(SimulationSetting setting) {
        List<String> all = setting.namespaces();
        Map<Integer, List<String>> asked = new HashMap<>();
        for (int peer = 0; peer < setting.peers(); peer++) {
            asked.put(peer, switch (peer % 3) {
                case 0 -> List.of(all.get(0));
                case 1 -> List.of(all.get(all.size() - 1));
                default -> all;
            });
        }
        return asked;
    }

    private static Set<Integer> half(SimulationSetting setting) {
        Set<Integer> peers = new TreeSet<>();
        for (int peer = (setting.peers() + 1) / 2; peer < setting.peers(); peer++) {
            peers.add(peer);
        }
        return peers;
    }
}
