package dev.thalweg.container.internal.format;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.json.ProtocolException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Whether a batch is concurrent to another client's does not depend on when the replica was loaded. */
class RecentBatchesTest {
    @Test
    void aSummaryOfTheServiceKeepsTheLastBatchOfRecentOrigins() throws ProtocolException {
        RecentBatches live = new RecentBatches();
        int number = 0;
        while (++number <= 100) {
            live.note(number, "client" + number, 7, null);
        }
        live.note(++number, "ada", 1, "store_[12]");
        while (++number <= 500) {
            live.note(number, "ben", number, "offline" + number + "_[-1]");
        }
        live.minimum(number);
        RecentBatches loaded = new RecentBatches();
        loaded.load(live.write(true));

        assertThat(live.write(false)).isNull();
        assertThat(List.of("client3_[7]", "store_[9]", "store_[12]", "offline500_[-1]")).allMatch(loaded::has);
        assertThat(List.of("client2_[7]", "client3_[8]", "store_[13]", "other_[1]")).noneMatch(loaded::has);
    }

    @Test
    void aSummaryKeepsWhoseBatchesAreRecent() throws ProtocolException {
        RecentBatches live = new RecentBatches();
        live.note(4, "ben", 1, null);
        live.note(5, "ada", 1, "store_[1]");
        live.note(6, "ada", 2, null);
        RecentBatches loaded = new RecentBatches();
        loaded.load(live.write(false));

        for (RecentBatches recent : List.of(live, loaded)) {
            assertThat(recent.hasOtherAfter(3, "ada", "store_[2]")).isTrue();
            assertThat(recent.hasOtherAfter(4, "ada", "store_[2]")).isFalse();
            assertThat(recent.hasOtherAfter(5, "ben", null)).isTrue();
            assertThat(recent.hasOtherAfter(6, "ben", null)).isFalse();
        }
    }
}
