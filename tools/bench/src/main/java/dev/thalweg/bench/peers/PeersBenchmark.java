package dev.thalweg.bench.peers;

import dev.thalweg.bench.Page;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.testkit.peers.NpmProject;
import dev.thalweg.testkit.trace.History;
import dev.thalweg.testkit.trace.HistoryReader;
import dev.thalweg.testkit.workload.EditScript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code ./dev bench peers}: compares local-first texts, lists and tables with Yjs, Loro, Automerge and diamond-types.
 */
@Command(name = "peers", mixinStandardHelpOptions = true, sortOptions = false, description = {
    "Compares local-first documents, on the JVM and in JavaScript and WebAssembly on Node.js, with yjs, loro-crdt,",
    "@automerge/automerge and diamond-types-node, which npm installs. The results are compared.",
    "The first run with a history converts it for each library, which may take minutes."})
public final class PeersBenchmark implements Callable<Integer> {
    /** The parts of the comparison, each with a table of its own. */
    enum Part {
        /** Typing, saving and loading a history. */
        TYPING,
        /** Applying complete histories. */
        MERGING,
        /** Applying histories update by update. */
        LISTENING,
        /** The memory of documents. */
        MEMORY,
        /** The workloads of crdt-benchmarks. */
        SCRIPTS;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private static final Map<String, String> LIBRARIES = Map.of("js", "ours, JavaScript", "wasm",
            "ours, WebAssembly GC",
            "yjs", "Yjs", "loro-crdt", "Loro", "@automerge/automerge", "Automerge", "diamond-types-node",
            "diamond-types");

    @Parameters(arity = "1", paramLabel = "PART", description = "One of ${COMPLETION-CANDIDATES}.")
    private Part part = Part.SCRIPTS;

    @Parameters(index = "1..*", arity = "0..*", paramLabel = "FILE", description = "Histories in the formats of ./dev trace; required by all parts except scripts.")
    private List<Path> files = List.of();

    @Option(names = "--seconds", defaultValue = "2", description = "Per task and library (${DEFAULT-VALUE}); at least one round.")
    private double seconds;

    @Option(names = "--only", paramLabel = "TEXT", defaultValue = "", description = "Only scripts whose name starts with this, for example B1.")
    private String only = "";

    @Option(names = "--libraries", split = ",", defaultValue = "js,wasm,yjs,loro-crdt,@automerge/automerge,diamond-types-node", description = "Libraries to compare with Thalweg on the JVM (${DEFAULT-VALUE}).")
    private List<String> names = List.of();

    @Option(names = "--write", paramLabel = "FILE", description = "Also write the table into this page, for example tools/bench/more.md.")
    private @Nullable Path page;

    @Override
    public Integer call() throws IOException, InterruptedException, ProtocolException {
        Path place = NpmProject.install("tools/bench/peers/text");
        List<Library> libraries = new ArrayList<>(List.of(new OnJvm()));
        try {
            for (String name : names) {
                libraries.add(new OnNode(LIBRARIES.getOrDefault(name, name), name, place));
            }
            String table = measure(libraries);
            if (page != null) {
                Page.replace(page, "peers-" + part, command(), table);
            }
        } finally {
            for (Library library : libraries) {
                library.close();
            }
        }
        return 0;
    }

    private String command() {
        return "./dev bench peers " + part + files.stream().map(file -> " " + file.getFileName())
                .collect(Collectors.joining()) + String.format(Locale.ROOT, " --seconds %.0f", seconds)
                + (names.size() < LIBRARIES.size() ? " --libraries " + String.join(",", names) : "");
    }

    private String measure(List<Library> libraries) throws IOException, ProtocolException {
        Table table = new Table(part == Part.SCRIPTS ? "trial, ms [bytes of the file]" : "history", libraries,
                new Trials(seconds));
        if (part == Part.SCRIPTS) {
            for (Map.Entry<String, EditScript> script : Scripts.all().entrySet()) {
                if (script.getKey().startsWith(only)) {
                    table.time(script.getKey(), Histories.write(script.getKey(), script.getValue()), "edit", true);
                }
            }
            return table.toString();
        }
        for (Path file : files) {
            Path plain = Histories.plain(file);
            String name = Histories.name(file);
            switch (part) {
                case TYPING -> type(table, plain, name);
                case MERGING -> {
                    table.time(name + ", ms", plain, "merge", false);
                    table.time(name + " with its text beside, ms", plain, "load with text", false);
                }
                case LISTENING -> table.messages(name + ", µs a message", plain, "listen");
                default -> hold(table, plain, name);
            }
        }
        return table.toString();
    }

    private static void type(Table table, Path history, String name) throws IOException {
        table.bytes("its updates, bytes",
                table.time(name + " typed with an update for each edit, ms", history, "type with updates", false));
        table.time("typed without updates, ms", history, "type", false);
        table.bytes("its file, bytes", table.time("written, ms", history, "encode", false));
        table.time("read, ms", history, "merge", false);
        table.bytes("its file with the text beside, bytes",
                table.time("written with the text beside, ms", history, "encode with text", false));
        table.time("read with the text beside, ms", history, "load with text", false);
    }

    private static void hold(Table table, Path file, String name) throws IOException, ProtocolException {
        History history = HistoryReader.read(JsonValue.parse(Files.readString(file)));
        int copies = Math.max(2, 1_000_000 / history.events());
        table.memory(name, file, copies, history.end().length(), history.events());
    }
}
