package dev.thalweg.server.internal.session;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RefusalBudgetTest {
    private static final long RELOAD = MILLISECONDS.toNanos(250);

    /* System.nanoTime() can overflow, too. */
    private long now = Long.MAX_VALUE - SECONDS.toNanos(30);
    private final RefusalBudget budget = new RefusalBudget(6000, () -> now);

    /* Ten users repeat a rejected edit as often as they may. Returns the seconds that the reloads take. */
    private long reject(int seconds) {
        long spent = 0;
        for (long end = now + SECONDS.toNanos(seconds); now - end < 0; now += MILLISECONDS.toNanos(10)) {
            for (int clerk = 0; clerk < 10; clerk++) {
                if (budget.waitNanos("clerk " + clerk) == 0) {
                    budget.charge("clerk " + clerk, RELOAD, 0);
                    spent += RELOAD;
                }
            }
            assertThat(budget.waitNanos("typist")).isZero();
        }
        return spent / SECONDS.toNanos(1);
    }

    @Test
    void manyUsersWithRejectionsCostAsMuchAsOneAndNobodyElseWaits() {
        assertThat(reject(60)).as("with what was saved up").isBetween(11L, 14L);
        assertThat(reject(600)).isBetween(57L, 63L);
    }

    @Test
    void aUserWaitsForOthersOnlyDuringTheMinuteAfterARejection() {
        budget.charge("ada", RELOAD, 0);
        assertThat(budget.waitNanos("ada")).isZero();
        now += SECONDS.toNanos(50);
        budget.charge("ben", SECONDS.toNanos(600), 0);
        assertThat(budget.waitNanos("ada")).isEqualTo(SECONDS.toNanos(10));
        assertThat(budget.waitNanos("ben")).isEqualTo(SECONDS.toNanos(60));
        now += SECONDS.toNanos(10);
        assertThat(budget.waitNanos("ada")).isZero();
    }

    @Test
    void timedOutChecksAndTheMinimumCostCountOnlyForTheirUser() {
        budget.charge("ada", 1000, 0);
        budget.charge("ben", 1000, SECONDS.toNanos(7));
        for (int i = 0; i < 700; i++) {
            budget.charge("cem", 1000, 0);
        }
        assertThat(budget.waitNanos("ben")).isPositive();
        assertThat(budget.waitNanos("cem")).isPositive();
        assertThat(budget.waitNanos("ada")).isZero();
    }
}
