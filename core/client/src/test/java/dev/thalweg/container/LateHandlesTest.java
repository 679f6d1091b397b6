package dev.thalweg.container;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.Rig.Peer;
import dev.thalweg.dds.Handle;
import dev.thalweg.dds.ormap.SharedOrMap;
import dev.thalweg.dds.queue.AcquireOutcome;
import dev.thalweg.dds.queue.CompleteOutcome;
import dev.thalweg.dds.queue.ConsensusQueue;
import dev.thalweg.dds.register.ConsensusRegisterCollection;
import dev.thalweg.dds.register.WriteOutcome;
import dev.thalweg.dds.string.SharedString;
import dev.thalweg.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Bob removes the last handle of a text in which Ada types, with an operation that has no effect until it is sequenced. */
class LateHandlesTest {
    private static final ContainerSchema PARTS = ContainerSchema.builder().object("entries", SharedOrMap.REGISTER)
            .object("registers", ConsensusRegisterCollection.TYPE).object("queue", ConsensusQueue.TYPE).build();
    private static final JsonValue HIS = JsonValue.of("his");

    private final Rig rig = new Rig(PARTS, SharedOrMap.REGISTER, ConsensusRegisterCollection.TYPE, ConsensusQueue.TYPE,
            SharedString.TYPE).checked();
    private final Peer ada = rig.create();
    private final Peer bob = rig.join();
    private final SharedString text = ada.container.create(SharedString.TYPE);
    private final Handle handle = ada.container.handle(text);

    private void whileAdaTypes(boolean offline, Runnable removal) {
        rig.service.settle();
        if (offline) {
            bob.container.disconnect();
        } else {
            bob.link.pauseUp(true);
        }
        removal.run();
        bob.container.flush();
        text.insertText(0, "hers");
        rig.service.advance(10);
        bob.link.resume();
        bob.container.connect();
        rig.service.advance(60_000);
        assertThat(bob.container.dirty()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theRemovalOfAKeyIsReturnedOnce(boolean offline) {
        entries(ada).set("notes", handle.toJson());
        whileAdaTypes(offline, () -> entries(bob).remove("notes"));
        assertThat(entries(ada).keys()).containsExactly("notes");
        assertThat(entries(bob).removing("notes")).isFalse();

        whileAdaTypes(false, () -> entries(bob).remove("notes"));
        assertThat(entries(ada).keys()).isEmpty();
        assertThat(bob.rejected).extracting(RejectedEdit::code).containsExactly("late-removal");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aKeyIsRemovedIfAnotherOneHasTheHandle(boolean offline) {
        entries(ada).set("notes", handle.toJson());
        registers(ada).write("notes", handle.toJson());
        whileAdaTypes(offline, () -> entries(bob).remove("notes"));

        assertThat(entries(ada).keys()).isEmpty();
        assertThat(bob.rejected).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theWriteOfARegisterIsReturnedOnce(boolean offline) {
        List<WriteOutcome> outcomes = new ArrayList<>();
        registers(ada).write("notes", handle.toJson());
        whileAdaTypes(offline, () -> registers(bob).write("notes", HIS, outcomes::add));
        assertThat(registers(ada).versions("notes")).containsExactly(handle.toJson());

        whileAdaTypes(false, () -> registers(bob).write("notes", HIS, outcomes::add));
        assertThat(registers(ada).versions("notes")).containsExactly(HIS);
        assertThat(outcomes).containsExactly(new WriteOutcome.Aborted(), new WriteOutcome.Won());
        assertThat(bob.rejected).extracting(RejectedEdit::code).containsExactly("late-removal");
    }

    @Test
    void aWriteBesideAnUnseenVersionIsStored() {
        whileAdaTypes(true, () -> {
            registers(bob).write("notes", HIS);
            registers(ada).write("notes", handle.toJson());
        });

        assertThat(registers(ada).versions("notes")).containsExactly(handle.toJson(), HIS);
        assertThat(bob.rejected).isEmpty();
    }

    @Test
    void aCompletedItemReturnsToTheQueue() {
        List<AcquireOutcome> acquired = new ArrayList<>();
        List<CompleteOutcome> outcomes = new ArrayList<>();
        queue(ada).add(handle.toJson());
        rig.service.settle();
        queue(bob).acquire(acquired::add);
        whileAdaTypes(false, () -> ((AcquireOutcome.Acquired) acquired.get(0)).acquisition().complete(outcomes::add));

        assertThat(outcomes).containsExactly(new CompleteOutcome.Returned());
        assertThat(queue(ada).items()).containsExactly(handle.toJson());
    }

    private static SharedOrMap entries(Peer peer) {
        return peer.container.object("entries", SharedOrMap.REGISTER);
    }

    private static ConsensusRegisterCollection registers(Peer peer) {
        return peer.container.object("registers", ConsensusRegisterCollection.TYPE);
    }

    private static ConsensusQueue queue(Peer peer) {
        return peer.container.object("queue", ConsensusQueue.TYPE);
    }
}
