package dev.thalweg.crdt;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Deltas that arrive in a random order leave many gaps in the causal context. */
class ShuffledDeltasTest {
    private static long bytesPerDelta(int count) {
        List<ORSet> deltas = new ArrayList<>();
        ORSet source = ORSet.EMPTY;
        for (int i = 0; i < count; i++) {
            deltas.add(source.add("ada", "tag " + i));
            source = source.join(deltas.getLast());
        }
        Collections.shuffle(deltas, new Random(1));
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        ORSet joined = deltas.stream().reduce(ORSet.EMPTY, ORSet::join);
        long bytes = threads.getCurrentThreadAllocatedBytes() - before;
        assertThat(joined.size()).isEqualTo(count);
        return bytes / count;
    }

    @Test
    void aDeltaDoesNotCopyAllGaps() {
        // The first round also loads classes.
        long unused = bytesPerDelta(10);
        long few = bytesPerDelta(1_000);
        assertThat(bytesPerDelta(10_000)).isLessThan(few * 3 / 2);
    }
}
