package dev.thalweg.container.internal.work;

import dev.thalweg.container.internal.edits.Channel;
import dev.thalweg.platform.Subscription;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The channels behind handles that editors show. An editor must learn when another client removes the last handle: what its
 * user typed afterwards would be stored where nobody finds it. The edits that are pending until then are returned.
 */
public final class ShownChannels {
    private static final class Shown {
        final Channel channel;
        final Consumer<Boolean> listener;
        boolean removed;

        Shown(Channel channel, Consumer<Boolean> listener) {
            this.channel = channel;
            this.listener = listener;
        }
    }

    private final List<Shown> all = new ArrayList<>();

    /** Passes true to a listener when a message has removed the last handle to a channel, and false when one has brought it back. */
    public Subscription watch(Channel channel, Consumer<Boolean> listener) {
        Shown shown = new Shown(channel, listener);
        all.add(shown);
        return () -> all.remove(shown);
    }

    boolean isEmpty() {
        return all.isEmpty();
    }

    /** @param unlinked the channels to which the message has removed a handle. Others cannot have lost their last one */
    void update(List<Channel> unlinked, Predicate<Channel> isDetached) {
        for (Shown shown : new ArrayList<>(all)) {
            if ((shown.removed || unlinked.contains(shown.channel))
                    && shown.removed != isDetached.test(shown.channel)) {
                shown.removed = !shown.removed;
                shown.listener.accept(shown.removed);
            }
        }
    }
}
