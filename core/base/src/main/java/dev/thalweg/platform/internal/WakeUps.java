package dev.thalweg.platform.internal;

import dev.thalweg.platform.Subscription;

/** Implemented by the timers of a platform that notices when its connections may have ended without an event. */
public interface WakeUps {
    /**
     * Until the result is cancelled, calls a listener when the computer has woken from sleep, the user has returned, or a
     * network has become available.
     */
    Subscription onWakeUp(Runnable listener);

    /** Returns whether the user has been away for so long that a request must not keep their session alive. */
    default boolean isUnattended() {
        return false;
    }
}
