package dev.thalweg.web.platform.internal;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;

/**
 * Broadcasts texts to all other channels of the same name within this origin, also those of the same page ({@code
 * BroadcastChannel}).
 */
public final class BrowserChannel {
    private final @Nullable JSObject channel;

    /** Opens a channel. If the browser does not support channels, it neither sends nor receives. */
    public BrowserChannel(String name, Consumer<String> received) {
        channel = open(name, received::accept);
    }

    /** Sends a text to the other channels. */
    public void send(String text) {
        if (channel != null) {
            post(channel, text);
        }
    }

    /** Closes the channel. */
    public void close() {
        if (channel != null) {
            close(channel);
        }
    }

    @JSFunctor
    private interface Received extends JSObject {
        void accept(String text);
    }

    @JSBody(params = {"name", "received"}, script = """
            if (typeof BroadcastChannel === 'undefined') return null;
            var channel = new BroadcastChannel(name);
            channel.onmessage = function(event) { if (typeof event.data === 'string') received(event.data); };
            return channel;
            """)
    private static native @Nullable JSObject open(String name, Received received);

    @JSBody(params = {"channel", "text"}, script = "channel.postMessage(text);")
    private static native void post(JSObject channel, String text);

    @JSBody(params = "channel", script = "channel.onmessage = null; channel.close();")
    private static native void close(JSObject channel);
}
