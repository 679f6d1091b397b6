package dev.thalweg.web.platform;

import dev.thalweg.platform.Subscription;
import dev.thalweg.replication.Messenger;
import dev.thalweg.replication.internal.Subscribers;
import dev.thalweg.web.platform.internal.BrowserBytes;
import java.util.ArrayDeque;
import java.util.Queue;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;
import org.teavm.jso.browser.Window;

/**
 * A messenger between the pages of one origin in one browser ({@code BroadcastChannel}). Each page needs a unique name,
 * which the other pages must know.
 */
/*
 * Every page receives every message and ignores those for other names. Names are not authenticated: pages of one origin
 * trust each other. Bytes are passed to JavaScript as described in BrowserBytes.
 */
public final class BrowserMessenger implements Messenger {
    private final String self;
    private final JSObject channel;
    private final Subscribers<Listener> listeners = new Subscribers<>();

    @JSFunctor
    private interface Received extends JSObject {
        void accept(String from, String bytes);
    }

    /**
     * Opens a channel.
     *
     * @param channel the name of the channel, the same on all pages
     * @param self the unique name of this page
     */
    public BrowserMessenger(String channel, String self) {
        this.self = self;
        this.channel = open(channel, self, (from, text) -> received(from, BrowserBytes.of(text)));
    }

    @Override
    public String self() {
        return self;
    }

    @Override
    public void send(String node, byte[] message) {
        if (node.equals(self)) {
            Window.setTimeout(() -> received(self, message), 0);
        } else {
            post(channel, self, node, BrowserBytes.text(message));
        }
    }

    @Override
    public Subscription listen(Listener listener) {
        return listeners.add(listener);
    }

    /** Closes the channel. */
    public void close() {
        close(channel);
    }

    private void received(String from, byte[] message) {
        Queue<Runnable> calls = new ArrayDeque<>();
        listeners.queue(calls, listener -> listener.received(from, message));
        Subscribers.run(calls);
    }

    @JSBody(params = {"name", "self", "received"}, script = """
            var channel = new BroadcastChannel(name);
            channel.onmessage = function(event) {
              var data = event.data;
              if (data && data.to === self && typeof data.from === 'string' && data.bytes instanceof Uint8Array) {
                var parts = [];
                for (var j = 0; j < data.bytes.length; j += 8192) {
                  parts.push(String.fromCharCode.apply(null, data.bytes.subarray(j, j + 8192)));
                }
                received(data.from, parts.join(''));
              }
            };
            return channel;
            """)
    private static native JSObject open(String name, String self, Received received);

    @JSBody(params = {"channel", "from", "to", "text"}, script = """
            var bytes = new Uint8Array(text.length);
            for (var i = 0; i < bytes.length; i++) bytes[i] = text.charCodeAt(i);
            channel.postMessage({ from: from, to: to, bytes: bytes });
            """)
    private static native void post(JSObject channel, String from, String to, String text);

    @JSBody(params = "channel", script = "channel.onmessage = null; channel.close();")
    private static native void close(JSObject channel);
}
