package dev.thalweg.container;

import static dev.thalweg.container.MarkedEdit.get;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.bytes.Utf8;
import dev.thalweg.container.Device.Program;
import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.container.internal.connection.Connection;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.cell.SharedCell;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.gcounter.SharedGCounter;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.pncounter.SharedPnCounter;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tasks.TaskManager;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.loopback.internal.LoopbackIds;
import dev.thalweg.platform.Outcome;
import dev.thalweg.replication.internal.DeviceStore;
import dev.thalweg.schema.internal.DataTypes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Kills programs at any point between editing, storing, sending and acknowledging. Every edit that was stored must be in
 * the document exactly once in the end, and no other edit twice.
 */
class StoredRandomTest {
    private static final int CASES = Integer.getInteger("thalweg.stored.cases", 6);
    private static final int FIRST = Integer.getInteger("thalweg.stored.seed", 0);
    private static final int STEPS = 250;

    private enum Sharing {
        /** One program at a time. */
        NONE,
        /** Several tabs use the store. */
        TABS,
        /** The store is also copied, or used without locks. */
        COPIES
    }

    @Test
    void oneProgramAtATime() {
        run(Sharing.NONE);
    }

    @Test
    void severalTabs() {
        run(Sharing.TABS);
    }

    @Test
    void copiedStores() {
        run(Sharing.COPIES);
    }

    private static void run(Sharing sharing) {
        int[] totals = new int[2];
        for (int seed = FIRST; seed < FIRST + CASES; seed++) {
            try {
                new Run(seed, sharing).go(totals);
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
            }
        }
        assertThat(totals[0]).as("stored edits").isGreaterThan(5 * CASES);
        assertThat(totals[1]).as("edits without a result that were handed over").isLessThan(totals[0] / 20);
    }

    private static final class Edit {
        final MarkedEdit kind;
        final String mark;
        boolean stored;
        boolean removed;
        boolean removalStored;

        Edit(MarkedEdit kind, String mark) {
            this.kind = kind;
            this.mark = mark;
        }
    }

    private static final class Run {
        private final Rig rig = new Rig(MarkedEdit.SCHEMA, DataTypes.all().toArray(ChannelType<?>[]::new));
        private final LoopbackIds chance;
        private final Sharing sharing;
        private final List<Device> devices = new ArrayList<>();
        private final Map<Program, Device> programs = new LinkedHashMap<>();
        private final Set<Program> listening = new HashSet<>();
        private final Map<String, Edit> edits = new LinkedHashMap<>();
        private final List<UnsentEdit> unsent = new ArrayList<>();
        private final MarkedEdit typing = MarkedEdit.of(SharedString.TYPE, false, this::type);
        private final MarkedEdit planting = MarkedEdit.of(SharedTree.TYPE, false, this::plant);
        private final MarkedEdit counting = new MarkedEdit("counters", false, (document, mark) -> {
            get(document, SharedCounter.TYPE).increment(1);
            get(document, SharedGCounter.TYPE).increment(1);
            get(document, SharedPnCounter.TYPE).update(-1);
            get(document, SharedMap.TYPE).set(mark, JsonValue.of(1));
        }, (document, mark) -> get(document, SharedMap.TYPE).has(mark) ? 1 : 0);
        private final MarkedEdit attaching = new MarkedEdit("blob", false, this::attach, this::attached);
        private final Rig.Peer other;
        private final Rig.Peer summarizer;

        Run(int seed, Sharing sharing) {
            chance = new LoopbackIds(seed);
            this.sharing = sharing;
            rig.options = ContainerOptions.DEFAULT.withBackoff(50, 2_000).withNoop(500, 5);
            Device device = new Device(rig, MarkedEdit.SCHEMA);
            device.locks = sharing != Sharing.COPIES || chance.below(3) > 0;
            devices.add(device);
            programs.put(device.open(true), device);
            other = rig.join();
            MarkedEdit.initialize(other.container);
            rig.service.advance(1_000);
            summarizer = rig.join(Rig.SUMMARIZER);
        }

        void go(int[] totals) {
            for (int i = 0; i < STEPS; i++) {
                act();
            }
            programs.keySet().forEach(Program::kill);
            List<Container> last = new ArrayList<>(List.of(other.container));
            for (Device device : devices) {
                Program program = device.open(true);
                programs.put(program, device);
                listen(program);
            }
            rig.service.advance(40_000);
            summarizer.container.summarize(Outcome.ignored());
            rig.service.advance(1_000);
            Container result = rig.join().container;
            for (Program program : programs.keySet()) {
                assertThat(program.failures).allMatch(failure -> failure.code() == 507);
                assertThat(program.events).noneMatch(event -> event instanceof ContainerEvent.ListenerFailed
                        || event instanceof ContainerEvent.ChannelQuarantined
                        || event instanceof ContainerEvent.OperationUnreadable
                        || event instanceof ContainerEvent.Closed closed && closed.failure().code() != Connection.GONE);
                assertThat(program.replacements).allMatch(next -> next.cause() == Replacement.Cause.OUTDATED);
                if (!program.killed) {
                    last.add(program.container());
                }
            }
            for (Container container : last) {
                assertThat(container.connectionState()).isEqualTo(ConnectionState.CONNECTED);
                assertThat(container.dirty()).isFalse();
                container.initialObjects().forEach((key, object) -> {
                    ChannelDriver.of(object).check();
                    assertThat(object.snapshot()).as(key).isEqualTo(result.initialObjects().get(key).snapshot());
                });
            }
            devices.forEach(device -> assertThat(device.streams())
                    .filteredOn(stream -> !stream.startsWith(DeviceStore.BLOB)).hasSize(1));
            check(result, totals);
        }

        private void check(Container result, int[] totals) {
            // A pact's signature names the key of an edit that was sequenced.
            String reported = unsent.stream().map(UnsentEdit::toString).filter(edit -> !edit.contains("accept"))
                    .toList().toString();
            int counted = 0;
            for (Edit edit : edits.values()) {
                int count = edit.kind.count().applyAsInt(result, edit.mark);
                boolean handed = reported.contains(edit.mark);
                String name = edit.kind.name() + " " + edit.mark;
                assertThat(count).as(name).isLessThanOrEqualTo(1);
                // Unless copies compete, only an edit with a result may be left to the application.
                boolean mayBeHanded = edit.kind.hasResult() || sharing == Sharing.COPIES;
                if (edit.stored && !edit.removed && !(handed && mayBeHanded)) {
                    assertThat(count).as(name).isEqualTo(1);
                }
                if (sharing != Sharing.COPIES && handed) {
                    assertThat(count).as(name + " was reported as unsent").isZero();
                }
                if (edit.removalStored && !reported.contains("pos2")) {
                    assertThat(count).as(name + " was removed").isZero();
                }
                counted += edit.kind == counting ? count : 0;
                totals[0] += edit.stored ? 1 : 0;
                totals[1] += handed && !edit.kind.hasResult() && count == 0 ? 1 : 0;
            }
            assertThat(get(result, SharedCounter.TYPE).value()).isEqualTo(counted);
            assertThat(get(result, SharedGCounter.TYPE).value()).isEqualTo(counted);
            assertThat(get(result, SharedPnCounter.TYPE).value()).isEqualTo(-counted);
        }

        private void listen(Program program) {
            if (listening.add(program)) {
                program.opened.get().onUnsentEdit((edit, received) -> {
                    unsent.add(edit);
                    received.succeeded(true);
                });
            }
        }

        private void act() {
            List<Program> alive = programs.keySet().stream().filter(program -> !program.killed).toList();
            if (alive.isEmpty() || sharing != Sharing.NONE && alive.size() < 3 && chance.below(20) == 0) {
                start(devices.get(chance.below(devices.size())));
                return;
            }
            Program program = alive.get(chance.below(alive.size()));
            int action = chance.below(30);
            if (action < 10 && program.opened.isDone()) {
                listen(program);
                edit(program);
                return;
            }
            switch (action) {
                case 10, 11 -> {
                    Edit edit = next(action == 10 ? typing : planting);
                    edit.kind.make().accept(other.container, edit.mark);
                    edit.stored = true;
                }
                case 12, 13, 14, 15, 16 -> IntStream.range(0, chance.below(12)).forEach(i -> rig.service.stepAny());
                case 17, 18 -> rig.service.advance(chance.below(600));
                case 19, 20 -> program.kill();
                case 21 -> program.link.cut();
                case 22, 23 -> {
                    program.link.restore();
                    program.link.resume();
                }
                case 24 -> program.link.pauseDown(true);
                case 25 -> rare(programs.get(program));
                default -> rig.timers.advance(chance.below(6));
            }
        }

        private void start(Device device) {
            programs.put(device.start(chance.below(3) > 0), device);
        }

        private void rare(Device device) {
            switch (chance.below(sharing == Sharing.COPIES ? 6 : 3)) {
                case 0 -> rig.service.restart();
                case 1 -> summarizer.container.summarize(Outcome.ignored());
                case 2 -> {
                    device.full = true;
                    rig.timers.schedule(chance.below(500), () -> device.full = false);
                    rig.timers.advance(0);
                }
                default -> {
                    devices.add(device.copy());
                    start(devices.get(devices.size() - 1));
                }
            }
        }

        private Edit next(MarkedEdit kind) {
            Edit edit = new Edit(kind, String.valueOf((char) (0x4E00 + edits.size())));
            edits.put(edit.mark, edit);
            return edit;
        }

        private void edit(Program program) {
            Container container = program.container();
            SharedString string = get(container, SharedString.TYPE);
            int length = string.getLength();
            TreeNode root = get(container, SharedTree.TYPE).root();
            Runnable stored = () -> {};
            int action = chance.below(12);
            if (action == 0 && length > 0) {
                int position = chance.below(length);
                Edit edit = edits.get(string.getText(position, position + 1));
                string.removeText(position, position + 1);
                edit.removed = true;
                stored = () -> edit.removalStored = true;
            } else if (action == 11 && root.size() > 1) {
                int position = chance.below(root.size());
                if (chance.below(2) == 0) {
                    root.move(chance.below(root.size() + 1), root, position, position + 1);
                } else {
                    Edit edit = edits.get(root.get(position).value().toJson().substring(1, 2));
                    root.remove(position, position + 1);
                    edit.removed = true;
                }
            } else if (action == 1 && length > 1) {
                string.annotateRange(chance.below(length - 1), length, JsonObject.of("n", JsonValue.of(length)));
                string.getIntervalCollection("notes").add(0, chance.below(length), JsonObject.EMPTY);
            } else if (action == 2) {
                // Large, so that stores are compacted.
                get(container, SharedCell.TYPE).set(JsonValue.of("x".repeat(chance.below(20_000))));
                if (get(container, TaskManager.TYPE).canVolunteer()) {
                    get(container, TaskManager.TYPE).volunteer("task", outcome -> {});
                }
            } else {
                MarkedEdit kind = action < 5 ? typing : action < 7 ? planting : action == 7 ? counting
                        : action == 8 && !ContainerRuntime.of(container).connection.sends() ? attaching
                                : MarkedEdit.ALL.get(chance.below(MarkedEdit.ALL.size()));
                Edit edit = next(kind);
                kind.make().accept(container, edit.mark);
                stored = () -> edit.stored = true;
            }
            if (chance.below(4) > 0) {
                Runnable task = stored;
                program.opened.get().whenStored(Outcome.then(Outcome.ignored(), done -> task.run()));
            }
        }

        private void type(SharedString string, String mark) {
            string.insertText(chance.below(string.getLength() + 1), mark);
        }

        private void plant(SharedTree tree, String mark) {
            tree.root().insert(chance.below(tree.root().size() + 1), List.of(TreeContent.of(mark)));
        }

        private void attach(Container document, String mark) {
            document.uploadBlob(Utf8.encode(mark), Outcome.then(Outcome.ignored(),
                    handle -> get(document, SharedMap.TYPE).set(mark, handle.toJson())));
        }

        private int attached(Container document, String mark) {
            Handle handle = Handle.read(get(document, SharedMap.TYPE).get(mark));
            if (handle == null) {
                return 0;
            }
            RecordedOutcome<byte[]> bytes = new RecordedOutcome<>();
            document.readBlob(handle, bytes);
            rig.service.settle();
            assertThat(Utf8.decode(bytes.get())).isEqualTo(mark);
            return 1;
        }
    }
}
