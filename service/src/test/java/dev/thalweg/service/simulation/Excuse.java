package dev.thalweg.service.simulation;

/** The faults of the product that the oracle tolerates for now. {@code tools/testkit/README.md} has their reasons. */
enum Excuse {
    /** A concurrent item is next to content that a restore has replaced as a whole, because the history is deleted. */
    REPLACED,
    /** An item was brought back twice, one of its copies has no name, and its author was told. */
    DOUBLE;

    private static final String REFUSED = System.getProperty("thalweg.simulation.refuse", "");

    /** Returns whether the caller of the test wants the scripts that need this excuse. */
    boolean isRefused() {
        return REFUSED.contains(name());
    }
}
