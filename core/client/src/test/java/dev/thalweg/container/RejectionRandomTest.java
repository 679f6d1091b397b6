package dev.thalweg.container;

import static dev.thalweg.container.MarkedEdit.get;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.Device.Program;
import dev.thalweg.container.internal.connection.Connection;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.cell.SharedCell;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.directory.Directory;
import dev.thalweg.dds.directory.SharedDirectory;
import dev.thalweg.dds.gcounter.SharedGCounter;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.dds.ormap.SharedOrMap;
import dev.thalweg.dds.orset.SharedOrSet;
import dev.thalweg.dds.pncounter.SharedPnCounter;
import dev.thalweg.dds.string.Segment;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.string.StringEdit;
import dev.thalweg.dds.string.StringEvent;
import dev.thalweg.dds.tasks.TaskManager;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.loopback.internal.LoopbackIds;
import dev.thalweg.loopback.internal.LoopbackLink;
import dev.thalweg.platform.Outcome;
import dev.thalweg.rules.EditRule;
import dev.thalweg.schema.DocumentType;
import dev.thalweg.schema.internal.DataTypes;
import dev.thalweg.undo.UndoRedoStackManager;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Clients with and without stores edit all data structures, online and offline, under a rule that rejects random edits.
 * No rejected edit gets into the log, every other one arrives once or is reported, authors get back what was withdrawn,
 * and all clients converge.
 */
@Tag("slow")
class RejectionRandomTest {
    private static final int CASES = Integer.getInteger("thalweg.rejection.cases", 5);
    private static final int FIRST = Integer.getInteger("thalweg.rejection.seed", 0);
    private static final int STEPS = 300;

    private enum Mode {
        /** Edits that need no other, except for directories and columns, and so must stay. Tabs are killed. */
        INDEPENDENT,
        /** Also transactions, and edits of what earlier ones have inserted. Tabs are killed. */
        DEPENDENT,
        /** The same, but the service checks the document after each edit with an {@link EditRule}. */
        RULE,
        /** Also removals, moves, undo and redo. Any batch can be rejected, whatever it contains. */
        UNDO
    }

    @Test
    void independentEditsSurviveRejectedOnes() {
        run(Mode.INDEPENDENT);
    }

    @Test
    void dependentEditsAreReported() {
        run(Mode.DEPENDENT);
    }

    @Test
    void aRuleOfTheServiceHasTheSameEffect() {
        run(Mode.RULE);
    }

    @Test
    void clientsThatUndoConverge() {
        run(Mode.UNDO);
    }

    private static void run(Mode mode) {
        // This rule reads the whole document for each edit.
        int cases = mode == Mode.RULE ? 1 + CASES / 5 : CASES;
        int rejections = 0;
        for (int seed = FIRST; seed < FIRST + cases; seed++) {
            try {
                rejections += new Run(seed, mode).go();
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError(mode + ", seed " + seed + ": " + e.getMessage(), e);
            }
        }
        assertThat(rejections).isGreaterThan(5 * cases);
    }

    private static final class Edit {
        final MarkedEdit kind;
        final String mark;
        boolean stored;

        Edit(MarkedEdit kind, String mark) {
            this.kind = kind;
            this.mark = mark;
        }
    }

    private static final class Run {
        private static final TreeSchema LISTS = new TreeSchema(FieldSchema.required("list"),
                Map.of("list", new NodeSchema.ArrayNode(List.of(TreeSchema.STRING, "list"))));

        private final Rig rig = new Rig(MarkedEdit.SCHEMA, DataTypes.all().toArray(ChannelType<?>[]::new));
        private final RejectingFront front = new RejectingFront(rig);
        private final LoopbackIds chance;
        private final Mode mode;
        private final Device device;
        private final List<Program> programs = new ArrayList<>();
        private final List<Rig.Peer> peers = new ArrayList<>();
        private final List<Edit> edits = new ArrayList<>();
        private final Set<String> forbidden = new HashSet<>();
        private final List<UnsentEdit> unsent = new ArrayList<>();
        private final List<ReturnedWork<Container>> returned = new ArrayList<>();
        private final Set<Program> listening = new HashSet<>();
        private final Map<Container, UndoRedoStackManager> managers = new HashMap<>();
        /* The text of each container according to its events. */
        private final Map<Container, StringBuilder> mirrors = new HashMap<>();
        private final MarkedEdit counting = new MarkedEdit("counters", false, (document, mark) -> {
            get(document, SharedCounter.TYPE).increment(1);
            get(document, SharedGCounter.TYPE).increment(1);
            get(document, SharedPnCounter.TYPE).update(-1);
            get(document, SharedOrMap.TALLY).increment("total", 1);
            get(document, SharedMap.TYPE).set(mark, JsonValue.of(1));
        }, (document, mark) -> get(document, SharedMap.TYPE).has(mark) ? 1 : 0);
        private final MarkedEdit typing = MarkedEdit.of(SharedString.TYPE, false, this::type);
        private final MarkedEdit planting = MarkedEdit.of(SharedTree.TYPE, false, this::plant);

        Run(int seed, Mode mode) {
            chance = new LoopbackIds(seed);
            this.mode = mode;
            front.resumes = seed % 4 != 1;
            rig.options = ContainerOptions.DEFAULT.withBackoff(50, 2_000).withNoop(500, 5);
            if (mode == Mode.RULE) {
                rig.service.rule(EditRule.of(DocumentType.of(MarkedEdit.SCHEMA), id -> true, this::check));
            }
            device = new Device(rig, MarkedEdit.SCHEMA);
            programs.add(device.open(true));
            peers.add(rig.join());
            peers.add(rig.join());
            peers.forEach(peer -> peer.container.onReturnedWork(returned::add));
            get(peers.get(0).container, SharedTree.TYPE).initialize(LISTS, new TreeContent.Elements("list", List.of()));
            rig.service.advance(1_000);
            front.forbidden = text -> mode != Mode.RULE && forbidden.stream().anyMatch(text::contains)
                    || mode == Mode.UNDO && text.contains("component") && chance.below(12) == 0;
        }

        private void check(dev.thalweg.rules.Edit<Container> made) {
            for (Edit edit : edits) {
                if (forbidden.contains(edit.mark) && edit.kind.count().applyAsInt(made.after(), edit.mark) > 0) {
                    made.reject(RejectingFront.REASON);
                }
            }
        }

        int go() {
            for (int i = 0; i < STEPS; i++) {
                programs.forEach(this::listen);
                act();
            }
            programs.forEach(Program::kill);
            Program last = device.open(true);
            programs.add(last);
            listen(last);
            last.opened.get().onUnsentEdit((edit, received) -> {
                unsent.add(edit);
                received.succeeded(true);
            });
            peers.forEach(peer -> reconnect(peer.link));
            rig.service.advance(60_000);
            if (mode != Mode.RULE) {
                // The result is loaded from a summary.
                RecordedOutcome<SummaryReport> summary = new RecordedOutcome<>();
                rig.join(Rig.SUMMARIZER).container.summarize(summary);
                rig.service.advance(1_000);
                assertThat(summary.get()).isNotNull();
            }
            Container result = rig.join().container;
            List<RejectedEdit> rejected = new ArrayList<>();
            for (Program program : programs) {
                assertThat(program.failures).isEmpty();
                assertHealthy(program.events);
                rejected.addAll(program.rejected);
            }
            for (Rig.Peer peer : peers) {
                assertHealthy(peer.events);
                assertSame(peer.container, result);
                rejected.addAll(peer.rejected);
            }
            assertSame(last.container(), result);
            String log = rig.operations().toString();
            assertThat(forbidden).noneMatch(log::contains);
            if (mode != Mode.UNDO) {
                count(result, rejected.toString());
            }
            return rejected.size();
        }

        private void listen(Program program) {
            if (!program.killed && program.opened.isDone() && listening.add(program)) {
                program.container().onReturnedWork(returned::add);
            }
        }

        private static void assertHealthy(List<ContainerEvent> events) {
            for (ContainerEvent event : events) {
                if (event instanceof ContainerEvent.ListenerFailed failed) {
                    throw failed.failure();
                }
            }
            assertThat(events).filteredOn(event -> event instanceof ContainerEvent.ChannelQuarantined
                    || event instanceof ContainerEvent.OperationUnreadable
                    || event instanceof ContainerEvent.Closed closed && closed.failure().code() != Connection.GONE)
                    .isEmpty();
        }

        private void assertSame(Container container, Container result) {
            assertThat(container.connectionState()).isEqualTo(ConnectionState.CONNECTED);
            assertThat(container.dirty()).isFalse();
            container.initialObjects().forEach((key, object) -> {
                ChannelDriver.of(object).check();
                assertThat(container.pendingCount(object)).as(key).isZero();
                assertThat(object.snapshot()).as(key).isEqualTo(result.initialObjects().get(key).snapshot());
            });
            assertMirror(container);
        }

        private void assertMirror(Container container) {
            assertThat(mirror(container)).hasToString(get(container, SharedString.TYPE).getText());
        }

        private void count(Container result, String rejected) {
            int counted = 0;
            for (Edit edit : edits) {
                int count = edit.kind.count().applyAsInt(result, edit.mark);
                String name = edit.kind.name() + " " + edit.mark;
                // A pact's signature names the key of an edit that was sequenced.
                boolean handed = edit.kind.hasResult() && unsent.toString().contains(edit.mark);
                boolean reported = rejected.contains(edit.mark);
                if (reported && edit.stored && !edit.kind.hasResult()) {
                    assertThat(returned).as(name + " was returned")
                            .anyMatch(work -> edit.kind.count().applyAsInt(work.document(), edit.mark) > 0);
                }
                if (forbidden.contains(edit.mark)) {
                    assertThat(count).as(name).isZero();
                    assertThat(reported || handed || !edit.stored).as(name + " was reported").isTrue();
                } else if (reported) {
                    assertThat(mode != Mode.INDEPENDENT || edit.kind.hasResult()
                            || edit.kind.name().matches(".*(directory|matrix)")).as(name + " needs another edit")
                            .isTrue();
                    assertThat(count).as(name + " was withdrawn").isZero();
                } else {
                    assertThat(count).as(name).isBetween(edit.stored && !handed ? 1 : 0, 1);
                }
                counted += edit.kind == counting ? count : 0;
            }
            assertThat(get(result, SharedCounter.TYPE).value()).isEqualTo(counted);
            assertThat(get(result, SharedGCounter.TYPE).value()).isEqualTo(counted);
            assertThat(get(result, SharedPnCounter.TYPE).value()).isEqualTo(-counted);
            assertThat(get(result, SharedOrMap.TALLY).count("total")).isEqualTo(counted);
        }

        private void act() {
            List<Program> alive = programs.stream().filter(program -> !program.killed).toList();
            if (alive.isEmpty() || alive.size() < 2 && chance.below(30) == 0) {
                programs.add(device.start(chance.below(3) > 0));
                return;
            }
            int who = chance.below(alive.size() + peers.size());
            Program program = who < alive.size() ? alive.get(who) : null;
            LoopbackLink link = program == null ? peers.get(who - alive.size()).link : program.link;
            int action = chance.below(40);
            if (action < 22 && program == null) {
                edit(peers.get(who - alive.size()).container).forEach(edit -> edit.stored = true);
            } else if (action < 22 && program.opened.isDone()) {
                List<Edit> made = edit(program.container());
                program.opened.get().whenStored(
                        Outcome.then(Outcome.ignored(), done -> made.forEach(edit -> edit.stored = true)));
            } else if (action < 28) {
                IntStream.range(0, chance.below(12)).forEach(i -> rig.service.stepAny());
            } else if (action < 30) {
                rig.service.advance(chance.below(600));
            } else if (action == 30 && program != null) {
                program.kill();
            } else if (action < 33) {
                link.cut();
            } else if (action < 35) {
                reconnect(link);
            } else if (action == 35) {
                link.pauseDown(true);
            } else {
                rig.timers.advance(chance.below(6));
            }
        }

        private static void reconnect(LoopbackLink link) {
            link.restore();
            link.resume();
        }

        private List<Edit> edit(Container container) {
            assertMirror(container);
            List<Edit> made = new ArrayList<>();
            if (mode == Mode.UNDO) {
                UndoRedoStackManager undo = managers.computeIfAbsent(container, Run::track);
                int action = chance.below(10);
                if (action < 3) {
                    var unused = action < 2 ? undo.undoOperation() : undo.redoOperation();
                    return made;
                } else if (action < 7) {
                    container.runTransaction(() -> IntStream.range(0, 1 + chance.below(2))
                            .forEach(i -> change(container)));
                    return made;
                }
            }
            container.runTransaction(() -> {
                do {
                    int action = chance.below(10);
                    MarkedEdit kind = action < 2 ? typing : action < 5 ? planting : action == 5 ? counting
                            : MarkedEdit.ALL.get(chance.below(MarkedEdit.ALL.size()));
                    Edit edit = new Edit(kind, String.valueOf((char) (0x4E00 + edits.size())));
                    edits.add(edit);
                    made.add(edit);
                    if (chance.below(7) == 0) {
                        forbidden.add(edit.mark);
                    }
                    if (mode != Mode.INDEPENDENT && kind.name().contains("matrix") && chance.below(2) == 0) {
                        fill(get(container, SharedMatrix.TYPE), edit.mark);
                    } else {
                        kind.make().accept(container, edit.mark);
                    }
                } while (mode != Mode.INDEPENDENT && chance.below(4) == 0);
            });
            return made;
        }

        /* Makes an edit without a mark, which refers to what is there. */
        private void change(Container container) {
            SharedString string = get(container, SharedString.TYPE);
            SharedMatrix matrix = get(container, SharedMatrix.TYPE);
            TreeNode list = anyList(get(container, SharedTree.TYPE));
            int length = string.getLength();
            int start = chance.below(length + 1);
            int end = Math.min(length, start + 1 + chance.below(3));
            int index = chance.below(Math.max(1, list.size()));
            String key = "k" + chance.below(2);
            JsonValue value = JsonValue.of(chance.below(100));
            Directory directory = get(container, SharedDirectory.TYPE);
            directory = directory.hasSubDirectory(key) && chance.below(2) == 0 ? directory.getSubDirectory(key)
                    : directory;
            switch (chance.below(20)) {
                case 0, 1 -> when(start < end, () -> string.removeText(start, end));
                case 2 -> when(start < end, () -> string.annotateRange(start, end, JsonObject.of(key, value)));
                case 3 -> when(start < end,
                        () -> string.getIntervalCollection("notes").add(start, end - 1, JsonObject.EMPTY));
                case 4, 5 -> when(list.size() > 0, () -> list.remove(index, index + 1));
                case 6, 7 -> when(list.size() > 0, () -> {
                    TreeNode root = get(container, SharedTree.TYPE).root();
                    root.move(chance.below(root.size() + 1), list, index, index + 1);
                });
                case 8 -> when(matrix.rowCount() > 0, () -> matrix.removeRows(chance.below(matrix.rowCount()), 1));
                case 9 -> matrix.insertRows(chance.below(matrix.rowCount() + 1), 2);
                case 10 -> fill(matrix, key);
                case 11 -> directory.createSubDirectory(key).set(key, value);
                case 12 -> directory.deleteSubDirectory(key);
                case 13 -> directory.set(key, value);
                case 14 -> get(container, SharedMap.TYPE).set(key, value);
                case 15 -> get(container, SharedMap.TYPE).clear();
                case 16 -> get(container, SharedCell.TYPE).set(value);
                case 17 -> {
                    get(container, SharedOrSet.TYPE).add(key);
                    get(container, SharedOrMap.REGISTER).set(key, value);
                    get(container, SharedOrMap.TALLY).increment(key, 2);
                }
                case 18 -> {
                    get(container, SharedOrSet.TYPE).remove(key);
                    get(container, SharedOrMap.REGISTER).remove(key);
                    get(container, SharedOrMap.TALLY).remove(key);
                }
                default -> when(get(container, TaskManager.TYPE).canVolunteer(),
                        () -> get(container, TaskManager.TYPE).volunteer(key, outcome -> {}));
            }
        }

        private static void when(boolean possible, Runnable edit) {
            if (possible) {
                edit.run();
            }
        }

        private static UndoRedoStackManager track(Container container) {
            UndoRedoStackManager undo = new UndoRedoStackManager(container, 10);
            undo.track(get(container, SharedMap.TYPE));
            undo.track(get(container, SharedDirectory.TYPE));
            undo.track(get(container, SharedCell.TYPE));
            undo.track(get(container, SharedCounter.TYPE));
            undo.track(get(container, SharedOrMap.TALLY));
            undo.track(get(container, SharedOrMap.REGISTER));
            undo.track(get(container, SharedString.TYPE));
            undo.track(get(container, SharedMatrix.TYPE));
            undo.track(get(container, SharedTree.TYPE));
            return undo;
        }

        private StringBuilder mirror(Container container) {
            return mirrors.computeIfAbsent(container, absent -> {
                SharedString string = get(container, SharedString.TYPE);
                StringBuilder text = new StringBuilder(string.getText());
                string.subscribe(event -> {
                    for (StringEdit edit : event instanceof StringEvent.SequenceDelta delta ? delta.edits()
                            : List.<StringEdit>of()) {
                        if (edit instanceof StringEdit.Insert insert) {
                            text.insert(insert.position(), ((Segment.Text) insert.segment()).text());
                        } else if (edit instanceof StringEdit.Remove remove) {
                            text.delete(remove.start(), remove.end());
                        }
                    }
                });
                return text;
            });
        }

        /* Writes to a new column of a row that may be pending. */
        private void fill(SharedMatrix matrix, String value) {
            if (matrix.rowCount() == 0) {
                matrix.insertRows(0, 1);
            }
            matrix.insertCols(0, 1);
            matrix.setCell(chance.below(matrix.rowCount()), 0, JsonValue.of(value));
        }

        private void type(SharedString string, String mark) {
            string.insertText(chance.below(string.getLength() + 1), mark);
        }

        private void plant(SharedTree tree, String mark) {
            TreeNode list = mode == Mode.INDEPENDENT ? tree.root() : anyList(tree);
            list.insert(chance.below(list.size() + 1), List.of(chance.below(2) == 0 ? TreeContent.of(mark)
                    : new TreeContent.Elements("list", List.of(TreeContent.of(mark)))));
        }

        private TreeNode anyList(SharedTree tree) {
            TreeNode list = tree.root();
            while (list.size() > 0 && chance.below(3) > 0) {
                TreeNode child = list.get(chance.below(list.size()));
                list = child.kind() == TreeNode.Kind.ARRAY ? child : list;
            }
            return list;
        }
    }
}
