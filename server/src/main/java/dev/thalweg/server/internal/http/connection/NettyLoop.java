package dev.thalweg.server.internal.http.connection;

import dev.thalweg.platform.Subscription;
import dev.thalweg.server.internal.FatalErrors;
import dev.thalweg.server.internal.session.Loop;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/** An event loop of Netty. Equal to every other view of the same loop. */
public record NettyLoop(EventLoop loop, FatalErrors fatal) implements Loop {
    @Override
    public boolean inside() {
        return loop.inEventLoop();
    }

    @Override
    public void execute(Runnable task) {
        loop.execute(() -> fatal.run(task));
    }

    @Override
    public Subscription after(long millis, Runnable task) {
        ScheduledFuture<?> future = loop.schedule(() -> fatal.run(task), millis, TimeUnit.MILLISECONDS);
        return () -> future.cancel(false);
    }
}
