package dev.thalweg.dds.internal;

import java.util.function.BooleanSupplier;

/** A channel host that lets a DDS make one operation of its consecutive edits in a transaction. */
public interface JoiningHost {
    /** Submits the edits that another DDS holds back, and returns whether this one may do that now. */
    boolean mayHoldBack();

    /**
     * Notes that the DDS has applied an edit which it has not submitted.
     *
     * @param submit is run before another operation is made, and before a transaction begins or ends. It returns false if it is
     *               in the middle of an edit. If it throws, the transaction fails
     */
    void holdBack(BooleanSupplier submit);

    /** Runs that task now. */
    void submitHeld();
}
