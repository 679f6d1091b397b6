package dev.thalweg.driver;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.platform.Failure;
import dev.thalweg.platform.internal.Backoff;
import dev.thalweg.platform.internal.RetryWait;
import org.junit.jupiter.api.Test;

class RetryWaitTest {
    private final ManualMachine machine = new ManualMachine();
    private final Backoff backoff = new Backoff(100, 16_000, machine);
    private int attempts;

    private RetryWait waitFor(double asked) {
        return new RetryWait(machine, 15_000, new Failure(503, "busy", true, asked), backoff, () -> attempts++);
    }

    private int attemptsAfterWakingAnd(double millis) {
        machine.wakeUp();
        machine.pass(millis);
        return attempts;
    }

    @Test
    void aWakeUpEndsItOnceAndResetsTheBackoff() {
        for (int i = 0; i < 10; i++) {
            backoff.next();
        }
        waitFor(0);

        assertThat(attemptsAfterWakingAnd(0)).isOne();
        assertThat(backoff.next()).isLessThanOrEqualTo(100);
        assertThat(attemptsAfterWakingAnd(60_000)).isOne();
    }

    @Test
    void theTimeThatTheServiceHasAskedForStays() {
        waitFor(2_000);
        machine.pass(500);

        assertThat(attemptsAfterWakingAnd(1_499)).isZero();
        assertThat(attemptsAfterWakingAnd(1)).isOne();

        waitFor(20_000);
        assertThat(attemptsAfterWakingAnd(19_999)).isOne();
        assertThat(attemptsAfterWakingAnd(1)).isEqualTo(2);
    }

    @Test
    void aWakeUpRepeatsNeitherACancelledNorAnEndedOne() {
        waitFor(0).cancel();
        RetryWait woken = waitFor(0);
        machine.wakeUp();
        woken.cancel();
        assertThat(attemptsAfterWakingAnd(60_000)).isZero();

        waitFor(0);
        machine.pass(15_000);
        assertThat(attemptsAfterWakingAnd(60_000)).isOne();
    }
}
