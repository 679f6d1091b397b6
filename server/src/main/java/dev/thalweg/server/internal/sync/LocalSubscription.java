package dev.thalweg.server.internal.sync;

import dev.thalweg.platform.Failure;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.sync.SyncHub;
import dev.thalweg.sync.internal.HubConnection;
import dev.thalweg.sync.internal.Hubs;
import dev.thalweg.sync.internal.PushObserver;
import dev.thalweg.sync.internal.SocketJoin;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A subscription to a document of this process. The fields are used in the document's queue only. */
final class LocalSubscription implements SyncSubscription, HubConnection.Client {
    private final SyncService service;
    private final DocumentKey key;
    private final SyncHub.Listener listener;
    private final Consumer<byte[]> frames;
    private @Nullable HubConnection connection;
    private PushObserver pushes = PushObserver.NONE;
    private boolean left;
    /* These two are used on any thread instead, and are guarded by this. */
    private boolean slow;
    private boolean ended;

    /** @param frames receives the binary messages */
    LocalSubscription(SyncService service, DocumentKey key, SyncHub.Listener listener, Consumer<byte[]> frames) {
        this.service = service;
        this.key = key;
        this.listener = listener;
        this.frames = frames;
    }

    void join(SocketJoin join, String serviceId) {
        service.use(key, hub -> {
            if (!left) {
                pushes = service.observer(key, join.user());
                connection = Hubs.connect(hub, join, serviceId, this, (double) System.currentTimeMillis());
            }
        }, this::notJoined);
    }

    void notJoined(Failure failure) {
        listener.closed(Failure.temporary(failure.code(), failure.message()));
    }

    @Override
    public void received(String text, double now) {
        service.execute(key, () -> {
            if (connection != null) {
                connection.received(text, now);
            }
        });
    }

    @Override
    public void received(HubConnection.Request request) {
        service.execute(key, () -> {
            if (connection != null) {
                connection.received(request);
            }
        });
    }

    @Override
    public synchronized void slow(boolean begun) {
        if (begun != slow && !ended) {
            slow = begun;
            service.slowListener(key, begun);
        }
    }

    /* Pushes must not wait for a client that is gone. Its node may have crashed, and cannot say that it has caught up. */
    private synchronized void end() {
        slow(false);
        ended = true;
    }

    @Override
    public void leave() {
        end();
        service.execute(key, () -> {
            left = true;
            if (connection != null) {
                connection.leave();
                // Timers refer to this object for some seconds, but the document can be unloaded immediately.
                connection = null;
            }
        });
    }

    @Override
    public void told(String text) {
        listener.told(text);
    }

    @Override
    public void told(byte[] frame) {
        frames.accept(frame);
    }

    @Override
    public PushObserver pushes() {
        return pushes;
    }

    @Override
    public void whenRead(Runnable push) {
        if (!service.delayIfSlow(key, () -> service.execute(key, push))) {
            push.run();
        }
    }

    @Override
    public void schedule(int millis, Runnable task) {
        service.schedule(key, millis, task);
    }

    @Override
    public void closed(Failure why) {
        end();
        listener.closed(why);
    }
}
