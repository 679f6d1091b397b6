package dev.thalweg.container.internal;

import static dev.thalweg.container.LateDocument.string;
import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerServices;
import dev.thalweg.container.LateDocument;
import dev.thalweg.container.LateOracle;
import dev.thalweg.container.LateScript;
import dev.thalweg.container.LateScript.Action;
import dev.thalweg.container.Rig;
import dev.thalweg.container.Rig.Peer;
import dev.thalweg.container.internal.edits.ReturnReasons;
import dev.thalweg.dds.directory.SharedDirectory;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.matrix.SharedMatrix;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeNode;
import dev.thalweg.driver.internal.HistoryService;
import dev.thalweg.fakes.RecordedOutcome;
import dev.thalweg.history.internal.InMemoryReplaying;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.loopback.internal.LoopbackLink;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.protocol.internal.HistoryRequest;
import dev.thalweg.undo.UndoRedoStackManager;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Three users remove, replace, move, undo and restore apart from each other, and a job writes to their form. These are the
 * sessions of {@code ./dev bench late}, which takes much longer. {@code -Dthalweg.late.cases=500} plays more of them,
 * {@code -Dthalweg.late.first} is the first seed, and {@code -Dthalweg.late.trace=true} prints the steps.
 */
class LateEditsRandomTest {
    private static final int USERS = 3;
    private static final int STEPS = 120;

    private final Rig rig = new Rig(LateDocument.PARTS, SharedTree.TYPE, SharedString.TYPE, SharedMatrix.TYPE,
            SharedMap.TYPE, SharedDirectory.TYPE).checked();
    private final LateDocument saved = new LateDocument(rig.create().container);

    static IntStream seeds() {
        int first = Integer.getInteger("thalweg.late.first", 1);
        return IntStream.range(first, first + Integer.getInteger("thalweg.late.cases", 10));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void noValueIsDestroyed(int seed) {
        rig.service.replayWith(new InMemoryReplaying(rig.types, rig.timers, rig.ids));
        LateScript script = new LateScript(seed);
        saved.initialize();
        script.fill(saved);
        rig.service.settle();
        LateOracle oracle = new LateOracle(USERS + 1, saved.read());
        List<User> users = IntStream.rangeClosed(0, USERS).mapToObj(index -> new User(index, script, oracle)).toList();
        users.forEach(user -> user.peer.link.pause());
        User job = users.getLast();
        List<Integer> points = new ArrayList<>();
        for (int step = 0; step < STEPS; step++) {
            User user = users.get((int) (script.random() * USERS));
            double kind = script.random();
            Action action = script.next();
            if (kind < 0.15) {
                user.synchronize();
            } else if (kind < 0.22) {
                user.peer.container.disconnect();
                oracle.disconnected(user.index);
            } else if (kind < 0.25) {
                job.synchronize();
                job.edit(Action.JOB);
                job.synchronize();
            } else if (kind < 0.27) {
                points.add(saved.container().sequenceNumber());
            } else if (kind >= 0.28) {
                user.edit(action);
            } else if (!points.isEmpty()) {
                restore(script.first(points));
                oracle.restored(saved.read());
            }
        }
        users.forEach(User::synchronize);

        assertThat(oracle.destroyed).isEmpty();
    }

    @Test
    void wordsThatWereSavedInARemovedPageReturnWhenItsMoveIsLeftOut() {
        noValueIsDestroyed(5032);
    }

    private void restore(int point) {
        RecordedOutcome<JsonObject> restored = new RecordedOutcome<>();
        HistoryService.request(
                rig.service.link(JsonObject.of("id", JsonValue.of("keeper")), Scopes.ALL).open(rig.documentId),
                HistoryRequest.RESTORE, JsonObject.of("sequenceNumber", JsonValue.of(point)), restored);
        rig.service.advance(100);
        assertThat(restored.get()).isNotNull();
        trace("restore", saved);
    }

    private void until(BooleanSupplier condition) {
        for (int i = 0; i < 10_000 && (i == 0 || !condition.getAsBoolean()); i++) {
            rig.service.advance(10);
        }
        assertThat(condition.getAsBoolean()).as("all edits are decided").isTrue();
    }

    private static void trace(String step, LateDocument document) {
        if (Boolean.getBoolean("thalweg.late.trace")) {
            System.out.println(step + ": " + document.read().toJson());
        }
    }

    private final class User {
        final Peer peer;
        private final int index;
        private final LateScript script;
        private final LateOracle oracle;
        private final LateDocument document;
        private final UndoRedoStackManager undo;
        private final List<JsonObject> returned = new ArrayList<>();
        /* The pages that this user has added, with their id, title and first word. */
        private final Map<TreeNode, Set<String>> added = new HashMap<>();

        User(int index, LateScript script, LateOracle oracle) {
            this.index = index;
            this.script = script;
            this.oracle = oracle;
            JsonObject claim = JsonObject.of("id", JsonValue.of("User " + index));
            LoopbackLink link = rig.service.link(claim, List.of(Scopes.READ, Scopes.WRITE));
            RecordedOutcome<Container> loaded = new RecordedOutcome<>();
            Container.load(rig.services(link, ContainerServices.WRITER.granted(claim, List.of())), rig.documentId,
                    LateDocument.PARTS, loaded);
            rig.service.settle();
            peer = new Peer(link, loaded.get());
            document = new LateDocument(peer.container);
            undo = new UndoRedoStackManager(peer.container);
            peer.container.onReturnedWork(work -> {
                returned.add(new LateDocument(work.document()).read());
                trace(index + " gets back " + work.edits(), new LateDocument(work.document()));
            });
            peer.container.observeObjects(object -> {
                var unused = switch (object) {
                    case SharedTree tree -> undo.track(tree);
                    case SharedMatrix matrix -> undo.track(matrix);
                    case SharedDirectory directory -> undo.track(directory);
                    case SharedMap map -> undo.track(map);
                    default -> undo.track((SharedString) object);
                };
            });
        }

        void edit(Action action) {
            JsonObject before = document.read();
            List<TreeNode> hidden = added.keySet().stream()
                    .filter(page -> page.status() == TreeNode.Status.REMOVED && page.parent() != null).toList();
            LateOracle.Edit made = script.apply(action, document, before, undo);
            peer.container.flush();
            if (action == Action.ADD_PAGE) {
                document.pages().stream().filter(page -> script.invented.contains(string(page.value("id"))))
                        .forEach(page -> added.put(page, Set.copyOf(script.invented)));
            } else if (action == Action.UNDO) {
                // It can take the user's own page out of a removed one, which another user then brings back.
                hidden.stream().filter(page -> page.parent() == null)
                        .forEach(page -> oracle.removed(index, Objects.requireNonNull(added.get(page))));
            }
            if (made != null) {
                oracle.edited(index, before, document.read(), made, script.invented);
                trace(index + ": " + action + " " + made.target() + " " + script.invented, document);
            }
        }

        void synchronize() {
            Container container = peer.container;
            peer.link.resume();
            container.connect();
            until(() -> container.connectionState() == ConnectionState.CONNECTED && !container.dirty()
                    && container.sequenceNumber() == saved.container().sequenceNumber());
            peer.link.pause();
            List<String> codes = peer.rejected.stream().map(rejected -> String.valueOf(rejected.code())).toList();
            oracle.synchronizedWith(index, saved.read(), returned, codes.contains(ReturnReasons.LATE_REMOVAL));
            trace(index + " synchronizes, with " + codes, saved);
            assertThat(document.read()).isEqualTo(saved.read());
            peer.rejected.clear();
            returned.clear();
        }
    }
}
