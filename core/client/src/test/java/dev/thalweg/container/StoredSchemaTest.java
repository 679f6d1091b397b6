package dev.thalweg.container;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.Device.Program;
import dev.thalweg.dds.counter.SharedCounter;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.json.JsonValue;
import dev.thalweg.loopback.internal.LoopbackBackup;
import dev.thalweg.platform.Failure;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A second release of an application opens a document that the first one has left in a store, with an unsent edit. */
class StoredSchemaTest {
    private static final ContainerSchema FIRST = ContainerSchema.builder().object("map", SharedMap.TYPE).build();
    private static final ContainerSchema SECOND = ContainerSchema.builder().object("map", SharedMap.TYPE)
            .object("likes", SharedCounter.TYPE).build();

    private final Rig rig = new Rig(FIRST, SharedMap.TYPE, SharedCounter.TYPE);
    private final Device device = new Device(rig, FIRST);
    private final LoopbackBackup backup;

    StoredSchemaTest() {
        Program first = device.open(true);
        backup = rig.backup();
        map(first.container()).set("sent", JsonValue.of(1));
        rig.service.advance(1_000);
        first.link.cut();
        map(first.container()).set("unsent", JsonValue.of(1));
        first.store();
        first.kill();
        device.schema = SECOND;
    }

    private static SharedMap map(Container container) {
        return container.object("map", SharedMap.TYPE);
    }

    private static SharedCounter likes(Container container) {
        return container.object("likes", SharedCounter.TYPE);
    }

    private Program open() {
        Program program = device.start(true);
        rig.service.advance(60_000);
        return program;
    }

    private void assertServiceHas(int likes) {
        rig.service.advance(60_000);
        Container container = rig.load(ContainerServices.WRITER, SECOND).container;
        assertThat(map(container).has("unsent")).isTrue();
        assertThat(likes(container).value()).isEqualTo(likes);
    }

    @Test
    void aMissingObjectIsEmptyUntilThereIsAConnection() {
        Program program = device.start(false);
        rig.service.advance(60_000);
        SharedCounter likes = likes(program.container());
        assertThat(map(program.container()).has("unsent")).isTrue();
        assertThat(program.container().canEdit("likes")).isFalse();
        program.link.restore();
        rig.service.advance(60_000);
        likes.increment(4);
        assertServiceHas(4);
    }

    @Test
    void anAddedObjectIsEditedOffline() {
        open().kill();
        Program next = device.open(false);
        likes(next.container()).increment(2);
        next.store();
        next.kill();
        // The first release sends the edit of an object that it does not know.
        device.schema = FIRST;
        open();
        assertServiceHas(2);
    }

    @Test
    void anOpeningMayBeKilledAtAnyPoint() {
        for (int millis = 0; millis < 30; millis++) {
            Program program = device.start(true);
            program.link.latency(2, 0);
            rig.service.advance(millis);
            program.kill();
        }
        Program program = open();
        List<UnsentEdit> unsent = program.receive();
        likes(program.container()).increment(1);
        assertServiceHas(1);
        assertThat(unsent).isEmpty();
    }

    @Test
    void theOpeningContinuesWithAnotherHistory() {
        rig.restore(backup);
        Program program = open();
        likes(program.container()).increment(1);
        assertServiceHas(1);
        assertThat(program.receive()).extracting(UnsentEdit::path).containsExactly("/");
    }

    @Test
    void anOpeningWithoutAccessKeepsTheEdits() {
        Program refused = device.start(true);
        refused.link.failNextConnect(Failure.permanent(403, "Access was revoked"));
        rig.service.advance(60_000);
        assertThat(refused.opened.requireFailure().code()).isEqualTo(403);
        open();
        assertServiceHas(0);
    }
}
