package dev.thalweg.server.internal.http.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import dev.thalweg.restore.internal.RestoreMemory;
import dev.thalweg.restore.internal.RestoreRefused;
import dev.thalweg.server.internal.http.rest.Refusal;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Restores share one amount of memory. */
class RestoreBudgetTest {
    private static final long MB = 1 << 20;
    private static final long LIMIT = 128 * MB;

    private final AtomicLong taken = new AtomicLong();
    private final RestoreBudget budget = new RestoreBudget(LIMIT, 600_000, taken::addAndGet);
    private final CompletableFuture<Boolean> released = new CompletableFuture<>();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    @AfterEach
    void allIsGivenBack() {
        released.complete(true);
        threads.close();
        assertThat(taken).hasValue(0);
    }

    private static RestoreMemory count(RestoreMemory memory, long bytes) {
        memory.item().set(bytes);
        return memory;
    }

    private void hold(RestoreBudget in, long bytes) {
        var _ = threads.submit(() -> in.run(memory -> {
            count(memory, bytes);
            return released.join();
        }));
        await().until(() -> taken.get() == bytes);
    }

    @Test
    void aRequestWaitsWithoutMemoryAndSmallOnesPassIt() throws Exception {
        hold(budget, 100 * MB);
        AtomicInteger attempts = new AtomicInteger();
        Future<RestoreMemory> second = threads.submit(() -> budget.run(memory -> {
            count(memory, 20 * MB);
            attempts.incrementAndGet();
            return count(memory, 20 * MB);
        }));
        await().until(() -> attempts.get() == 1 && taken.get() == 100 * MB);
        budget.run(memory -> count(memory, MB));
        assertThat(second).isNotDone();

        released.complete(true);
        second.get();
        assertThat(attempts).hasValue(2);
    }

    @Test
    void itGivesUpAfterItsTime() {
        RestoreBudget impatient = new RestoreBudget(LIMIT, 1, taken::addAndGet);
        hold(impatient, 100 * MB);
        assertThatExceptionOfType(Refusal.class).isThrownBy(() -> impatient.run(memory -> count(memory, 40 * MB)))
                .withMessageContaining("restore-memory is " + LIMIT)
                .matches(refusal -> refusal.status() == 503 && refusal.retrySeconds() > 0);
    }

    @Test
    void whatCanNeverFitIsRefusedAtOnce() {
        hold(budget, 100 * MB);
        assertThatExceptionOfType(Refusal.class).isThrownBy(() -> budget.run(memory -> count(memory, LIMIT + 1)))
                .withMessageContainingAll((LIMIT + 1) + " bytes", "restore-memory is " + LIMIT)
                .matches(refusal -> refusal.status() == 413);
    }

    @Test
    void aClientThatOutlivesItsRequestTakesNothing() throws Exception {
        RestoreMemory ended = budget.run(memory -> count(memory, 10 * MB));
        assertThatExceptionOfType(RestoreRefused.class).isThrownBy(() -> count(ended, 10 * MB));
    }
}
