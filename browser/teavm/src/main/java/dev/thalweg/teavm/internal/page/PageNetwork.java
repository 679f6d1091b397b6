package dev.thalweg.teavm.internal.page;

import dev.thalweg.jvm.internal.platform.Loop;
import dev.thalweg.jvm.internal.platform.Network;
import dev.thalweg.platform.Ids;
import dev.thalweg.platform.Platform;
import dev.thalweg.web.platform.BrowserPlatform;

/** The browser's sockets and requests. Each document closes its own socket. */
public record PageNetwork(Loop loop) implements Network {
    @Override
    public Platform platform(Ids ids) {
        Platform browser = BrowserPlatform.create();
        return new Platform(loop, ids, browser.sockets(), browser.http());
    }

    @Override
    public void close(Runnable done) {
        loop.execute(done);
    }

    @Override
    public void end() {}
}
