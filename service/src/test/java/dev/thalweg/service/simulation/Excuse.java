package dev.thalweg.service.simulation;

/** The faults of the product that the oracle tolerates for now. {@code tools/testkit/README.md} has their reasons. */
enum Excuse {
    /** An item is on the wrong side of one that an undo, a redo or a restore has brought back. */
    MISPLACED,
    /** An item was brought back twice, one of its copies has no name, and its author was told. */
    DOUBLE,
    /** A write to a map is stored again, because the operations that would show its first arrival are deleted. */
    WRITTEN_AGAIN,
    /** The same with an insertion or a removal that was reverted meanwhile. */
    EDITED_AGAIN,
    /** For the same reason, an increment is returned to its author, but its undo is stored. */
    UNDONE_ALONE;

    private static final String REFUSED = System.getProperty("thalweg.simulation.refuse", "");

    /** Returns whether the caller of the test wants the scripts that need this excuse. */
    boolean isRefused() {
        return REFUSED.contains(name());
    }
}
