package dev.thalweg.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.container.EventViews.View;
import dev.thalweg.container.Rig.Peer;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.SharedObject;
import dev.thalweg.dds.cell.SharedCell;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.directory.Directory;
import dev.thalweg.dds.directory.SharedDirectory;
import dev.thalweg.dds.gcounter.SharedGCounter;
import dev.thalweg.dds.gset.SharedGSet;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.dds.ormap.SharedOrMap;
import dev.thalweg.dds.orset.SharedOrSet;
import dev.thalweg.dds.pncounter.SharedPnCounter;
import dev.thalweg.dds.register.ConsensusRegisterCollection;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.twophaseset.SharedTwoPhaseSet;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A view that only follows events stays right when a random edit is taken back from among others. Queues, task managers,
 * pacts and claims show only what is sequenced, like registers, so nothing of them is taken back.
 */
class TakenBackEventsTest {
    private static final int SEEDS = Integer.getInteger("seeds", 50);

    private enum Cause {
        REJECTION, LATE_RETURN, THROWING_TRANSACTION
    }

    private record Structure<C extends SharedObject<?, ?>>(ChannelType<C> type, BiConsumer<C, Random> edit) {
        void edit(Peer peer, Random random, int times) {
            for (int i = 0; i < times; i++) {
                edit.accept(peer.container.object("it", type), random);
            }
            peer.container.flush();
        }
    }

    private static <C extends SharedObject<?, ?>> Named<Structure<?>> structure(String name, ChannelType<C> type,
            BiConsumer<C, Random> edit) {
        return Named.of(name, new Structure<>(type, edit));
    }

    static Stream<Arguments> cases() {
        return Stream.of(
                structure("map", SharedMap.TYPE,
                        (map, random) -> any(random, () -> map.set(key(random), value(random)),
                                () -> map.set(key(random), value(random)), () -> map.delete(key(random)), map::clear)),
                structure("directory", SharedDirectory.TYPE, TakenBackEventsTest::editDirectory),
                structure("cell", SharedCell.TYPE,
                        (cell, random) -> any(random, () -> cell.set(value(random)), cell::delete)),
                structure("counter", SharedCounter.TYPE, (counter, random) -> counter.increment(random.nextInt(-5, 6))),
                structure("G-counter", SharedGCounter.TYPE, (counter, random) -> counter.increment(random.nextInt(6))),
                structure("PN-counter", SharedPnCounter.TYPE,
                        (counter, random) -> counter.update(random.nextInt(-5, 6))),
                structure("G-set", SharedGSet.TYPE, (set, random) -> set.add("e" + random.nextInt(30))),
                structure("two-phase set", SharedTwoPhaseSet.TYPE,
                        (set, random) -> any(random, () -> set.add("e" + random.nextInt(12)),
                                () -> set.remove("e" + random.nextInt(12)))),
                structure("OR-set", SharedOrSet.TYPE,
                        (set, random) -> any(random, () -> set.add(key(random)), () -> set.remove(key(random)))),
                structure("OR-map of counts", SharedOrMap.TALLY,
                        (map, random) -> any(random, () -> map.increment(key(random), random.nextInt(-5, 6)),
                                () -> map.reset(key(random)), () -> map.remove(key(random)))),
                structure("OR-map of values", SharedOrMap.REGISTER,
                        (map, random) -> any(random, () -> map.set(key(random), value(random)),
                                () -> map.add(key(random)), () -> map.remove(key(random)))),
                structure("registers", ConsensusRegisterCollection.TYPE,
                        (registers, random) -> registers.write(key(random), value(random))),
                structure("string", SharedString.TYPE, TakenBackEventsTest::editText),
                structure("matrix", SharedMatrix.TYPE, TakenBackEventsTest::editMatrix),
                structure("tree", SharedTree.TYPE, TakenBackEventsTest::editTree))
                .flatMap(structure -> Stream.of(Cause.values()).map(cause -> Arguments.of(structure, cause)));
    }

    private static void any(Random random, Runnable... edits) {
        edits[random.nextInt(edits.length)].run();
    }

    private static String key(Random random) {
        return "k" + random.nextInt(3);
    }

    private static JsonValue value(Random random) {
        return JsonValue.of(random.nextInt(100));
    }

    private static void editDirectory(Directory directory, Random random) {
        Directory child = directory.getSubDirectory(key(random));
        if (child != null && random.nextBoolean()) {
            editDirectory(child, random);
            return;
        }
        any(random, () -> directory.set(key(random), value(random)), () -> directory.delete(key(random)),
                directory::clear, () -> directory.createSubDirectory(key(random)).set(key(random), value(random)),
                () -> directory.createSubDirectory(key(random)), () -> directory.deleteSubDirectory(key(random)));
    }

    private static void editText(SharedString text, Random random) {
        int start = random.nextInt(text.getLength() + 1);
        int end = Math.min(text.getLength(), start + random.nextInt(1, 5));
        if (start == end || random.nextInt(3) == 0) {
            text.insertText(start, "w" + random.nextInt(1000));
        } else {
            any(random, () -> text.removeText(start, end),
                    () -> text.annotateRange(start, end, JsonObject.of(key(random), value(random))));
        }
    }

    private static void editMatrix(SharedMatrix matrix, Random random) {
        if (matrix.rowCount() == 0 || random.nextInt(8) == 0) {
            matrix.insertRows(random.nextInt(matrix.rowCount() + 1), 2);
        } else if (matrix.colCount() == 0 || random.nextInt(8) == 0) {
            matrix.insertCols(random.nextInt(matrix.colCount() + 1), 2);
        } else {
            int row = random.nextInt(matrix.rowCount());
            int column = random.nextInt(matrix.colCount());
            Runnable write = () -> matrix.setCell(row, column, value(random));
            any(random, write, write, write, () -> matrix.removeRows(row, 1), () -> matrix.removeCols(column, 1));
        }
    }

    private static TreeNode anyList(TreeNode list, Random random) {
        TreeNode child = list.size() == 0 || random.nextInt(3) == 0 ? null : list.get(random.nextInt(list.size()));
        return child != null && child.kind() == TreeNode.Kind.ARRAY ? anyList(child, random) : list;
    }

    private static void editTree(SharedTree tree, Random random) {
        TreeNode root = Objects.requireNonNull(tree.root());
        TreeNode list = anyList(root, random);
        TreeNode target = anyList(root, random);
        int index = random.nextInt(list.size() + 1);
        if (index == list.size() || list.get(index).contains(target)) {
            RepeatedEditsTest.addList(list, "w" + random.nextInt(1000));
        } else {
            any(random, () -> list.remove(index, index + 1), () -> target.move(0, list, index, index + 1));
        }
    }

    @ParameterizedTest(name = "{0} after a {1}")
    @MethodSource("cases")
    void aViewThatFollowsEventsStaysRight(Structure<?> structure, Cause cause) {
        for (int seed = 0; seed < SEEDS; seed++) {
            play(structure, cause, seed);
        }
    }

    private static void play(Structure<?> structure, Cause cause, int seed) {
        Random random = new Random(seed);
        Rig rig = new Rig(ContainerSchema.builder().object("gauges", SharedMap.TYPE).object("it", structure.type())
                .build(), SharedMap.TYPE);
        var _ = new RejectingFront(rig);
        Peer ada = rig.create();
        Peer bob = rig.join();
        SharedObject<?, ?> object = ada.container.object("it", structure.type());
        if (object instanceof SharedTree tree) {
            tree.initialize(RepeatedEditsTest.schema(), new TreeContent.Elements("List", List.of()));
        }
        View view = EventViews.of(object);
        Runnable compare = () -> assertThat(view.shown().get()).as("seed %d", seed).isEqualTo(view.actual().get());
        structure.edit(ada, random, random.nextInt(25));
        rig.service.advance(1_000);
        ada.container.disconnect();
        structure.edit(ada, random, random.nextInt(3));
        structure.edit(bob, random, random.nextInt(4));
        bob.set("unseen", 1);
        compare.run();
        Runnable doomed = () -> ada.container.runTransaction(() -> {
            structure.edit(ada, random, random.nextInt(1, 5));
            compare.run();
            switch (cause) {
                case REJECTION -> ada.set("forbidden", 1);
                case LATE_RETURN -> ada.gauges().clear();
                case THROWING_TRANSACTION -> throw new IllegalStateException("taken back");
            }
        });
        if (cause == Cause.THROWING_TRANSACTION) {
            assertThatThrownBy(doomed::run).hasMessage("taken back");
        } else {
            doomed.run();
        }
        compare.run();
        structure.edit(ada, random, random.nextInt(4));
        rig.service.settle();
        compare.run();
        ada.container.connect();
        rig.service.advance(10_000);

        assertThat(ada.events(ContainerEvent.ListenerFailed.class)).as("seed %d", seed).isEmpty();
        assertThat(cause == Cause.THROWING_TRANSACTION || !ada.rejected.isEmpty()).as("seed %d", seed).isTrue();
        compare.run();
    }
}
