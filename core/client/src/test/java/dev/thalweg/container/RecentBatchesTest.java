package dev.thalweg.container;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.ProtocolException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Whether a batch is concurrent to another client's does not depend on when the replica was loaded. */
class RecentBatchesTest {
    @Test
    void aSummaryKeepsWhoseBatchesAreRecent() throws ProtocolException {
        RecentBatches live = new RecentBatches();
        live.note(4, "ben", 1, null);
        live.note(5, "ada", 1, "store_[1]");
        live.note(6, "ada", 2, null);
        RecentBatches loaded = new RecentBatches();
        loaded.load(live.write());

        for (RecentBatches recent : List.of(live, loaded)) {
            assertThat(recent.hasOtherAfter(3, "ada", "store_[2]")).isTrue();
            assertThat(recent.hasOtherAfter(4, "ada", "store_[2]")).isFalse();
            assertThat(recent.hasOtherAfter(5, "ben", null)).isTrue();
            assertThat(recent.hasOtherAfter(6, "ben", null)).isFalse();
        }
    }
}
