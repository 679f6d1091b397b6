package dev.thalweg.loopback.internal;

import dev.thalweg.platform.Timers;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The delivery queues of a service. */
final class DeliveryQueues {
    final List<DeliveryQueue> all = new ArrayList<>();
    /** The clock of automatic deliveries, or null if deliveries are explicit. */
    final @Nullable Timers automatic;
    int order;

    DeliveryQueues(@Nullable Timers automatic) {
        this.automatic = automatic;
    }
}
