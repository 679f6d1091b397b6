package dev.thalweg.server.internal.session;

import dev.thalweg.platform.internal.Reason;
import org.jspecify.annotations.Nullable;

/** Space in a tenant's quota for one write. The thread that has asked for it closes it after the write, once. */
public final class Reservation implements AutoCloseable {
    /** For a tenant without a quota. */
    public static final Reservation UNLIMITED = new Reservation(null, () -> {});

    private final @Nullable Reason refusal;
    private final Runnable release;

    Reservation(@Nullable Reason refusal, Runnable release) {
        this.refusal = refusal;
        this.release = release;
    }

    /** Returns why there is no space, or null if the write may be made. */
    public @Nullable Reason refusal() {
        return refusal;
    }

    @Override
    public void close() {
        release.run();
    }
}
