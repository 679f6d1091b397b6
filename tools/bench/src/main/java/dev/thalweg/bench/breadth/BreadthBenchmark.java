package dev.thalweg.bench.breadth;

import dev.thalweg.bench.Page;
import dev.thalweg.bench.Rounds;
import dev.thalweg.testkit.peers.NpmProject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./dev bench breadth}: times each feature at two sizes, and sorts the rows by their distance from the aims. */
@Command(name = "breadth", mixinStandardHelpOptions = true, sortOptions = false, description = {
    "Times each feature at a usual size and at ten times that size, beside Fluid's client, Yjs and Loro. Needs Linux."})
public final class BreadthBenchmark implements Callable<Integer> {
    @Option(names = "--only", paramLabel = "REGEX", description = "Only the rows whose names contain a match, for example 'npm: map: delete'.")
    private Pattern wanted = Pattern.compile("");

    @Option(names = "--rounds", paramLabel = "N", defaultValue = "3", description = "Warm runs at each size (${DEFAULT-VALUE}).")
    private int rounds;

    @Option(names = "--write", paramLabel = "FILE", description = "Also write the table into this page, for example tools/bench/breadth.md.")
    private @Nullable Path page;

    private final List<Row> rows = new ArrayList<>();
    private final List<Row> peers = new ArrayList<>();

    @Override
    public Integer call() throws Exception {
        Rounds.check(rounds, page);
        try (Services services = new Services()) {
            measureInNode(services);
            for (Feature<?> feature : Stream
                    .of(Structures.all(), RichTextFeatures.all(), Markup.all(), StoredDocuments.all(),
                            Replication.all(), Routes.all(), Reverts.all())
                    .flatMap(List::stream).toList()) {
                feature.measure(wanted, rounds, services).forEach(this::add);
            }
        }
        if (rows.isEmpty()) {
            throw new IllegalArgumentException("--only " + wanted + " matches no row of tools/bench/breadth.md");
        }
        Gaps gaps = new Gaps(peers);
        String table = gaps.table(rows);
        System.out.print(table);
        if (page != null) {
            String command = "./dev bench breadth" + (wanted.pattern().isEmpty() ? "" : " --only '" + wanted + "'");
            Page.replace(page, "breadth", command, table);
        }
        return 0;
    }

    private void add(Row row) {
        System.err.println(row.title() + ": " + Gaps.describe(row.outcome()));
        if (row.isPeer()) {
            peers.add(row);
        } else if (wanted.matcher(row.title()).find()) {
            rows.add(row);
        }
    }

    private void measureInNode(Services services) throws IOException, InterruptedException {
        Path program = NpmProject.install("tools/bench/peers/breadth").resolve("run");
        Process node = new ProcessBuilder(program.toString(), services.url(), services.productionTenant(), Services.KEY,
                String.valueOf(rounds), wanted.pattern()).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        try (var output = node.inputReader()) {
            output.lines().map(Row::parse).forEach(this::add);
        }
        if (node.waitFor() != 0) {
            throw new IOException(program + " ended with status " + node.exitValue());
        }
    }
}
