package dev.thalweg.sync.internal;

import dev.thalweg.platform.Failure;
import dev.thalweg.platform.Timers;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Notifies the listener of a {@link StoredDocument}. Damage is reported once, also if it was found while opening. */
final class StoreReports<C> {
    private final String place;
    private final Timers timers;
    private final List<String> damage = new ArrayList<>();
    private StoredDocument.@Nullable Listener<C> listener;

    StoreReports(String place, Timers timers) {
        this.place = place;
        this.timers = timers;
    }

    void attach(StoredDocument.Listener<C> attached) {
        listener = attached;
        damage.forEach(what -> failed(Failure.temporary(0, what)));
    }

    void damaged(String what) {
        String message = place + ": " + what;
        if (!damage.contains(message)) {
            damage.add(message);
            failed(Failure.temporary(0, message));
        }
    }

    void failed(Failure failure) {
        tell(to -> to.storeFailed(failure));
    }

    void changed(C change) {
        tell(to -> to.changed(change));
    }

    void ended(Failure failure) {
        tell(to -> to.ended(failure));
    }

    private void tell(Consumer<StoredDocument.Listener<C>> call) {
        StoredDocument.Listener<C> to = listener;
        if (to != null) {
            StoreRounds.guarded(timers, () -> call.accept(to));
        }
    }
}
