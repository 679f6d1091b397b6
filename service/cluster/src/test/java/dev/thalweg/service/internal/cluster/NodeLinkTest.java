package dev.thalweg.service.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two nodes exchange numbers while messages between them are lost and processes are replaced. */
class NodeLinkTest {
    /** One of two nodes. All run on one thread. */
    private static final class Node {
        final Queue<Runnable> tasks = new ArrayDeque<>();
        final Queue<byte[]> arriving = new ArrayDeque<>();
        private final boolean leader;
        private long incarnation;
        private NodeLink link;
        private Node other;
        private int losses;
        private long next;
        private long expected;

        Node(boolean leader) {
            this.leader = leader;
            restart(10_000);
        }

        void restart(long started) {
            incarnation = started;
            tasks.clear();
            start();
            link = new NodeLink(leader, incarnation, tasks::add, tasks::add, bytes -> other.arriving.add(bytes), () -> {
            }, this::received,
                    () -> {
                        losses++;
                        start();
                    });
        }

        /* After a loss, both nodes start again. */
        private void start() {
            next = 0;
            expected = 0;
        }

        void send() {
            link.send(new RelayMessage.Left(next++));
        }

        private void received(NodeMessage message) {
            assertThat(((RelayMessage.Left) message).connection()).isEqualTo(expected++);
        }

        void step() {
            while (!tasks.isEmpty()) {
                tasks.remove().run();
            }
            if (!arriving.isEmpty()) {
                link.received(arriving.remove());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20})
    void startsAgainAfterFailuresAndThenWorks(long seed) {
        Random random = new Random(seed);
        Node first = new Node(true);
        Node second = new Node(false);
        first.other = second;
        second.other = first;
        List<Node> nodes = List.of(first, second);
        for (int i = 0; i < 20_000; i++) {
            Node node = nodes.get(random.nextInt(2));
            switch (random.nextInt(100)) {
                case 0 -> node.arriving.poll();
                case 1 -> node.link.beat();
                case 2 -> node.link.lose();
                // Sometimes, the clock was changed.
                case 3 -> node.restart(node.incarnation + random.nextInt(3000) - 500);
                case 4, 5, 6, 7, 8, 9 -> node.send();
                default -> node.step();
            }
        }
        settle(nodes);
        int before = first.losses + second.losses;
        long received = first.expected + second.expected;
        for (int i = 0; i < 100; i++) {
            nodes.forEach(Node::send);
            settle(nodes);
        }
        assertThat(first.losses + second.losses).isEqualTo(before);
        assertThat(first.expected + second.expected).isEqualTo(received + 200);
    }

    /* The nodes send their regular chunks a few times, and everything arrives. */
    private static void settle(List<Node> nodes) {
        for (int i = 0; i < 5; i++) {
            nodes.forEach(node -> node.link.beat());
            while (nodes.stream().anyMatch(node -> !node.tasks.isEmpty() || !node.arriving.isEmpty())) {
                nodes.forEach(Node::step);
            }
        }
    }
}
