package dev.thalweg.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.thalweg.dds.string.Side;
import dev.thalweg.e2e.StringRun.Result;
import dev.thalweg.e2e.StringRun.Verdict;
import dev.thalweg.json.JsonArray;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonString;
import dev.thalweg.jvm.JvmPlatform;
import dev.thalweg.server.ServerOptions;
import dev.thalweg.server.ThalwegServer;
import dev.thalweg.server.storage.MemoryStore;
import dev.thalweg.service.retention.ServiceSummaries;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Random runs in which Thalweg's and Fluid's clients edit a SharedString through the service; see {@link StringRun}.
 * {@code -Dthalweg.strings=N} sets the number of documents, and {@code -Dthalweg.strings.seeds=A,B} selects some.
 * Each run that does not end equal leaves a report in {@code e2e/target/strings}.
 */
@Tag("interop")
class MixedStringIT {
    private static final int AT_A_TIME = 6;

    @Test
    @Timeout(3600)
    void allClientsEndEqual() throws Exception {
        Path reports = Files.createDirectories(TestBrowser.output().resolve("strings"));
        MemoryStore store = new MemoryStore();
        List<Result> results = new ArrayList<>();
        try (ThalwegServer server = ThalwegServer.start(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0), store);
                ServiceSummaries summaries = new ServiceSummaries(new ServiceSummaries.Times(60_000, 1, 60_000));
                StockClient stock = StockClient.start(server.port(), "strings");
                JvmPlatform machine = new JvmPlatform();
                ExecutorService threads = Executors.newFixedThreadPool(AT_A_TIME)) {
            summaries.start(server, store);
            var setting = new StringRun.Setting("http://127.0.0.1:" + server.port(), store, summaries, machine, stock);
            for (Future<Result> run : seeds()
                    .mapToObj(seed -> threads.submit(() -> new StringRun(setting, seed).play())).toList()) {
                Result result = run.get();
                results.add(result);
                Files.writeString(reports.resolve("outcomes.txt"), outcomes(results));
                if (result.verdict() != Verdict.EQUAL) {
                    Files.write(reports.resolve("seed-" + result.seed() + ".txt"),
                            result.report().getBytes(StandardCharsets.UTF_8));
                }
            }
        }
        assertThat(ending(results, Verdict.DIVERGED)).as("see %s", reports).isEmpty();
        assertThat(ending(results, Verdict.EQUAL)).as("runs in which all clients agree")
                .hasSizeGreaterThanOrEqualTo(results.size() / 2);
    }

    @Test
    void fluidReadsEditsThatAListenerMakesDuringItsBatch() throws Exception {
        try (ThalwegServer server = ThalwegServer.start(ServerOptions.DEFAULT.withAddress("127.0.0.1", 0),
                new MemoryStore());
                StockClient stock = StockClient.start(server.port(), "string-listener");
                JvmPlatform machine = new JvmPlatform()) {
            var ada = new JavaStringMember(machine, "http://127.0.0.1:" + server.port(), List.of(), true);
            var ben = new StockStringMember(stock, "ben", List.of(), true);
            ben.open(ada.create("ab"), 0);
            ada.resume();
            ben.resume();
            ada.afterRemoteEdits(string -> string.insertText(string.getText().indexOf('b'), "!"));

            ben.edit(Stream.of("X", "Y", "Z").map(text -> new StringTurns.Edit("insert", 0, Side.BEFORE, 0,
                    Side.BEFORE, text, "", JsonObject.EMPTY)).toList());
            ben.resume();
            ada.state(ben.sequenceNumber());
            ada.resume();

            JsonObject his = ben.state(ada.sequenceNumber());
            assertThat(
                    his.array("units").values().stream().map(unit -> ((JsonString) ((JsonArray) unit).get(0)).value())
                            .collect(Collectors.joining()))
                    .isEqualTo("ZYXa!!!b");
            assertThat(ada.state(0)).isEqualTo(his);
            assertThat(ada.log).as("an empty group").anyMatch(message -> message.toString().contains(":[]"));
        }
    }

    private static IntStream seeds() {
        String selected = System.getProperty("thalweg.strings.seeds");
        return selected == null ? IntStream.rangeClosed(1, Integer.getInteger("thalweg.strings", 8))
                : Arrays.stream(selected.split(",")).mapToInt(Integer::parseInt);
    }

    private static String outcomes(List<Result> results) {
        StringBuilder text = new StringBuilder(results.size() + " documents, " + sum(results, Result::edits)
                + " edits, " + sum(results, Result::reconnects) + " reconnects, " + sum(results, Result::summaries)
                + " summaries\n");
        for (Verdict verdict : Verdict.values()) {
            List<String> runs = ending(results, verdict);
            text.append(verdict).append(": ").append(runs.size()).append('\n');
            if (verdict != Verdict.EQUAL) {
                runs.forEach(run -> text.append("  ").append(run).append('\n'));
            }
        }
        return text.toString();
    }

    private static int sum(List<Result> results, ToIntFunction<Result> count) {
        return results.stream().mapToInt(count).sum();
    }

    private static List<String> ending(List<Result> results, Verdict verdict) {
        return results.stream().filter(result -> result.verdict() == verdict)
                .map(result -> "seed " + result.seed() + ": " + result.reason()).toList();
    }
}
