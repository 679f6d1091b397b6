package dev.thalweg.testkit.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.ConnectionState;
import dev.thalweg.container.Container;
import dev.thalweg.container.ContainerSchema;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.dds.tree.FieldSchema;
import dev.thalweg.dds.tree.SharedTree;
import dev.thalweg.dds.tree.TreeContent;
import dev.thalweg.dds.tree.TreeSchema;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.loopback.internal.LoopbackLink;
import dev.thalweg.platform.Failure;
import dev.thalweg.protocol.Scopes;
import dev.thalweg.testkit.history.Restored.Running;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Restores take effect one after the other, or fail with a code that says what has happened. */
@Tag("slow")
class RestoreOrderTest {
    private static final ContainerSchema SCHEMA = ContainerSchema.builder().object("text", SharedString.TYPE)
            .object("boats", SharedCounter.TYPE).object("size", SharedTree.TYPE).build();

    private final Restored document = new Restored(1);
    private final Container ada = document.create(SCHEMA, empty -> {});
    private final SharedString text = ada.object("text", SharedString.TYPE);
    private final SharedCounter boats = ada.object("boats", SharedCounter.TYPE);
    private final SharedTree size = ada.object("size", SharedTree.TYPE);
    private final int point;

    RestoreOrderTest() {
        text.insertText(0, "oars and sails");
        boats.increment(2);
        size.initialize(new TreeSchema(FieldSchema.required(TreeSchema.NUMBER), Map.of()), TreeContent.of(4));
        point = document.point();
    }

    /* Returns the point after the edits. */
    private int spoil() {
        text.removeText(0, 9);
        boats.increment(5);
        return document.point();
    }

    private void assertRestored() {
        assertThat(text.getText() + boats.value()).isEqualTo("oars and sails2");
    }

    private static void assertFailed(Running restore, int code, String words) {
        assertThat(restore.failure).isNotNull().extracting(Failure::code).isEqualTo(code);
        assertThat(restore.failure.message()).contains(words);
    }

    /* Returns a restore whose edit is on its way, and stays there. */
    private Running held() {
        return held(true);
    }

    private Running held(boolean withLog) {
        List<Running> restore = new ArrayList<>();
        AtomicBoolean first = new AtomicBoolean(true);
        restore.add(document.begin(point, withLog, () -> restore.getFirst().link.pauseUp(first.getAndSet(false))));
        document.point();
        return restore.getFirst();
    }

    @Test
    void simultaneousOnesMakeOneEditInAnyOrderOfMessages() {
        for (int round = 0; round < 20; round++) {
            int before = spoil();
            List<Running> restores = new ArrayList<>();
            for (int i = 0; i < 3; i++) {
                restores.add(document.begin(point, true, () -> {}));
            }
            for (int step = 0; step < 200; step++) {
                document.service.stepAny();
                document.timers.advance(0);
            }
            document.point();
            assertThat(restores).allMatch(restore -> restore.response != null);
            assertRestored();
            assertThat(document.editsAfter(before)).isEqualTo(1);
        }
    }

    @Test
    void aResubmittedWordStaysBeforeTheTextThatReturnsMeanwhile() {
        text.insertText(0, "new ");
        LoopbackLink link = document.service.link(JsonObject.of("id", JsonValue.of("bob")),
                List.of(Scopes.READ, Scopes.WRITE));
        Container bob = document.open(SCHEMA, link);
        bob.disconnect();
        bob.object("text", SharedString.TYPE).insertText(4, "long ");
        text.removeText(4, 13);
        document.point();
        bob.connect();
        while (bob.connectionState() != ConnectionState.CONNECTED) {
            document.service.step();
            document.timers.advance(0);
        }
        link.pauseUp(true);
        document.restore(point, true);
        link.pauseUp(false);
        document.service.advance(1000);
        assertThat(text.getText()).isEqualTo("long oars and sails");
    }

    @ParameterizedTest
    @CsvSource({"false,false", "false,true", "true,false", "true,true"})
    void aTypistIsToldOnlyIfARestoreWithoutTheLogReplacesTheText(boolean withLog, boolean offline) {
        List<String> told = new ArrayList<>();
        ada.onReturnedWork(work -> work.edits().forEach(edit -> told.add(edit.reason())));
        text.replaceText(0, 4, "jib");
        document.point();
        Running restore = held(withLog);
        if (offline) {
            ada.disconnect();
        }
        text.insertText(1, "X");
        document.point();
        restore.link.pauseUp(false);
        document.point();
        ada.connect();
        document.service.advance(1000);
        assertThat(text.getText()).contains("X", "oars");
        assertThat(told).isEqualTo(withLog ? List.of() : List.of("A restore has replaced the text around this edit"));
    }

    @Test
    void anEditWhoseConnectionIsLostIsMadeAgain() {
        spoil();
        Running first = held();
        first.link.cut();
        text.insertText(0, "late ");
        document.point();
        first.link.pauseUp(false);
        first.link.restore();
        document.service.advance(15_000);
        assertThat(first.response).isNotNull();
        assertRestored();
    }

    @Test
    void itIsNotSentAgainAfterAnotherRestore() {
        spoil();
        Running first = held();
        Running second = document.begin(point, true, () -> {});
        document.point();
        assertThat(second.response).as("it waits").isNull();
        first.link.cut();
        document.point();
        first.link.pauseUp(false);
        first.link.restore();
        document.service.advance(15_000);
        assertThat(second.response).isNotNull();
        assertFailed(first, 503, "was not stored");
        assertRestored();
    }

    @Test
    void theTimeLimitSaysWhetherTheEditMayStillTakeEffect() {
        spoil();
        Running first = held();
        Running second = document.begin(point, true, () -> {});
        document.service.advance(Restored.LIMIT_MILLIS - 1);
        assertThat(first.failure).isNull();
        document.service.advance(1);
        assertFailed(first, 503, "may still take effect");
        assertFailed(second, 503, "could not begin in time");
    }

    @Test
    void theEditOfATreeIsMadeAgainAfterAConcurrentUpgrade() {
        size.setRoot(TreeContent.of(6));
        document.point();
        Running restore = document.begin(point, true, () -> upgrade(ada));
        document.service.advance(1000);
        assertThat(restore.response).isNotNull();
        assertThat(size.snapshot().toJson()).isEqualTo("4");
    }

    @Test
    void itFailsIfTheNewSchemaForbidsTheEarlierContent() {
        size.upgradeSchema(new TreeSchema(FieldSchema.required(TreeSchema.NUMBER, TreeSchema.STRING), Map.of()));
        size.setRoot(TreeContent.of("large"));
        int large = document.point();
        size.setRoot(TreeContent.of(6));
        document.point();
        // Thalweg's own clients only ever allow more.
        Container other = document.open(SCHEMA,
                sent -> sent.replaceFirst("(types[^]]*?)" + TreeSchema.STRING, "$1" + TreeSchema.NUMBER));
        Running restore = document.begin(large, true, () -> upgrade(other));
        document.service.advance(1000);
        assertFailed(restore, 409, "schema");
        assertThat(size.snapshot().toJson()).isEqualTo("6");
    }

    private static void upgrade(Container client) {
        client.object("size", SharedTree.TYPE).upgradeSchema(new TreeSchema(
                FieldSchema.required(TreeSchema.NUMBER, TreeSchema.STRING, TreeSchema.BOOLEAN), Map.of()));
        client.flush();
    }

    @Test
    void anEditThatIsTooLargeChangesNothing() {
        // Each of these characters has three bytes, and a transaction may have 32 MB.
        for (int i = 0; i < 2; i++) {
            text.insertText(0, "\u20ac".repeat(6_000_000));
            ada.flush();
        }
        int large = document.point();
        text.removeText(0, 12_000_000);
        int before = spoil();
        Running restore = document.begin(large, false, () -> {});
        document.point();
        assertFailed(restore, 413, "does not fit into one edit");
        assertThat(document.editsAfter(before)).isZero();
    }

    @Test
    void anotherInvalidArgumentIsNoExcessOfSize() {
        int before = spoil();
        RuntimeException cause = new IllegalArgumentException("a defect");
        Running restore = document.begin(point, true, () -> {
            throw cause;
        });
        document.point();
        assertFailed(restore, 500, "a defect");
        assertThat(restore.errors).containsExactly(cause);
        assertThat(document.editsAfter(before)).isZero();
    }
}
