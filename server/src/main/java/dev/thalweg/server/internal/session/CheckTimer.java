package dev.thalweg.server.internal.session;

import dev.thalweg.platform.Subscription;
import dev.thalweg.server.Limit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Lets a second thread take over a round of {@link Ordering}, because a check can block its thread forever. */
/*
 * A timer on the loop asks Admission whether a check has timed out. If it has, the loop starts another thread, which takes back
 * the sequence numbers of that batch, defers it, and writes the round. When the slow check returns, Admission ends its
 * thread with GivenUp, before that has touched anything. Admission's monitor makes the first thread's writes visible to
 * the loop.
 */
final class CheckTimer {
    private final SessionContext context;
    private final Loop loop;
    private final Admission admission;
    // Written by rounds, and read on the loop when a check has timed out.
    private @Nullable Consumer<Admission.Timeout> takeover;
    // Used on the loop.
    private @Nullable Subscription timer;

    CheckTimer(SessionContext context, Loop loop, Admission admission) {
        this.context = context;
        this.loop = loop;
        this.admission = admission;
    }

    /** Called in a round before a check, with what finishes the round if that times out. */
    void deciding(Consumer<Admission.Timeout> finish) {
        takeover = finish;
    }

    /** Called in a round after its last check. */
    void decided() {
        takeover = null;
    }

    /** Called on the loop when a round has begun. */
    void watch() {
        timer = loop.after(Math.max(1, context.replicas().limits().getInt(Limit.CHECK_TIME) / 4), () -> {
            watch();
            Admission.Timeout timeout = admission.giveUp();
            Consumer<Admission.Timeout> finish = timeout == null ? null : takeover;
            if (timeout != null && finish != null) {
                context.replicas().threads().execute(() -> finish.accept(timeout));
            }
        });
    }

    /** Called on the loop when the round has ended. */
    void stop() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }
}
