package dev.thalweg.bench.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.bench.replica.OfflineEdits.Kind;
import dev.thalweg.bench.replica.OfflineEdits.Traffic;
import org.junit.jupiter.api.Test;

/** Rejected edits take at most three times the traffic of accepted ones, on one connection. */
class OfflineEditsTest {
    @Test
    void keysInAText() throws Exception {
        compare(Kind.KEYS, 1_000);
    }

    @Test
    void editsThatAreDecidedSeparately() throws Exception {
        compare(Kind.ENTRIES, 100);
    }

    private static void compare(Kind kind, int count) throws Exception {
        Traffic accepted = OfflineEdits.measure(kind, count, false);
        Traffic rejected = OfflineEdits.measure(kind, count, true);
        assertThat(rejected.bytes()).isBetween(100L * count, 3 * accepted.bytes());
        assertThat(rejected.sockets()).isEqualTo(1);
    }
}
