package dev.thalweg.programs.bench;

import dev.thalweg.json.JsonValue;
import dev.thalweg.json.ProtocolException;
import dev.thalweg.testkit.workload.DocumentWork;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.teavm.jso.JSExport;

/** The document workloads of {@code ./dev bench peers}. The caller measures time and memory. */
public final class Documents {
    private static @Nullable DocumentWork work;
    private static DocumentWork.@Nullable Round round;
    private static List<?> held = List.of();

    private Documents() {}

    /** Does nothing: the caller starts the work. */
    public static void main(String[] arguments) {}

    /**
     * Sets the input.
     *
     * @param json a history or script, see {@link DocumentWork#of}
     */
    @JSExport
    public static void open(String json) {
        try {
            work = DocumentWork.of(JsonValue.parse(json));
        } catch (ProtocolException e) {
            throw new IllegalArgumentException(e.getMessage());
        }
    }

    /** Prepares a task. */
    @JSExport
    public static void prepare(String task) {
        round = opened().prepare(task);
    }

    /** Runs the prepared task. Only this is measured. */
    @JSExport
    public static void play() {
        prepared().play();
    }

    /** Returns the result of the task. */
    @JSExport
    public static String end() {
        return prepared().end();
    }

    /** Returns the number of bytes that the task produced. */
    @JSExport
    public static int bytes() {
        return prepared().bytes();
    }

    /** Holds a number of documents with the whole history in memory, and releases everything else except the input. */
    @JSExport
    public static void hold(int copies) {
        round = null;
        held = copies == 0 ? List.of() : opened().hold(copies);
    }

    /** Returns the number of documents in memory. */
    @JSExport
    public static int held() {
        return held.size();
    }

    private static DocumentWork opened() {
        DocumentWork opened = work;
        if (opened == null) {
            throw new IllegalStateException("there is no work");
        }
        return opened;
    }

    private static DocumentWork.Round prepared() {
        DocumentWork.Round prepared = round;
        if (prepared == null) {
            throw new IllegalStateException("no task is ready");
        }
        return prepared;
    }
}
