package dev.thalweg.jvm.internal.projection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.jvm.internal.FeedReader.DocumentId;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ProjectionCallsTest {
    private final Semaphore begun = new Semaphore(0);
    private final Semaphore destination = new Semaphore(0);
    private final ProjectionCalls calls = new ProjectionCalls("search", Duration.ZERO, true,
            Thread.ofPlatform().daemon().factory());

    private void hang(String tenant, int documents) {
        for (int i = 0; i < documents; i++) {
            calls.execute(new DocumentId(tenant, "plan-" + i), () -> {
                begun.release();
                destination.acquireUninterruptibly();
            });
        }
    }

    private void awaitCalls(int count) throws InterruptedException {
        assertThat(begun.tryAcquire(count, 1, TimeUnit.MINUTES)).isTrue();
    }

    @Test
    void aTenantWhoseCallsHangLeavesThreadsToTheOthers() throws InterruptedException {
        hang("acme", 100);
        awaitCalls(4);
        hang("globex", 1);
        awaitCalls(1);
        calls.check();
        awaitCalls(4);
        calls.check();
        assertThat(calls.slow()).hasSize(9).contains("plan-0 of the tenant globex");

        hang("initech", 4);
        awaitCalls(4);
        calls.check();
        assertThat(calls.slow()).filteredOn(document -> document.endsWith("acme")).hasSize(8);

        destination.release(105);
        awaitCalls(92);
        assertThat(calls.finish(60)).isTrue();
    }
}
