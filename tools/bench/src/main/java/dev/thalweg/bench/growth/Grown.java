package dev.thalweg.bench.growth;

/** A document or structure of a given size, and an operation that does not change the size. */
interface Grown {
    /**
     * Performs an operation and delivers it to all clients.
     *
     * @param i number of the operation, from 0
     */
    void once(int i);

    /** Returns the number of operations per round, which is higher than the requested one if they form larger units. */
    default int perRound(int operations) {
        return operations;
    }

    /**
     * Checks that the other client has the result of the last operation.
     *
     * @throws IllegalStateException when it does not
     */
    void check(int last);
}
