package dev.thalweg.bench.size;

import dev.thalweg.bench.Page;
import dev.thalweg.bench.size.Bundle.Weight;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.testkit.peers.NpmProject;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.jr.ob.JSON;

/**
 * {@code ./dev size}: prints the sizes of the browser programs from the last build, and reports those that exceed their
 * limits.
 */
@Command(name = "size", mixinStandardHelpOptions = true, sortOptions = false, description = "Prints the sizes of the browser programs; fails when one exceeds its limit.")
public final class SizeReport implements Callable<Integer> {
    private static final Path PROJECT = Path.of("");

    @Option(names = "--write", paramLabel = "FILE", description = "Also write the table into this page, for example tools/bench/README.md.")
    private @Nullable Path page;

    @Option(names = "--fluid", description = "Also bundle Fluid's client with SharedTree, which npm installs.")
    private boolean fluid;

    @Override
    public Integer call() throws IOException, InterruptedException, ProtocolException {
        List<Bundle> bundles = new ArrayList<>(Bundle.all(PROJECT));
        if (fluid) {
            bundles.add(bundleFluid());
        }
        List<Weight> weights = weigh(PROJECT, bundles);
        System.out.print(table(weights));
        if (page != null) {
            Page.replace(page, "size", fluid ? "./dev size --fluid" : "./dev size", table(weights));
        }
        List<String> complaints = complaints(weights);
        complaints.forEach(System.err::println);
        return complaints.isEmpty() ? 0 : 1;
    }

    /** Bundles what a program with a tree imports from Fluid's packages, as for production. */
    private static Bundle bundleFluid() throws IOException, InterruptedException {
        Path place = NpmProject.install("tools/bench/peers/fluid");
        Path folder = Files.createDirectories(place.resolve("target"));
        Files.writeString(folder.resolve("imports.js"), """
                export { AzureClient } from "@fluidframework/azure-client";
                export { SchemaFactory, Tree, TreeViewConfiguration } from "@fluidframework/tree";
                export { SharedTree } from "@fluidframework/tree/legacy";
                """);
        ProcessCommand.of(place.resolve("node_modules/.bin/esbuild").toAbsolutePath().toString(), "imports.js",
                "--bundle", "--minify", "--format=esm", "--legal-comments=none", "--outfile=fluid.js").folder(folder)
                .run();
        return new Bundle("Fluid's AzureClient with SharedTree", "JavaScript",
                List.of(folder.resolve("fluid.js").toString()), 0);
    }

    /**
     * Measures programs and writes the sizes to {@code size.json}.
     *
     * @param project its root folder
     */
    static List<Weight> weigh(Path project, List<Bundle> bundles) throws IOException {
        List<Weight> weights = new ArrayList<>();
        List<Map<String, Object>> records = new ArrayList<>();
        for (Bundle bundle : bundles) {
            Weight weight = bundle.weigh(project);
            weights.add(weight);
            Map<String, Object> figures = new LinkedHashMap<>();
            figures.put("name", bundle.name());
            figures.put("target", bundle.target());
            figures.put("raw", weight.raw());
            figures.put("gzip", weight.gzip());
            figures.put("brotli", weight.brotli());
            if (bundle.limit() > 0) {
                figures.put("gzipLimit", bundle.limit());
            }
            records.add(figures);
        }
        Files.writeString(project.resolve("web/target/size.json"), JSON.std.asString(records) + "\n");
        return weights;
    }

    /** Returns a message for each program that exceeds its limit. */
    static List<String> complaints(List<Weight> weights) {
        return weights.stream().filter(weight -> !weight.holds())
                .map(weight -> weight.bundle().name() + ", " + weight.bundle().target() + ": " + weight.gzip()
                        + " bytes in gzip, the limit is " + weight.bundle().limit())
                .toList();
    }

    private static String table(List<Weight> weights) {
        StringBuilder out = new StringBuilder(
                "| program | target | raw kB | gzip kB | brotli kB | limit in gzip |\n|---|---|--:|--:|--:|--:|\n");
        for (Weight weight : weights) {
            out.append(String.format(Locale.ROOT, "| %s | %s | %.1f | %.1f | %.1f | %s |%n", weight.bundle().name(),
                    weight.bundle().target(), weight.raw() / 1e3, weight.gzip() / 1e3, weight.brotli() / 1e3,
                    kilobytes(weight.bundle().limit())));
        }
        return out.toString();
    }

    /** Rounds a limit like the sizes beside it, so that a program within its limit never seems to exceed it. */
    private static String kilobytes(long limit) {
        return limit == 0 ? "–" : String.format(Locale.ROOT, "%.1f kB", limit / 1e3);
    }
}
