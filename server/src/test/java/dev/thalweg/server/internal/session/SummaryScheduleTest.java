package dev.thalweg.server.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.server.internal.session.SummarySchedule.Reason;
import org.junit.jupiter.api.Test;

class SummaryScheduleTest {
    private static Reason afterKeystrokes(int count, int minutes, long summaryBytes) {
        return SummarySchedule.due(count, 400L * count, minutes, 1000, summaryBytes);
    }

    @Test
    void aSmallSummaryIsDueAfterTheUsualOperationsOrAMinute() {
        assertThat(afterKeystrokes(999, 0, 2_000)).isNull();
        assertThat(afterKeystrokes(1000, 0, 2_000)).isEqualTo(Reason.DUE);
        assertThat(afterKeystrokes(20, 1, 2_000)).isEqualTo(Reason.DUE);
        assertThat(SummarySchedule.due(5, 5 << 20, 0, 1000, 2_000)).isEqualTo(Reason.DUE);
    }

    @Test
    void aLargeSummaryWaitsForMoreOperationsButNotForever() {
        assertThat(afterKeystrokes(1600, 5, 330_000)).isNull();
        assertThat(afterKeystrokes(1650, 0, 330_000)).isEqualTo(Reason.DUE);
        assertThat(afterKeystrokes(9_999, 9, 50_000_000)).isNull();
        assertThat(afterKeystrokes(10_000, 0, 50_000_000)).isEqualTo(Reason.OVERDUE);
        assertThat(afterKeystrokes(1, 10, 50_000_000)).isEqualTo(Reason.OVERDUE);
    }
}
