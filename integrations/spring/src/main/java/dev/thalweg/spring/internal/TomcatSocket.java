package dev.thalweg.spring.internal;

import dev.thalweg.server.internal.http.connection.ForwardedChannel;
import jakarta.servlet.http.WebConnection;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.apache.coyote.http11.upgrade.InternalHttpUpgradeHandler;
import org.apache.tomcat.util.net.AbstractEndpoint.Handler.SocketState;
import org.apache.tomcat.util.net.SSLSupport;
import org.apache.tomcat.util.net.SocketEvent;
import org.apache.tomcat.util.net.SocketWrapperBase;

/**
 * Passes the bytes of a WebSocket between Tomcat and the embedded service, which does the framing and compression. Public
 * because Tomcat creates it.
 */
/*
 * With the interface of the Servlet API, Tomcat closes a socket only when its client sends something. The service could
 * then not get rid of clients that are silent, slow or revoked.
 */
@SuppressWarnings("NullAway.Init") // Tomcat calls the setters before the other methods.
public final class TomcatSocket implements InternalHttpUpgradeHandler, ForwardedChannel.Client {
    private static final int READ_BYTES = 8 * 1024;
    private static final int WRITE_BYTES = 32 * 1024;
    /* Tomcat reads on the threads of a pool, so that idle sockets need no buffer. */
    private static final ThreadLocal<byte[]> BUFFER = ThreadLocal.withInitial(() -> new byte[READ_BYTES]);

    private ForwardedRequest request;
    private SocketWrapperBase<?> socket;
    /* Whether Tomcat will report that it can send again. Guarded by this. */
    private boolean congested;

    /** Called by Tomcat. */
    public TomcatSocket() {}

    /** Sets the request whose connection this socket continues. */
    void continues(ForwardedRequest upgraded) {
        request = upgraded;
    }

    @Override
    public void setSocketWrapper(SocketWrapperBase<?> wrapper) {
        socket = wrapper;
    }

    @Override
    public void init(WebConnection connection) {
        // The service has its own heartbeats and deadlines.
        socket.setReadTimeout(-1);
        socket.setWriteTimeout(-1);
        try {
            request.continueWith(this);
        } catch (IOException e) {
            request.channel().end();
            closed();
        }
    }

    @Override
    public SocketState upgradeDispatch(SocketEvent event) {
        try {
            if (event == SocketEvent.OPEN_READ) {
                return read();
            }
            if (event == SocketEvent.OPEN_WRITE) {
                writable();
                return SocketState.UPGRADED;
            }
        } catch (IOException e) {
            // The client has disconnected.
        }
        request.channel().end();
        return SocketState.CLOSED;
    }

    private SocketState read() throws IOException {
        byte[] buffer = BUFFER.get();
        while (true) {
            int count = socket.read(false, buffer, 0, buffer.length);
            if (count < 0) {
                throw new IOException("the connection has ended");
            }
            if (count == 0) {
                return SocketState.UPGRADED;
            }
            if (!request.channel().receive(Arrays.copyOf(buffer, count))) {
                return SocketState.SUSPENDED;
            }
        }
    }

    @Override
    public void resume() {
        socket.processSocket(SocketEvent.OPEN_READ, true);
    }

    @Override
    public synchronized void write(ByteBuffer bytes) throws IOException {
        // Tomcat would accept any amount, and keep it in memory.
        while (bytes.hasRemaining() && !congested) {
            requireOpen();
            socket.write(false, ForwardedRequest.take(bytes, WRITE_BYTES));
            flush();
        }
    }

    private void flush() throws IOException {
        requireOpen();
        if (socket.flush(false)) {
            congested = true;
            socket.registerWriteInterest();
        }
    }

    private void requireOpen() throws IOException {
        if (socket.isClosed()) {
            throw new IOException("the connection has ended");
        }
    }

    private synchronized void writable() throws IOException {
        congested = false;
        flush();
        request.channel().writable();
    }

    @Override
    public void closed() {
        // Tomcat reuses the buffers of a socket, so it has to close it while none of its threads reads.
        socket.processSocket(SocketEvent.DISCONNECT, true);
    }

    @Override
    public void destroy() {
        request.channel().end();
    }

    @Override
    public void timeoutAsync(long now) {}

    @Override
    public void setSslSupport(SSLSupport support) {}

    @Override
    public void pause() {}
}
