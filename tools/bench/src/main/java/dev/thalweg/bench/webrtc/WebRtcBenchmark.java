package dev.thalweg.bench.webrtc;

import dev.thalweg.bench.Page;
import dev.thalweg.testkit.peers.NpmProject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Unmatched;

/** {@code ./dev bench webrtc}: runs browsers in a network namespace. */
@Command(name = "webrtc", mixinStandardHelpOptions = true, description = {
    "How long an edit takes to reach nine peers, with y-webrtc and with Thalweg. Needs Linux and iproute2; takes a minute.",
    "",
    "  --peers N    peers of the mesh, at most 12",
    "  --edits N    measured edits of each product", ""})
public final class WebRtcBenchmark implements Callable<Integer> {
    @Unmatched
    private List<String> options = new ArrayList<>();

    @Option(names = "--write", paramLabel = "FILE", description = "Also write the table into this page, for example tools/bench/more.md.")
    private @Nullable Path page;

    @Override
    public Integer call() throws IOException, InterruptedException {
        Path place = NpmProject.install("tools/bench/peers/webrtc");
        List<String> command = new ArrayList<>(List.of(place.resolve("isolate").toString(), "node",
                place.resolve("main.ts").toString(), "--java",
                Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        command.addAll(options);
        Process process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        String table = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        int status = process.waitFor();
        System.out.print(table);
        if (status == 0 && page != null) {
            Page.replace(page, "webrtc", ("./dev bench webrtc " + String.join(" ", options)).strip(), table);
        }
        return status;
    }
}
