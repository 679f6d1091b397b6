package dev.thalweg.server.internal.http.socket;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;

/**
 * Records when the last bytes of a connection arrived, including those of incomplete frames: a large one on a slow
 * connection takes longer than the ping timeout. Used on the connection's loop only.
 */
final class Activity extends ChannelInboundHandlerAdapter {
    private volatile long received = System.nanoTime();
    private double sent;
    private Runnable writability = () -> {
    };

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        received = System.nanoTime();
        sent = 0;
        context.fireChannelRead(message);
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        writability.run();
        context.fireChannelWritabilityChanged();
    }

    /** Registers a listener that is called when the send queue becomes full or has been sent. */
    void onWritabilityChange(Runnable listener) {
        writability = listener;
    }

    /** Records sent bytes, which a response may have to wait for. */
    void sent(int bytes) {
        sent += bytes;
    }

    /** Returns the number of bytes sent since the last ones arrived. */
    double sent() {
        return sent;
    }

    /** Returns the milliseconds since the last bytes arrived. */
    double silence() {
        return (System.nanoTime() - received) / 1e6;
    }
}
