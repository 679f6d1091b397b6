package dev.thalweg.service.simulation;

/** Lets one of the next writes of a program fail. */
final class WriteFaults {
    static final String MESSAGE = "simulated failure of the disk";

    enum Fault {
        FAILS(false, false),
        /** The disk has the data, but the program does not learn that. */
        LOSES_ANSWER(true, false),
        CRASHES_BEFORE(false, true),
        CRASHES_AFTER(true, true);

        final boolean applied;
        final boolean crashes;

        Fault(boolean applied, boolean crashes) {
            this.applied = applied;
            this.crashes = crashes;
        }
    }

    private Fault planned;
    private int successes;

    /** @param fault null for none */
    void plan(Fault fault, int successesBefore) {
        planned = fault;
        successes = successesBefore;
    }

    /** Returns the fault of a write, or null if it succeeds. */
    Fault next() {
        Fault fault = successes-- == 0 ? planned : null;
        planned = fault == null ? planned : null;
        return fault;
    }
}
