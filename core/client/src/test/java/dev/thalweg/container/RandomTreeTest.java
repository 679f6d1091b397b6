package dev.thalweg.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.container.Rig.Peer;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeEvent;
import dev.thalweg.dds.tree.TreeHistory;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.json.JsonNull;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Clients edit a tree at random while they lose connections, write summaries and join from them. */
class RandomTreeTest {
    private static final ContainerSchema OBJECTS = ContainerSchema.builder().object("tree", SharedTree.TYPE)
            .object("map", SharedMap.TYPE).build();
    private static final String[] ITEMS = {"Card", "List", "Tags", TreeSchema.STRING, TreeSchema.NUMBER,
        TreeSchema.NULL, TreeSchema.HANDLE};

    private static final String CYCLE = "put nodes into each other";

    private final Rig rig = new Rig(OBJECTS, SharedTree.TYPE, SharedMap.TYPE);
    private final List<Writer> writers = new ArrayList<>();
    private Random random = new Random(0);
    private int serial;
    private int upgrades;
    private int upgradeRate;

    static IntStream seeds() {
        int first = Integer.getInteger("thalweg.tree.first", 1);
        return IntStream.range(first, first + Integer.getInteger("thalweg.tree.seeds", 8));
    }

    private static TreeSchema schema(int upgrades) {
        Map<String, FieldSchema> fields = new HashMap<>(Map.of("id", FieldSchema.identifier(), "title",
                FieldSchema.required(ITEMS), "extra", FieldSchema.optional(ITEMS)));
        IntStream.range(0, upgrades).forEach(i -> fields.put("added" + i, FieldSchema.optional(TreeSchema.NUMBER)));
        return new TreeSchema(FieldSchema.required("List"), Map.of("List", new NodeSchema.ArrayNode(List.of(ITEMS)),
                "Tags", new NodeSchema.MapNode(List.of(ITEMS)), "Card", new NodeSchema.ObjectNode(fields)));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void clientsEndEqual(int seed) {
        random = new Random(seed * 7919L);
        upgradeRate = seed % 2 * 15;
        Writer first = new Writer(rig.detached());
        if (seed % 3 != 0) {
            first.edit();
            first.edit();
            first.edit();
        }
        rig.attach(first.peer);
        writers.addAll(List.of(first, new Writer(rig.join()), new Writer(rig.join())));
        for (int i = 0; i < (seed % 5 == 0 ? 1200 : 200); i++) {
            step(writers.get(random.nextInt(writers.size())));
        }
        for (Writer writer : writers) {
            writer.peer.link.resume();
            writer.peer.link.restore();
            writer.peer.container.connect();
        }
        rig.service.advance(60_000);
        rig.service.settle();
        writers.add(new Writer(rig.join()));
        for (Writer writer : writers) {
            writer.check();
            assertThat(writer.peer.container.dirty()).isFalse();
            // Edits are only given up if they follow an initialization that has lost.
            assertThat(seed % 3 == 0 ? List.of() : writer.peer.container.unsentEdits()).isEmpty();
            assertThat(writer.tree.schema()).isEqualTo(first.tree.schema());
            assertThat(content(writer.tree)).isEqualTo(content(first.tree));
        }
    }

    private static @Nullable TreeContent content(SharedTree tree) {
        TreeNode root = tree.root();
        return root == null ? null : root.toContent();
    }

    private void step(Writer writer) {
        Container container = writer.peer.container;
        int dice = random.nextInt(100);
        if (dice < 42) {
            writer.edit();
        } else if (dice < 52) {
            assertThat(writer.history == null || writer.history.canUndo() == writer.history.undo()).isTrue();
        } else if (dice < 56) {
            assertThat(writer.history == null || writer.history.canRedo() == writer.history.redo()).isTrue();
        } else if (dice < 58) {
            TreeContent before = content(writer.tree);
            assertThatThrownBy(() -> container.runTransaction(() -> {
                writer.edit();
                writer.edit();
                throw new ArithmeticException();
            })).isInstanceOf(ArithmeticException.class);
            assertThat(content(writer.tree)).isEqualTo(before);
        } else if (dice < 61) {
            writer.peer.link.pauseDown(true);
        } else if (dice < 63) {
            writer.peer.link.pauseUp(true);
        } else if (dice < 64) {
            writer.peer.link.cut();
        } else if (dice < 66) {
            container.disconnect();
        } else if (dice < 78) {
            writer.peer.link.resume();
            writer.peer.link.restore();
            container.connect();
        } else if (dice < 88) {
            for (int i = random.nextInt(12); i > 0; i--) {
                rig.service.stepAny();
            }
        } else if (dice < 98) {
            rig.service.advance(random.nextInt(600));
            rig.service.settle();
        } else {
            RecordedOutcome<SummaryReport> summary = new RecordedOutcome<>();
            Container.summarize(rig.services(rig.service.link(), Rig.SUMMARIZER), rig.documentId, summary);
            rig.service.settle();
            assertThat(summary.isDone()).isTrue();
            assertThat(summary.failure() == null ? CYCLE : summary.failure().message()).contains(CYCLE);
            if (writers.size() < 6) {
                writers.add(new Writer(rig.join()));
            }
        }
        if (writer.mirror != null) {
            writer.check();
        }
    }

    private final class Writer {
        final Peer peer;
        final SharedTree tree;
        final @Nullable TreeHistory history;
        /* The children of each node as the events have announced them. Clients without listeners do less work. */
        final @Nullable Map<TreeNode, List<TreeNode>> mirror;

        Writer(Peer peer) {
            this.peer = peer;
            tree = peer.container.object("tree", SharedTree.TYPE);
            history = random.nextInt(4) == 0 ? null : tree.history(1 + random.nextInt(12));
            mirror = history == null ? null : new HashMap<>();
            if (mirror != null) {
                tree.subscribe(event -> {
                    if (event instanceof TreeEvent.NodeChanged changed) {
                        mirror.remove(changed.node());
                    }
                });
            }
        }

        void check() {
            assertThat(peer.container.quarantined()).isEmpty();
            assertThat(peer.container.disposed()).isFalse();
            ChannelDriver.of(tree).check();
            if (mirror != null) {
                for (TreeNode node : nodes()) {
                    assertThat(node.children()).isEqualTo(mirror.computeIfAbsent(node, TreeNode::children));
                }
            }
        }

        void edit() {
            int dice = random.nextInt(200);
            if (!tree.initialized()) {
                tree.initialize(schema(0), new TreeContent.Elements("List", List.of(item(2), item(2), item(2))));
            } else if (dice == 0 || dice >= 200 - upgradeRate) {
                tree.upgradeSchema(schema(++upgrades));
            } else if (dice == 1) {
                tree.setRoot(new TreeContent.Elements("List", List.of(item(2), item(2))));
            } else if (dice < 50) {
                tree.transaction(dice < 25 ? List.of(any(nodes())) : List.of(),
                        () -> random.ints(1 + random.nextInt(5)).forEach(each -> change()));
            } else {
                change();
            }
        }

        private void change() {
            List<TreeNode> nodes = nodes();
            TreeNode node = random.nextInt(3) == 0 ? nodes.get(0) : any(nodes);
            if (node.kind() != TreeNode.Kind.ARRAY) {
                String key = node.kind() == TreeNode.Kind.MAP ? any(List.of("", "a", "b"))
                        : any(List.of("title", "extra"));
                if (!key.equals("title") && random.nextInt(3) == 0) {
                    node.remove(key);
                } else {
                    node.set(key, item(1));
                }
                return;
            }
            int start = random.nextInt(node.size() + 1);
            int end = Math.min(node.size(), start + 1 + random.nextInt(3));
            int dice = random.nextInt(nodes.size() > 25 ? 7 : 11);
            if (dice < 2) {
                node.remove(start, end);
            } else if (dice < 6) {
                List<TreeNode> moved = node.children().subList(start, end);
                TreeNode target = any(nodes.stream().filter(each -> each.kind() == TreeNode.Kind.ARRAY
                        && moved.stream().noneMatch(element -> element.contains(each))).toList());
                target.move(random.nextInt(target.size() + 1), node, start, end);
            } else {
                node.insert(start, random.ints(1 + random.nextInt(3)).mapToObj(each -> item(1)).toList());
            }
        }

        /* Returns the nodes with children, except for those that are too deep for a message. */
        private List<TreeNode> nodes() {
            List<TreeNode> all = new ArrayList<>();
            collect(tree.root(), 7, all);
            return all;
        }

        private void collect(@Nullable TreeNode node, int depth, List<TreeNode> into) {
            if (node != null && node.kind() != TreeNode.Kind.LEAF && depth > 0) {
                into.add(node);
                node.children().forEach(child -> collect(child, depth - 1, into));
            }
        }

        private TreeContent item(int depth) {
            return switch (random.nextInt(depth < 0 ? 4 : 9)) {
                case 0 -> TreeContent.of("s" + ++serial);
                case 1 -> TreeContent.of(++serial + 0.5);
                case 2 -> TreeContent.of(JsonNull.NULL);
                case 3 -> TreeContent.of(peer.container.handle(peer.container.object("map", SharedMap.TYPE)));
                case 4, 5 -> new TreeContent.Fields("Card", Map.of("title", item(depth - 1)));
                case 6 -> new TreeContent.Fields("Tags", Map.of("a", item(depth - 1)));
                default -> new TreeContent.Elements("List", List.of(item(depth - 1), item(depth - 1)));
            };
        }

        private <T> T any(List<T> list) {
            return list.get(random.nextInt(list.size()));
        }
    }
}
