package dev.thalweg.container;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.Rig.Peer;
import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.dds.internal.ChannelDriver;
import dev.thalweg.dds.internal.DeletingKernel;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.NodeSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeEvent;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.dds.tree.internal.TreeKernel;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.json.JsonValue;
import dev.thalweg.platform.Subscription;
import dev.thalweg.platform.Timers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the return of a client with many pending edits of a tree, which another client has edited as well. */
class OfflineTreeTest {
    private static final int EDITS = 100;
    private static final ContainerSchema OBJECTS = ContainerSchema.builder().object("tree", SharedTree.TYPE).build();
    private static final TreeSchema SCHEMA = new TreeSchema(FieldSchema.required("Notes"),
            Map.of("Notes", new NodeSchema.ArrayNode(List.of("Note")),
                    "Note", new NodeSchema.ObjectNode(Map.of("text", FieldSchema.required(TreeSchema.STRING)))));

    private final Rig rig = new Rig(OBJECTS, SharedTree.TYPE);
    private final Peer ben = rig.create();
    private final Peer ada;
    /* The time that Ada's client has spent working, which the clock of the service does not count. */
    private double busyMillis;
    /* What each reading of her clock adds to that. */
    private double millisPerStep;

    OfflineTreeTest() {
        tree(ben).initialize(SCHEMA, new TreeContent.Elements("Notes", IntStream.range(0, 2 * EDITS)
                .<TreeContent>mapToObj(i -> new TreeContent.Fields("Note", Map.of("text", text("")))).toList()));
        rig.service.settle();
        Timers timers = new Timers() {
            @Override
            public double now() {
                busyMillis += millisPerStep;
                return rig.timers.now() + busyMillis;
            }

            @Override
            public Subscription schedule(double delayMillis, Runnable task) {
                return rig.timers.schedule(delayMillis, task);
            }
        };
        var link = rig.service.link();
        RecordedOutcome<Container> loaded = new RecordedOutcome<>();
        Container.load(new ContainerServices(link, timers, rig.ids, rig.types, rig.options, ContainerServices.WRITER),
                rig.documentId, OBJECTS, loaded);
        rig.service.settle();
        ada = new Peer(link, loaded.get());
        // A returned edit would make the others be encoded when they are sent.
        Unchecked.removals(ada.container);
        ada.container.disconnect();
    }

    private static SharedTree tree(Peer peer) {
        return peer.container.object("tree", SharedTree.TYPE);
    }

    private static TreeNode notes(Peer peer) {
        return Objects.requireNonNull(tree(peer).root());
    }

    private static TreeContent text(String text) {
        return TreeContent.of(JsonValue.of(text));
    }

    private void write(Peer peer, int from, int count) {
        for (int i = from; i < from + count; i++) {
            notes(peer).get(i).set("text", text("note " + i));
            peer.container.flush();
        }
        rig.service.settle();
    }

    /** Returns the events for other clients' edits that Ada gets from now on. */
    private List<TreeEvent> remoteEvents() {
        List<TreeEvent> events = new ArrayList<>();
        notes(ada).onSubtreeChanged(event -> {
            if (!event.local()) {
                events.add(event);
            }
        });
        return events;
    }

    private void comeBack() {
        ada.container.connect();
        rig.service.settle();
        assertThat(ada.container.dirty()).isFalse();
        assertThat(tree(ada).snapshot()).isEqualTo(tree(ben).snapshot());
        assertThat(ada.events(ContainerEvent.ListenerFailed.class)).isEmpty();
    }

    @Test
    void listenersLearnOfAllMissedEditsAtOnceAndBeforeTheConnection() {
        write(ada, 0, EDITS);
        write(ben, EDITS, EDITS);
        List<TreeEvent> events = remoteEvents();
        List<Integer> changed = new ArrayList<>();
        tree(ada).subscribe(event -> {
            if (event instanceof TreeEvent.NodeChanged node && !ada.states().contains(ConnectionState.CONNECTED)) {
                changed.add(notes(ada).children().indexOf(node.node()));
            }
        });

        comeBack();

        assertThat(events).hasSize(1);
        assertThat(changed).containsExactlyInAnyOrderElementsOf(IntStream.range(EDITS, 2 * EDITS).boxed().toList());
    }

    @Test
    void withFewPendingEditsEachMessageHasItsEvent() {
        write(ada, 0, 3);
        write(ben, EDITS, EDITS);
        List<TreeEvent> events = remoteEvents();

        comeBack();

        assertThat(events).hasSize(EDITS);
    }

    @Test
    void anEditBetweenTwoMessagesSeesTheEarlierOnesAndFollowsTheirEvents() {
        write(ada, 0, EDITS);
        write(ben, EDITS, EDITS);
        int middle = ben.container.sequenceNumber() - EDITS / 2;
        List<Boolean> local = new ArrayList<>();
        notes(ada).onSubtreeChanged(event -> local.add(event.local()));
        ada.container.subscribe(event -> {
            if (event instanceof ContainerEvent.Sequenced done && done.message().sequenceNumber() == middle) {
                notes(ada).get(0).set("text", text(notes(ada).get(EDITS).toJson().toJson()));
            }
        });

        comeBack();

        assertThat(local).containsExactly(false, true, false);
        assertThat(notes(ben).get(0).toJson().toJson()).contains("note " + EDITS);
    }

    @Test
    void closingDeliversThePostponedEvents() {
        write(ada, 0, EDITS);
        write(ben, EDITS, EDITS);
        int middle = ben.container.sequenceNumber() - EDITS / 2;
        List<TreeEvent> events = remoteEvents();
        List<Integer> whenClosed = new ArrayList<>();
        ada.container.subscribe(event -> {
            if (event instanceof ContainerEvent.Sequenced done && done.message().sequenceNumber() == middle) {
                ada.container.dispose();
            } else if (event instanceof ContainerEvent.Closed) {
                whenClosed.add(events.size());
            }
        });

        ada.container.connect();
        rig.service.settle();

        assertThat(whenClosed).containsExactly(1);
    }

    @Test
    void aSlowReturnLetsOtherTasksRun() {
        write(ada, 0, EDITS);
        write(ben, EDITS, EDITS);
        List<Integer> messagesPerTask = new ArrayList<>();
        int[] messages = {0};
        ada.container.subscribe(event -> {
            if (event instanceof ContainerEvent.Sequenced
                    && ada.container.connectionState() != ConnectionState.CONNECTED) {
                busyMillis += 2;
                if (messages[0]++ == 0) {
                    rig.timers.schedule(0, () -> {
                        messagesPerTask.add(messages[0]);
                        messages[0] = 0;
                        notes(ada).get(0).set("text", text("typed meanwhile"));
                    });
                }
            }
        });

        comeBack();

        assertThat(messagesPerTask).hasSizeGreaterThan(5).allMatch(count -> count <= 15);
        assertThat(notes(ben).get(0).toJson().toJson()).contains("typed meanwhile");
    }

    @Test
    void encodingAndSendingInMoreTasksApplyNoMoreCommits() {
        assertThat(commitsAppliedToReturn(5)).isLessThanOrEqualTo(new OfflineTreeTest().commitsAppliedToReturn(1));
        assertThat(busyMillis).as("time for dozens of tasks").isGreaterThan(24 * 25);
    }

    /* Each step after the last missed message takes some milliseconds. */
    private int commitsAppliedToReturn(double millis) {
        write(ada, 0, EDITS);
        write(ben, EDITS, EDITS);
        int last = ben.container.sequenceNumber();
        List<TreeEvent> events = remoteEvents();
        ada.container.subscribe(event -> {
            if (event instanceof ContainerEvent.Sequenced done && done.message().sequenceNumber() == last) {
                millisPerStep = millis;
            }
        });
        TreeKernel kernel = (TreeKernel) Objects.requireNonNull(ChannelDriver.positional(tree(ada)));
        int before = kernel.applications();
        comeBack();
        assertThat(events).hasSize(1);
        return kernel.applications() - before;
    }

    /* A click between two tasks acts on the rows that the page has rendered, so these must be the rows of the tree. */
    @Test
    void noOtherTaskSeesMissedEditsBeforeTheListeners() {
        write(ada, 0, EDITS);
        for (int i = 0; i < EDITS; i++) {
            notes(ben).add(new TreeContent.Fields("Note", Map.of("text", text("new"))));
            ben.container.flush();
        }
        rig.service.settle();
        int[] rendered = {notes(ada).children().size()};
        notes(ada).onChanged(event -> rendered[0] = notes(ada).children().size());
        List<Integer> unrendered = new ArrayList<>();
        ada.container.subscribe(event -> {
            if (event instanceof ContainerEvent.Sequenced) {
                rig.timers.schedule(0, () -> unrendered.add(notes(ada).children().size() - rendered[0]));
            }
        });
        millisPerStep = 5;

        comeBack();

        assertThat(unrendered).hasSizeGreaterThan(EDITS).containsOnly(0);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5})
    void encodingInSeveralTasksGivesTheSameTreeAsEncodingInOne(int seed) {
        OfflineTreeTest fast = new OfflineTreeTest();
        Random random = new Random(seed);
        for (OfflineTreeTest each : List.of(this, fast)) {
            random.setSeed(seed);
            for (int i = 0; i < EDITS; i++) {
                editAnything(each.ada, random);
                editAnything(each.ben, random);
            }
            each.rig.service.settle();
        }
        millisPerStep = 2;
        int[] tasks = {0};
        // Reads between some tasks make the tree show her view again. Some seeds also lose the connection there.
        whileEncoding(() -> {
            if (tasks[0] % 3 < seed % 4) {
                ChannelDriver.of(tree(ada)).check();
            }
            if (++tasks[0] == 3 && seed % 2 == 1) {
                ada.container.disconnect();
                ada.container.connect();
            }
        });

        comeBack();
        fast.comeBack();

        assertThat(tasks[0]).isGreaterThan(3);
        assertThat(tree(ben).snapshot()).isEqualTo(tree(fast.ben).snapshot());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5})
    void bothUsersCanEditWhileThePendingEditsAreEncoded(int seed) {
        Random random = new Random(seed);
        for (int i = 0; i < EDITS; i++) {
            editAnything(ada, random);
            editAnything(ben, random);
        }
        rig.service.settle();
        millisPerStep = 2;
        List<TreeNode> added = new ArrayList<>();
        whileEncoding(() -> {
            editAnything(ben, random);
            added.add(notes(ada).add(new TreeContent.Fields("Note", Map.of("text", text("meanwhile")))));
        });

        comeBack();

        assertThat(added).hasSizeGreaterThan(3).allMatch(node -> node.status() == TreeNode.Status.IN_DOCUMENT);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void sendingInSeveralTasksKeepsTheOrder(boolean losesConnection) {
        write(ada, 0, EDITS);
        millisPerStep = 2;
        List<Integer> waiting = new ArrayList<>();
        ada.container.subscribe(event -> {
            if (event instanceof ContainerEvent.ConnectionChanged changed
                    && changed.state() == ConnectionState.CONNECTED
                    && waiting.isEmpty()) {
                waiting.add(ContainerRuntime.of(ada.container).pending.waiting.size());
                notes(ada).get(EDITS - 1).set("text", text("latest"));
                if (losesConnection) {
                    ada.container.disconnect();
                    ada.container.connect();
                }
            }
        });

        comeBack();

        assertThat(waiting.get(0)).isGreaterThan(EDITS / 2);
        assertThat(rig.operations()).hasSize(1 + EDITS + 1);
        assertThat(notes(ben).get(EDITS - 1).toJson().toJson()).contains("latest");
    }

    @Test
    void theSizeOfAResubmittedEditHardlyDependsOnTheNumberOfEdits() {
        assertThat(charactersPerEdit(8 * EDITS)).isLessThan(1.5 * new OfflineTreeTest().charactersPerEdit(EDITS));
    }

    private double charactersPerEdit(int edits) {
        Random random = new Random(1);
        for (int i = 0; i < edits; i++) {
            editAnything(ada, random);
            editAnything(ben, random);
        }
        rig.service.settle();
        int before = rig.operations().size();
        comeBack();
        return rig.operations().stream().skip(before).mapToDouble(message -> message.toString().length()).sum() / edits;
    }

    private static void editAnything(Peer peer, Random random) {
        TreeNode notes = notes(peer);
        int index = random.nextInt(notes.size());
        TreeContent text = text("note " + random.nextInt());
        switch (random.nextInt(4)) {
            case 0 -> notes.insert(index, List.of(new TreeContent.Fields("Note", Map.of("text", text))));
            case 1 -> notes.move(random.nextInt(notes.size()), notes, index, index + 1);
            case 2 -> notes.remove(index, index + 1);
            default -> notes.get(index).set("text", text);
        }
        peer.container.flush();
    }

    /** Runs a task between the tasks in which Ada's client encodes her edits, after it has processed its join. */
    private void whileEncoding(Runnable task) {
        ada.container.subscribe(event -> {
            if (event instanceof ContainerEvent.QuorumChanged member
                    && member.clientId().equals(ada.container.clientId())) {
                repeatWhileCatchingUp(task);
            }
        });
    }

    private void repeatWhileCatchingUp(Runnable task) {
        rig.timers.schedule(0, () -> {
            if (ada.container.connectionState() == ConnectionState.CATCHING_UP) {
                task.run();
                repeatWhileCatchingUp(task);
            }
        });
    }

    @Test
    void onlyTheRemovalOfAnEditedNodeMakesTheClientSearchItsPendingEdits() {
        write(ada, 0, EDITS);
        write(ben, 0, 2);
        for (int index : List.of(EDITS, 1)) {
            notes(ben).remove(index, index + 1);
            rig.service.settle();
        }
        DeletingKernel kernel = Objects.requireNonNull(ChannelDriver.deleting(tree(ada)));
        List<Boolean> deleted = new ArrayList<>();
        ada.container.subscribe(event -> {
            int remoteAt = Objects.requireNonNull(ContainerRuntime.of(ada.container).stores.of(tree(ada))).remoteAt();
            if (event instanceof ContainerEvent.Sequenced done && done.message().sequenceNumber() == remoteAt) {
                deleted.add(kernel.hasDeleted(remoteAt));
            }
        });

        comeBack();

        assertThat(deleted).containsExactly(false, false, false, true);
    }
}
