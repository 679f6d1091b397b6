package dev.thalweg.bench.peers;

import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A library in Node.js: Thalweg compiled for it, or another one. Each history has a process of its own, because V8
 * optimizes for what a program did before, and a page only handles its own document.
 */
final class OnNode implements Library {
    private static final Path PROGRAMS = Path.of("tools/programs/target/bench");

    private final String title;
    private final String name;
    private final Path place;
    private ChildProcess process;
    private @Nullable Path work;

    /**
     * @param name the library's name in {@code bench.mjs}
     * @param place the folder in which the libraries are installed
     */
    OnNode(String title, String name, Path place) throws IOException {
        this.title = title;
        this.name = name;
        this.place = place;
        process = start();
    }

    private ChildProcess start() throws IOException {
        return ProcessCommand.of("node", "--expose-gc", "--max-old-space-size=6000",
                place.resolve("bench.mjs").toString(), name, PROGRAMS.toAbsolutePath().toString()).startPiped();
    }

    private void open(Path next) throws IOException {
        if (work != null && !work.equals(next)) {
            close();
            process = start();
        }
        work = next;
    }

    @Override
    public String title() {
        return title;
    }

    private JsonObject ask(JsonObject request) throws IOException {
        process.writeLine(request.toJson());
        String line = process.readLine();
        if (line == null) {
            throw new IOException(title + " ended when asked for " + request.toJson() + ":\n" + process.log());
        }
        try {
            return JsonCasts.object(JsonValue.parse(line), "answer");
        } catch (ProtocolException e) {
            throw new IOException(title + " printed invalid output: " + line, e);
        }
    }

    @Override
    public @Nullable Round play(Path file, String task) throws IOException {
        open(file);
        JsonObject answer = ask(Library.request(file).with("task", JsonValue.of(task)));
        try {
            return answer.has("none") ? null : new Round(answer.number("millis"), answer.string("end"),
                    (int) answer.number("bytes"));
        } catch (ProtocolException e) {
            throw new IOException(title + ": " + e.getMessage(), e);
        }
    }

    @Override
    public long memory(Path history, int copies) throws IOException {
        // Encodes the history in this process, so that the measured process contains nothing of that.
        play(history, "merge");
        try (OnNode fresh = new OnNode(title, name, place)) {
            return (long) fresh.ask(Library.request(history).with("hold", JsonValue.of(copies))).number("bytes")
                    / copies;
        } catch (ProtocolException e) {
            throw new IOException(title + ": " + e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        process.close();
    }
}
