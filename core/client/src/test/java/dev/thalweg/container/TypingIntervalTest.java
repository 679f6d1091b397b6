package dev.thalweg.container;

import static dev.thalweg.container.MarkedEdit.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.thalweg.container.Device.Program;
import dev.thalweg.container.internal.ContainerRuntime;
import dev.thalweg.dds.ChannelType;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.string.Side;
import dev.thalweg.json.JsonValue;
import dev.thalweg.loopback.internal.LoopbackIds;
import dev.thalweg.platform.Subscription;
import dev.thalweg.schema.internal.DataTypes;
import dev.thalweg.undo.UndoRedoStackManager;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients that collect their keys for half a second. Bob does not. */
class TypingIntervalTest {
    private static final int INTERVAL = 500;

    private final Rig rig = new Rig(MarkedEdit.SCHEMA, DataTypes.all().toArray(ChannelType<?>[]::new));
    private final RejectingFront front = new RejectingFront(rig);
    private final Device device = new Device(rig, MarkedEdit.SCHEMA);
    private Program program = device.open(true);
    private final Rig.Peer peer = rig.join();
    private final Container ada = peer.container;
    private final Container bob = rig.join().container;

    @BeforeEach
    void setInterval() {
        ContainerRuntime.of(ada).batchOrder().setTypingInterval(INTERVAL);
        ContainerRuntime.of(program.container()).batchOrder().setTypingInterval(INTERVAL);
    }

    private static SharedString text(Container container) {
        return get(container, SharedString.TYPE);
    }

    private void type(Container container, String keys) {
        for (char key : keys.toCharArray()) {
            text(container).insertText(text(container).getLength(), String.valueOf(key));
            rig.service.advance(51);
        }
    }

    @Test
    void keysAreUnsavedUntilTheirBurstIsSent() {
        type(ada, "pump");
        type(bob, "AB");
        assertThat(ada.dirty()).isTrue();
        assertThat(ada.unsentEdits()).hasSize(4);
        assertThat(text(ada).getText()).isEqualTo("pump");
        assertThat(rig.operations()).hasSize(2);
        rig.service.advance(INTERVAL);
        assertThat(ada.dirty()).isFalse();
        assertThat(text(ada).getText()).isEqualTo("pumpAB").isEqualTo(text(bob).getText());
        assertThat(rig.operations()).hasSize(3);
    }

    @Test
    void transactionsJoinTheBurstUnlessTheyFail() {
        ada.runTransaction(() -> text(ada).insertText(0, "a"));
        assertThatThrownBy(() -> ada.runTransaction(() -> {
            text(ada).insertText(1, "b");
            text(ada).insertText(9, "c");
        })).hasMessageContaining("9");
        ada.runTransaction(() -> text(ada).insertText(1, "d"));
        rig.service.advance(2 * INTERVAL);
        assertThat(text(bob).getText()).isEqualTo("ad");
        assertThat(rig.operations()).hasSize(1);
    }

    @Test
    void anotherEditSendsTheBurstAndIsDecidedAlone() {
        type(ada, "pump");
        get(ada, SharedMap.TYPE).set("status", JsonValue.of("forbidden"));
        rig.service.advance(50);
        assertThat(text(bob).getText()).isEqualTo("pump");
        assertThat(peer.rejected).singleElement().satisfies(edit -> assertThat(edit.edits()).hasSize(1));
    }

    @Test
    void aRejectedBurstIsReturnedWhileTheUserGoesOnTypingElsewhere() {
        List<ReturnedWork<Container>> returned = new ArrayList<>();
        ada.onReturnedWork(returned::add);
        front.forbidden = batch -> batch.contains("§");
        type(bob, "[]");
        type(ada, "01234§6789");
        for (char key : "abcdefghijklmnopqrstuvwxyz".toCharArray()) {
            text(ada).insertText(key - 'a', String.valueOf(key));
            rig.service.advance(51);
        }
        assertThat(peer.rejected).hasSize(1);
        rig.service.advance(2 * INTERVAL);
        assertThat(text(bob).getText()).isEqualTo("abcdefghijklmnopqrstuvwxyz[]");
        assertThat(text(returned.getFirst().document()).getText()).endsWith("[]01234§6789");
    }

    @Test
    void aStoreKeepsWaitingKeysThroughAReloadAndCutsNoBurst() {
        type(program.container(), "0123456789".repeat(3) + "end");
        assertThat(rig.operations()).hasSize(3);
        program.link.pause();
        program.leave();
        program.kill();
        device.open(true);
        rig.service.advance(60_000);
        assertThat(text(bob).getText()).isEqualTo("0123456789".repeat(3) + "end");
    }

    @Test
    void offlineKeysAreSentTogether() {
        type(ada, "on");
        peer.link.cut();
        type(ada, " the train to Leeds");
        peer.link.restore();
        rig.service.advance(60_000);
        assertThat(text(bob).getText()).isEqualTo("on the train to Leeds");
        assertThat(rig.operations()).hasSize(2);
    }

    @Test
    void undoKeepsItsSteps() {
        UndoRedoStackManager undo = new UndoRedoStackManager(ada);
        undo.track(text(ada));
        ada.runTransaction(() -> text(ada).insertText(0, "good"));
        ada.runTransaction(() -> text(ada).insertText(4, " pump"));
        assertThat(undo.undoOperation().done()).isOne();
        rig.service.advance(2 * INTERVAL);
        assertThat(text(bob).getText()).isEqualTo("good");
        assertThat(undo.redoOperation().done()).isOne();
        rig.service.advance(2 * INTERVAL);
        assertThat(text(bob).getText()).isEqualTo("good pump");
    }

    @Test
    void aCursorFromTheMiddleOfABurstArrivesWithIt() {
        type(ada, "pump");
        JsonValue cursor = text(ada).cursor(2, Side.BEFORE);
        text(ada).insertText(0, "A ");
        assertThat(text(bob).resolveCursor(cursor)).isNull();
        rig.service.advance(INTERVAL);
        assertThat(text(bob).resolveCursor(cursor).position()).isEqualTo(4);
    }

    @Test
    void messagesArriveBetweenCompositions() {
        Subscription composing = text(ada).collaborative().holdRemote();
        type(bob, "B");
        type(ada, "0123456789ab");
        assertThat(text(ada).getText()).doesNotContain("B");
        composing.cancel();
        rig.service.advance(1);
        assertThat(text(ada).getText()).contains("B");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6})
    void eachKeyArrivesOnceOrIsReported(int seed) {
        LoopbackIds chance = new LoopbackIds(seed);
        List<Program> programs = new ArrayList<>(List.of(program));
        List<String> keys = new ArrayList<>();
        for (int step = 0; step < 400; step++) {
            Container author = List.of(ada, bob, program.container()).get(chance.below(3));
            int position = chance.below(text(author).getLength() + 1);
            switch (chance.below(40)) {
                case 0 -> text(author).insertText(position, "forbidden");
                case 1 -> get(author, SharedMap.TYPE).set("step", JsonValue.of(step));
                case 2 -> (chance.below(2) == 0 ? peer.link : program.link).cut();
                case 3, 4, 5 -> List.of(peer.link, program.link).forEach(link -> link.restore());
                case 6 -> {
                    program.leave();
                    program.kill();
                    program = device.open(true);
                    programs.add(program);
                    setInterval();
                }
                default -> {
                    keys.add(String.valueOf((char) (0x4E00 + step)));
                    text(author).insertText(position, keys.getLast());
                }
            }
            rig.timers.advance(1 + chance.below(100));
            for (int i = chance.below(20); i > 0; i--) {
                rig.service.stepAny();
            }
        }
        peer.link.restore();
        program.link.restore();
        rig.service.advance(120_000);
        String result = text(bob).getText();
        String reported = peer.rejected + programs.stream().map(each -> each.rejected).toList().toString();
        assertThat(result).isEqualTo(text(ada).getText()).isEqualTo(text(program.container()).getText())
                .hasSizeGreaterThan(keys.size() / 2);
        assertThat(keys).allSatisfy(key -> assertThat(result.split(key, -1)).hasSize(reported.contains(key) ? 1 : 2));
    }
}
