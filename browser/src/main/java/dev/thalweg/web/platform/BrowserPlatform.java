package dev.thalweg.web.platform;

import dev.thalweg.platform.Platform;
import dev.thalweg.web.platform.internal.BrowserHttp;
import dev.thalweg.web.platform.internal.BrowserSockets;
import org.teavm.jso.JSObject;

/** Creates the {@link Platform} of a client in a browser. */
public final class BrowserPlatform {
    private BrowserPlatform() {}

    /** Returns a platform with the browser's own WebSockets. */
    public static Platform create() {
        return create(BrowserSockets.own());
    }

    /**
     * Returns a platform with another WebSocket class.
     *
     * @param webSocket a class with the constructor and events of the browser's {@code WebSocket}
     */
    public static Platform create(JSObject webSocket) {
        return new Platform(new BrowserTimers(), new BrowserIds(), new BrowserSockets(webSocket), new BrowserHttp());
    }
}
