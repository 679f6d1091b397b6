package dev.thalweg.server.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;

class TenantExecutorTest {
    private final Deque<Runnable> threads = new ArrayDeque<>();
    private final List<String> done = new ArrayList<>();

    private void finishOne() {
        threads.remove().run();
    }

    @Test
    void tenantsTakeTurns() {
        TenantExecutor executor = new TenantExecutor(threads::add, 1, 1);
        for (String task : List.of("a1", "a2", "a3", "a4", "b1")) {
            executor.execute(task.substring(0, 1), () -> done.add(task));
        }
        while (!threads.isEmpty()) {
            finishOne();
        }
        assertThat(done).containsExactly("a1", "a2", "b1", "a3", "a4");
    }

    @Test
    void threadsAreSharedByTenantsAndAnonymousRequestsGetAQuarter() {
        TenantExecutor executor = new TenantExecutor(threads::add, 8, 4);
        for (int i = 0; i < 20; i++) {
            executor.execute("a", () -> {
            });
            executor.execute(TenantExecutor.ANONYMOUS, () -> {
            });
        }
        assertThat(threads).hasSize(6);
        executor.execute("b", () -> done.add("b"));
        threads.removeLast().run();
        assertThat(done).containsExactly("b");
    }
}
