package dev.thalweg.bench.replica;

import dev.thalweg.bench.Page;
import dev.thalweg.bench.replica.OfflineEdits.Kind;
import dev.thalweg.bench.replica.OfflineEdits.Traffic;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./dev bench rejections}: the traffic of rejected edits, compared with that of accepted ones. */
@Command(name = "rejections", mixinStandardHelpOptions = true, sortOptions = false, description = {
    "Counts the bytes and connections of offline edits that a rule accepts or rejects."})
public final class RejectionsBenchmark implements Callable<Integer> {
    @Option(names = "--edits", defaultValue = "1000", description = "Edits without a connection (${DEFAULT-VALUE}).")
    private int edits;

    @Option(names = "--write", paramLabel = "FILE", description = "Also write the table into this page, for example tools/bench/more.md.")
    private @Nullable Path page;

    @Override
    public Integer call() throws Exception {
        if (edits < 1) {
            throw new IllegalArgumentException("--edits must be at least 1, was " + edits);
        }
        StringBuilder table = new StringBuilder("| edits | bytes if accepted | bytes if rejected | ratio | "
                + "connections if rejected |\n|---|--:|--:|--:|--:|\n");
        for (Kind kind : Kind.values()) {
            Traffic accepted = OfflineEdits.measure(kind, edits, false);
            Traffic rejected = OfflineEdits.measure(kind, edits, true);
            table.append(String.format(Locale.ROOT, "| %,d %s | %,d | %,d | %.2f | %d |\n", edits,
                    kind == Kind.KEYS ? "keys in a text" : "entries of a map", accepted.bytes(), rejected.bytes(),
                    (double) rejected.bytes() / accepted.bytes(), rejected.sockets()));
        }
        System.out.print(table);
        if (page != null) {
            Page.replace(page, "rejections", "./dev bench rejections", table.toString());
        }
        return 0;
    }
}
