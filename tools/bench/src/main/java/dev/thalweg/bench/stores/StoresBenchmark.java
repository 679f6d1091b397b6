package dev.thalweg.bench.stores;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.CDPSession;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import dev.thalweg.bench.Rounds;
import dev.thalweg.bench.load.ServiceProcess;
import dev.thalweg.testkit.browser.Browsers;
import dev.thalweg.testkit.peers.NpmProject;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./dev bench stores}: opens and edits stored documents in a headless Chromium with a profile on disk. */
@Command(name = "stores", mixinStandardHelpOptions = true, sortOptions = false, description = "Measures documents in IndexedDB, compared with Yjs and y-indexeddb.")
public final class StoresBenchmark implements Callable<Integer> {
    private static final String JAR = "server-stub/target/thalweg-server-stub.jar";
    private static final Path OUTPUT = Path.of("tools", "bench", "target", "stores").toAbsolutePath();
    private static final List<String> PRODUCTS = List.of("thalweg", "yjs");
    private static final int EDITS = 100;
    private static final int PAUSE_MILLIS = 20;

    @Option(names = "--rounds", paramLabel = "N", defaultValue = "5", description = "Openings of each document (default ${DEFAULT-VALUE}).")
    private int rounds;

    @Option(names = "--write", paramLabel = "FILE", description = "Also write the table into this page, for example tools/bench/more.md.")
    private @Nullable Path page;

    private String address = "";

    @Override
    public Integer call() throws IOException, InterruptedException {
        Rounds.check(rounds, page);
        Path project = NpmProject.install("tools/bench/peers/stores");
        Path program = Files.createDirectories(OUTPUT).resolve("page.js");
        ProcessCommand.of("node_modules/.bin/esbuild", "page.ts", "--bundle", "--minify", "--format=esm",
                "--log-level=error", "--outfile=" + program).folder(project).run();
        int port = ChildProcess.freePort();
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        StringBuilder table = new StringBuilder("| | Thalweg | Yjs with y-indexeddb |\n|---|--:|--:|\n");
        try (ServiceProcess server = ServiceProcess.start(List.of(java, "-jar", JAR, "--port", String.valueOf(port),
                "--memory"), Map.of(), port, OUTPUT.resolve("log.txt"));
                Browsers browsers = Browsers.launch();
                BrowserContext context = browsers.launchWithProfile(Files.createTempDirectory(OUTPUT, "profile"))) {
            address = "http://127.0.0.1:" + server.port();
            serve(context, "/page.js", program);
            serve(context, "/module/thalweg-full.js", Path.of("web/target/module/thalweg-full.js"));
            table.append(opening(context, "map", "open a map of 10,000 entries, ms"));
            table.append(opening(context, "text", "open a text of 1,000,000 characters, ms"));
            table.append("| main thread per edit without and with a store, offline, µs | ")
                    .append(editing(context, "thalweg", false)).append(" | ").append(editing(context, "yjs", false))
                    .append(" |\n| the same while connected | ").append(editing(context, "thalweg", true))
                    .append(" | |\n");
        }
        System.out.print(table);
        if (page != null) {
            dev.thalweg.bench.Page.replace(page, "stores", "./dev bench stores --rounds " + rounds, table.toString());
        }
        return 0;
    }

    private void serve(BrowserContext context, String path, Path file) {
        context.route(address + path,
                route -> route.fulfill(new Route.FulfillOptions().setPath(file).setContentType("text/javascript")));
    }

    private Page tab(BrowserContext context) {
        Page tab = context.newPage();
        tab.navigate(address + "/health");
        tab.evaluate("async () => { await import('/page.js'); }");
        return tab;
    }

    private String opening(BrowserContext context, String shape, String title) {
        StringBuilder row = new StringBuilder("| " + title + " |");
        for (String product : PRODUCTS) {
            List<String> arguments = List.of(product, shape, product + "-" + shape);
            Object size;
            try (Page tab = tab(context)) {
                size = tab.evaluate("all => fill(...all)", arguments);
            }
            double[] millis = new double[rounds];
            for (int i = 0; i < rounds; i++) {
                try (Page tab = tab(context)) {
                    List<?> result = (List<?>) Objects.requireNonNull(tab.evaluate("all => load(...all)", arguments));
                    if (!Objects.equals(size, result.get(1))) {
                        throw new IllegalStateException(product + " opened " + result.get(1) + " of " + size);
                    }
                    millis[i] = ((Number) result.get(0)).doubleValue();
                }
            }
            row.append(String.format(Locale.ROOT, " %.0f (%s) |", Rounds.median(millis), Rounds.range("%.0f", millis)));
        }
        return row + "\n";
    }

    private String editing(BrowserContext context, String product, boolean connected) {
        double without = microseconds(context, product, false, connected);
        double with = microseconds(context, product, true, connected);
        return String.format(Locale.ROOT, "%.0f, %.0f", without, with);
    }

    private double microseconds(BrowserContext context, String product, boolean stored, boolean connected) {
        try (Page tab = tab(context)) {
            tab.evaluate("all => prepare(...all)", List.of(product, product + stored + connected, stored, connected));
            tab.evaluate("() => type(200, 0)");
            CDPSession session = context.newCDPSession(tab);
            JsonObject processorTime = new JsonObject();
            processorTime.addProperty("timeDomain", "threadTicks");
            session.send("Performance.enable", processorTime);
            double before = taskSeconds(session);
            tab.evaluate("all => type(...all)", List.of(EDITS, PAUSE_MILLIS));
            return 1e6 * (taskSeconds(session) - before) / EDITS;
        }
    }

    private static double taskSeconds(CDPSession session) {
        for (JsonElement metric : session.send("Performance.getMetrics").getAsJsonArray("metrics")) {
            if (metric.getAsJsonObject().get("name").getAsString().equals("TaskDuration")) {
                return metric.getAsJsonObject().get("value").getAsDouble();
            }
        }
        throw new IllegalStateException("the browser does not report the duration of tasks");
    }
}
