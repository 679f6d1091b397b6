package dev.thalweg.bench.editors;

import com.google.gson.JsonElement;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.CDPSession;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import dev.thalweg.bench.Rounds;
import dev.thalweg.testkit.browser.Browsers;
import dev.thalweg.testkit.peers.NpmProject;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./dev bench editors}: types into ProseMirror in a headless Chromium. */
@Command(name = "editors", mixinStandardHelpOptions = true, sortOptions = false, description = "Measures keystrokes in ProseMirror, compared with y-prosemirror.")
public final class EditorsBenchmark implements Callable<Integer> {
    private static final Path MODULE = Path.of("web", "target", "module").toAbsolutePath();
    private static final Path OUTPUT = Path.of("tools", "bench", "target", "editors").toAbsolutePath();
    private static final int WARM_UP_ROUNDS = 2;
    private static final Table PRODUCTS = new Table("editors", List.of("alone", "yjs", "text", "string"),
            "ProseMirror alone | y-prosemirror | Thalweg, local-first text | Thalweg, SharedString");
    private static final Table COMMENTS = new Table("comments", List.of("string", "threads"),
            "no comments | 1,000 threads | ratio");
    private static final Table SUGGESTIONS = new Table("suggestions",
            List.of("string", "editingFirst", "editing", "suggestingFirst", "suggesting"),
            "without the plugin | editing, none | editing, 1,000 | suggesting, none | suggesting, 1,000"
                    + " | ratio, editing | ratio, suggesting");

    /** The name of a table in the page, the products of {@code page.ts} that it compares, and its columns. */
    private record Table(String name, List<String> products, String columns) {
        /** Whether the last products form pairs, each of which has a ratio. */
        boolean hasRatios() {
            return !equals(PRODUCTS);
        }

        String header() {
            return "| µs per keystroke | " + columns + " |\n|---|" + "--:|".repeat(columns.split("\\|", -1).length)
                    + "\n";
        }
    }

    @Option(names = "--rounds", paramLabel = "N", defaultValue = "5", description = "Rounds of keystrokes (default ${DEFAULT-VALUE}).")
    private int rounds;

    @Option(names = "--comments", description = "Compare a SharedString that has 1,000 threads of comments with one that has none.")
    private boolean comments;

    @Option(names = "--suggestions", description = "Compare a SharedString that has 1,000 pending suggestions with one that has none.")
    private boolean suggestions;

    @Option(names = "--write", paramLabel = "FILE", description = "Also write the table into this page, for example tools/bench/more.md.")
    private @Nullable Path page;

    @Override
    public Integer call() throws IOException {
        Rounds.check(rounds, page);
        if (comments && suggestions) {
            throw new IllegalArgumentException("choose either --comments or --suggestions");
        }
        Table kind = comments ? COMMENTS : suggestions ? SUGGESTIONS : PRODUCTS;
        Path program = bundle();
        StringBuilder table = new StringBuilder(kind.header());
        try (Browsers browsers = Browsers.launch(); BrowserContext context = browsers.browser().newContext()) {
            // No server is needed, but the in-memory service needs a secure context.
            context.route("http://localhost/", route -> route.fulfill(new Route.FulfillOptions()
                    .setContentType("text/html").setBody("<!doctype html><meta charset=utf-8>")));
            table.append(rows(context, program, kind, 100, 1_000)).append(kind.hasRatios()
                    ? rows(context, program, kind, 1_000, 500)
                    : rows(context, program, kind, 5_000, 100));
        }
        System.out.print(table);
        if (page != null) {
            dev.thalweg.bench.Page.replace(page, kind.name(), "./dev bench editors "
                    + (kind.hasRatios() ? "--" + kind.name() + " " : "") + "--rounds " + rounds, table.toString());
        }
        return 0;
    }

    private static Path bundle() throws IOException {
        Path project = NpmProject.install("tools/bench/peers/editors").toAbsolutePath();
        Path program = Files.createDirectories(OUTPUT).resolve("page.js");
        ProcessCommand.of("node_modules/.bin/esbuild", "page.ts", "--bundle", "--format=esm", "--log-level=error",
                "--tsconfig-raw={}", "--external:node:*", "--alias:thalweg=" + MODULE,
                "--alias:thalweg/full=" + MODULE.resolve("thalweg-full.js"),
                "--alias:thalweg/local=" + MODULE.resolve("thalweg-local.js"), "--outfile=" + program)
                .environment(Map.of("NODE_PATH", project.resolve("node_modules").toString())).folder(project).run();
        return program;
    }

    private String rows(BrowserContext context, Path program, Table kind, int paragraphs, int keystrokes) {
        String title = String.format(Locale.ROOT, "| %,d paragraphs, ", paragraphs);
        StringBuilder local = new StringBuilder(title + "local |");
        StringBuilder remote = new StringBuilder(title + "remote |");
        List<double[]> all = new ArrayList<>();
        for (String product : kind.products()) {
            double[] typing = new double[rounds];
            double[] receiving = new double[rounds];
            try (Page tab = context.newPage()) {
                tab.navigate("http://localhost/");
                tab.addScriptTag(new Page.AddScriptTagOptions().setPath(program).setType("module"));
                tab.waitForFunction("() => globalThis.prepare !== undefined");
                tab.evaluate("all => prepare(...all)", List.of(product, paragraphs));
                CDPSession session = context.newCDPSession(tab);
                session.send("Performance.enable");
                for (int round = -WARM_UP_ROUNDS; round < rounds; round++) {
                    typing[Math.max(round, 0)] = microseconds(tab, session, "count => type(count)", keystrokes);
                    tab.evaluate("() => forward()");
                    receiving[Math.max(round, 0)] = microseconds(tab, session, "count => receive(count)", keystrokes);
                }
            }
            local.append(cell(typing));
            remote.append(cell(receiving));
            all.add(typing);
            all.add(receiving);
        }
        for (int i = 2 + all.size() % 4; kind.hasRatios() && i < all.size(); i += 4) {
            local.append(ratio(all.get(i), all.get(i - 2)));
            remote.append(ratio(all.get(i + 1), all.get(i - 1)));
        }
        return local + "\n" + remote + "\n";
    }

    private static String ratio(double[] values, double[] base) {
        return String.format(Locale.ROOT, " %.2f |", Rounds.median(values) / Rounds.median(base));
    }

    private static String cell(double[] values) {
        return String.format(Locale.ROOT, " %.0f (%s) |", Rounds.median(values), Rounds.range("%.0f", values));
    }

    private static double microseconds(Page tab, CDPSession session, String function, int keystrokes) {
        double before = threadSeconds(session);
        tab.evaluate(function, keystrokes);
        return 1e6 * (threadSeconds(session) - before) / keystrokes;
    }

    private static double threadSeconds(CDPSession session) {
        for (JsonElement metric : session.send("Performance.getMetrics").getAsJsonArray("metrics")) {
            if (metric.getAsJsonObject().get("name").getAsString().equals("ThreadTime")) {
                return metric.getAsJsonObject().get("value").getAsDouble();
            }
        }
        throw new IllegalStateException("the browser does not report the processor time of its main thread");
    }
}
