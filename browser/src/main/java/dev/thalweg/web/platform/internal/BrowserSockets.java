package dev.thalweg.web.platform.internal;

import dev.thalweg.platform.TextSocket;
import org.teavm.jso.JSBody;
import org.teavm.jso.JSObject;
import org.teavm.jso.typedarrays.Int8Array;
import org.teavm.jso.websocket.WebSocket;

/** Opens WebSockets with the browser's class or a compatible one. */
public final class BrowserSockets implements TextSocket.Factory {
    private static final int OPEN = 1;

    private final JSObject webSocket;

    /**
     * Uses a WebSocket class.
     *
     * @param webSocket a class with the constructor and events of the browser's {@code WebSocket}
     */
    public BrowserSockets(JSObject webSocket) {
        this.webSocket = webSocket;
    }

    @Override
    public TextSocket open(String url, TextSocket.Listener listener) {
        WebSocket socket = create(webSocket, url);
        socket.onOpen(event -> listener.opened());
        // A program's own class may handle only text.
        boolean carriesBytes = listener.acceptsBytes() && hasBinaryType(socket);
        if (carriesBytes) {
            socket.setBinaryType("arraybuffer");
        }
        socket.onMessage(event -> {
            if (!carriesBytes || isText(event)) {
                listener.received(event.getDataAsString());
            } else {
                listener.receivedBytes(bytes(event).copyToJavaArray());
            }
        });
        // A close event follows. Without this listener, sockets of Node.js would throw the error and end the program.
        socket.onError(event -> {});
        socket.onClose(event -> listener.closed(event.getCode(), event.getReason()));
        return new Bound(socket, carriesBytes);
    }

    /**
     * Returns the given WebSocket class, or the browser's own if it is {@code undefined} or null.
     *
     * @throws IllegalArgumentException if there is neither
     */
    public static JSObject required(JSObject given) {
        JSObject found = isMissing(given) ? own() : given;
        if (isMissing(found)) {
            throw new IllegalArgumentException("webSocket is missing, and there is no global class WebSocket:"
                    + " pass one as this option, or use Node.js 26 or newer");
        }
        if (!isClass(found)) {
            throw new IllegalArgumentException("webSocket must be a class like WebSocket");
        }
        return found;
    }

    @JSBody(params = "value", script = "return value === undefined || value === null;")
    private static native boolean isMissing(JSObject value);

    @JSBody(params = "value", script = "return typeof value === 'function';")
    private static native boolean isClass(JSObject value);

    /** Returns the global class {@code WebSocket}, or {@code undefined} if there is none. */
    @JSBody(script = "return typeof WebSocket === 'undefined' ? undefined : WebSocket;")
    public static native JSObject own();

    @JSBody(params = "socket", script = "return typeof socket.binaryType === 'string';")
    private static native boolean hasBinaryType(WebSocket socket);

    @JSBody(params = "event", script = "return typeof event.data === 'string';")
    private static native boolean isText(JSObject event);

    @JSBody(params = "event", script = "return new Int8Array(event.data);")
    private static native Int8Array bytes(JSObject event);

    @JSBody(params = {"socket", "bytes"}, script = "socket.send(bytes);")
    private static native void transmit(WebSocket socket, Int8Array bytes);

    @JSBody(params = {"webSocket", "url"}, script = "return new webSocket(url);")
    private static native WebSocket create(JSObject webSocket, String url);

    private record Bound(WebSocket socket, boolean carriesBytes) implements TextSocket {
        @Override
        public void send(String text) {
            if (socket.getReadyState() == OPEN) {
                socket.send(text);
            }
        }

        @Override
        public void sendBytes(byte[] bytes) {
            if (socket.getReadyState() == OPEN) {
                transmit(socket, Int8Array.copyFromJavaArray(bytes));
            }
        }

        @Override
        public int buffered() {
            return socket.getBufferedAmount();
        }

        @Override
        public void close() {
            socket.close();
        }
    }
}
