package dev.thalweg.container.internal.device;

/** Observes whether a store on the device can be written. */
@FunctionalInterface
public interface StoreObserver {
    /** Receives after each write whether it has failed. The store then lacks edits until a write succeeds. */
    void written(boolean failed);
}
