package dev.thalweg.bench.typists;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Unmatched;

/** {@code ./dev bench attachments}: measures a report with a hundred photos. */
@Command(name = "attachments", mixinStandardHelpOptions = true, description = {
    "Uploads, opens, duplicates and exports a report with photos of 3 MB. Needs Linux and Chromium; takes about three minutes.",
    "", "  --photos N          their number (default 100)",
    "  --database URL      also measure this PostgreSQL database, in which the documents remain",
    "  --bucket            also measure that database with a bucket; needs psql, and weed of SeaweedFS",
    "  --rounds N          measurements of the first photo (default 3)", ""})
public final class AttachmentsBenchmark implements Callable<Integer> {
    @Unmatched
    private List<String> options = new ArrayList<>();

    @Option(names = "--write", paramLabel = "FILE", description = "Also write the table into this page, for example tools/bench/attachments.md.")
    private @Nullable Path page;

    @Override
    public Integer call() throws IOException, InterruptedException {
        return TypistsBenchmark.run("attachments.ts", "attachments", options, page, "attachments");
    }
}
