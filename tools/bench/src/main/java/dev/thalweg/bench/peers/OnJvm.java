package dev.thalweg.bench.peers;

import dev.thalweg.bench.Heap;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.testkit.workload.DocumentWork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Thalweg's documents in this JVM. */
final class OnJvm implements Library {
    private @Nullable Path opened;
    private @Nullable DocumentWork work;
    /* Keeps the documents reachable while memory is measured. */
    private List<?> held = List.of();

    @Override
    public String title() {
        return "ours, JVM";
    }

    /** The JVM needs the longest warm-up. */
    @Override
    public int warmUp() {
        return 4;
    }

    private DocumentWork open(Path file) throws IOException {
        DocumentWork known = work;
        if (known != null && file.equals(opened)) {
            return known;
        }
        try {
            known = DocumentWork.of(JsonValue.parse(Files.readString(file)));
        } catch (ProtocolException e) {
            throw new IOException(file + ": " + e.getMessage(), e);
        }
        work = known;
        opened = file;
        return known;
    }

    @Override
    public Round play(Path file, String task) throws IOException {
        DocumentWork.Round round = open(file).prepare(task);
        long start = System.nanoTime();
        round.play();
        return new Round((System.nanoTime() - start) / 1e6, round.end(), round.bytes());
    }

    @Override
    public long memory(Path history, int copies) throws IOException {
        DocumentWork known = open(history);
        held = known.hold(copies);
        long before = Heap.used();
        held = known.hold(3 * copies);
        long taken = (Heap.used() - before) / 2;
        if (held.size() != 3 * copies) {
            throw new IllegalStateException("only " + held.size() + " documents are reachable");
        }
        held = List.of();
        return taken / copies;
    }

    @Override
    public void close() {}
}
