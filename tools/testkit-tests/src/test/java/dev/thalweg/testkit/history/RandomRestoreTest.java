package dev.thalweg.testkit.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.Container;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.json.JsonObject;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A restore leads to the earlier state with one batch, whatever has happened since. */
class RandomRestoreTest {
    static IntStream seeds() {
        // A case has eight restores, and takes much longer than those of the other random tests.
        return IntStream.range(0, Math.max(1, Integer.getInteger("thalweg.cases", 1000) / 10));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void everyPointComesBack(int seed) {
        Random random = new Random(seed);
        Restored document = new Restored(seed);
        List<Container> clients = List.of(document.create(RandomDocument.SCHEMA, RandomDocument::initialize),
                document.open(RandomDocument.SCHEMA));
        for (int round = 0; round < 8; round++) {
            for (int step = random.nextInt(40); step > 0; step--) {
                Container client = clients.get(random.nextInt(2));
                RandomDocument.edit(client, random);
                client.flush();
                for (int i = random.nextInt(7); i > 0; i--) {
                    document.service.stepAny();
                }
            }
            int before = document.point();
            int point = random.nextInt(before + 1);
            boolean withLog = random.nextInt(3) > 0;
            JsonObject earlier = RandomDocument.state(document.at(point).container());

            document.restore(point, withLog);
            assertThat(document.editsAfter(before)).as("one batch, and its ids").isLessThanOrEqualTo(2);
            for (Container client : clients) {
                assertThat(RandomDocument.comparable(RandomDocument.state(client), earlier))
                        .as("seed %d, round %d", seed, round).isEqualTo(RandomDocument.comparable(earlier, earlier));
            }

            int after = document.point();
            document.restore(point, withLog);
            assertThat(document.editsAfter(after)).as("seed %d, round %d: a repetition", seed, round).isZero();
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void movedNodesStayTheSame(int seed) {
        Random random = new Random(seed);
        Restored document = new Restored(seed);
        Container client = document.create(RandomDocument.SCHEMA, RandomDocument::initialize);
        for (int step = 0; step < 150; step++) {
            RandomDocument.edit(client, random);
        }
        int point = document.point();
        List<TreeNode> nodes = RandomDocument.nodes(client).stream().filter(node -> node.kind() != TreeNode.Kind.LEAF)
                .toList();
        List<TreeNode> lists = nodes.stream().filter(node -> node.kind() == TreeNode.Kind.ARRAY).toList();
        for (int step = 0; step < 40; step++) {
            TreeNode node = nodes.get(random.nextInt(nodes.size()));
            TreeNode target = lists.get(random.nextInt(lists.size()));
            // This keeps the operations small.
            if (node.index() >= 0 && !node.contains(target) && depth(target) + height(node) <= 21) {
                target.move(random.nextInt(target.size() + 1), node.parent(), node.index(), node.index() + 1);
                node.set("title", TreeContent.of("step " + step));
            }
        }
        document.point();

        document.restore(point, true);
        assertThat(RandomDocument.nodes(client)).filteredOn(node -> node.kind() != TreeNode.Kind.LEAF).isEqualTo(nodes);
    }

    private static int depth(TreeNode node) {
        TreeNode parent = node.parent();
        return parent == null ? 0 : 1 + depth(parent);
    }

    private static int height(TreeNode node) {
        return 1 + node.children().stream().mapToInt(RandomRestoreTest::height).max().orElse(0);
    }
}
