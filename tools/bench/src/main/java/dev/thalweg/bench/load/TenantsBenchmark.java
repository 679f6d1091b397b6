package dev.thalweg.bench.load;

import static dev.thalweg.testkit.async.Futures.join;

import dev.thalweg.bench.Heap;
import dev.thalweg.bench.Page;
import dev.thalweg.bench.Rounds;
import dev.thalweg.dds.map.SharedMap;
import dev.thalweg.embedded.EmbeddedService;
import dev.thalweg.embedded.Tenant;
import dev.thalweg.embedded.ThalwegTenants;
import dev.thalweg.json.JsonValue;
import dev.thalweg.jvm.Projection;
import dev.thalweg.jvm.RunningProjection;
import dev.thalweg.jvm.SharedDocument;
import dev.thalweg.schema.DocumentType;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./dev bench tenants}: what idle tenants cost, and whether one tenant delays the projections of another. */
@Command(name = "tenants", mixinStandardHelpOptions = true, sortOptions = false, description = {
    "Runs three projections on PostgreSQL with one tenant and with many."})
public final class TenantsBenchmark implements Callable<Integer> {
    private static final DocumentType<SharedMap> MAP = DocumentType.of(parts -> parts.object("root", SharedMap.TYPE));
    private static final int IDLE_SECONDS = 10;
    /* The pools of the service end their threads after a minute without work. */
    private static final Duration SETTLING = Duration.ofSeconds(70);
    private static final int BACKLOG = 1000;
    private static final int EDITS = 9;

    @Option(names = "--tenants", defaultValue = "1000", description = "Tenants, each with a document (${DEFAULT-VALUE}).")
    private int count;

    @Option(names = "--write", paramLabel = "FILE", description = "Also write the tables into this page, for example tools/bench/tenants.md.")
    private @Nullable Path page;

    /* The size of each tenant's document, by projection and tenant. */
    private final Map<String, Integer> sizes = new ConcurrentHashMap<>();
    private final List<RunningProjection> projections = new ArrayList<>();

    @Override
    public Integer call() throws Exception {
        if (count < 2) {
            throw new IllegalArgumentException("--tenants must be at least 2, was " + count);
        }
        String tables;
        try (EmbeddedPostgres server = EmbeddedPostgres.builder()
                .setServerConfig("shared_preload_libraries", "pg_stat_statements").start();
                Connection connection = server.getPostgresDatabase().getConnection();
                Statement statistics = connection.createStatement();
                EmbeddedService service = EmbeddedService.builder().port(0).multiTenant()
                        .postgres("jdbc:postgresql://127.0.0.1:" + server.getPort() + "/postgres", "postgres", null)
                        .tenant("first", UUID.randomUUID().toString()).start()) {
            statistics.execute("CREATE EXTENSION pg_stat_statements");
            Stream.of("table", "search", "report")
                    .forEach(name -> projections.add(service.tenants().project(projection(name))));
            tables = idleCosts(service.tenants(), statistics) + "\n" + delays(service.tenants());
        }
        System.out.print(tables);
        if (page != null) {
            Page.replace(page, "tenants", "./dev bench tenants --tenants " + count, tables);
        }
        return 0;
    }

    private Projection<SharedMap> projection(String name) {
        return Projection.of(name, MAP, id -> true, state -> {
            switch (state.tenantId()) {
                case "busy" -> Thread.sleep(2000);
                case "failing" -> throw new IllegalStateException("the benchmark lets this tenant fail");
                default -> sizes.put(name + " " + state.tenantId(), state.read(SharedMap::size));
            }
        });
    }

    private String idleCosts(ThalwegTenants tenants, Statement statistics) throws Exception {
        fill(tenants.get("first"), count);
        String one = idle(1, statistics);
        for (int i = 1; i < count; i++) {
            fill(tenants.create("tenant-" + i), 1);
        }
        return "| idle tenants | platform threads | SQL statements/s | their execution, ms/s | heap, MB |\n"
                + "|--:|--:|--:|--:|--:|\n" + one + idle(count, statistics);
    }

    private String idle(int tenants, Statement statistics) throws Exception {
        await(() -> sizes.size() == tenants * projections.size()
                && projections.stream().allMatch(projection -> projection.backlog() == 0));
        Thread.sleep(SETTLING);
        statistics.execute("SELECT pg_stat_statements_reset()");
        Thread.sleep(Duration.ofSeconds(IDLE_SECONDS));
        try (ResultSet row = statistics
                .executeQuery("SELECT sum(calls), sum(total_exec_time) FROM pg_stat_statements")) {
            row.next();
            return String.format(Locale.ROOT, "| %,d | %d | %.0f | %.1f | %.0f |%n", tenants,
                    ManagementFactory.getThreadMXBean().getThreadCount(), row.getDouble(1) / IDLE_SECONDS,
                    row.getDouble(2) / IDLE_SECONDS, Heap.used() / 1e6);
        }
    }

    private String delays(ThalwegTenants tenants) throws InterruptedException {
        SharedDocument<SharedMap> document = join(tenants.get("tenant-1").client().open("plan-0"));
        String alone = delay("idle tenants", document);
        fill(tenants.create("busy"), BACKLOG);
        String busy = delay("a busy tenant", document);
        fill(tenants.create("failing"), BACKLOG);
        return "| an edit beside | delay, ms | backlog of a projection |\n|---|--:|--:|\n" + alone + busy
                + delay("a busy and a failing tenant", document);
    }

    private String delay(String beside, SharedDocument<SharedMap> document) throws InterruptedException {
        double[] millis = new double[EDITS];
        for (int i = 0; i < EDITS; i++) {
            int size = document.read(SharedMap::size);
            long start = System.nanoTime();
            document.edit(map -> map.set("key-" + size, JsonValue.of(true)));
            await(() -> projections.stream().allMatch(each -> sizes.getOrDefault(each.name() + " tenant-1", 0) > size));
            millis[i] = (System.nanoTime() - start) / 1e6;
        }
        return String.format(Locale.ROOT, "| %s | %s | %,d |%n", beside, Rounds.range("%,.0f", millis),
                projections.getFirst().backlog());
    }

    private static void fill(Tenant tenant, int documents) {
        for (int i = 0; i < documents; i++) {
            join(tenant.client().open("plan-" + i)).close();
        }
    }

    private static void await(BooleanSupplier condition) throws InterruptedException {
        long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(5);
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - end > 0) {
                throw new IllegalStateException("the projections have not caught up within five minutes");
            }
            Thread.sleep(10);
        }
    }
}
