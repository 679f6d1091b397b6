package dev.thalweg.server.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.server.Limit;
import dev.thalweg.server.ResourceLimits;
import dev.thalweg.server.ServerMonitor;
import dev.thalweg.server.storage.DocumentKey;
import dev.thalweg.server.storage.ManagedStore;
import dev.thalweg.server.storage.StoreWrite;
import dev.thalweg.server.storage.internal.MemoryStore;
import dev.thalweg.server.storage.internal.ServerStore;
import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class TenantUsageTest {
    @Test
    void countsADocumentOnceThatIsMeasuredWhileItIsWritten() {
        MemoryStore memory = new MemoryStore();
        Queue<Runnable> measurements = new ArrayDeque<>();
        ManagedStore store = (ManagedStore) Proxy.newProxyInstance(ManagedStore.class.getClassLoader(),
                new Class<?>[] {ManagedStore.class}, (proxy, method, arguments) -> {
                    Object result = method.invoke(memory, arguments);
                    if (method.getName().equals("write")) {
                        measurements.remove().run();
                    }
                    return result;
                });
        TenantUsage usage = new TenantUsage(ServerStore.of(store),
                ResourceLimits.DEFAULT.with(Limit.TENANT_DOCUMENTS, 2),
                measurements::add);
        Committer committer = new Committer(ServerStore.of(store), ServerMonitor.NONE, usage, new RecentMessages(0, 0));
        assertThat(committer.full("t", true)).isNull();
        committer.submit(new StoreWrite.Create(new DocumentKey("t", "d"), List.of(), "ref", 1),
                failure -> assertThat(failure).isNull());
        assertThat(measurements).isEmpty();
        assertThat(committer.full("t", true)).isNull();
    }
}
