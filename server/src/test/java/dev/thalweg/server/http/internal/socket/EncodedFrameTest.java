package dev.thalweg.server.http.internal.socket;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.server.FatalErrors;
import dev.thalweg.server.http.internal.connection.NettyLoop;
import dev.thalweg.server.session.Frame;
import io.netty.buffer.ByteBuf;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocket13FrameDecoder;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class EncodedFrameTest {
    private final EmbeddedChannel channel = new EmbeddedChannel(new WebSocket13FrameDecoder(false, false, 1 << 20));
    private final NettyLoop loop = new NettyLoop(channel.eventLoop(), new FatalErrors(error -> {}));

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 125, 126, 65_535, 65_536, 100_000})
    void clientsReadWhatWasEncoded(int length) {
        String text = "é".repeat(length / 2) + "x".repeat(length % 2);

        channel.writeInbound(encode(new Frame(text)));

        TextWebSocketFrame read = channel.readInbound();
        assertThat(read.text()).isEqualTo(text);
        assertThat(read.isFinalFragment()).isTrue();
        read.release();
    }

    @Test
    void socketsShareTheBufferAndReleaseIt() {
        Frame frame = new Frame("a broadcast");
        ByteBuf first = encode(frame);
        ByteBuf second = encode(frame);

        assertThat(second.unwrap()).isSameAs(first.unwrap());

        channel.runPendingTasks();
        first.skipBytes(5).release();
        assertThat(second.toString(2, 11, StandardCharsets.UTF_8)).isEqualTo("a broadcast");
        assertThat(second.readerIndex()).isZero();
        assertThat(second.release()).isTrue();
    }

    @Test
    void aNewFrameReplacesTheLastOne() {
        ByteBuf first = encode(new Frame("one"));
        ByteBuf second = encode(new Frame("two"));

        assertThat(first.toString(2, 3, StandardCharsets.UTF_8)).isEqualTo("one");
        assertThat(second.toString(2, 3, StandardCharsets.UTF_8)).isEqualTo("two");
        assertThat(first.release()).isTrue();

        channel.runPendingTasks();
        assertThat(second.release()).isTrue();
    }

    private ByteBuf encode(Frame frame) {
        return EncodedFrame.of(frame, channel.alloc(), loop);
    }
}
