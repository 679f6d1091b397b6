package dev.thalweg.jvm.internal.projection;

import dev.thalweg.jvm.Migration;
import dev.thalweg.jvm.MigrationProgress;
import dev.thalweg.jvm.ThalwegClient;
import dev.thalweg.jvm.internal.AllTenants;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** One pass of a {@link Migration} over all tenants, some at a time. Each tenant has its own stored progress. */
public final class TenantMigrations {
    private static final int AT_A_TIME = 4;

    private final Migration<?> migration;
    private final AllTenants tenants;
    private final CompletableFuture<MigrationProgress> result;
    private final Map<String, MigrationProgress> progress = new ConcurrentHashMap<>();

    /** @param result ends the pass if it is completed or cancelled */
    public TenantMigrations(Migration<?> migration, AllTenants tenants, CompletableFuture<MigrationProgress> result) {
        this.migration = migration;
        this.tenants = tenants;
        this.result = result;
    }

    /** Returns the result. */
    public CompletableFuture<MigrationProgress> start() {
        Thread.ofVirtual().name("thalweg-migration-" + migration.name()).start(this::run);
        return result;
    }

    private void run() {
        ExecutorService workers = Executors.newFixedThreadPool(AT_A_TIME, Thread.ofVirtual().factory());
        try {
            tenants.ids().forEach(tenant -> workers.execute(() -> migrate(tenant)));
            workers.shutdown();
            boolean done;
            do {
                done = workers.awaitTermination(1, TimeUnit.SECONDS);
                migration.listener().accept(total());
            } while (!done);
            result.complete(total());
        } catch (Throwable e) {
            result.completeExceptionally(e);
        }
    }

    private void migrate(String tenant) {
        try {
            ThalwegClient client = result.isDone() ? null : tenants.client(tenant);
            if (client != null) {
                CompletableFuture<MigrationProgress> run = client
                        .migrate(migration.withProgress(sofar -> progress.put(tenant, sofar)));
                var _ = result.whenComplete((all, error) -> run.cancel(false));
                progress.put(tenant, run.join());
            }
        } catch (RuntimeException e) {
            progress.put(tenant, new MigrationProgress(0, 0, 0, Map.of("", String.valueOf(e.getMessage()))));
        }
    }

    private MigrationProgress total() {
        long changed = 0;
        long unchanged = 0;
        long remaining = 0;
        Map<String, String> failed = new HashMap<>();
        for (Map.Entry<String, MigrationProgress> each : progress.entrySet()) {
            MigrationProgress own = each.getValue();
            changed += own.changed();
            unchanged += own.unchanged();
            remaining += own.remaining();
            own.failed().forEach((id, reason) -> failed.put(each.getKey() + "/" + id, reason));
        }
        return new MigrationProgress(changed, unchanged, remaining, failed);
    }
}
