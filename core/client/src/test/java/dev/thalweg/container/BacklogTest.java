package dev.thalweg.container;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.container.Rig.Peer;
import dev.thalweg.container.internal.format.RecentBatches;
import dev.thalweg.json.JsonValue;
import org.junit.jupiter.api.Test;

/** Tests the resubmission of many batches. */
class BacklogTest {
    private static final int EDITS = 5_000;

    private final Rig rig = new Rig();
    private final Peer writer = rig.create();
    private final Peer other = rig.join();

    @Test
    void manyBatchesAreJoinedButNotDivided() {
        writer.container.disconnect();
        edit();
        other.container.subscribe(event -> {
            if (event instanceof ContainerEvent.Sequenced && other.sandbags().value() > 0) {
                assertThat(other.get("count")).isEqualTo(JsonValue.of(other.sandbags().value()));
            }
        });
        writer.container.connect();
        rig.service.settle();
        assertThat(rig.operations()).hasSizeLessThan(EDITS / 10);
        assertThat(other.sandbags().value()).isEqualTo(EDITS);
        assertThat(other.events(ContainerEvent.ListenerFailed.class)).isEmpty();
        Rig.assertSame(writer, other);
    }

    @Test
    void eachEditCountsOnceIfTheConnectionIsLostWhileTheyAreSent() {
        edit();
        for (int stored : new int[] {700, 720}) {
            while (rig.operations().size() < stored) {
                assertThat(rig.service.step()).isTrue();
            }
            writer.link.cut();
            writer.link.restore();
            writer.container.disconnect();
            writer.container.connect();
        }
        rig.service.advance(60_000);
        assertThat(other.sandbags().value()).isEqualTo(EDITS);
        Rig.assertSame(writer, other);
    }

    @Test
    void duplicatesAreDetectedInBothOrdersUntilTheyLeaveTheWindow() {
        RecentBatches recent = new RecentBatches();
        assertThat(recent.note(1, "a", 1, null)).isEqualTo(-1);
        assertThat(recent.note(2, "a", 2, null)).isEqualTo(-1);
        assertThat(recent.note(3, "b", 1, "a_[3]")).isEqualTo(-1);
        assertThat(recent.note(4, "b", 2, "a_[2]")).isEqualTo(2);
        assertThat(recent.note(5, "a", 3, null)).isEqualTo(3);
        recent.minimum(2);
        assertThat(recent.note(6, "b", 3, "a_[1]")).isEqualTo(-1);
        recent.minimum(7);
        assertThat(recent.note(7, "b", 4, "a_[2]")).isEqualTo(-1);
    }

    private void edit() {
        for (int i = 1; i <= EDITS; i++) {
            int count = i;
            writer.container.runTransaction(() -> {
                writer.sandbags().increment(1);
                writer.set("count", count);
            });
        }
    }
}
