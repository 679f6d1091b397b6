package dev.thalweg.server.internal.http.socket;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.server.internal.FatalErrors;
import dev.thalweg.server.internal.http.connection.NettyLoop;
import dev.thalweg.server.internal.session.Frame;
import io.netty.buffer.ByteBuf;
import io.netty.channel.embedded.EmbeddedChannel;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;

class EncodedFrameTest {
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final NettyLoop loop = new NettyLoop(channel.eventLoop(), new FatalErrors(error -> {}));
    private final DeflateWindow[] readers = new DeflateWindow[1000];

    @Test
    void aBroadcastIsCompressedOnceWhenTheReadersHaveReceivedTheSameForSomeTime() {
        differ();
        assertThat(broadcast("first ".repeat(70))).isEqualTo(readers.length);
        for (int i = 0; i < 9; i++) {
            broadcast(("edit" + i + " ").repeat(70));
        }
        assertThat(broadcast("later ".repeat(70))).isEqualTo(1);
    }

    @Test
    void aLongBroadcastIsAlwaysCompressedOnce() {
        differ();
        assertThat(broadcast("long ".repeat(1000))).isEqualTo(1);
    }

    private void differ() {
        for (int i = 0; i < readers.length; i++) {
            readers[i] = DeflateWindow.EMPTY.after(("welcome " + i).getBytes(StandardCharsets.UTF_8));
        }
    }

    /* Returns the number of buffers that the readers needed. */
    private int broadcast(String text) {
        Frame frame = new Frame(text);
        Set<ByteBuf> buffers = Collections.newSetFromMap(new IdentityHashMap<>());
        for (int i = 0; i < readers.length; i++) {
            EncodedFrame.Encoding encoding = EncodedFrame.of(frame, readers[i], channel.alloc(), loop);
            buffers.add(encoding.buffer());
            readers[i] = Objects.requireNonNull(encoding.window());
        }
        channel.runPendingTasks();
        assertThat(buffers).allMatch(buffer -> buffer.refCnt() == 0);
        return buffers.size();
    }
}
