package dev.thalweg.service.simulation;

/** The faults of the product that the oracle tolerates for now. {@code tools/testkit/README.md} has their reasons. */
enum Excuse {
    /** A concurrent item is next to content that a restore has replaced as a whole, because the history is deleted. */
    REPLACED("A restore has replaced the text around this edit"),
    /** An undo and a restore without names have doubled an item, or brought back rows or columns in another order. */
    DOUBLE("Another user may have brought back the same content as this undo");

    private static final String REFUSED = System.getProperty("thalweg.simulation.refuse", "");

    /** The reason that a user must receive. */
    final String notice;

    Excuse(String notice) {
        this.notice = notice;
    }

    /** Returns whether the caller of the test wants the scripts that need this excuse. */
    boolean isRefused() {
        return REFUSED.contains(name());
    }
}
