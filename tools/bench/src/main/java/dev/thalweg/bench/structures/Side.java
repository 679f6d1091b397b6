package dev.thalweg.bench.structures;

import dev.thalweg.bench.Heap;
import dev.thalweg.json.JsonCasts;
import dev.thalweg.json.JsonObject;
import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.testkit.process.ChildProcess;
import dev.thalweg.testkit.process.ProcessCommand;
import dev.thalweg.testkit.workload.Workload;
import dev.thalweg.testkit.workload.WorkloadRounds;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** One of the compared implementations. It performs a round on request, so that all can take turns. */
interface Side extends AutoCloseable {
    /** The duration of a round, and a description of the final state. */
    record Round(double millis, String end) {}

    /** Returns the name for error messages. */
    String name();

    /** Performs one round of the workload with a name. */
    Round play(String workload) throws IOException;

    /** Releases the channels of all rounds so far, and returns the bytes of memory that become free. */
    double release() throws IOException;

    @Override
    default void close() throws IOException {}

    /**
     * Returns Thalweg in this JVM.
     *
     * @param operations in a round
     * @param history see {@link WorkloadRounds#history}
     */
    static Side here(int operations, String history) {
        WorkloadRounds rounds = new WorkloadRounds();
        rounds.history(history);
        return new Side() {
            @Override
            public String name() {
                return "ours on the JVM";
            }

            @Override
            public Round play(String workload) {
                Workload.Round round = rounds.prepare(workload, operations);
                long start = System.nanoTime();
                round.play();
                return new Round((System.nanoTime() - start) / 1e6, round.end());
            }

            @Override
            public double release() {
                long before = Heap.used();
                rounds.release();
                return (double) (before - Heap.used());
            }
        };
    }

    /** Returns a program for Node.js that performs a round for each line of its input. */
    static Side node(String name, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of("node", "--expose-gc"));
        command.addAll(List.of(arguments));
        ChildProcess node = ProcessCommand.of(command).startPiped();
        return new Side() {
            @Override
            public String name() {
                return name;
            }

            @Override
            public Round play(String workload) throws IOException {
                JsonObject round = ask(workload);
                try {
                    return new Round(round.number("millis"), round.string("end"));
                } catch (ProtocolException e) {
                    throw new IOException(name + " printed an invalid round: " + round, e);
                }
            }

            @Override
            public double release() throws IOException {
                try {
                    return ask("release").number("bytes");
                } catch (ProtocolException e) {
                    throw new IOException(name + " printed no number of bytes", e);
                }
            }

            private JsonObject ask(String command) throws IOException {
                node.writeLine(command);
                String line = node.readLine();
                if (line == null) {
                    throw new IOException(name + " ended during " + command + ":\n" + node.log());
                }
                try {
                    return JsonCasts.object(JsonValue.parse(line), "answer");
                } catch (ProtocolException e) {
                    throw new IOException(name + " printed invalid output: " + line, e);
                }
            }

            @Override
            public void close() {
                node.close();
            }
        };
    }
}
