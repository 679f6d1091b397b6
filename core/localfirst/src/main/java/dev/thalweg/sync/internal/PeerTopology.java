package dev.thalweg.sync.internal;

/** Which peers connect to each other. Editors stay connected if any one peer fails, and never depend on viewers. */
public enum PeerTopology {
    /** Each peer with each other one. */
    MESH("mesh"),
    /** Each peer with the centre and with a second one, which makes a failure of the first harmless. */
    STAR("star"),
    /** A ring of editors with shortcuts. Each viewer is connected to two of them. */
    GOSSIP("gossip");

    private static final int LARGEST_MESH = 12;
    private static final int LARGEST_STAR = 24;
    private static final int CENTRES = 2;
    private static final int SHORTCUT_FACTOR = 3;

    private final String label;

    PeerTopology(String label) {
        this.label = label;
    }

    /** Returns the name in options. */
    public String label() {
        return label;
    }

    /** Returns the topology with a label, or throws an {@link IllegalArgumentException}. */
    public static PeerTopology read(String label) {
        for (PeerTopology topology : values()) {
            if (topology.label.equals(label)) {
                return topology;
            }
        }
        throw new IllegalArgumentException("topology must be mesh, star or gossip, was " + label);
    }

    /** Returns the default for a number of peers. */
    public static PeerTopology of(int peers) {
        return peers <= LARGEST_MESH ? MESH : peers <= LARGEST_STAR ? STAR : GOSSIP;
    }

    /**
     * Returns whether two different peers connect.
     *
     * @param one the position of a peer in a list that begins with those that forward
     * @param forwarding their number, at least 1
     */
    public boolean connects(int one, int other, int forwarding) {
        int first = Math.min(one, other);
        int second = Math.max(one, other);
        return switch (this) {
            case MESH -> true;
            case STAR -> first < Math.min(CENTRES, forwarding);
            case GOSSIP -> second < forwarding ? isStep(second - first) || isStep(forwarding - second + first)
                    : first == 2 * second % forwarding || first == (2 * second + 1) % forwarding;
        };
    }

    private static boolean isStep(int distance) {
        int step = 1;
        while (step < distance) {
            step *= SHORTCUT_FACTOR;
        }
        return step == distance;
    }
}
