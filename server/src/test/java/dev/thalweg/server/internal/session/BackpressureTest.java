package dev.thalweg.server.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.ContainerServices;
import dev.thalweg.platform.Subscription;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BackpressureTest {
    private static final Loop HERE = new Loop() {
        @Override
        public boolean inside() {
            return true;
        }

        @Override
        public void execute(Runnable task) {
            task.run();
        }

        @Override
        public Subscription after(long millis, Runnable task) {
            throw new UnsupportedOperationException();
        }
    };

    private static final class Client implements Peer {
        private boolean stopped;

        @Override
        public Loop loop() {
            return HERE;
        }

        @Override
        public void send(Frame frame) {}

        @Override
        public void close(String reason) {}

        @Override
        public void stopReading() {
            stopped = true;
        }

        @Override
        public void continueReading() {
            stopped = false;
        }
    }

    private final Client writer = new Client();
    private final Client slow = new Client();
    private final Client alsoSlow = new Client();
    private final List<Member> members = new ArrayList<>();
    private final Backpressure backpressure = new Backpressure();

    private void join(Client client) {
        members.add(new Member("c" + members.size(), ContainerServices.WRITER, client, List.of()));
        backpressure.join(client);
    }

    @Test
    void clientsArePausedUntilTheSlowestCatchesUpOrLeaves() {
        List.of(writer, slow, alsoSlow).forEach(this::join);
        backpressure.congested(slow, true, members);
        assertThat(writer.stopped).isTrue();
        backpressure.congested(alsoSlow, true, members);
        backpressure.congested(slow, false, members);
        assertThat(writer.stopped).isTrue();
        Client late = new Client();
        join(late);
        assertThat(late.stopped).isTrue();
        members.remove(2);
        backpressure.leave(alsoSlow, members);
        assertThat(List.of(writer, slow, alsoSlow, late)).noneMatch(client -> client.stopped);
    }

    @Test
    void clientsArePausedWhileTheStoreIsBehind() {
        List.of(writer, slow).forEach(this::join);
        backpressure.waiting(1000, members);
        assertThat(writer.stopped).isFalse();
        backpressure.waiting(2_000_000, members);
        assertThat(writer.stopped).isTrue();
        backpressure.congested(slow, true, members);
        backpressure.waiting(0, members);
        assertThat(writer.stopped).isTrue();
        backpressure.congested(slow, false, members);
        assertThat(writer.stopped).isFalse();
    }
}
